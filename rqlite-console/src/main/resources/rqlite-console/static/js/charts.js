// SPDX-License-Identifier: Apache-2.0
// Time series, drawn by uPlot.
import { card, h } from "./dom.js";

/** @typedef {Record<string, number>} Sample */

// These have enough contrast in both themes, so a switch needs no redraw.
const COLORS = ["#3b82f6", "#d97706", "#0d9f7e"];
const AXIS = {
  stroke: "#7b8596",
  grid: { stroke: "#7b859626", width: 1 },
  ticks: { show: false },
  font: "11px Inter, system-ui",
};
const HEIGHT = 130;

/** @type {(seconds: number, timeStyle: "short" | "medium") => string} */
const clock = (seconds, timeStyle) => new Date(seconds * 1000).toLocaleTimeString("en-GB", { timeStyle });

/** @type {(label: string, color: string, format: (value: number) => string) => import("uplot").Series} */
const seriesOf = (label, color, format) => ({
  label,
  stroke: color,
  fill: `${color}18`,
  width: 1.5,
  // a sample between two gaps has no line
  points: {
    show: false,
    size: 4,
    filter: ({ data }, line) =>
      [...data[line]].flatMap((value, at, all) => (!all[at - 1] && !all[at + 1] && value ? [at] : [])),
  },
  value: ({ data }, _, line, cursor) => {
    const value = data[line]?.at(cursor ?? -1);
    return typeof value === "number" ? format(value) : "–";
  },
});

/**
 * @param {string} title
 * @param {Record<string, string>} series labels by the member of a sample
 * @param {(value: number) => string} format
 */
export function chart(title, series, format) {
  const target = h("div", "chart");
  const lines = Object.values(series).map((label, index) => seriesOf(label, COLORS[index], format));
  const plot = new uPlot(
    {
      width: 200,
      height: HEIGHT,
      padding: [6, 20, 0, 0],
      cursor: { y: false, drag: { x: false }, sync: { key: "cluster" } },
      scales: { y: { range: (_plot, _min, max) => [0, max * 1.15 || 1] } },
      axes: [
        {
          ...AXIS,
          size: 26,
          space: 70,
          values: (_plot, ticks, _axis, _space, step) =>
            ticks.map((tick) => clock(tick, step < 60 ? "medium" : "short")),
        },
        { ...AXIS, size: 54, space: 22, values: (_, ticks) => ticks.map(format) },
      ],
      series: [{}, ...lines],
    },
    [[], ...lines.map(() => [])],
    target,
  );
  new ResizeObserver(() => target.clientWidth && plot.setSize({ width: target.clientWidth, height: HEIGHT })).observe(
    target,
  );
  /** @param {Sample[]} samples */
  const draw = (samples) =>
    plot.setData([
      samples.map((one) => one.time / 1000),
      ...Object.keys(series).map((name) => samples.map((one) => one[name])),
    ]);
  return { element: card(title, target), draw };
}
