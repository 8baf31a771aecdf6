// SPDX-License-Identifier: Apache-2.0
// Decides what needs attention, and says it in plain words.
import { bytes, count } from "./format.js";

/**
 * A member as /nodes has it, with its health if it has answered.
 * @typedef {{id: string, api_addr?: string, addr: string, version: string, voter: boolean, reachable: boolean,
 *   leader: boolean, lag?: number, disk_free?: number, disk_reserve?: number}} Member
 */
/** @typedef {["bad" | "warn", string]} Problem */

const LAG_MAX = 1000;

/** @type {Record<string, string>} */
export const VERDICTS = {
  equal: "All nodes have the same data.",
  running: "A verification is running.",
  incomplete: "Some nodes did not take part in the last verification. Verify again when they are back.",
  broken_off: "The last verification was abandoned. Verify again.",
  damaged: "The last verification found a damaged database file. Check the disk of that node.",
  different: "The last verification found a node whose data differs. It fetches a new copy when it restarts.",
  undecided: "The nodes have different data, and no majority agrees.",
};

/** @type {(nodes: Member[]) => Generator<Problem>} */
function* ofNodes(nodes) {
  const voters = nodes.filter((node) => node.voter);
  const up = voters.filter((node) => node.reachable).length;
  const majority = Math.floor(voters.length / 2) + 1;
  if (!nodes.length) yield ["bad", "This node is not in a cluster."];
  else if (up < majority)
    yield ["bad", `This node reaches ${up} of ${voters.length} voters. Writes fail until ${majority} are up.`];
  else if (!nodes.some((node) => node.leader)) yield ["bad", "There is no leader. Writes wait until one is elected."];
  for (const { id, reachable, lag = 0, disk_free: free = Infinity, disk_reserve: reserve = 0 } of nodes) {
    if (!reachable) yield ["bad", `Node ${id} is unreachable. Restart it, or remove it if it is gone for good.`];
    if (lag > LAG_MAX) yield ["warn", `Node ${id} is ${count(lag)} log entries behind.`];
    if (free < 2 * reserve)
      yield [free < reserve ? "bad" : "warn", `Node ${id} has only ${bytes(free)} of disk space left.`];
  }
  if (up === majority && up > 1) yield ["warn", "If one more voter fails, the cluster stops accepting writes."];
  const versions = new Set(nodes.map((node) => node.version).filter(Boolean));
  if (versions.size > 1) yield ["warn", `The nodes run different versions: ${[...versions].join(", ")}.`];
}

/** @type {(nodes: Member[], status: any) => Problem[]} */
export function problems(nodes, status) {
  const found = [...ofNodes(nodes)];
  const state = status.store?.verification?.state;
  if (["damaged", "different", "undecided"].includes(state)) found.push(["bad", VERDICTS[state]]);
  if (["incomplete", "broken_off"].includes(state)) found.push(["warn", VERDICTS[state]]);
  // a former leader keeps its last error
  if (status.auto_backups?.last_error && status.store?.raft?.state === "Leader")
    found.push(["bad", `The automatic backup reports an error: ${status.auto_backups.last_error}`]);
  return found.sort(([a], [b]) => a.localeCompare(b));
}
