// Shows only the findings of the chosen severities and rule. Without this script, the report shows all.

const all = (selector) => [...document.querySelectorAll(selector)];

function filter() {
  const wanted = new Set(all("input[name=severity]:checked").map((box) => box.value));
  const rule = document.querySelector("button[data-rule][aria-pressed=true]")?.dataset.rule;
  const findings = all(".finding");
  let count = 0;
  for (const finding of findings) {
    const isWanted = wanted.has(finding.dataset.severity) && (!rule || finding.dataset.rule === rule);
    finding.hidden = !isWanted;
    count += isWanted;
  }
  const isWhole = count === findings.length;
  document.querySelector("#shown").value = isWhole ? "" : `${count} of ${findings.length} findings shown`;
}

function choose(rule) {
  const isPressed = rule.getAttribute("aria-pressed") === "true";
  for (const other of all("button[data-rule]")) {
    other.setAttribute("aria-pressed", "false");
  }
  rule.setAttribute("aria-pressed", String(!isPressed));
  filter();
}

// A link leads to its place even if that is folded or filtered.
function reveal() {
  const target = document.getElementById(decodeURIComponent(location.hash.slice(1)));
  for (let at = target; at; at = at.parentElement) {
    at.hidden = false;
    if (at.tagName === "DETAILS") {
      at.open = true;
    }
  }
  target?.scrollIntoView({ block: target.dataset.line ? "center" : "start" });
}

// The style sheet does the same without a script, but only in browsers that know `::details-content`.
function unfoldForPrint() {
  const folded = all(".cluster > details:not([open]), .finding details:not([open])");
  const unfold = (isOpen) => {
    for (const part of folded) {
      part.open = isOpen;
    }
  };
  unfold(true);
  addEventListener("afterprint", () => unfold(false), { once: true });
}

// Shows what works only with this script. A page that shows one report after the other calls it for each.
function prepare() {
  for (const part of all("[data-needs-script]")) {
    part.hidden = false;
  }
  // In one column, the rules would be in the way of the findings.
  const columns = document.querySelector(".columns");
  if (columns && getComputedStyle(columns).display === "block") {
    document.querySelector(".rule-filter")?.removeAttribute("open");
  }
}

document.addEventListener("change", ({ target }) => {
  if (target.name === "severity") {
    filter();
  }
});
document.addEventListener("click", ({ target }) => {
  const rule = target.closest("button[data-rule]");
  if (rule) {
    choose(rule);
  }
});
addEventListener("beforeprint", unfoldForPrint);
addEventListener("hashchange", reveal);
prepare();
if (location.hash) {
  reveal();
}
