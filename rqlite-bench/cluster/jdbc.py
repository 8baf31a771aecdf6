# SPDX-License-Identifier: Apache-2.0
"""The JDBC driver against raw HTTP, and what idempotency keys cost, on three real nodes. Called by ./dev bench jdbc."""
import argparse, os, subprocess, sys
from cluster import Cluster

parser = argparse.ArgumentParser(prog="./dev bench jdbc", description=__doc__)
parser.add_argument("launcher", help=argparse.SUPPRESS)
parser.add_argument("--rounds", type=int, default=9, help="measured rounds of each client; the median is reported")
parser.add_argument("--warm", type=int, default=5, help="rounds before these")
parser.add_argument("--millis", type=int, default=2000, help="length of a round")
args = parser.parse_args()

target = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../target")
path = target + "/classes:" + open(target + "/classpath").read().strip()
with Cluster(args.launcher) as cluster:
    sys.exit(subprocess.call([os.environ["JAVA_HOME"] + "/bin/java", "-XX:+UseSerialGC", "-cp", path, "org.rqlite.bench.DriverLoad",
                              *map(str, [cluster.leader().http_port, args.warm, args.rounds, args.millis])]))
