// SPDX-License-Identifier: Apache-2.0
// The page of the tables: structure, size and rows.
import { read, TABLES } from "./api.js";
import { button, card, failure, h, pager, select, table, update, valueCell } from "./dom.js";
import { bytes, count, counted } from "./format.js";
import { cell, quoted, SHOWN_MAX } from "./values.js";

const PAGE_ROWS = 50;
const OPERATORS = ["contains", "=", "!=", "<", "<=", ">", ">=", "is null", "is not null"];
const COLUMNS = `SELECT name, type, pk, "notnull", dflt_value FROM pragma_table_xinfo(?) WHERE hidden != 1`;
const INDEXES = `SELECT l.name, (SELECT group_concat(ifnull(i.name, '(expression)'), ', ') FROM pragma_index_info(l.name) i),
  l."unique", l.partial FROM pragma_index_list(?) l`;
const SIZE = `SELECT sum((SELECT pgsize FROM dbstat d WHERE d.name = s.name AND aggregate = 1))
  FROM sqlite_schema s WHERE tbl_name = ? AND rootpage > 0`;

/** @type {(column: string[], operator: string, value: string) => {where: string, args: string[]}} */
function condition([name, type], operator, value) {
  const column = quoted(name);
  if (operator.startsWith("is")) return { where: `WHERE ${column} ${operator}`, args: [] };
  if (operator === "contains")
    return value ? { where: `WHERE instr(lower(${column}), lower(?))`, args: [value] } : { where: "", args: [] };
  // a column without a type would compare its numbers with the text
  const numeric = /^-?\d+(\.\d+)?$/.test(value) && !/char|clob|text/i.test(type);
  return { where: `WHERE ${column} ${operator} ${numeric ? "CAST(? AS NUMERIC)" : "?"}`, args: [value] };
}

/** @type {(columns: string[][], apply: (filter: ReturnType<typeof condition>) => void) => HTMLElement} */
function filterForm(columns, apply) {
  const column = select(
    "Column",
    columns.map(([name]) => name),
  );
  const operator = select("Operator", OPERATORS);
  const value = h("input", { ariaLabel: "Value", placeholder: "Value", className: "grow" });
  const form = h(
    "form",
    "bar",
    column,
    operator,
    value,
    h("button", {}, "Filter"),
    h("button", { type: "reset" }, "Clear"),
  );
  form.onreset = () => apply({ where: "", args: [] });
  form.onsubmit = (event) => {
    event.preventDefault();
    apply(condition(columns[column.selectedIndex], operator.value, value.value));
  };
  return form;
}

/** @type {(name: string, columns: string[][], signal: AbortSignal) => HTMLElement[]} */
function rowBrowser(name, columns, signal) {
  const output = h("div", "stack");
  const list = columns
    .map(([column]) => quoted(column))
    .map((one) => `iif(length(${one}) > ${SHOWN_MAX}, substr(${one}, 1, ${SHOWN_MAX + 1}), ${one})`);
  const view = { where: "", args: /** @type {string[]} */ ([]), sort: -1, descending: false, offset: 0 };
  let loading = new AbortController();

  /** @type {(column: string[], sort: number) => HTMLElement} */
  const head = ([column], sort) =>
    h(
      "span",
      {},
      button(column, () => load({ sort, descending: view.sort === sort && !view.descending })),
      view.sort === sort && (view.descending ? " ↓" : " ↑"),
    );

  /** @param {Partial<typeof view>} change */
  async function load(change) {
    const { where, args, sort, descending, offset } = Object.assign(view, { offset: 0 }, change);
    loading.abort();
    loading = new AbortController();
    const own = AbortSignal.any([signal, loading.signal]);
    const order = sort < 0 ? "" : `ORDER BY ${quoted(columns[sort][0])} ${descending ? "DESC" : ""}`;
    output.classList.add("stale");
    try {
      const rows = await read(
        `SELECT ${list} FROM ${quoted(name)} ${where} ${order} LIMIT ?, ?`,
        [...args, offset, PAGE_ROWS + 1],
        own,
      );
      const shown = rows.slice(0, PAGE_ROWS).map((row) => row.map(cell).map(valueCell));
      const range = shown.length ? `Rows ${count(offset + 1)} to ${count(offset + shown.length)}` : "";
      update(
        output,
        table(columns.map(head), shown),
        pager(range, [offset > 0, rows.length > PAGE_ROWS], (step) =>
          load({ offset: Math.max(0, view.offset + step * PAGE_ROWS) }),
        ),
      );
    } catch (error) {
      if (own.aborted) return;
      update(output, failure(error));
    }
    output.firstElementChild?.scrollTo({ top: 0 });
    output.classList.remove("stale");
  }
  load({});
  return [filterForm(columns, load), output];
}

/** @type {(name: string, signal: AbortSignal) => Promise<HTMLElement[]>} */
async function describe(name, signal) {
  const [columns, indexes, definitions] = await Promise.all(
    [COLUMNS, INDEXES, "SELECT sql || ';' FROM sqlite_schema WHERE tbl_name = ? AND sql NOT NULL"].map((sql) =>
      read(sql, [name], signal),
    ),
  );
  if (!columns.length) throw new Error(`There is no table named ${name}.`);
  // both read the whole table, so the rows do not wait for them
  const [total, size] = [h("span", {}, "Counting rows…"), h("span")];
  read(`SELECT count(*) FROM ${quoted(name)}`, [], signal).then(
    ([[rows]]) => update(total, counted(rows, "row")),
    (error) => update(total, `Rows not counted: ${error.message}`),
  );
  read(SIZE, [name], signal).then(
    ([[used]]) => update(size, used && ` · ${bytes(used)} with indexes`),
    (error) => update(size, ` · Size not measured: ${error.message}`),
  );
  /** @param {unknown[]} all */
  const words = (...all) => all.filter(Boolean).join(", ");
  return [
    card(name, h("p", "muted", total, size), ...rowBrowser(name, columns, signal)),
    h(
      "div",
      "grid",
      card(
        "Columns",
        table(
          ["Name", "Type", "Constraints"],
          columns.map(([column, type, key, required, preset]) => [
            column,
            type,
            words(key && "primary key", required && "not null", preset && `default ${preset}`),
          ]),
        ),
      ),
      card(
        "Indexes",
        table(
          ["Name", "Columns", "Kind"],
          indexes.map(([index, on, unique, partial]) => [index, on, words(unique && "unique", partial && "partial")]),
          "No indexes.",
        ),
      ),
    ),
    card("Definition", h("code", {}, definitions.join("\n"))),
  ];
}

/** @type {() => import("./dom.js").Page} */
export function dataPage() {
  const [list, detail] = [h("div", "list"), h("div", "stack")];
  let showing = new AbortController();

  /** @param {URLSearchParams} parameters */
  async function show(parameters) {
    showing.abort();
    const { signal } = (showing = new AbortController());
    detail.replaceChildren(h("p", "empty", "Loading…"));
    try {
      const tables = await read(TABLES, [], signal);
      const chosen = parameters.get("table") ?? tables[0]?.[0];
      update(
        list,
        ...tables.map(([name, type]) =>
          h(
            "a",
            { href: `#data?${new URLSearchParams({ table: name })}` },
            h("span", name === chosen ? "chosen" : "", name),
            type === "view" && h("small", "muted", " view"),
          ),
        ),
      );
      detail.replaceChildren(
        ...(tables.length
          ? await describe(chosen, signal)
          : [h("p", "card empty", "The database has no tables yet. Create one on the Query page.")]),
      );
    } catch (error) {
      if (!signal.aborted) detail.replaceChildren(failure(error));
    }
  }
  return { element: h("div", "split", card("Tables", list), detail), show };
}
