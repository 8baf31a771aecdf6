// SPDX-License-Identifier: Apache-2.0
import js from "@eslint/js";
import globals from "globals";

const HTML_SINKS = "innerHTML|outerHTML|insertAdjacentHTML|srcdoc|setHTMLUnsafe|createContextualFragment|DOMParser";

export default [
  js.configs.recommended,
  {
    languageOptions: { globals: { ...globals.browser, CodeMirror: "readonly", uPlot: "readonly" } },
    rules: {
      eqeqeq: "error",
      "max-lines": ["error", 500],
      "max-lines-per-function": ["error", { max: 50, skipBlankLines: true, skipComments: true }],
      "no-restricted-syntax": [
        "error",
        { selector: `Identifier[name=/^(${HTML_SINKS})$/]`, message: "Text stays text: build elements with h()." },
      ],
    },
  },
  { files: ["src/test/**"], languageOptions: { globals: globals.node } },
];
