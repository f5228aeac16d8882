// Runs cib-lint in web workers, so that the page stays responsive.

const workerScript = URL.createObjectURL(new Blob([document.getElementById("worker").textContent]));

async function compile() {
  const packed = Uint8Array.from(atob(document.getElementById("linter").textContent), (c) => c.charCodeAt(0));
  const unpacked = new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip"));
  return WebAssembly.compile(await new Response(unpacked).arrayBuffer());
}

function startWorker(module, exercise) {
  const worker = new Worker(workerScript);
  worker.postMessage({ module, exercise });
  return worker;
}

class Linter {
  #module = compile();
  #worker;
  #isBusy = false;
  // Identifies the latest request, so that an earlier one does not start after it.
  #request;

  // `exercise` is a file that is checked once, to warm up.
  constructor(exercise) {
    this.#module.then(
      (module) => {
        this.#worker = startWorker(module, exercise);
      },
      () => {
        // run() reports the error when there is something to check.
      },
    );
  }

  // Passes the answers for a task to the `handlers`, one after the other. Cancels the previous task.
  async run(request, handlers, onError) {
    this.cancel();
    this.#request = request;
    let module;
    try {
      module = await this.#module;
    } catch (error) {
      onError(`This browser cannot run cib-lint: ${error.message}`);
      return;
    }
    if (request !== this.#request) {
      return;
    }

    this.#worker ??= startWorker(module);
    this.#isBusy = true;
    this.#worker.onmessage = ({ data }) => {
      const handle = handlers.shift();
      this.#isBusy = handlers.length > 0;
      handle(data);
    };
    this.#worker.onerror = (event) => {
      event.preventDefault();
      this.cancel();
      onError(`cib-lint cannot check this here: ${event.message}`);
    };
    this.#worker.postMessage(request);
  }

  cancel() {
    this.#request = undefined;
    if (this.#isBusy) {
      this.#worker.onmessage = null;
      this.#worker.terminate();
      this.#worker = undefined;
      this.#isBusy = false;
    }
  }

  // Returns "cib", "corosync", "archive" or null for each file. It has its own worker, so that typing does not cancel it.
  async kinds(files) {
    const worker = startWorker(await this.#module);
    try {
      return await new Promise((resolve, reject) => {
        worker.onmessage = ({ data }) => resolve(data);
        worker.onerror = reject;
        worker.postMessage({ task: "kinds", files });
      });
    } finally {
      worker.terminate();
    }
  }
}
