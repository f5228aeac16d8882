// Connects the user's actions to the editor, the linter and the result, whose scripts run in the same scope.

// The debounce delay for typing, in milliseconds.
const PAUSE = 300;
// A check that takes longer than this many milliseconds shows a progress message.
const PATIENCE = 200;

const [form, chooser, compare] = ["editor", "files", "compare"].map((id) => document.getElementById(id));
const example = {
  name: "example.xml",
  bytes: new TextEncoder().encode(document.getElementById("configuration").textContent),
};
const linter = new Linter(example);
const editor = new Editor();
const result = new Result();

// While the user compares: the files as they were at the start.
let oldFiles;
let pause;
let patience;

function snapshots(files) {
  return files.map((file) => file.snapshot());
}

function check() {
  clearTimeout(pause);
  clearTimeout(patience);
  const files = snapshots(editor.filled);
  if (!files.length) {
    linter.cancel();
    result.showWelcome();
    return;
  }

  result.expire();
  patience = setTimeout(() => result.say("Checking …"), PATIENCE);
  const first = (show) => (answer) => {
    clearTimeout(patience);
    show.call(result, answer);
  };
  const onError = first(result.showError);
  if (oldFiles) {
    linter.run({ task: "compare", files, oldFiles }, [first(result.showDiff)], onError);
  } else {
    linter.run({ task: "check", files }, [first(result.showReport), (answer) => result.showDrills(answer)], onError);
  }
}

// Asks before typed text is lost. Both arguments are snapshots, and the text of the `kept` ones is not lost.
function mayDiscard(discarded, kept = []) {
  const lost = discarded.filter(({ typed }) => typed && !kept.some((file) => file.typed === typed));
  return !lost.length || confirm(`Discard the text that you entered in ${lost.map(({ name }) => name).join(", ")}?`);
}

function replaceFiles(closed, opened) {
  if (mayDiscard(snapshots(closed), oldFiles)) {
    editor.replace(closed, opened);
    result.resetFilter();
    check();
  }
}

// Adds files. Each replaces the one with its name, and the one of its kind if a cluster has only one. An archive is opened alone.
async function open(list) {
  const read = async (file) => ({ name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) });
  const opened = await Promise.all([...list].map(read));
  if (!opened.length) {
    return;
  }

  const present = editor.filled;
  // If the linter does not run, check() says so.
  const kinds = present.length ? await linter.kinds([...snapshots(present), ...opened]).catch(() => []) : [];
  const newKinds = kinds.slice(present.length);
  const isReplaced = (file) => {
    const kind = kinds[present.indexOf(file)];
    const hasSameKind = kind && newKinds.includes(kind);
    return file.isEmpty || hasSameKind || kinds.includes("archive") || opened.some(({ name }) => name === file.name);
  };
  replaceFiles(editor.files.filter(isReplaced), opened);
}

form.addEventListener("input", (event) => {
  if (event.target === editor.current.area) {
    clearTimeout(pause);
    pause = setTimeout(check, event.inputType === "insertFromPaste" ? 0 : PAUSE);
  }
});
form.addEventListener("submit", (event) => event.preventDefault());
chooser.addEventListener("change", () => {
  open(chooser.files);
  // Reset the input, so that the same file can be opened again after a change.
  chooser.value = "";
});
document.getElementById("tabs").addEventListener("click", ({ target }) => {
  const file = editor.files.find(({ tab }) => tab.contains(target));
  if (target.matches(".close")) {
    replaceFiles([file], []);
  } else if (file) {
    editor.show(file);
  }
});
document.getElementById("add").addEventListener("click", () => {
  editor.addBlank();
  editor.current.area.focus();
});
document.getElementById("example").addEventListener("click", () => replaceFiles(editor.files, [example]));
compare.addEventListener("click", () => {
  const files = snapshots(editor.filled);
  if (!oldFiles && !files.length) {
    result.say("Load the old configuration first");
    return;
  }
  const labelled = oldFiles?.map((file) => ({ ...file, name: `the old version of ${file.name}` }));
  if (mayDiscard(labelled ?? [], files)) {
    oldFiles = oldFiles ? undefined : files;
    compare.setAttribute("aria-pressed", String(Boolean(oldFiles)));
    check();
  }
});
document.getElementById("copy").addEventListener("click", async () => {
  try {
    await navigator.clipboard.writeText(result.markdown);
    result.say("Copied the report as Markdown");
  } catch {
    result.say("The browser does not allow copying");
  }
});

// The line of a finding leads to the editor. For a file that is not there, it leads to the copy in the report.
document.addEventListener("click", (event) => {
  const { file: name, range } = event.target.dataset ?? {};
  const file = editor.files.find((file) => file.name === name && !file.area.readOnly);
  if (file) {
    event.preventDefault();
    editor.show(file);
    file.select(...range.split("-").map((position) => position.split(":").map(Number)));
  }
});

addEventListener("beforeunload", (event) => {
  if ([...snapshots(editor.files), ...(oldFiles ?? [])].some(({ typed }) => typed)) {
    event.preventDefault();
  }
});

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
  const { area } = editor.current;
  if (event.clipboardData?.files.length) {
    event.preventDefault();
    open(event.clipboardData.files);
  } else if (event.target === area && area.selectionStart === 0 && area.selectionEnd === area.value.length) {
    // The pasted text is another configuration. Among several files, and in a comparison, its name says what it replaces.
    result.resetFilter();
    if (editor.files.length === 1 && !oldFiles) {
      editor.current.rename(PASTED);
    }
  }
});
