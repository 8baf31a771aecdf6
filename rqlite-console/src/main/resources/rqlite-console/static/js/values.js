// SPDX-License-Identifier: Apache-2.0
// SQL values without loss. A number that JavaScript would print differently is kept as its text.

/** @typedef {null | string | number | {number: string} | {blob: string}} Value */
/** @typedef {{kind: string, text: string}} Cell */

export const SHOWN_MAX = 2000;

/**
 * @param {string} text a response in the exact form
 * @param {(holder: unknown) => boolean} holdsValues by default, rows are arrays
 */
export function parseExactly(text, holdsValues = Array.isArray) {
  return JSON.parse(text, function (_, value, /** @type {{source?: string}} */ { source } = {}) {
    if (typeof value !== "number" || !holdsValues(this)) return value;
    if (!source) throw new Error("This browser is too old to show numbers exactly. Please update it.");
    return String(value) === source ? value : { number: source };
  });
}

/** @param {string} base64 */
const hex = (base64) => Array.from(atob(base64), (byte) => byte.charCodeAt(0).toString(16).padStart(2, "0")).join("");

/** @type {(value: Value) => Cell} */
function whole(value) {
  if (value === null) return { kind: "null", text: "NULL" };
  if (typeof value !== "object") return { kind: typeof value, text: String(value) };
  return "blob" in value ? { kind: "blob", text: `x'${hex(value.blob)}'` } : { kind: "number", text: value.number };
}

/** @type {(value: Value) => Cell} */
export function cell(value) {
  const { kind, text } = whole(
    value instanceof Object && "blob" in value ? { blob: value.blob.slice(0, SHOWN_MAX) } : value,
  );
  return { kind, text: text.length > SHOWN_MAX ? `${text.slice(0, SHOWN_MAX)}…` : text };
}

/**
 * RFC 4180. NULL is an empty field, and an empty text is quoted.
 * @type {(columns: string[], rows: Value[][]) => string}
 */
export function csv(columns, rows) {
  /** @param {string} text */
  const field = (text) => (/^$|[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);
  return [columns, ...rows]
    .map((row) => `${row.map((value) => (value === null ? "" : field(whole(value).text)))}\r\n`)
    .join("");
}

// A spreadsheet may split at another delimiter than ours, so a formula can also begin behind one.
const FORMULA = /^(?=[\t\r]|\s*[-=+@＝＋－＠])|(?<=[,;\t\r\n])(?="?[-=+@])/g;

/**
 * CSV with a byte order mark, and an apostrophe before text that would become a formula.
 * @type {(columns: string[], rows: Value[][]) => string}
 */
export function spreadsheet(columns, rows) {
  /** @param {string} text */
  const inert = (text) => text.replace(FORMULA, "'");
  const safe = rows.map((row) => row.map((value) => (typeof value === "string" ? inert(value) : value)));
  return `\ufeff${csv(columns.map(inert), safe)}`;
}

/**
 * Rows are arrays, because two columns may have the same name.
 * @type {(columns: string[], rows: Value[][]) => string}
 */
export function json(columns, rows) {
  /** @param {Value} value */
  const field = (value) => (value instanceof Object && "number" in value ? value.number : JSON.stringify(value));
  return `{"columns":${JSON.stringify(columns)},"rows":[${rows.map((row) => `\n[${row.map(field)}]`)}\n]}\n`;
}

/** @param {string} name */
export const quoted = (name) => `"${name.replaceAll('"', '""')}"`;
