// Browser test of the web page, run by page/test.sh. It prints one line for each passed check.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { basename, dirname, resolve } from "node:path";

const { chromium } = await import(process.env.PLAYWRIGHT);
const [page, program, scratch, ...configurations] = process.argv.slice(2);
const log = `${scratch}/network.json`;

// A local server that records every request.
const visits = [];
const server = createServer((request, response) => {
  visits.push(request.url);
  response.end("seen");
});
await new Promise((done) => server.listen(0, "127.0.0.1", done));
const { port } = server.address();

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM,
  // Disable the browser's own background requests.
  args: [
    `--log-net-log=${log}`,
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-quic",
  ],
});
const context = await browser.newContext({ permissions: ["clipboard-read", "clipboard-write"] });
const tab = await context.newPage();
const complaints = [];
tab.on("console", (message) => complaints.push(message.text()));
tab.on("pageerror", (error) => complaints.push(String(error)));
await tab.goto(`file://${resolve(page)}`);

const heading = tab.locator("h1");
const findings = tab.locator(".finding");

// Runs `ask`, and waits for the new report.
async function answer(ask) {
  await tab.locator("#result").evaluate((result) => {
    for (const part of result.children) {
      part.dataset.old = "";
    }
  });
  const start = performance.now();
  await ask();
  await tab.locator("#result > :not([data-old])").first().waitFor();
  return Math.round(performance.now() - start);
}

async function copied() {
  await tab.getByRole("button", { name: "Copy report" }).click();
  await tab.getByText("Copied the report").waitFor();
  return tab.evaluate(() => navigator.clipboard.readText());
}

function command(format, configuration) {
  const args = ["--no-config", "--format", format, basename(configuration)];
  const ran = spawnSync(resolve(program), args, { cwd: dirname(configuration), encoding: "utf8" });
  assert.ok(ran.status === 0 || ran.status === 1, ran.stderr);
  return ran;
}

for (const configuration of configurations) {
  const name = basename(configuration);
  const took = await answer(() => tab.setInputFiles("#files", configuration));
  // Annotations show a cause once, as the page does.
  const { stdout, stderr } = command("github", configuration);
  const annotations = stdout.matchAll(/^::(\w+) .*?\bline=(\d+),endLine.*?,title=([\w-]+)::(.*?)(?:%0A|$)/gm);
  const expected = Array.from(
    annotations,
    ([, level, line, rule, message]) =>
      `${line} ${rule} ${level.replace("notice", "info")} ${decodeURIComponent(message).replaceAll("`", "")}`,
  );
  const found = await findings.evaluateAll((cards) =>
    cards.map((card) => {
      const line = card.querySelector("footer > span").textContent.replace("line ", "");
      const message = card.querySelector("[data-note=cause] > span") ?? card.querySelector("h3 > span");
      return `${line} ${card.dataset.rule} ${card.dataset.severity} ${message.textContent}`;
    }),
  );
  assert.deepEqual(found.sort(), expected.sort(), name);
  const notes = await tab.locator(".notes p").allTextContents();
  assert.deepEqual(
    notes,
    stderr
      .split("\n")
      .filter((line) => line.startsWith("cib-lint: "))
      .map((line) => line.replace(/^cib-lint: /, "")),
    name,
  );
  assert.equal(await copied(), command("markdown", configuration).stdout, name);
  console.log(`${name}: the same ${found.length} findings as the command, and the same report to copy, ${took} ms`);
}

await answer(() => tab.getByRole("button", { name: "Example" }).click());
const all = await findings.count();
await tab.getByRole("checkbox", { name: "info" }).uncheck();
const few = await tab.locator(".finding:not([hidden])").count();
assert.ok(few > 0 && few < all);
console.log(`the example has ${all} findings, and ${few} without those of the severity info`);

await tab.locator(".finding:not([hidden]) footer a").first().click();
await tab.locator(".rule-page:target").waitFor();
console.log("a finding leads to the page of its rule");
await tab.getByRole("img", { name: /fenc/i }).first().waitFor();
await tab.getByRole("rowheader", { name: "web1 fails" }).waitFor();
console.log("a picture shows the fencing, and a table the fire drill");

const unknownTarget = tab.locator(".finding[data-rule=fence-target-unknown]");
assert.equal(await unknownTarget.count(), 1);
await tab.getByRole("button", { name: "line 27" }).click();
const chosen = await tab.locator("#text").evaluate((text) => text.value.slice(text.selectionStart, text.selectionEnd));
assert.match(chosen, /^ *<nvpair id="fence-web2-hosts".*\/>$/);
await answer(() => tab.keyboard.insertText('<nvpair id="fence-web2-hosts" name="pcmk_host_list" value="web2"/>'));
assert.ok((await tab.locator(".finding:not([hidden])").count()) < few);
assert.equal(await unknownTarget.count(), 0);
console.log("a finding leads to its line in the editor, and is gone when that is corrected");

const compare = tab.getByRole("button", { name: "Compare" });
await answer(() => compare.click());
assert.equal((await tab.locator(".diff pre").textContent()).trim(), "No changes.");
const changed = (await tab.locator("#text").inputValue()).replace(
  'name="pcmk_host_list" value="web2"',
  'name="pcmk_host_list" value="web1"',
);
await answer(() => tab.locator("#text").evaluate(paste, changed));
assert.match(await tab.locator(".diff pre").textContent(), /restart +fence-web2.*web2 can no longer be fenced/s);
assert.match(await copied(), /^### cib-lint diff/);
await answer(() => compare.click());
assert.ok((await findings.count()) > 0);
console.log("two configurations are compared");

await tab.evaluate((text) => navigator.clipboard.writeText(text), "<resources></resource>");
await tab.locator("#text").focus();
await tab.keyboard.press("Control+a");
await answer(() => tab.keyboard.press("Control+v"));
await tab.locator(".finding[data-rule=xml-syntax]").waitFor();
assert.match(await tab.getByRole("status").first().textContent(), /^1 error in pasted text/);
console.log("a pasted text is checked, and screen readers hear of it");

await answer(() =>
  tab.setInputFiles("#files", { name: "photo.png", mimeType: "", buffer: Buffer.from([137, 80, 0, 1]) }),
);
const refusal = await tab.locator(".notes").textContent();
assert.match(refusal, /^photo.png .*expected: the XML of a CIB/);
console.log(`another file is refused: ${refusal.slice(0, 60)}…`);

await answer(() => tab.setInputFiles("#files", "docs/examples/status.xml"));
assert.match(await tab.locator("#status-0").textContent(), /2 of 5 services are down.*crm_resource --cleanup/s);
console.log("a CIB with a status section shows what is down");

const dropped = await tab.evaluateHandle(() => {
  const files = new DataTransfer();
  files.items.add(new File(["<nodes/>\n"], "nodes.xml"));
  files.items.add(new File(["totem {\n  version: 1\n}\n"], "corosync.conf"));
  return files;
});
await answer(() => tab.dispatchEvent("body", "drop", { dataTransfer: dropped }));
assert.match(await heading.textContent(), / in nodes\.xml and corosync\.conf$/);
console.log("dropped files are checked together");

const service = (at) => `      <primitive id="web${at}" class="ocf" provider="heartbeat" type="apache">
        <instance_attributes id="web${at}-params">
          <nvpair id="web${at}-configfile" name="configfile" value="/etc/apache2/web${at}.conf"/>
          <nvpair id="web${at}-statusurl" name="statusurl" value="http://127.0.0.1/${at}/server-status"/>
        </instance_attributes>
        <operations>
          <op id="web${at}-monitor" name="monitor" interval="10s" timeout="20s"/>
          <op id="web${at}-start" name="start" interval="0s" timeout="40s"/>
          <op id="web${at}-stop" name="stop" interval="0s" timeout="60s"/>
        </operations>
      </primitive>
`;
const services = Array.from({ length: 150 }, (_, at) => service(at)).join("");
const large = readFileSync("docs/examples/drill.xml", "utf8").replace(
  "    </resources>",
  `${services}    </resources>`,
);
for (const run of ["first", "second"]) {
  const took = await answer(() => tab.locator("#text").evaluate(paste, large));
  console.log(
    `${Math.round(large.length / 1024)} KB, pasted for the ${run} time: ${took} ms until "${await heading.textContent()}"`,
  );
}
function paste(area, text) {
  area.value = text;
  area.dispatchEvent(new InputEvent("input", { inputType: "insertFromPaste" }));
}

await tab.reload();
for (const name of ["Skip to the findings", "Open files", "Example"]) {
  await tab.keyboard.press("Tab");
  const focus = tab.locator(":focus");
  assert.match(await focus.evaluate((at) => at.labels?.[0]?.textContent || at.textContent), new RegExp(name));
}
await answer(() => tab.keyboard.press("Enter"));
assert.equal(await findings.count(), all);
console.log("a keyboard is enough");

await tab.setViewportSize({ width: 400, height: 800 });
assert.equal(await tab.evaluate(() => document.documentElement.scrollWidth), 400);
console.log("a phone shows it without scrolling to the side");

for (const text of ["", "\n"]) {
  await tab.locator("#text").fill(text);
  await tab.getByRole("heading", { name: "Find mistakes" }).waitFor();
}
assert.deepEqual(complaints, []);
console.log("the browser complained about nothing");

// The Content Security Policy blocks every connection attempt.
const attempts = await tab.evaluate(async (url) => {
  const fails = (attempt) =>
    attempt.then(
      () => false,
      () => true,
    );
  const event = (target) =>
    new Promise((done, failed) => {
      target.onload = target.onopen = done;
      target.onerror = failed;
    });
  const image = new Image();
  image.src = url;
  const worker = new Worker(
    URL.createObjectURL(new Blob([`fetch("${url}").then(() => postMessage(1), () => postMessage(0))`])),
  );
  return {
    fetch: await fails(fetch(url)),
    image: await fails(event(image)),
    socket: await fails((async () => event(new WebSocket(url.replace("http", "ws"))))()),
    worker: await new Promise((done) => {
      worker.onmessage = ({ data }) => done(!data);
    }),
  };
}, `http://127.0.0.1:${port}/from-the-page`);
assert.deepEqual(attempts, { fetch: true, image: true, socket: true, worker: true });
assert.deepEqual(visits, []);
console.log(`the policy refuses connections by ${Object.keys(attempts).join(", ")}`);

// Control: an allowed request must appear in the browser's network log.
const other = await context.newPage();
await other.goto(`http://127.0.0.1:${port}/allowed`);
await other.evaluate(() => fetch("/fetched"));
await browser.close();
server.close();
const { constants, events } = JSON.parse(readFileSync(log, "utf8"));
const requests = events.filter(
  ({ type, params }) => type === constants.logEventTypes.URL_REQUEST_START_JOB && params?.url,
);
// Ignore the browser's own requests, which have no origin.
const ofPages = requests.filter(({ params }) => params.initiator !== "not an origin");
const hosts = new Set(ofPages.map(({ params }) => new URL(params.url).host));
assert.deepEqual([...hosts], [`127.0.0.1:${port}`]);
assert.ok(visits.includes("/fetched") && !visits.includes("/from-the-page"));
console.log("the log of the browser has the requests of another page, which may connect, and none of this one");
