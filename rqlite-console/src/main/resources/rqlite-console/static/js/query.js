// SPDX-License-Identifier: Apache-2.0
// The page that runs SQL.
import { request, ROOT } from "./api.js";
import { button, card, failure, h, notice, pager, save, select, stored, table, update, valueCell } from "./dom.js";
import { sqlEditor } from "./editor.js";
import { count, counted, duration } from "./format.js";

/** @typedef {import("./values.js").Cell} Cell */
/** @typedef {{columns: string[], total: number, cut: boolean, changed: number, time: number}} Summary */

const PAGE_ROWS = 100;
const HISTORY_MAX = 50;
const REMEMBERED_LENGTH_MAX = 20_000;

/** @type {Worker | undefined} */
let worker;

/** @type {(method: string, ...args: unknown[]) => Promise<any>} */
const call = (method, ...args) =>
  new Promise((resolve, reject) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => {
      port1.close();
      if ("error" in data) reject(new Error(data.error));
      else resolve(data.value);
    };
    worker ??= new Worker(`${ROOT}console/static/js/result-worker.js`, { type: "module" });
    worker.onerror = () => {
      worker = undefined;
      reject(new Error("A part of the console could not be loaded. Try again."));
    };
    worker.postMessage([method, ...args], [port2]);
  });

/** @param {Summary} summary */
async function resultCard({ columns, total, cut, changed, time }) {
  if (!columns.length) return notice("good", `${counted(changed, "row")} changed in ${duration(time)}.`);
  const rows = h("div", "stack");
  let offset = 0;
  /** @param {number} step */
  async function turn(step) {
    offset = Math.max(0, offset + step * PAGE_ROWS);
    const end = Math.min(total, offset + PAGE_ROWS);
    /** @type {Cell[][]} */
    const shown = await call("slice", offset, end);
    update(
      rows,
      table(
        columns,
        shown.map((row) => row.map(valueCell)),
      ),
      total > PAGE_ROWS && pager(`Rows ${count(offset + 1)} to ${count(end)}`, [offset > 0, end < total], turn),
    );
    rows.firstElementChild?.scrollTo({ top: 0 });
  }
  await turn(0);
  const downloads = [
    ["Download for a spreadsheet", "spreadsheet", "result.csv"],
    ["Download CSV", "csv", "result.csv"],
    ["Download JSON", "json", "result.json"],
  ].map(([label, type, name]) =>
    button(label, () =>
      call(type).then(
        (blob) => save(blob, name),
        (error) => rows.append(failure(error)),
      ),
    ),
  );
  return card(
    "Result",
    h("div", "bar", h("span", "muted grow", `${counted(total, "row")} in ${duration(time)}`), ...downloads),
    cut && notice("warn", `The result has more rows. Only the first ${count(total)} are shown and downloaded.`),
    rows,
  );
}

/** @param {Summary} summary */
async function planCard({ columns, total }) {
  if (columns.join() !== "id,parent,notused,detail")
    return notice("warn", "Select a single statement to see its plan.");
  const root = h("ul", "plan");
  const lists = new Map();
  for (const [id, parent, , { text }] of await call("slice", 0, 5000)) {
    const below = h("ul");
    (lists.get(parent.text) ?? root).append(h("li", {}, h("code", text.startsWith("SCAN") ? "scan" : "", text), below));
    lists.set(id.text, below);
  }
  return card("Plan", total ? root : h("p", "muted", "This statement reads no table."));
}

/** @type {(user: string, choose: (sql: string) => void) => {element: HTMLElement, add: (sql: string) => void}} */
function historyCard(user, choose) {
  const list = h("div", "list history");
  /** @type {(entries?: string[]) => string[]} */
  const show = (entries) => {
    /** @type {string[]} */
    const all = stored(`history ${user}`, entries) ?? [];
    update(
      list,
      ...all.map((sql) => button(sql, () => choose(sql), { title: sql })),
      !all.length && h("p", "muted", "What you run is listed here."),
    );
    return all;
  };
  show();
  return {
    element: card(
      "History",
      list,
      h(
        "div",
        "bar",
        button("Clear history", () => show([])),
      ),
    ),
    add: (sql) => sql.length <= REMEMBERED_LENGTH_MAX && show([...new Set([sql, ...show()])].slice(0, HISTORY_MAX)),
  };
}

/** The key lets its owner cancel a request, and keeps a browser's own retry from writing twice. */
async function newKey() {
  const { index = 0 } = await (await request("db/statements", { method: "POST", body: '{"statements":[]}' })).json();
  return `${crypto.getRandomValues(new BigUint64Array(1))[0].toString(16)}.1.${index}`;
}

/** @type {(session: import("./api.js").Session) => import("./dom.js").Page} */
export function queryPage({ user, may }) {
  const [frame, output] = [h("div"), h("div", { className: "stack", ariaLive: "polite" })];
  const run = () => submit("", "write", resultCard);
  const { editor, loadNames } = sqlEditor(frame, run);
  const history = historyCard(user, (sql) => {
    editor.setValue(sql);
    editor.focus();
  });
  const level = select("Read level", ["weak", "linearizable", "strong", "none", "auto"]);
  let [running, key] = [false, ""];
  // the request's own response tells whether it was stopped
  const stop = () =>
    request("db/statements", { method: "DELETE", headers: { "Idempotency-Key": key } }).catch(
      (error) => running && output.append(failure(error)),
    );
  const cancel = button("Cancel", stop, { disabled: true });

  /** @type {(prefix: string, mode: string, render: (summary: Summary) => Promise<HTMLElement>) => Promise<void>} */
  async function submit(prefix, mode, render) {
    const sql = (editor.getSelection() || editor.getValue()).trim();
    if (running || !sql) return;
    running = true;
    history.add(sql);
    output.replaceChildren(h("progress", { ariaLabel: "Running" }));
    try {
      key = await newKey();
      cancel.disabled = false;
      output.replaceChildren(await render(await call("run", prefix + sql, mode, level.value, key)));
    } catch (error) {
      output.replaceChildren(failure(error));
    }
    [running, cancel.disabled] = [false, true];
    if (/\b(create|alter|drop)\b/i.test(sql)) loadNames();
  }
  const explain = button("Explain", () => submit("EXPLAIN QUERY PLAN ", "read", planCard));
  const hint = h("small", "muted grow", "Ctrl+Enter runs · Ctrl+Space completes");
  const bar = h(
    "div",
    "bar",
    button("Run", run, { className: "primary" }),
    explain,
    cancel,
    hint,
    h("label", "muted", "Read level ", level),
  );
  const main = h("div", "stack", card(may("execute") ? "Query" : "Query (read-only)", frame, bar), output);
  const show = () => {
    editor.refresh();
    editor.focus();
    loadNames();
  };
  return { element: h("div", "split reverse", main, history.element), show };
}
