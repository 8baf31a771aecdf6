// SPDX-License-Identifier: Apache-2.0
// The page that shows changes of the database as they are committed.
import { request, ROOT } from "./api.js";
import { button, card, failure, h, notice, number, table, update, valueCell } from "./dom.js";
import { cell, parseExactly } from "./values.js";

/** @typedef {Record<string, import("./values.js").Value>} Row */
/** @typedef {{op: string, table?: string, sql?: string, before?: Row, after?: Row, error?: string}} Change */

const SHOWN_MAX = 200;
const REDRAW_MILLIS = 250;

/** @param {Row} [row] */
const rowText = (row = {}) =>
  Object.entries(row)
    .map(([column, value]) => `${column}=${typeof value === "string" ? `'${cell(value).text}'` : cell(value).text}`)
    .join(", ");

/** @type {(entry: {index: number, commit_timestamp: number}, change: Change) => () => import("./dom.js").Child[]} */
function line({ index, commit_timestamp: millis }, change) {
  const { op, table: name } = change;
  const cells = [rowText(change.before), change.sql ?? change.error ?? rowText(change.after)].map(cell);
  return () => [number(String(index)), new Date(millis).toLocaleTimeString(), op, name, ...cells.map(valueCell)];
}

/** The last changes of one table or of all, from a feed that can be stopped and resumed. */
class Recent {
  /** @type {ReturnType<typeof line>[]} */
  lines = [];
  /** @type {EventSource | undefined} */
  #source;
  #position = "";

  /**
   * @param {string} name of the table; empty for all
   * @param {HTMLElement} state shows how the connection is
   */
  constructor(name, state) {
    this.name = name;
    this.state = state;
  }

  resume() {
    if (this.#source) return;
    const path = `db/changes?exact${this.name && `&table=${encodeURIComponent(this.name)}`}${this.#position && `&after=${this.#position}`}`;
    /** @type {typeof this.lines} */
    let parts = []; // of an entry, which comes again if the connection ends within it
    const source = (this.#source = new EventSource(ROOT + path));
    source.onopen = () => update(this.state, notice("", "Following the changes of the cluster."));
    source.onerror = () => this.#explain(path);
    source.addEventListener("progress", (event) => (this.#position = event.lastEventId));
    source.addEventListener("reset", (event) => this.#skip(JSON.parse(event.data).reason));
    source.addEventListener("change", (event) => {
      const entry = parseExactly(event.data, () => true);
      const changes = /** @type {Change[]} */ (entry.events.slice(-SHOWN_MAX));
      parts = [...parts, ...changes.map((change) => line(entry, change))].slice(-SHOWN_MAX);
      if (!entry.more) this.#add(parts.splice(0), event.lastEventId);
    });
  }

  stop() {
    this.#source?.close();
    this.#source = undefined;
  }

  /** @param {string} path is asked once more, because EventSource does not tell why it was refused */
  async #explain(path) {
    this.stop();
    try {
      await (await request(path)).body?.cancel();
    } catch (error) {
      update(this.state, failure(error));
      if (error instanceof Error && error.cause === 410) this.#skip("the node no longer has them");
    }
  }

  /** @param {string} reason */
  #skip(reason) {
    this.stop();
    this.#add([() => ["", "", "RESET", "", "", `Changes are missing here: ${reason}.`]], "");
  }

  /** @type {(more: ReturnType<typeof line>[], position: string) => void} */
  #add(more, position) {
    this.lines = [...this.lines, ...more].slice(-SHOWN_MAX);
    this.#position = position;
  }
}

/** @returns {import("./dom.js").Page} */
export function changesPage() {
  const [state, list] = [h("div", { role: "status" }), h("div")];
  const filter = h("input", { type: "search", placeholder: "All tables", ariaLabel: "Only the changes of" });
  let recent = new Recent("", state);
  let paused = false;
  let shown = [...recent.lines];
  const poll = async () => (paused ? recent.stop() : recent.resume());
  const pause = button("Pause", () => {
    paused = !paused;
    pause.textContent = paused ? "Resume" : "Pause";
    update(state);
    return poll();
  });
  filter.onchange = () => {
    recent.stop();
    recent = new Recent(filter.value, state);
    return poll();
  };
  const scope = h("p", "muted grow", `The last ${SHOWN_MAX} changes, with the newest first.`);
  const element = h("div", "stack", card("Changes", h("div", "bar", scope, filter, pause), state, list));
  setInterval(() => {
    // a browser has only six connections to a node for all its tabs
    if (element.hidden || document.hidden) return recent.stop();
    if (shown === recent.lines) return;
    shown = recent.lines;
    const rows = shown.map((one) => one()).reverse();
    update(list, table(["Index", "Time", "Change", "Table", "Before", "After"], rows, "Nothing has changed yet."));
  }, REDRAW_MILLIS);
  return { element, poll };
}
