// Shows the linter's answers. The HTML report's script runs in the same scope.

function parse(html) {
  return new DOMParser().parseFromString(html, "text/html").body;
}

function element(tag, className, ...children) {
  const created = document.createElement(tag);
  created.className = className;
  created.append(...children);
  return created;
}

class Result {
  #pane = document.getElementById("result");
  #welcome = [...this.#pane.childNodes];
  #copy = document.getElementById("copy");
  // The last report, for the clipboard.
  markdown = "";

  // Sets the status message. If `isShown` is false, only screen readers announce it.
  say(words, isShown = true) {
    const status = document.getElementById("status");
    status.className = isShown ? "" : "quiet";
    status.value = words;
  }

  showWelcome() {
    this.#pane.replaceChildren(...this.#welcome);
    this.#copy.disabled = true;
    this.say("");
  }

  showDiff({ notes, diff }) {
    const parts = diff && [element("h1", "", diff.summary), element("pre", "", diff.text)];
    this.#show(notes, diff ? [element("main", "diff", ...parts)] : [], diff?.markdown);
  }

  // Shows a report that lacks its drills. The severity filter persists while the user edits.
  showReport({ notes, report }) {
    const unwanted = all("input[name=severity]:not(:checked)").map((box) => box.value);
    this.#show(notes, [...parse(report?.html ?? "").childNodes], report?.markdown);
    if (this.#pane.querySelector(".cluster")) {
      this.#pane.querySelector(".head > .place").before(element("p", "pending", "Fire drill: running …"));
    }
    prepare();
    for (const box of all("input[name=severity]").filter((box) => unwanted.includes(box.value))) {
      box.checked = false;
      filter();
    }
  }

  // Replaces the parts that the drills affect. The findings stay, with their filters and what the user has unfolded.
  showDrills({ notes, report }) {
    const parts = ".head, .priorities, .cluster";
    const complete = parse(report?.html ?? "").querySelectorAll(parts);
    for (const [at, part] of this.#pane.querySelectorAll(parts).entries()) {
      part.replaceWith(complete[at]);
    }
    this.#finish(notes);
  }

  showError(message) {
    const pending = this.#pane.querySelector(".pending");
    if (pending) {
      pending.replaceWith(element("p", "", `Fire drill: not simulated. ${message}`));
    } else {
      this.#show([message], []);
    }
  }

  // Prepares for the next check. A drill of the previous one no longer finishes.
  expire() {
    this.#pane.querySelector(".pending")?.removeAttribute("class");
  }

  // Shows all severities again, so that the errors of another file are not hidden.
  resetFilter() {
    for (const box of all("input[name=severity]")) {
      box.checked = true;
    }
  }

  #show(notes, nodes, markdown = "") {
    const box = element("div", "notes", ...notes.map((note) => element("p", "", note)));
    this.#pane.replaceChildren(...(notes.length ? [box] : []), ...nodes);
    this.markdown = markdown;
    this.#copy.disabled = !markdown;
    this.#finish(notes);
  }

  #finish(notes) {
    this.say([...notes, this.#pane.querySelector("h1")?.textContent].join(" "), false);
    // Open external links in a new tab, so that the user keeps the text in the editor.
    for (const link of this.#pane.querySelectorAll("a[href^=http]")) {
      link.target = "_blank";
    }
  }
}
