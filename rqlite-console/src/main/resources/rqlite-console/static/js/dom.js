// SPDX-License-Identifier: Apache-2.0
// Builds the page from elements and text nodes. No string is ever parsed as HTML.

/** @typedef {Node | string | false | undefined} Child */
/** @typedef {{element: HTMLElement, show?: (parameters: URLSearchParams) => unknown, poll?: () => Promise<void>}} Page */

/**
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag
 * @param {string | Partial<HTMLElementTagNameMap[T]>} properties or only the class
 * @param {Child[]} children
 */
export function h(tag, properties = {}, ...children) {
  const element = document.createElement(tag);
  Object.assign(element, typeof properties === "string" ? { className: properties } : properties);
  element.append(...children.flatMap((child) => child || []));
  return element;
}

/**
 * Replaces only the children that differ, so that focus and selection survive a refresh. A button that looks the same
 * keeps its handler, so its label must identify what it acts on.
 * @param {Node} parent
 * @param {Child[]} children
 */
export function update(parent, ...children) {
  const wanted = [...h("div", {}, ...children).childNodes];
  wanted.forEach((next, index) => {
    const old = parent.childNodes[index];
    if (!old) parent.appendChild(next);
    else if (old.isEqualNode(next)) return;
    else if (old.nodeName !== "BUTTON" && old.cloneNode().isEqualNode(next.cloneNode()))
      update(old, ...next.childNodes);
    else old.replaceWith(next);
  });
  [...parent.childNodes].slice(wanted.length).forEach((old) => old.remove());
}

/** @type {(label: string, onclick: () => unknown, properties?: Partial<HTMLButtonElement>) => HTMLButtonElement} */
export const button = (label, onclick, properties) => h("button", { type: "button", onclick, ...properties }, label);

/** @type {(title: string, ...children: Child[]) => HTMLElement} */
export const card = (title, ...children) =>
  h("section", { className: "card", ariaLabel: title }, h("h2", {}, title), ...children);

/** @type {(kind: string, text: string) => HTMLElement} */
export const notice = (kind, text) => h("p", `notice ${kind}`, text);

/** @param {unknown} error */
export const failure = (error) => notice("bad", error instanceof Error ? error.message : String(error));

/** @type {(label: string, options: string[]) => HTMLSelectElement} */
export const select = (label, options) =>
  h("select", { ariaLabel: label }, ...options.map((one) => new Option(one, one)));

/** @param {Record<string, Child>} pairs */
export const facts = (pairs) =>
  h("dl", {}, ...Object.entries(pairs).flatMap(([name, value]) => [h("dt", {}, name), h("dd", {}, value)]));

/** @type {(heads: Child[], rows: Child[][], empty?: string) => HTMLElement} */
export function table(heads, rows, empty = "No rows.") {
  const numeric = heads.map((_, index) =>
    rows.some(({ [index]: cell }) => cell instanceof Element && cell.matches(".number")),
  );
  /** @type {(tag: "th" | "td", cells: Child[]) => HTMLElement} */
  const line = (tag, cells) => h("tr", {}, ...cells.map((cell, index) => h(tag, numeric[index] ? "right" : {}, cell)));
  const body = h("tbody", {}, ...rows.map((row) => line("td", row)));
  return h(
    "div",
    { className: "scroll", tabIndex: 0 },
    h("table", {}, h("thead", {}, line("th", heads)), body),
    !rows.length && h("p", "empty", empty),
  );
}

/** @param {string} text */
export const number = (text) => h("span", "number", text);

/** @param {import("./values.js").Cell} cell */
export function valueCell({ kind, text }) {
  if (text.length <= 80) return h("span", `value ${kind}`, text);
  return h("details", `value ${kind}`, h("summary", {}, `${text.slice(0, 60)}…`), text);
}

/** @type {(text: string, more: [boolean, boolean], turn: (step: number) => unknown) => HTMLElement} */
export const pager = (text, [before, after], turn) =>
  h(
    "div",
    "bar",
    h("span", "muted grow", text),
    button("Previous", () => turn(-1), { disabled: !before }),
    button("Next", () => turn(1), { disabled: !after }),
  );

/** @type {(title: string, text: string, verb: string) => Promise<boolean>} */
export function confirmed(title, text, verb) {
  const dialog = h("dialog", { ariaLabel: title }, h("h2", {}, title), h("p", {}, text));
  dialog.append(
    h(
      "div",
      "bar",
      button("Cancel", () => dialog.close()),
      button(verb, () => dialog.close("yes"), { className: "primary" }),
    ),
  );
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.onclose = () => {
      dialog.remove();
      resolve(dialog.returnValue === "yes");
    };
  });
}

/** @type {(blob: Blob, name: string) => void} */
export function save(blob, name) {
  const href = URL.createObjectURL(blob);
  h("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/**
 * Reads a setting of this browser, after writing it if a value is given.
 * @type {(name: string, value?: unknown) => any}
 */
export function stored(name, value) {
  const key = `rqlite ${location.pathname} ${name}`;
  try {
    if (value !== undefined) localStorage.setItem(key, JSON.stringify(value));
    return JSON.parse(localStorage.getItem(key) ?? "null");
  } catch {
    return value; // storage is full or switched off
  }
}
