// SPDX-License-Identifier: Apache-2.0
// Fetches, parses and keeps one result, so that the page never holds more than the rows that it shows.
import { request } from "./api.js";
import { cell, csv, json, parseExactly, spreadsheet } from "./values.js";

const ROWS_MAX = 1_000_000;
const BYTES_MAX = 200_000_000;

/** @type {string[]} */
let columns = [];
/** @type {import("./values.js").Value[][]} */
let rows = [];

/** @type {(message: string, code?: string) => Error} */
function failedAsWhole(message, code = "unknown") {
  return new Error(code === "unknown" ? `${message} If the statement was a write, it may have been applied.` : message);
}

/** @param {Response} response */
async function boundedText(response) {
  const reader = /** @type {ReadableStream} */ (response.body).getReader();
  const decoder = new TextDecoder();
  let [text, size] = ["", 0];
  for (let piece; (piece = (await reader.read()).value);) {
    if ((size += piece.length) > BYTES_MAX) {
      await reader.cancel();
      throw new Error("The result is larger than 200 MB. Select fewer rows or columns.");
    }
    text += decoder.decode(piece, { stream: true });
  }
  return text;
}

/** @type {Record<string, (...args: any[]) => unknown>} */
const methods = {
  async run(sql, mode, level, key) {
    rows = [];
    const response = await request(`db/statements?timings&level=${level}`, {
      method: "POST",
      headers: { "Idempotency-Key": key },
      body: JSON.stringify({ mode, max_rows: ROWS_MAX + 1, statements: [{ sql }] }),
      signal: AbortSignal.timeout(3_600_000),
    }).catch((error) => {
      throw error.cause ? failedAsWhole(error.message, error.code) : error;
    });
    const {
      error,
      code,
      time,
      results: [result],
    } = parseExactly(await boundedText(response));
    if (error) throw failedAsWhole(error, code);
    if (result.error) throw new Error(result.error);
    columns = result.columns?.map((/** @type {{name: string}} */ column) => column.name) ?? [];
    rows = result.rows ?? [];
    const cut = rows.splice(ROWS_MAX).length > 0;
    return { columns, total: rows.length, cut, changed: result.rows_affected ?? 0, time };
  },
  slice: (from, to) => rows.slice(from, to).map((row) => row.map(cell)),
  csv: () => new Blob([csv(columns, rows)], { type: "text/csv" }),
  spreadsheet: () => new Blob([spreadsheet(columns, rows)], { type: "text/csv" }),
  json: () => new Blob([json(columns, rows)], { type: "application/json" }),
};

onmessage = async ({ data: [method, ...args], ports: [port] }) => {
  try {
    port.postMessage({ value: await methods[method](...args) });
  } catch (error) {
    port.postMessage({ error: /** @type {Error} */ (error).message });
  }
};
