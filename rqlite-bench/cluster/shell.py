# SPDX-License-Identifier: Apache-2.0
"""The shell from launch to exit, and an import of CSV, on one node and on three. Called by ./dev bench shell."""
import argparse, os, statistics, subprocess, tempfile, time
from cluster import Cluster

parser = argparse.ArgumentParser(prog="./dev bench shell", description=__doc__)
parser.add_argument("launcher", help=argparse.SUPPRESS)
parser.add_argument("--rows", type=int, default=1_000_000, help="rows of the file")
parser.add_argument("--rounds", type=int, default=3, help="imports into each cluster")
args = parser.parse_args()


def run(node, entry):
    """Returns the seconds, the processor seconds and the peak resident megabytes of one run of the shell."""
    began = time.monotonic()
    command = [os.path.join(os.path.dirname(args.launcher), "rqlite"), "-p", str(node.http_port), entry]
    shell = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    said = shell.stdout.read()
    _, status, usage = os.wait4(shell.pid, 0)
    if status:
        raise SystemExit(said)
    return time.monotonic() - began, usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024 / 1e6


with tempfile.NamedTemporaryFile("w", suffix=".csv") as file:
    file.write("id,name,email,score,day\n")
    file.writelines(f"{i},Name {i},user{i}@example.com,{i % 9973 / 100},2026-01-{i % 28 + 1:02}\n" for i in range(args.rows))
    file.flush()
    for size in (1, 3):
        with Cluster(args.launcher, size) as cluster:
            leader = cluster.leader()
            starts = [run(leader, "SELECT 1")[0] for _ in range(21)]
            print(f"nodes={size} SELECT 1: median {statistics.median(starts):.2f} s", flush=True)
            for n in range(args.rounds):
                seconds, processor, memory = run(leader, f".import {file.name} t{n}")
                print(f"nodes={size} import: {args.rows / seconds:.0f} rows/s, {memory:.0f} MB, {processor:.1f} processor s", flush=True)
