// SPDX-License-Identifier: Apache-2.0
// The page that downloads a backup and restores one.
import { read, refusal, request, ROOT, TABLES } from "./api.js";
import { button, card, confirmed, failure, h, notice, save, select, update } from "./dom.js";
import { bytes, counted } from "./format.js";

const TRANSFER_MILLIS_MAX = 6 * 3_600_000;
const BACKUP_BYTES_MAX = 2e9;

/** @type {Record<string, [query: string, extension: string]>} */
const FORMATS = {
  "SQLite file": ["fmt=binary", "sqlite"],
  "SQLite file without free pages": ["vacuum", "sqlite"],
  "SQL text": ["fmt=sql", "sql"],
};

/** @typedef {(text: string, fraction?: number) => void} Report */

/** @type {(start: HTMLButtonElement, output: HTMLElement, work: (report: Report) => Promise<string>) => Promise<void>} */
async function transfer(start, output, work) {
  /** @type {Report} */
  const report = (text, value) =>
    update(output, h("progress", { ariaLabel: "Progress", ...(value && { value }) }), h("p", "muted", text));
  /** @param {Event} event */
  const stay = (event) => event.preventDefault();
  start.disabled = true;
  addEventListener("beforeunload", stay);
  report("Starting…");
  update(output, await work(report).then((text) => notice("good", text), failure));
  removeEventListener("beforeunload", stay);
  start.disabled = false;
}

/** @type {(path: string, name: string, report: Report) => Promise<string>} */
async function download(path, name, report) {
  const response = await request(path, { signal: AbortSignal.timeout(TRANSFER_MILLIS_MAX) });
  let size = 0;
  const counter = new TransformStream({
    transform(piece, controller) {
      if ((size += piece.length) > BACKUP_BYTES_MAX) throw new RangeError();
      report(`${bytes(size)} received`);
      controller.enqueue(piece);
    },
  });
  const blob = await new Response(response.body?.pipeThrough(counter)).blob().catch(() => {
    throw new Error(
      `The backup broke off after ${bytes(size)}, and nothing was saved. If it is large, use the direct link.`,
    );
  });
  save(blob, name);
  return `Downloaded ${name} (${bytes(size)}).`;
}

function backupCard() {
  const [format, gzip, output] = [
    select("Format", Object.keys(FORMATS)),
    h("input", { type: "checkbox" }),
    h("div", { role: "status" }),
  ];
  const path = () => `db/backup?${FORMATS[format.value][0]}${gzip.checked ? "&compress" : ""}`;
  const name = () =>
    `rqlite-${new Date().toISOString().replace(/[-:]|\.\d+/g, "")}.${FORMATS[format.value][1]}${gzip.checked ? ".gz" : ""}`;
  const start = button("Download backup", () => transfer(start, output, (report) => download(path(), name(), report)), {
    className: "primary",
  });
  const direct = h("a", { href: ROOT + path() }, "direct link");
  direct.onclick =
    format.onchange =
    gzip.onchange =
      () => Object.assign(direct, { href: ROOT + path(), download: name() });
  return card(
    "Back up",
    h("p", {}, "Download a consistent copy of the leader's database. Writes continue in the meantime."),
    h("p", "muted", "For more than 2 GB, use the ", direct, ", which your browser writes straight to disk."),
    h("div", "bar", format, h("label", {}, gzip, " Compress with gzip")),
    h("div", "bar", start),
    output,
  );
}

/**
 * Decides by the content, as the node does.
 * @param {File} file
 */
async function isDatabase(file) {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  const reader = (
    first === 0x1f && second === 0x8b ? file.stream().pipeThrough(new DecompressionStream("gzip")) : file.stream()
  ).getReader();
  let start = "";
  for (let piece; start.length < 16 && (piece = (await reader.read()).value);)
    start += String.fromCharCode(...piece.slice(0, 16));
  reader.cancel().catch(() => {}); // the node judges the rest
  return start.startsWith("SQLite format");
}

/** @type {(file: File, session: import("./api.js").Session) => Promise<boolean>} */
async function agreed(file, { may }) {
  const source = `${file.name} (${bytes(file.size)})`;
  // a file that the browser cannot unpack gets the stronger warning
  if (!(await isDatabase(file).catch(() => true)))
    return confirmed(
      "Run this SQL text?",
      `The statements of ${source} run on the current database. Data is kept unless they change it.`,
      "Run",
    );
  const names = may("query")
    ? (await read(TABLES).catch(() => [])).filter(([, type]) => type === "table").map(([name]) => name)
    : [];
  const lost = names.length
    ? ` You lose what is now in ${counted(names.length, "table")}: ${names.slice(0, 10).join(", ")}${names.length > 10 ? " and others" : ""}.`
    : "";
  return confirmed(
    "Replace the whole database?",
    `${source} replaces all data on every node.${lost} This cannot be undone.`,
    "Replace all data",
  );
}

/** @type {(file: File, report: Report) => Promise<string>} */
async function upload(file, report) {
  const xhr = new XMLHttpRequest(); // fetch does not report the progress of an upload
  xhr.open("POST", `${ROOT}db/load`);
  xhr.setRequestHeader("X-Requested-With", "console");
  xhr.timeout = TRANSFER_MILLIS_MAX;
  xhr.upload.onprogress = ({ loaded }) => report(`${bytes(loaded)} of ${bytes(file.size)} sent`, loaded / file.size);
  xhr.upload.onload = () => report("The cluster is checking and replicating the file…");
  xhr.send(file);
  await new Promise((resolve) => (xhr.onloadend = resolve));
  if (!xhr.status) throw new Error("The connection was lost. Look at the data to see whether the restore took place.");
  if (xhr.status !== 200) throw refusal(xhr.status, xhr.responseText);
  const answer = JSON.parse(xhr.responseText || "{}");
  const failed = [answer, ...(answer.results ?? [])].find((one) => one.error);
  if (failed) throw new Error(failed.error);
  return `Restored ${file.name}.`;
}

/** @param {import("./api.js").Session} session */
function restoreCard(session) {
  const [input, output] = [
    h("input", { type: "file", ariaLabel: "Backup file", required: true }),
    h("div", { role: "status" }),
  ];
  const start = button("Restore…", async () => {
    const file = input.files?.[0];
    if (!file) input.reportValidity();
    else if (await agreed(file, session)) await transfer(start, output, (report) => upload(file, report));
  });
  return card(
    "Restore",
    notice(
      "warn",
      "A SQLite file replaces all data on every node. SQL text runs on the current data. Either may be compressed with gzip.",
    ),
    input,
    h("div", "bar", start),
    output,
  );
}

/** @type {(session: import("./api.js").Session) => import("./dom.js").Page} */
export const backupPage = (session) => ({
  element: h("div", "grid", session.may("backup") && backupCard(), session.may("load") && restoreCard(session)),
});
