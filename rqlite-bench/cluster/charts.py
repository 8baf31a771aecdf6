#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""charts.py FIGURES FOLDER draws what `./dev bench cluster --only writes,failover,etcd --out FIGURES` wrote. Needs matplotlib."""
import json, os, sys
import matplotlib.pyplot as plt

COLORS = {"rqlited": "#1f6fb5", "etcd": "#9a9a9a"}
CLIENTS = (1, 16, 64, 256)
plt.rcParams.update({"svg.fonttype": "none", "svg.hashsalt": "rqlite", "axes.spines.top": False, "axes.spines.right": False})


def bars(axes, title, measures, form):
    """One pair of bars for each of `measures`, which maps a label to the name of a figure."""
    for side, (name, color) in enumerate(COLORS.items()):
        places = [place + (side - 0.5) * 0.4 for place in range(len(measures))]
        drawn = axes.bar(places, [figures[measure][name] for measure in measures.values()], 0.4, color=color, label=name)
        axes.bar_label(drawn, fmt=form, fontsize=8)
    axes.set_xticks(range(len(measures)), list(measures)); axes.set_title(title, fontsize=10); axes.margins(y=0.12)


def save(chart, name):
    chart.legend(*chart.axes[0].get_legend_handles_labels(), loc="outside lower center", ncols=2, frameon=False)
    chart.savefig(os.path.join(folder, name), metadata={"Date": None, "Creator": None})


if len(sys.argv) != 3: sys.exit(__doc__)
with open(sys.argv[1]) as file: figures = json.load(file)["median"]
folder = sys.argv[2]

chart, (rate, latency) = plt.subplots(1, 2, figsize=(9, 3.2), layout="constrained")
bars(rate, "Writes per second (more is better)", {n: f"INSERT/s, {n} clients" for n in CLIENTS}, "{:,.0f}")
bars(latency, "99th percentile of a write, ms (less is better)", {n: f"INSERT p99 ms, {n} clients" for n in CLIENTS}, "{:.0f}")
for axes in rate, latency: axes.set_xlabel("clients")
save(chart, "writes.svg")

chart, (times, memory) = plt.subplots(1, 2, figsize=(9, 3.2), layout="constrained", width_ratios=(2, 1))
bars(times, "Seconds (less is better)", {
    "leader killed to next write": "leader kill -9 to next acknowledged write, s (median of 3)",
    "launched to all ready": "3 launched to all ready, s"}, "{:.2f}")
bars(memory, "Resident memory, MB (less is better)", {"leader after the loads": "RSS leader after load, MB"}, "{:.0f}")
save(chart, "failover-start-memory.svg")
