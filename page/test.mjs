// Browser test of the web page, run by page/test.sh. It prints one line for each passed check.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { basename, dirname, resolve } from "node:path";

const { chromium, firefox } = await import(process.env.PLAYWRIGHT);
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

const isChromium = !process.env.FIREFOX;
const browser = isChromium
  ? await chromium.launch({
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
    })
  : await firefox.launch({
      // This channel drives an ordinary Firefox, and not Playwright's own build.
      channel: "moz-firefox",
      executablePath: process.env.FIREFOX,
      firefoxUserPrefs: { "dom.events.testing.asyncClipboard": true, "network.dns.disabled": true },
    });
const context = await browser.newContext(isChromium ? { permissions: ["clipboard-read", "clipboard-write"] } : {});
const tab = await context.newPage();
const complaints = [];
tab.on("console", (message) => complaints.push(message.text()));
tab.on("pageerror", (error) => complaints.push(String(error)));
await tab.goto(`file://${resolve(page)}`);

// The questions that the page has asked. The next one gets the answer `agrees`.
const questions = [];
let agrees = true;
tab.on("dialog", (dialog) => {
  questions.push(dialog.message());
  return agrees ? dialog.accept() : dialog.dismiss();
});

const heading = tab.locator("h1");
const findings = tab.locator(".finding");
const area = tab.locator("textarea:not([hidden])");
const button = (name) => tab.getByRole("button", { name, exact: true });
const tabNames = () => tab.locator("#tabs .name").allTextContents();
const drills = () => tab.locator(".head [href^='#drill-']").waitFor();

// Runs `ask`, and waits for the new report.
async function answer(ask) {
  await tab.locator("#result").evaluate((result) => {
    for (const part of result.children) {
      part.dataset.old = "";
    }
  });
  const start = performance.now();
  await ask();
  // The drill of the previous report can still replace its header.
  await tab.locator("#result > :not([data-old], header)").first().waitFor();
  return Math.round(performance.now() - start);
}

async function copied() {
  await tab.getByRole("button", { name: "Copy report" }).click();
  await tab.getByText("Copied the report").waitFor();
  return tab.evaluate(() => navigator.clipboard.readText());
}

// Runs the command on files of one folder.
function command(format, ...files) {
  const args = ["--no-config", "--format", format, ...files.map((file) => basename(file))];
  const env = { ...process.env, COLUMNS: "1000" };
  const ran = spawnSync(resolve(program), args, { cwd: dirname(files[0]), env, encoding: "utf8" });
  assert.ok(ran.status === 0 || ran.status === 1, ran.stderr);
  return ran;
}

// Asserts that the page leads with the line in which the command states its outcome, and returns that.
async function sameOutcome(...files) {
  const shown = (await tab.locator("#outcome").textContent()).replace(/\.$/, "");
  const { stdout, status } = command("text", ...files);
  assert.ok(stdout.replaceAll("`", "").replaceAll(/\s+/g, " ").includes(shown), `${shown}\n${stdout}`);
  assert.equal(shown.startsWith("Failed: "), status === 1, shown);
  return shown;
}

async function closeAll() {
  while ((await tabNames()).length > 1 || !(await tab.locator(".welcome").count())) {
    await tab.locator("#tabs .close").first().click();
  }
}

const open = (...files) => answer(() => tab.setInputFiles("#files", files));

for (const configuration of configurations) {
  const name = basename(configuration);
  await closeAll();
  const took = await open(configuration);
  await sameOutcome(configuration);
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
      const line = card.querySelector("footer > .line").textContent.replace("line ", "");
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
  // The page has no settings file.
  const markdown = command("markdown", configuration)
    .stdout.replace(/; to accept the risk .*? your `reason`/, "")
    .replaceAll(/set `whole-cluster = true` .*?, or pass /g, "pass the whole CIB, from ");
  assert.equal(await copied(), markdown, name);
  console.log(
    `${name}: the outcome, the ${found.length} findings and the report to copy are those of the command, ${took} ms`,
  );
}

const filesIn = (folder) => ["cib.xml", "corosync.conf"].map((name) => `${scratch}/${folder}/${name}`);
await closeAll();
for (const file of filesIn("warnings")) {
  await open(file);
}
assert.deepEqual(await tabNames(), ["cib.xml", "corosync.conf"]);
assert.equal(await sameOutcome(...filesIn("warnings")), "Failed: 2 warnings in cib.xml and corosync.conf");
console.log("opening corosync.conf adds it, and a run that fails with warnings alone says so");

// This cluster passes, although a failure takes a service down.
const [cib, votes] = filesIn("outage");
await open(cib);
await open(votes);
assert.deepEqual(await tabNames(), ["cib.xml", "corosync.conf"]);
await drills();
assert.match(await sameOutcome(cib, votes), /^Passed: cib\.xml and corosync\.conf/);
assert.match(await heading.textContent(), /There is a risk of outages\.$/);
assert.match(await tab.locator(".head").textContent(), /Fire drill: an outage of report in 3 of 11 events/);
console.log("the header has the outages of the drill");

const compare = button("Compare");
await answer(() => compare.click());
assert.equal(await heading.textContent(), "No changes.");
const twoNodes = await area.inputValue();
await answer(() => area.evaluate(paste, twoNodes.replace("two_node: 1", "two_node: 0")));
const difference = await tab.locator(".diff pre").textContent();
assert.match(difference, /two_node/);
assert.doesNotMatch(difference, /[-+] file/);
await answer(() => compare.click());
await button("cib.xml").click();
await area.focus();
await tab.keyboard.press("Control+End");
await answer(() => tab.keyboard.press("Space"));
assert.match(await heading.textContent(), /Failed: .* in cib\.xml and corosync\.conf/);
console.log("both files can be edited, and are compared by their names");

// Nothing that was typed has been discarded so far.
assert.deepEqual(questions, []);
agrees = false;
for (const discard of [
  () => tab.setInputFiles("#files", votes),
  () => tab.setInputFiles("#files", "docs/examples/cib.xml"),
  () => button("Example").click(),
  () => button("Close cib.xml").click(),
]) {
  await Promise.all([tab.waitForEvent("dialog"), discard()]);
}
assert.deepEqual(await tabNames(), ["cib.xml", "corosync.conf"]);
await button("corosync.conf").click();
assert.match(await area.inputValue(), /two_node: 0/);
await answer(() => compare.click());
await answer(() => area.evaluate(paste, twoNodes));
await Promise.all([tab.waitForEvent("dialog"), compare.click()]);
assert.match(questions.at(-1), /the old version of corosync\.conf/);
agrees = true;
await answer(() => compare.click());
await open("docs/examples/typo.xml");
assert.deepEqual(await tabNames(), ["typo.xml", "corosync.conf"]);
console.log("another CIB replaces the first, and the page asks before it discards text");

await closeAll();
for (const text of [readFileSync("docs/examples/typo.xml", "utf8"), "primitive web ocf:ours:web\n"]) {
  await answer(() => area.evaluate(paste, text));
  const advice = await tab.locator("#result").innerText();
  assert.doesNotMatch(advice, /cib-lint\.toml|--(unsafe-fixes|fix|agents|event)/);
}
await button("New tab").click();
await answer(() => area.evaluate(paste, twoNodes));
assert.match(await heading.textContent(), / in pasted text and pasted text 2/);
console.log("the page advises no flag or setting, and takes corosync.conf in a new tab");

await answer(() => button("Example").click());
await answer(() => compare.click());
await open(votes);
assert.match(await tab.locator(".notes").textContent(), /^corosync\.conf is not compared/);
await answer(() => compare.click());
console.log("a comparison says that it leaves out a corosync.conf without an old version");

await answer(() => button("Example").click());
await tab.getByRole("checkbox", { name: "error" }).uncheck();
await open("docs/examples/typo.xml");
assert.equal(await tab.locator(".finding[hidden]").count(), 0);
await answer(() => compare.click());
await area.fill("");
await tab.getByRole("heading", { name: "Find mistakes" }).waitFor();
await compare.click();
assert.equal(await compare.getAttribute("aria-pressed"), "false");
assert.match(await heading.textContent(), /^Find mistakes/);
console.log("neither a filter nor a deleted text outlives its file");

await answer(() => button("Example").click());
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
await tab.getByRole("link", { name: "line 27" }).click();
const chosen = await area.evaluate((text) => [
  text.value.slice(text.selectionStart, text.selectionEnd),
  text.scrollLeft,
]);
assert.equal(chosen[0], "web2.example.com");
assert.ok(chosen[1] > 0);
await answer(() => tab.keyboard.insertText("web2"));
assert.ok((await tab.locator(".finding:not([hidden])").count()) < few);
assert.equal(await unknownTarget.count(), 0);
console.log("a finding leads to its value in the editor, and is gone when that is corrected");

await answer(() => compare.click());
assert.equal((await tab.locator(".diff pre").textContent()).trim(), "No changes.");
const changed = (await area.inputValue()).replace(
  'name="pcmk_host_list" value="web2"',
  'name="pcmk_host_list" value="web1"',
);
await answer(() => area.evaluate(paste, changed));
assert.match(await tab.locator(".diff pre").textContent(), /restart +fence-web2.*web2 can no longer be fenced/s);
assert.match(await copied(), /^### cib-lint diff/);
await answer(() => compare.click());
assert.ok((await findings.count()) > 0);
console.log("two configurations are compared");

await tab.evaluate((text) => navigator.clipboard.writeText(text), "<resources></resource>");
await area.focus();
await tab.keyboard.press("Control+a");
await answer(() => tab.keyboard.press("Control+v"));
await tab.locator(".finding[data-rule=xml-syntax]").waitFor();
assert.match(await tab.getByRole("status").first().textContent(), /^Failed: 1 error in pasted text/);
console.log("a pasted text is checked, and screen readers hear of it");

await closeAll();
await answer(() =>
  tab.setInputFiles("#files", { name: "photo.png", mimeType: "", buffer: Buffer.from([137, 80, 0, 1]) }),
);
const refusal = await tab.locator(".notes").textContent();
assert.match(refusal, /^photo.png .*expected: the XML of a CIB/);
console.log(`another file is refused: ${refusal.slice(0, 60)}…`);

await closeAll();
await open("docs/examples/status.xml");
assert.match(await tab.locator("#status-0").textContent(), /2 of 5 services are down.*crm_resource --cleanup/s);
console.log("a CIB with a status section shows what is down");

const dropped = await tab.evaluateHandle(() => {
  const files = new DataTransfer();
  files.items.add(new File(["<nodes/>\n"], "nodes.xml"));
  files.items.add(new File(["totem {\n  version: 1\n}\n"], "corosync.conf"));
  return files;
});
await answer(() => tab.dispatchEvent("body", "drop", { dataTransfer: dropped }));
assert.match(await heading.textContent(), / in nodes\.xml and corosync\.conf/);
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
await closeAll();
for (const run of ["first", "second"]) {
  const took = await answer(() => area.evaluate(paste, large));
  console.log(
    `${Math.round(large.length / 1024)} KB, pasted for the ${run} time: ${took} ms until "${await heading.textContent()}"`,
  );
}
function paste(area, text) {
  area.value = text;
  area.dispatchEvent(new InputEvent("input", { inputType: "insertFromPaste", bubbles: true }));
}

await tab.reload();
for (const name of ["Skip to the findings", "Open files", "New tab", "Example"]) {
  await tab.keyboard.press("Tab");
  const focus = tab.locator(":focus");
  assert.match(await focus.evaluate((at) => at.labels?.[0]?.textContent || at.textContent), new RegExp(name));
}
await answer(() => tab.keyboard.press("Enter"));
assert.equal(await findings.count(), all);
console.log("a keyboard is enough");

await tab.setViewportSize({ width: 400, height: 800 });
assert.ok(await tab.locator("html").evaluate((root) => root.scrollWidth === root.clientWidth));
await drills();
const picture = await tab.locator(".fencing svg").first().boundingBox();
assert.ok(picture.x + picture.width <= 400);
console.log("a phone shows it without scrolling to the side");

for (const text of ["", "\n"]) {
  await area.fill(text);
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
if (!isChromium) {
  console.log("NOT CHECKED: the network log, which only Chromium writes");
  process.exit();
}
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
