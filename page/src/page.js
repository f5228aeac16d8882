// Passes configurations to the linter and shows its report. The HTML report's script runs in the same scope.

// The debounce delay for typing, in milliseconds.
const PAUSE = 300;
// A check that takes longer than this many milliseconds shows a progress message.
const PATIENCE = 200;
// The largest file that the editor shows, in bytes. Larger files are still checked.
const MOST_EDITED = 4 << 20;

const [text, chooser, copy, label, message, result] = ["text", "files", "copy", "name", "status", "result"].map((id) =>
  document.getElementById(id),
);
const welcome = [...result.childNodes];
const encoder = new TextEncoder();
const example = {
  name: "example.xml",
  bytes: encoder.encode(document.getElementById("configuration").textContent),
};

// Running the linter in a web worker

let worker;
// The worker's current task: "check", then "drill", then "" when idle.
let task = "";
let patience;
// The files that were checked last, and those that they are compared with, if any.
let currentFiles = [];
let oldFiles;

async function compiled() {
  const packed = Uint8Array.from(atob(document.getElementById("linter").textContent), (c) => c.charCodeAt(0));
  const unpacked = new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip"));
  return WebAssembly.compile(await new Response(unpacked).arrayBuffer());
}
const linter = compiled();
linter.then(
  (module) => begin(module, [example]),
  () => {
    // check() reports the error when there is something to check.
  },
);
const script = URL.createObjectURL(new Blob([document.getElementById("worker").textContent]));

function begin(module, exercise = []) {
  const own = new Worker(script);
  own.onmessage = ({ data }) => {
    if (own !== worker) {
      return;
    }
    if (task === "check") {
      task = data.diff === undefined ? "drill" : "";
      show(data);
    } else {
      task = "";
      showDrills(data);
    }
  };
  own.onerror = (event) => {
    event.preventDefault();
    const isChecked = task === "drill";
    stop();
    if (!isChecked) {
      show({ notes: [`cib-lint cannot check this here: ${event.message}`] });
    }
  };
  own.postMessage({ module, exercise });
  worker = own;
}

function stop() {
  worker?.terminate();
  worker = undefined;
  task = "";
}

async function check(files) {
  let module;
  try {
    module = await linter;
  } catch (error) {
    show({ notes: [`This browser cannot run cib-lint: ${error.message}`] });
    return;
  }
  // Cancel the check of an earlier text.
  if (task) {
    stop();
  }
  if (!worker) {
    begin(module);
  }
  task = "check";
  clearTimeout(patience);
  patience = setTimeout(() => {
    say("Checking …");
  }, PATIENCE);
  currentFiles = files;
  worker.postMessage({ files, oldFiles });
}

// Showing the report

let markdown = "";

// Sets the status message. If `isShown` is false, only screen readers announce it.
function say(words, isShown = true) {
  message.className = isShown ? "" : "quiet";
  message.value = words;
}

function parse(html) {
  return new DOMParser().parseFromString(html, "text/html").body.childNodes;
}

function diffNodes({ text }) {
  const [heading, lines] = [document.createElement("h1"), document.createElement("pre")];
  heading.textContent = "What the change does";
  lines.textContent = text;
  const section = document.createElement("main");
  section.className = "diff";
  section.append(heading, lines);
  return [section];
}

function show({ notes, report, diff }) {
  clearTimeout(patience);
  const told = notes.map((note) => {
    const line = document.createElement("p");
    line.textContent = note;
    return line;
  });
  const box = document.createElement("div");
  box.className = "notes";
  box.append(...told);
  const unwanted = all("input[name=severity]:not(:checked)").map((box) => box.value);
  result.replaceChildren(...(told.length ? [box] : []), ...(diff ? diffNodes(diff) : parse(report?.html ?? "")));
  markdown = (diff ?? report)?.markdown ?? "";
  copy.disabled = !markdown;
  say([...notes, result.querySelector("h1")?.textContent].join(" "), false);
  // Open external links in a new tab, so that the user keeps the text in the editor.
  for (const link of result.querySelectorAll("a[href^=http]")) {
    link.target = "_blank";
  }
  prepare();
  linkLines();
  leaveOut(unwanted);
}

// Restores the severity filter, so that it persists while the user edits.
function leaveOut(severities) {
  const boxes = all("input[name=severity]").filter((box) => severities.includes(box.value));
  for (const box of boxes) {
    box.checked = false;
  }
  if (boxes.length) {
    filter();
  }
}

// Appends each failure simulation to the section of its file.
function showDrills(drills) {
  for (const [at, html] of drills.entries()) {
    if (html) {
      const drill = document.createElement("section");
      drill.className = "drill";
      drill.id = `drill-${at}`;
      drill.append(...parse(html));
      const fencing = document.getElementById(`fencing-${at}`);
      if (fencing) {
        fencing.after(drill);
      } else {
        document.getElementById(`file-${at}`).before(drill);
      }
      const link = document.createElement("li");
      link.className = "below";
      link.append(...parse(`<a class="row" href="#${drill.id}"><span>fire drill</span></a>`));
      const links = result.querySelectorAll(`li [href="#file-${at}"], li [href="#fencing-${at}"]`);
      links[links.length - 1]?.closest("li").after(link);
    }
  }
}

// Turns the line numbers of findings into buttons that jump to the editor.
function linkLines() {
  if (!text.value || result.querySelectorAll(".file").length !== 1) {
    return;
  }
  for (const place of result.querySelectorAll(".finding footer > span")) {
    const button = document.createElement("button");
    button.type = "button";
    button.textContent = place.textContent;
    button.title = "Show this line in the editor";
    button.dataset.edit = place.textContent.replace("line ", "");
    place.replaceChildren(button);
  }
}

function edit(line) {
  const lines = text.value.split("\n");
  const start = lines.slice(0, line - 1).join("\n").length + (line > 1);
  text.focus();
  text.setSelectionRange(start, start + lines[line - 1].length);
  const height = text.scrollHeight / lines.length;
  text.scrollTop = (line - 1) * height - text.clientHeight / 2;
  text.scrollLeft = 0;
}

// Handling input

function rename(name) {
  text.dataset.name = name;
  label.textContent = name || "Configuration";
}

function checkText() {
  if (!text.value.trim()) {
    stop();
    clearTimeout(patience);
    result.replaceChildren(...welcome);
    say("");
    copy.disabled = true;
    return;
  }
  check([{ name: text.dataset.name || "pasted text", bytes: encoder.encode(text.value) }]);
}

// Returns a file's text for the editor, or "" if it is too large, compressed or not UTF-8.
function editable(bytes) {
  if (bytes.length > MOST_EDITED || bytes.includes(0)) {
    return "";
  }
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return "";
  }
}

async function open(list) {
  const files = await Promise.all(
    [...list].map(async (file) => ({ name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) })),
  );
  const names = files.map((file) => file.name).join(", ");
  rename(names);
  text.value = files.length === 1 ? editable(files[0].bytes) : "";
  if (!text.value) {
    // The editor is empty, so any text typed next does not belong to these files.
    text.dataset.name = "";
  }
  await check(files);
}

let pause;
text.addEventListener("input", (event) => {
  clearTimeout(pause);
  rename(text.value && text.dataset.name);
  pause = setTimeout(checkText, event.inputType === "insertFromPaste" ? 0 : PAUSE);
});
chooser.addEventListener("change", async () => {
  await open(chooser.files);
  // Reset the input, so that the same file can be opened again after a change.
  chooser.value = "";
});
document.getElementById("example").addEventListener("click", () => {
  rename(example.name);
  text.value = new TextDecoder().decode(example.bytes);
  checkText();
});
const compare = document.getElementById("compare");
compare.addEventListener("click", () => {
  if (!currentFiles.length) {
    say("Load the old configuration first");
    return;
  }
  oldFiles = oldFiles ? undefined : currentFiles.map((file) => ({ ...file, name: `old ${file.name}` }));
  compare.setAttribute("aria-pressed", String(Boolean(oldFiles)));
  check(currentFiles);
});
copy.addEventListener("click", async () => {
  try {
    await navigator.clipboard.writeText(markdown);
    say("Copied the report as Markdown");
  } catch {
    say("The browser does not allow copying");
  }
});
document.addEventListener("click", ({ target }) => {
  if (target.dataset?.edit) {
    edit(Number(target.dataset.edit));
  }
});
document.querySelector("form").addEventListener("submit", (event) => event.preventDefault());

const hasFiles = (event) => event.dataTransfer?.types.includes("Files");
addEventListener("dragover", (event) => {
  if (hasFiles(event)) {
    event.preventDefault();
    document.body.classList.add("over");
  }
});
addEventListener("dragleave", () => document.body.classList.remove("over"));
addEventListener("drop", (event) => {
  document.body.classList.remove("over");
  if (hasFiles(event)) {
    event.preventDefault();
    open(event.dataTransfer.files);
  }
});
addEventListener("paste", (event) => {
  if (event.clipboardData?.files.length) {
    event.preventDefault();
    open(event.clipboardData.files);
  } else if (event.target === text && text.selectionStart === 0 && text.selectionEnd === text.value.length) {
    // The pasted text replaces the whole file, so drop the file name.
    rename("");
  }
});
