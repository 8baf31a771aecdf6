// SPDX-License-Identifier: Apache-2.0
// The page of running requests and of the most expensive statements.
import { get, request } from "./api.js";
import { button, card, confirmed, failure, h, notice, number, select, table, update } from "./dom.js";
import { count, duration } from "./format.js";

/** @typedef {{id: string, sql: string, user: string, client: string, age: number, kind: string, transaction?: string}} Running */
/** @typedef {{sql: string, calls: number, errors: number, rows: number, total_time: number, max_time: number}} Totals */

const SHOWN_MAX = 50;

/** @type {Record<string, [(totals: Totals) => number, (value: number) => string]>} */
const MEASURES = {
  "Total time": [(one) => one.total_time, duration],
  Calls: [(one) => one.calls, count],
  Mean: [(one) => one.total_time / one.calls, duration],
  Slowest: [(one) => one.max_time, duration],
  Rows: [(one) => one.rows, count],
  Errors: [(one) => one.errors, count],
};

/** @type {(statements: Totals[], order: string) => HTMLElement} */
function statementTable(statements, order) {
  const [measure] = MEASURES[order];
  const top = statements.toSorted((a, b) => measure(b) - measure(a)).slice(0, SHOWN_MAX);
  const rows = top.map((one) => [
    h("code", {}, one.sql),
    h("progress", { max: measure(top[0]) || 1, value: measure(one), ariaLabel: order }),
    ...Object.values(MEASURES).map(([value, format]) => number(format(value(one)))),
  ]);
  return table(["Statement", "", ...Object.keys(MEASURES)], rows, "No client has sent a statement to this node yet.");
}

/** @type {(running: Running, outcome: HTMLElement) => HTMLElement} */
function cancelButton({ id, sql }, outcome) {
  const cancel = async () => {
    if (!(await confirmed("Stop this request?", sql, "Stop"))) return;
    const asked = request(`db/running/${encodeURIComponent(id)}`, { method: "DELETE" });
    update(
      outcome,
      await asked.then(
        () => notice("", "The request was asked to stop. A write that is already in the log still completes."),
        failure,
      ),
    );
  };
  return button("Cancel", cancel, { ariaLabel: `Cancel ${id}` });
}

/** @type {(session: import("./api.js").Session) => import("./dom.js").Page} */
export function activityPage({ may }) {
  const [outcome, running, expensive] = [h("div", { role: "status" }), h("div", "stack"), h("div")];
  const order = select("Sort by", Object.keys(MEASURES));
  /** @param {Running} one */
  const row = (one) => [
    h("code", {}, one.sql),
    one.transaction ? `transaction, ${one.transaction}` : one.kind,
    one.user,
    one.client,
    number(duration(one.age)),
    may("execute") && cancelButton(one, outcome),
  ];

  async function poll() {
    try {
      const [here, leader, { statements }] = await Promise.all([
        get("db/running"),
        get("db/running?leader&timeout=2s").catch((error) => ({ requests: [], error })),
        get("db/stats"),
      ]);
      // a forwarded request is in both lists
      const requests = [...new Map([...leader.requests, ...here.requests].map((one) => [one.id, one])).values()].sort(
        (a, b) => b.age - a.age,
      );
      update(
        running,
        table(["Statement", "Kind", "User", "Client", "Age", ""], requests.map(row), "Nothing is running."),
        [here, leader].some((list) => list.total > list.requests.length) &&
          h("p", "muted", "Only the oldest requests are shown."),
        leader.error && notice("warn", `The leader's requests are missing: ${leader.error.message}`),
      );
      update(expensive, statementTable(statements, order.value));
    } catch (error) {
      update(running, failure(error));
    }
  }
  order.onchange = poll;
  const scope = h("p", "muted grow", "What clients have sent to this node since it started.");
  const element = h(
    "div",
    "stack",
    card("Running now", h("p", "muted", "On this node and on the leader."), outcome, running),
    card("Most expensive statements", h("div", "bar", scope, h("label", "muted", "Sort by ", order)), expensive),
  );
  return { element, poll, show: () => update(outcome) };
}
