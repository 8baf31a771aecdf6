// SPDX-License-Identifier: Apache-2.0
// The page of the cluster: problems, nodes, charts and upkeep.
import { get, request } from "./api.js";
import { chart } from "./charts.js";
import { button, card, confirmed, facts, failure, h, notice, update } from "./dom.js";
import { bytes, counted, duration, moment, rounded } from "./format.js";
import { problems, VERDICTS } from "./problems.js";

/** @typedef {import("./problems.js").Member} Member */
/** @typedef {import("./api.js").Session} Session */

const SAMPLES_MAX = 720;
const outcome = h("div", { role: "status" });

/** @type {(verb: string, title: string, text: string, act: () => Promise<string>) => HTMLElement} */
function action(verb, title, text, act) {
  const ask = async () => {
    if (!(await confirmed(`${title}?`, text, verb))) return;
    update(outcome, notice("", `${title}…`));
    update(outcome, await act().then((done) => notice("", done), failure));
    outcome.firstElementChild?.append(button("Dismiss", () => update(outcome)));
  };
  return button(verb, ask, { ariaLabel: title });
}

const stepDown = () =>
  action(
    "Step down",
    "Step down as leader",
    "Another voter becomes the leader. Writes wait for a moment.",
    async () => {
      await request("leader?wait", { method: "POST" });
      return "Leadership was handed over.";
    },
  );

/** @param {string} id */
const remove = (id) =>
  action(
    "Remove",
    `Remove node ${id}`,
    "The node leaves the cluster and receives no more writes. It keeps its files. With fewer voters, the cluster may survive fewer failures.",
    async () => {
      await request("remove", { method: "DELETE", body: JSON.stringify({ id }) });
      return `Node ${id} was removed.`;
    },
  );

const verify = () =>
  action(
    "Verify",
    "Verify all copies",
    "Every node reads its whole database while writes continue. A node whose data differs from the majority exits, and fetches a new copy when it restarts.",
    async () => {
      const { state } = await (await request("debug/verify?wait&timeout=5s", { method: "POST" })).json();
      return state === "running" ? "The verification has begun." : VERDICTS[state];
    },
  );

/** @type {(node: Member, label: string) => HTMLElement | string} */
const link = ({ api_addr: url = "" }, label) =>
  /^https?:\/\//.test(url) ? h("a", { href: `${url}/console/` }, label) : label;

/** @type {(node: Member, nodes: Member[], self: string, session: Session) => HTMLElement} */
function nodeCard(node, nodes, self, { may }) {
  const role = node.leader ? "Leader" : node.voter ? "Follower" : "Read replica";
  const dispensable = nodes.some((other) => other.voter && other !== node);
  return h(
    "article",
    {
      className: `card node ${node.leader ? "leader" : ""} ${node.reachable ? "" : "down"}`,
      ariaLabel: `Node ${node.id}`,
    },
    h(
      "div",
      "bar",
      h("h2", {}, node.id),
      h("span", "muted grow", node.id === self && "this node"),
      h("span", "badge", node.reachable ? role : "Unreachable"),
    ),
    facts({
      Address: link(node, node.api_addr?.replace(/^\w+:\/\//, "") ?? node.addr),
      Lag: node.lag === undefined ? "–" : counted(node.lag, "entry", "entries"),
      Disk: node.disk_free === undefined ? "–" : `${bytes(node.disk_free)} free`,
      Version: node.version || "–",
    }),
    h(
      "div",
      "bar",
      dispensable && may("remove") && remove(node.id),
      dispensable && node.leader && may("leader-ops") && stepDown(),
    ),
  );
}

/** @type {(status: any, leader?: Member) => HTMLElement} */
function backupCard({ auto_backups: backups, store }, leader) {
  if (!backups)
    return card(
      "Last backup",
      h("p", "muted", "Automatic backups are off. Turn them on with ", h("code", {}, "-auto-backup"), "."),
    );
  /** @param {string} time */
  const known = (time) => (Date.parse(time) > 0 ? moment(time) : "Not known on this node");
  return card(
    "Last backup",
    facts({
      "Complete as of": known(backups.last_good_time),
      Uploaded: known(backups.last_upload_time),
      Interval: backups.upload_interval,
    }),
    leader &&
      leader.id !== store.node_id &&
      h("p", "muted", "The leader makes the backups, so ", link(leader, "its console"), " has the latest state."),
  );
}

/** @type {(report: {state: string, began: string, rows: number} | undefined, session: Session) => HTMLElement} */
const verificationCard = (report, { may }) =>
  card(
    "Last verification",
    h("p", {}, VERDICTS[report?.state ?? ""] ?? "The copies have not been compared yet."),
    h("p", "muted", report?.began && `${moment(report.began)} · ${counted(report.rows, "row")}`),
    h("div", "bar", may("snapshot") && verify()),
  );

/** @param {{time: number, id: string}[]} leaders */
const leadersCard = (leaders) =>
  card(
    "Leader changes",
    h(
      "dl",
      "events",
      ...leaders.flatMap(({ time, id }) => [h("dt", {}, moment(time)), h("dd", {}, id ? `${id} leads` : "No leader")]),
    ),
  );

/** @type {(nodes: Member[], health: {id: string, commit_index: number, applied_index: number}[]) => Member[]} */
function withHealth(nodes, health) {
  const committed = Math.max(...health.map((one) => one.commit_index));
  return nodes.map((node) => {
    const own = health.find((one) => one.id === node.id);
    return { ...node, ...own, lag: own && Math.max(0, committed - own.applied_index) };
  });
}

/** @type {(session: Session) => import("./dom.js").Page} */
export function clusterPage(session) {
  const [attention, members, upkeep] = [h("div", { role: "status" }), h("div", "nodes"), h("div", "grid")];
  const charts = [
    chart("Writes per second", { writes: "Statements in the cluster" }, rounded),
    chart("Reads per second", { reads: "Answered by this node" }, rounded),
    chart("Latency, 99th percentile", { commit_p99: "Commit", forward_p99: "Forwarded", read_p99: "Read" }, duration),
    chart("Database size", { main_bytes: "File", wal_bytes: "WAL" }, bytes),
  ];
  const content = h("div", "stack", members, h("div", "grid charts", ...charts.map((one) => one.element)), upkeep);
  /** @type {import("./charts.js").Sample[]} */
  let samples = [];

  async function poll() {
    try {
      const [status, listed, cluster] = await Promise.all([
        get("status"),
        get("nodes?ver=2&nonvoters&timeout=2s"),
        get(`console/api/cluster?since=${samples.at(-1)?.time ?? 0}`),
      ]);
      const nodes = withHealth(listed.nodes, cluster.health);
      const leader = nodes.find((node) => node.leader);
      const found = problems(nodes, status).map(([kind, text]) => notice(kind, text));
      update(
        attention,
        ...found,
        !found.length &&
          notice("good", `The cluster is healthy: ${counted(nodes.length, "node")}, led by ${leader?.id}.`),
      );
      update(members, ...nodes.map((node) => nodeCard(node, nodes, status.store.node_id, session)));
      update(
        upkeep,
        leadersCard(cluster.leaders),
        backupCard(status, leader),
        verificationCard(status.store.verification, session),
      );
      samples = [...samples, ...cluster.samples].slice(-SAMPLES_MAX);
      charts.forEach((one) => one.draw(samples));
      content.classList.remove("stale");
    } catch (error) {
      update(
        attention,
        failure(error),
        notice("warn", "What you see below is out of date. The address of another node leads to its console."),
      );
      content.classList.add("stale");
    }
  }
  return { element: h("div", "stack", attention, outcome, content), poll };
}
