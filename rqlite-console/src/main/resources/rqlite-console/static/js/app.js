// SPDX-License-Identifier: Apache-2.0
// The frame of the console: session, navigation, theme and polling.
import { activityPage } from "./activity.js";
import { get, ROOT } from "./api.js";
import { backupPage } from "./backup.js";
import { changesPage } from "./changes.js";
import { clusterPage } from "./cluster.js";
import { dataPage } from "./data.js";
import { button, failure, h, notice, stored, update } from "./dom.js";
import { queryPage } from "./query.js";

const POLL_MILLIS = 2000;

function themeButton() {
  const root = document.documentElement;
  root.classList.toggle("dark", stored("dark") ?? matchMedia("(prefers-color-scheme: dark)").matches);
  const label = "Switch between light and dark";
  return button("◐", () => stored("dark", root.classList.toggle("dark")), { ariaLabel: label, title: label });
}

/** @param {import("./api.js").Session} session */
function allowedPages({ may }) {
  return [
    { name: "Cluster", create: clusterPage, allowed: may("status") },
    { name: "Data", create: dataPage, allowed: may("query") },
    { name: "Query", create: queryPage, allowed: may("query") },
    { name: "Changes", create: changesPage, allowed: may("query") },
    { name: "Activity", create: activityPage, allowed: may("status", "query") },
    { name: "Backup", create: backupPage, allowed: may("backup") || may("load") },
  ].filter((page) => page.allowed);
}

/**
 * Pages are kept when they are left, so that a query or a restore goes on. Only the visible one polls.
 * @type {(session: import("./api.js").Session, nav: HTMLElement, main: HTMLElement) => void}
 */
function navigate(session, nav, main) {
  const pages = allowedPages(session).map(({ name, create }) => ({
    ...create(session),
    name,
    link: h("a", { href: `#${name.toLowerCase()}` }, name),
    polling: false,
  }));
  if (!pages.length)
    return main.append(
      notice("warn", "You need one of the permissions status, query, backup and load to see anything here."),
    );
  nav.append(...pages.map((page) => page.link));
  main.append(...pages.map((page) => page.element));
  const poll = () => {
    const page = pages.find((one) => !one.element.hidden);
    if (!page?.poll || page.polling || document.hidden) return;
    page.polling = true;
    page.poll().finally(() => (page.polling = false));
  };
  const show = () => {
    const [hash, parameters] = location.hash.split("?");
    const current = pages.find((page) => page.link.hash === hash) ?? pages[0];
    for (const page of pages) {
      page.element.hidden = page !== current;
      page.link.ariaCurrent = page === current ? "page" : null;
    }
    document.title = `${current.name} · rqlite`;
    current.show?.(new URLSearchParams(parameters));
    poll();
  };
  addEventListener("hashchange", show);
  setInterval(poll, POLL_MILLIS);
  show();
}

const [nav, account, main] = [h("nav"), h("span", "muted account"), h("main")];
document.body.append(h("header", {}, h("h1", {}, "rqlite"), nav, account, themeButton()), main);
try {
  const { auth, user, permissions } = await get("console/api/session");
  /** @param {string[]} needed */
  const may = (...needed) => needed.every((one) => permissions.includes(one));
  // A browser sends a password below /db/ only after a 401 there. That would come too late for an upload, and never
  // for a write where everybody may read. These requests have the wrong method, so they do nothing else.
  for (const verb of ["execute", "load"])
    if (user && may(verb)) await fetch(`${ROOT}db/${verb}`, { signal: AbortSignal.timeout(10_000) });
  const signIn = async () => (await fetch(`${ROOT}console/api/session?login`)).ok && location.reload();
  update(account, user || (auth && button("Sign in", signIn)));
  navigate({ user, may }, nav, main);
} catch (error) {
  main.append(failure(error));
}
