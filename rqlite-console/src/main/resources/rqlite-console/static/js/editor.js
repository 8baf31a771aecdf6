// SPDX-License-Identifier: Apache-2.0
// The SQL editor, made of CodeMirror.
import { read } from "./api.js";
import { quoted } from "./values.js";

// Asking for the columns of a broken view or virtual table would fail the whole statement.
const NAMES = `SELECT s.name, c.name FROM sqlite_schema s LEFT JOIN pragma_table_info(iif(s.rootpage, s.name, '')) c
  WHERE s.type IN ('table', 'view')`;

/** @type {(editor: CodeMirror.Editor, tables: Record<string, string[]>) => CodeMirror.Hints} */
function completions(editor, tables) {
  const { string: typed, type } = editor.getTokenAt(editor.getCursor());
  // the library knows keywords, and columns after a table or its alias
  const found = /** @type {any} */ (CodeMirror).hint.sql(editor, { tables: typed.startsWith(".") ? tables : {} });
  if (type === "string" || type === "comment") return { ...found, list: [] };
  const prefix = typed.replace(/^[^\w.]+$/, "").toLowerCase();
  const names = [...new Set([...Object.keys(tables), ...Object.values(tables).flat()])]
    .filter((name) => name.toLowerCase().startsWith(prefix))
    .map((name) => ({ text: /^[a-z_]\w*$/i.test(name) ? name : quoted(name) }));
  return { ...found, list: [...names, ...found.list].slice(0, 100) };
}

/**
 * @param {HTMLElement} parent
 * @param {() => void} run
 */
export function sqlEditor(parent, run) {
  /** @type {Record<string, string[]>} */
  let tables = {};
  const complete = () => editor.showHint({ hint: () => completions(editor, tables), completeSingle: false });
  const submit = () => {
    editor.closeHint();
    run();
  };
  /** @type {CodeMirror.Editor} */
  const editor = CodeMirror(parent, {
    mode: "text/x-sqlite",
    theme: "console",
    lineNumbers: true,
    lineWrapping: true,
    screenReaderLabel: "SQL",
    // Tab leaves the editor, or it would trap the keyboard
    extraKeys: { "Ctrl-Enter": submit, "Cmd-Enter": submit, "Ctrl-Space": complete, Tab: false, "Shift-Tab": false },
  });
  editor.on("inputRead", (_, { text }) => text[0] === "." && complete());

  async function loadNames() {
    const names = await read(NAMES).catch(() => []); // keywords are still completed
    tables = Object.create(null);
    for (const [table, column] of names) (tables[table] ??= []).push(...(column ? [column] : []));
  }
  return { editor, loadNames };
}
