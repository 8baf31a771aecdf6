// SPDX-License-Identifier: Apache-2.0
// Drives each page in Chromium. The tests share one cluster, and the last one destroys it.
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { api, eventually, nodes, press, proxyPort, scenario, screenshot, sees, sql } from "./fixture.js";

/** @typedef {import("./fixture.js").Page} Page */

const MARKUP = "<img src=x onerror=alert(1)>";
const NUMBERS = "WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c)";
const ENDLESS = `${NUMBERS} SELECT count(*) AS "${MARKUP}" FROM c`;

await sql(`CREATE TABLE "${MARKUP}" ("""${MARKUP}", big);
  INSERT INTO "${MARKUP}" VALUES ('${MARKUP}', 9223372036854775807), (NULL, 9223372036854775806);
  CREATE TABLE orders (id INTEGER PRIMARY KEY, customer TEXT NOT NULL, total REAL DEFAULT 0);
  CREATE INDEX by_customer ON orders (customer);
  ${NUMBERS} INSERT INTO orders SELECT i, 'customer ' || i, i * 1.5 FROM c LIMIT 120;
  CREATE TABLE notes (text)`);

/** @type {(page: Page, text: string, key?: string) => Promise<void>} */
async function type(page, text, key = "Control+Enter") {
  await page.getByLabel("SQL", { exact: true }).press("Control+a");
  await page.keyboard.insertText(text);
  await page.keyboard.press(key);
}

/** @type {(page: Page, name: string) => Promise<Buffer>} */
async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), press(page, name)]);
  return readFile(await file.path());
}

/** @type {(page: Page, name: string | RegExp, verb: string) => Promise<void>} */
async function confirm(page, name, verb) {
  await press(page, name);
  await press(page.getByRole("dialog"), verb);
}

/** @type {(page: Page, buffer: Buffer) => Promise<void>} */
const choose = (page, buffer) =>
  page.getByLabel("Backup file").setInputFiles({ name: "copy", mimeType: "text/plain", buffer });

/** @param {Page} page */
const tabs = (page) => page.locator("nav a").allTextContents();

scenario("tables are shown as text, paged, sorted and filtered", "#data", async (page) => {
  await sees(page.locator("td .string"), MARKUP);
  await sees(page, "9223372036854775807");
  await page.getByLabel("Column", { exact: true }).selectOption("big");
  await page.getByLabel("Operator").selectOption("=");
  await page.getByLabel("Value").fill("9223372036854775806");
  await press(page, "Filter");
  await sees(page, "Rows 1 to 1");
  await sees(page, /^NULL$/);

  await page.getByRole("link", { name: "orders" }).click();
  await sees(page, "120 rows · 8.19 kB with indexes");
  await sees(page.getByLabel("Indexes"), "by_customer");
  await press(page, "Next");
  await sees(page, "customer 51");
  await press(page, "total");
  await sees(page, "total ↑");
  await page.keyboard.press("Enter");
  await sees(page.locator(".scroll tbody tr").first(), "180.0");
  await screenshot(page, "data");
});

scenario("the editor completes, runs, explains, remembers and downloads exactly", "#query", async (page) => {
  await eventually(async () => {
    await type(page, "SELECT * FROM ord", "Control+Space");
    return page.getByRole("option", { name: "orders" }).isVisible();
  });
  await page.keyboard.press("Enter");
  await sees(page.locator(".cm-keyword"), "SELECT");
  await page.getByLabel("Read level").selectOption("linearizable");
  await Promise.all([
    page.context().waitForEvent("request", (sent) => sent.url().endsWith("level=linearizable")),
    press(page, "Run"),
  ]);
  await sees(page, /120 rows in [\d.]+ m?s/);
  await screenshot(page, "query");

  await type(page, `SELECT -9223372036854775807 a, 1.0 a, NULL b, '' c, x'00ff' d, '",${MARKUP}' e`);
  await sees(page.locator("td"), "-9223372036854775807");
  assert.equal(
    String(await download(page, "Download CSV")),
    `a,a,b,c,d,e\r\n-9223372036854775807,1.0,,"",x'00ff',""",${MARKUP}"\r\n`,
  );
  assert.match(String(await download(page, "Download JSON")), /\[-9223372036854775807,1\.0,null,"",{"blob":"AP8="},/);

  await type(page, `SELECT '=1+1' "@a", -5 b`);
  await sees(page.locator("td"), "=1+1");
  assert.equal(String(await download(page, "Download for a spreadsheet")), "\ufeff'@a,b\r\n'=1+1,-5\r\n");

  await type(page, `DELETE FROM orders WHERE id IN (SELECT big FROM "${MARKUP}")`, "Tab");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await sees(page.locator(".plan li li"), `SCAN ${MARKUP}`);
  await screenshot(page, "plan");
  await type(page, "SELECT 1; DELETE FROM orders", "Tab");
  await press(page, "Explain");
  await sees(page, "attempt to change database");

  await page.reload();
  await press(page.getByLabel("History"), "SELECT * FROM orders");
  await page.keyboard.press("Control+Enter");
  await sees(page, "120 rows in");
});

scenario("a million rows leave the page responsive", "#query", async (page) => {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable", { timeDomain: "threadTicks" }); // processor time, whatever the load

  await type(page, `${NUMBERS} SELECT i FROM c`);
  await sees(page, "Only the first 1,000,000");
  await press(page, "Next");
  await sees(page, "Rows 101 to 200");
  assert(String(await download(page, "Download CSV")).endsWith("\r\n999999\r\n1000000\r\n"));

  const { metrics } = await devtools.send("Performance.getMetrics");
  const { ScriptDuration, JSHeapUsedSize, Nodes } = Object.fromEntries(metrics.map(({ name, value }) => [name, value]));
  assert(ScriptDuration < 1 && JSHeapUsedSize < 20e6 && Nodes < 10_000, `${[ScriptDuration, JSHeapUsedSize, Nodes]}`);
});

scenario("a developer watches changes, and misses none during a pause", "#changes", async (page) => {
  await sees(page, "Following the changes");
  await sql(`CREATE TABLE live (a, b); INSERT INTO live VALUES ('${MARKUP}', 9007199254740993)`);
  await sees(page, `a='${MARKUP}', b=9007199254740993`);

  await press(page, "Pause");
  await sql("UPDATE live SET a = x'ff', b = 1.0; DROP TABLE live");
  await press(page, "Resume");

  await sees(page, "a=x'ff', b=1.0");
  await screenshot(page, "changes");
  assert.deepEqual(await page.getByLabel("Changes", { exact: true }).locator("td:nth-child(3)").allTextContents(), [
    "SCHEMA",
    "UPDATE",
    "INSERT",
    "SCHEMA",
  ]);
});

scenario(
  "an operator cancels a request of another node and sees statements without values",
  "#activity",
  async (page) => {
    await api("/db/execute", ["INSERT INTO notes VALUES ('secret')", "INSERT INTO notes VALUES (2), (3)"]);
    const endless = api("/db/query", [ENDLESS], nodes[1].url);
    await sees(page.getByLabel("Running now"), MARKUP);
    await screenshot(page, "activity");

    await confirm(page, /^Cancel /, "Stop");

    assert.match(JSON.stringify(await endless), /cancelled by an operator/);
    const cells = await page
      .locator("tr", { hasText: "INSERT INTO notes VALUES (?)" })
      .locator(".number")
      .allTextContents();
    assert.deepEqual([cells[1], cells[4]], ["2", "3"]);
    assert.match(cells[0], /[1-9]/);
    assert.doesNotMatch(await page.content(), /secret/);
  },
);

scenario(
  "behind a path prefix, a backup undoes a write after a warning",
  `http://proxy.test:${proxyPort}/some/prefix/console/#backup`,
  async (page) => {
    await page.getByLabel("Compress").check();
    await choose(page, await download(page, "Download backup"));
    await page.getByRole("link", { name: "Query" }).click();
    await type(page, "DELETE FROM orders");
    await sees(page, "120 rows changed");

    await page.getByRole("link", { name: "Backup" }).click();
    await press(page, "Restore…");
    await sees(page.getByRole("dialog"), `3 tables: ${MARKUP}, notes, orders`);
    await screenshot(page, "backup");
    await page.keyboard.press("Escape");
    assert.equal(await page.getByLabel("Restore").locator("[role=status]").textContent(), "");
    await confirm(page, "Restore…", "Replace all data");
    await sees(page, "Restored copy");
    assert.deepEqual(await sql("SELECT count(*) FROM orders"), [[120]]);
  },
);

scenario(
  "a user who may only load is told why a file is refused",
  "",
  async (page) => {
    await choose(page, Buffer.from("SQLite format 3\0".padEnd(3_000_001)));
    await confirm(page, "Restore…", "Replace all data");
    await sees(page, "invalid SQLite data");
    await choose(page, Buffer.from("DELETE FROM missing"));
    await confirm(page, "Restore…", "Run");
    await sees(page, "no such table: missing");
    assert.deepEqual(await page.locator("nav a, main h2").allTextContents(), ["Backup", "Restore"]);
  },
  "loader",
);

scenario(
  "a reader cannot write, and cancels their own query",
  "#query",
  async (page) => {
    await type(page, "DELETE FROM orders");
    await sees(page, "attempt to change database");
    await type(page, ENDLESS);
    await eventually(async () => JSON.stringify(await api("/db/running")).includes("RECURSIVE"));
    await press(page, "Cancel");
    await sees(page, "cancelled by its client");
    assert.deepEqual(await tabs(page), ["Data", "Query", "Changes"]);
  },
  "reader",
);

scenario(
  "a watcher sees every node and filled charts, but no action",
  "#query",
  async (page) => {
    for (const { id } of nodes) await sees(page.getByLabel(`Node ${id}`), /Lag0 entriesDisk[\d.,]+ .B free/);
    await sees(page.getByLabel("Database size"), /\d kB/);
    await eventually(async () => {
      await sql("INSERT INTO notes VALUES (1)");
      return /"writes":(0\.0*)?[1-9]/.test(JSON.stringify(await api("/console/api/cluster")));
    });
    assert.deepEqual(await tabs(page), ["Cluster"]);
    assert.equal(await page.locator("main button").count(), 0);
  },
  "watcher",
);

scenario("another site cannot write with the browser's password", "#data", async (page) => {
  await sees(page, "orders");
  await page.goto(`http://127.0.0.1:${proxyPort}/`);
  await page.setContent(`<form method="post" enctype="text/plain" action="${nodes[0].url}/db/execute">
    <input name="DELETE FROM orders WHERE 1" value="1"><button>Send</button></form>`);

  await press(page, "Send");

  await sees(page, "cross-origin request refused");
  assert.deepEqual(await sql("SELECT count(*) FROM orders"), [[120]]);
});

scenario("every page fits a narrow window, and the theme is remembered", "", async (page) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await press(page, "Switch between light and dark");
  await page.reload();
  for (const [name, text] of Object.entries({
    Cluster: "Follower",
    Data: "Rows 1 to",
    Query: "Explain",
    Changes: "Nothing has changed",
    Activity: "Nothing is running",
    Backup: "direct link",
  })) {
    await page.getByRole("link", { name, exact: true }).press("Enter");
    await sees(page, text);
    await screenshot(page, `narrow-${name.toLowerCase()}`);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360, name);
  }
  assert.equal(await page.evaluate(() => getComputedStyle(document.body).colorScheme), "dark");
});

scenario("where everybody may read, a user signs in to write", "about:blank", async (page) => {
  const file = process.env.RQLITE_USERS ?? "";
  await writeFile(file, (await readFile(file, "utf8")).replace("[", '[{"username": "*", "perms": ["ui", "query"]},'));
  await eventually(async () => (await fetch(`${nodes[0].url}/console/`, { method: "HEAD" })).ok);
  await page.goto(`${nodes[0].url}/console/#query`);
  await sees(page, "Query (read-only)");

  await press(page, "Sign in");

  await sees(page.locator("header"), "admin");
  await type(page, "INSERT INTO notes VALUES (1)");
  await sees(page, "1 row changed");
});

scenario("an operator verifies, hands over, and removes a killed leader", "", async (page) => {
  await press(page, "Sign in");
  await confirm(page, "Verify all copies", "Verify");
  await sees(page.getByLabel("Last verification"), "All nodes have the same data");
  const first = (await api("/leader")).id;
  await confirm(page, "Step down as leader", "Step down");
  await sees(page, "Leadership was handed over");
  await sees(page, new RegExp(`healthy: 3 nodes, led by (?!${first})`));
  await screenshot(page, "cluster");

  const { id } = await api("/leader");
  const [leader, home, third] = nodes.toSorted((a, b) => Number(b.id === id) - Number(a.id === id));
  if (home !== nodes[0]) {
    await page.goto(`${home.url}/console/api/session?login`);
    await page.goto(`${home.url}/console/`);
  }
  await sees(page.getByLabel("Leader changes").locator("dd").first(), `${id} leads`);
  process.kill(leader.pid, "SIGKILL");
  await sees(page, `Node ${id} is unreachable`);
  await sees(page, "If one more voter fails");
  await sees(page.getByLabel("Leader changes").locator("dd").first(), new RegExp(`^(?!${id}).* leads`));
  await screenshot(page, "cluster-killed-leader");
  await confirm(page, `Remove node ${third.id}`, "Remove");
  await sees(page, new RegExp(`cannot remove node ${third.id}: node ${id} at \\S+ does not answer`));
  await confirm(page, `Remove node ${id}`, "Remove");
  await page.getByLabel(`Node ${id}`, { exact: true }).waitFor({ state: "detached" });

  process.kill(third.pid, "SIGKILL");
  await sees(page, "reaches 1 of 2 voters");
  process.kill(home.pid, "SIGKILL");
  await sees(page, "This node does not answer");
});
