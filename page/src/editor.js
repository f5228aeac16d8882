// The open files: a tab and a text area for each.

// The largest file that the editor shows, in bytes. Larger files are still checked.
const MOST_EDITED = 4 << 20;
const PASTED = "pasted text";

// Returns a file's text, or undefined if it is too large, compressed or not UTF-8.
function editableText(bytes) {
  if (bytes.length > MOST_EDITED || bytes.includes(0)) {
    return undefined;
  }
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

class OpenFile {
  #bytes;
  #original;

  constructor({ name, bytes }) {
    const parts = document.getElementById("open-file").content.cloneNode(true);
    this.tab = parts.querySelector("li");
    // Each file keeps its own text area, and with it its selection and its undo history.
    this.area = parts.querySelector("textarea");
    const text = editableText(bytes);
    if (text === undefined) {
      this.area.readOnly = true;
      this.area.placeholder = "This file is checked, but cannot be edited here";
    }
    this.area.value = text ?? "";
    this.#bytes = bytes;
    // A text area changes the line endings, so this can differ from `text`.
    this.#original = this.area.value;
    this.rename(name);
  }

  rename(name) {
    this.name = name;
    this.tab.querySelector(".name").textContent = name;
    this.tab.querySelector(".close").setAttribute("aria-label", `Close ${name}`);
    this.area.setAttribute("aria-label", name);
  }

  get isEmpty() {
    return !this.area.readOnly && !this.area.value.trim() && (this.#bytes.length > 0 || this.name.startsWith(PASTED));
  }

  // Returns the file as the linter takes it. `typed` is its text if that exists only on this page.
  snapshot() {
    const text = this.area.value;
    if (text === this.#original) {
      return { name: this.name, bytes: this.#bytes };
    }
    return { name: this.name, bytes: new TextEncoder().encode(text), typed: text.trim() && text };
  }

  // Selects a range, whose columns count characters from 1, and scrolls to it.
  select([line, column], [endLine, endColumn]) {
    const { area } = this;
    const lines = area.value.split("\n");
    const before = (line, column) => [...(lines[line - 1] ?? "")].slice(0, column - 1).join("");
    const offset = (line, column) => [...lines.slice(0, line - 1), before(line, column)].join("\n").length;
    area.focus();
    area.setSelectionRange(offset(line, column), offset(endLine, endColumn));

    const style = getComputedStyle(area);
    const ruler = document.createElement("canvas").getContext("2d");
    ruler.font = `${style.fontSize} ${style.fontFamily}`;
    const indent = ruler.measureText(before(line, column).replaceAll("\t", " ".repeat(style.tabSize))).width;
    area.scrollTop = (line - 1) * Number.parseFloat(style.lineHeight) - area.clientHeight / 2;
    area.scrollLeft = indent - area.clientWidth / 3;
  }
}

// There is always at least one file, which can be empty.
class Editor {
  files = [];
  current;

  constructor() {
    this.addBlank();
  }

  // Returns the files that have something to check.
  get filled() {
    return this.files.filter((file) => !file.isEmpty);
  }

  addBlank() {
    let name = PASTED;
    for (let number = 2; this.files.some((file) => file.name === name); number++) {
      name = `${PASTED} ${number}`;
    }
    this.replace([], [{ name, bytes: new Uint8Array() }]);
  }

  // Closes some files, and opens others, each with its name and bytes.
  replace(closed, opened) {
    const added = opened.map((file) => new OpenFile(file));
    const at = closed.length ? Math.min(...closed.map((file) => this.files.indexOf(file))) : this.files.length;
    this.files = this.files.filter((file) => !closed.includes(file));
    this.files.splice(at, 0, ...added);
    for (const file of closed) {
      file.area.remove();
    }
    if (!this.files.length) {
      this.addBlank();
      return;
    }

    document.getElementById("tabs").replaceChildren(...this.files.map((file) => file.tab));
    document.getElementById("status").before(...added.map((file) => file.area));
    this.show(added[0] ?? (closed.includes(this.current) ? this.files[0] : this.current));
  }

  show(shown) {
    this.current = shown;
    for (const file of this.files) {
      file.area.hidden = file !== shown;
      file.tab.querySelector(".name").setAttribute("aria-current", String(file === shown));
    }
  }
}
