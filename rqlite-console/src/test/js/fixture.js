// SPDX-License-Identifier: Apache-2.0
// Chromium, and the three nodes that ConsoleIT has started.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, request } from "node:http";
import { after, test } from "node:test";
import { chromium } from "playwright-core";

/** @typedef {import("playwright-core").Page} Page */

assert(process.env.RQLITE_NODES, "these tests need a cluster: run org.rqlite.it.ConsoleIT");
/** @type {{id: string, url: string, pid: number}[]} */
export const nodes = JSON.parse(process.env.RQLITE_NODES);
const password = process.env.RQLITE_PASSWORD ?? "";
const WAIT_MILLIS = 60_000;

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM,
  // under a name other than localhost a page is no secure context, as on most private networks
  args: [
    "--disable-gpu",
    "--no-proxy-server",
    "--host-resolver-rules=MAP *.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.*, EXCLUDE localhost",
  ],
});
after(() => browser.close());

/** @type {(path: string, body?: unknown, url?: string) => Promise<any>} */
export async function api(path, body, url = nodes[0].url) {
  const headers = { "Content-Type": "application/json", Authorization: `Basic ${btoa(`admin:${password}`)}` };
  const signal = AbortSignal.timeout(WAIT_MILLIS);
  return (
    await fetch(url + path, { method: body ? "POST" : "GET", body: JSON.stringify(body), headers, signal })
  ).json();
}

/** @param {string} text */
export async function sql(text) {
  const { error, results } = await api("/db/request", [text]);
  assert.ifError(error ?? results[0].error);
  return results[0].values;
}

/** @type {(condition: () => Promise<unknown>) => Promise<void>} */
export async function eventually(condition) {
  const deadline = Date.now() + WAIT_MILLIS;
  while (!(await condition())) assert(Date.now() < deadline, `never true: ${condition}`);
}

// A reverse proxy with a path prefix, which rewrites Host as nginx does. Outside the prefix it is some other site.
const proxy = createServer((incoming, outgoing) => {
  const path = incoming.url?.match(/^\/some\/prefix(\/.*)/)?.[1];
  if (!path) return void outgoing.setHeader("Content-Type", "text/html").end("<p>Another site");
  const headers = { ...incoming.headers, host: new URL(nodes[0].url).host };
  const forwarded = request(nodes[0].url + path, { method: incoming.method, headers }, (answer) =>
    answer.pipe(outgoing.writeHead(answer.statusCode ?? 502, answer.headers)),
  );
  incoming.pipe(forwarded).on("error", () => outgoing.destroy());
});
await once(proxy.listen(0, "127.0.0.1").unref(), "listening");
export const proxyPort = /** @type {import("node:net").AddressInfo} */ (proxy.address()).port;

/**
 * A test with a browser of its own. It also fails on an exception in the page, a breach of the Content-Security-Policy,
 * or an image, which only injected markup can create.
 * @type {(name: string, start: string, body: (page: Page) => Promise<void>, username?: string) => void}
 */
export function scenario(name, start, body, username = "admin") {
  test(name, async (context) => {
    const page = await browser.newPage({
      httpCredentials: { username, password },
      viewport: { width: 1360, height: 860 },
    });
    context.after(() => page.close());
    /** @type {string[]} */
    const faults = [];
    page.setDefaultTimeout(WAIT_MILLIS);
    page.on("pageerror", (error) => faults.push(String(error.stack)));
    page.on("console", (line) => /Content.Security.Policy/.test(line.text()) && faults.push(line.text()));
    page.on("request", (sent) => sent.url().endsWith("/x") && faults.push("an image was injected"));
    try {
      await page.goto(new URL(start, `${nodes[0].url}/console/`).href);
      await body(page);
    } catch (error) {
      context.diagnostic(`${faults}\n${(await page.locator("body").innerText()).slice(0, 1500)}`);
      throw error;
    }
    assert.deepEqual(faults, []);
  });
}

/** @type {(scope: Page | import("playwright-core").Locator, text: string | RegExp) => Promise<void>} */
export const sees = (scope, text) => scope.getByText(text).filter({ visible: true }).first().waitFor();

/** @type {(scope: Page | import("playwright-core").Locator, name: string | RegExp) => Promise<void>} */
export const press = (scope, name) => scope.getByRole("button", { name, exact: true }).click();

/** @type {(page: Page, name: string) => Promise<unknown>} */
export const screenshot = (page, name) =>
  page.screenshot({ path: `target/screenshots/${name}.png`, fullPage: true, caret: "initial" });
