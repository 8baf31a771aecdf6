// SPDX-License-Identifier: Apache-2.0
// Requests to the node that serves the console.
import { parseExactly } from "./values.js";

/** @typedef {{user: string, may: (...permissions: string[]) => boolean}} Session */

// Relative, for a path prefix; and without the password of the address bar, which fetch refuses.
const { origin, pathname } = new URL("../../../", import.meta.url);
export const ROOT = origin + pathname;

/** @type {(status: number, body: string) => Error} */
export function refusal(status, body) {
  if (status === 401) return new Error("You do not have the permission for this.");
  const { error, code } = body.startsWith('{"') ? JSON.parse(body) : {};
  const text = error ?? (!body.startsWith("<") && body.trim());
  return Object.assign(new Error(text || `The request failed with status ${status}.`, { cause: status }), { code });
}

/** @type {(path: string, options?: RequestInit) => Promise<Response>} */
export async function request(path, options = {}) {
  const headers = { "X-Requested-With": "console", ...options.headers };
  const response = await fetch(ROOT + path, {
    signal: AbortSignal.timeout(35_000),
    cache: "no-store",
    ...options,
    headers,
  }).catch((cause) => {
    throw new Error("This node does not answer.", { cause });
  });
  if (!response.ok) throw refusal(response.status, await response.text());
  return response;
}

/** @param {string} path */
export const get = async (path) => (await request(path, { signal: AbortSignal.timeout(10_000) })).json();

/**
 * Reads rows from the leader.
 * @type {(sql: string, args?: unknown[], signal?: AbortSignal) => Promise<any[][]>}
 */
export async function read(sql, args = [], signal) {
  const response = await request("db/statements?db_timeout=20s&timeout=25s", {
    method: "POST",
    body: JSON.stringify({ mode: "read", max_rows: 50_000, statements: [{ sql, args }] }),
    signal: AbortSignal.any([AbortSignal.timeout(35_000), ...(signal ? [signal] : [])]),
  });
  const { error, results } = parseExactly(await response.text());
  if (error || results[0].error) throw new Error(error || results[0].error);
  return results[0].rows ?? [];
}

export const TABLES =
  "SELECT name, type FROM sqlite_schema WHERE type IN ('table', 'view') AND name NOT GLOB 'sqlite_*' ORDER BY name COLLATE NOCASE";
