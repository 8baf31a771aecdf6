// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { test } from "node:test";
import { problems } from "../../main/resources/rqlite-console/static/js/problems.js";

const WELL = { addr: "", version: "1", voter: true, reachable: true, leader: false, disk_free: 900, disk_reserve: 100 };

/** @type {[string, object, object, RegExp][]} */
const CASES = [
  ["a healthy cluster", {}, {}, /^$/],
  ["no leader", { leader: false }, {}, /^bad,There is no leader/],
  ["lag", { lag: 5000 }, {}, /^warn,Node a is 5,000 log entries behind.$/],
  ["a disk near its reserve", { disk_free: 150 }, {}, /^warn,Node a has only 150 B/],
  ["a disk below its reserve", { disk_free: 50 }, {}, /^bad,Node a has only 50 B/],
  ["an unfinished upgrade", { version: "2" }, {}, /^warn,.*versions: 2, 1/],
  [
    "divergence, before lag",
    { lag: 5000 },
    { store: { verification: { state: "undecided" } } },
    /^bad,.*no majority agrees.,warn/,
  ],
  [
    "a failed backup",
    {},
    { auto_backups: { last_error: "denied" }, store: { raft: { state: "Leader" } } },
    /^bad,.*denied$/,
  ],
  ["a former leader's backup", {}, { auto_backups: { last_error: "denied" } }, /^$/],
];

for (const [name, node, status, expected] of CASES) {
  test(`what is said of ${name}`, () => {
    const nodes = [
      { ...WELL, id: "a", leader: true, ...node },
      { ...WELL, id: "b" },
      { ...WELL, id: "c" },
    ];

    assert.match(problems(nodes, status).join(), expected);
  });
}
