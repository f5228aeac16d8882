// Runs the linter in a web worker, so that the page stays responsive. The first message is the compiled module, and
// later ones have a task and its files.
const encoder = new TextEncoder();
const decoder = new TextDecoder();
let linter;

// Addresses and lengths above 2 GB arrive as negative numbers.
function at(address, length) {
  return new Uint8Array(linter.memory.buffer, address >>> 0, length >>> 0);
}

function answer(length) {
  return JSON.parse(decoder.decode(at(linter.answer(), length)));
}

function add({ name, bytes }) {
  const encoded = encoder.encode(name);
  const length = encoded.length + bytes.length;
  const room = at(linter.room(length), length);
  room.set(encoded);
  room.set(bytes, encoded.length);
  linter.add(encoded.length);
}

addEventListener("message", ({ data }) => {
  if (data.module) {
    linter = new WebAssembly.Instance(data.module).exports;
    // Warm up: browsers compile each function on first use, which would slow down the first real check.
    if (data.exercise) {
      add(data.exercise);
      linter.check(0);
    }
    return;
  }
  const now = Date.now() / 1000;
  data.oldFiles?.forEach(add);
  data.files.forEach(add);
  if (data.task === "kinds") {
    postMessage(answer(linter.kinds()));
  } else if (data.task === "compare") {
    postMessage(answer(linter.compare(data.oldFiles.length, now)));
  } else {
    postMessage(answer(linter.check(now)));
    // The simulation is slower, so the report is sent again when it has that too.
    postMessage(answer(linter.drill()));
  }
});
