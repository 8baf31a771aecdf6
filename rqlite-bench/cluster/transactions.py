# SPDX-License-Identifier: Apache-2.0
"""Transactions on three real nodes, beside PostgreSQL with a synchronous standby. Called by ./dev bench transactions."""
import argparse, contextlib, glob, os, shutil, subprocess, sys, tempfile
from cluster import Cluster, free_port

parser = argparse.ArgumentParser(prog="./dev bench transactions", description=__doc__)
parser.add_argument("launcher", help=argparse.SUPPRESS)
parser.add_argument("--rounds", type=int, default=7, help="measured rounds of each load; the median is reported")
parser.add_argument("--warm", type=int, default=8, help="rounds before these")
parser.add_argument("--millis", type=int, default=2000, help="length of a round")
parser.add_argument("--alone", action="store_true", help="without PostgreSQL")
args = parser.parse_args()
target = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../target")


@contextlib.contextmanager
def postgres():
    """A primary and a standby of Debian's package on loopback. A commit waits until both have forced it to disk."""
    programs = sorted(glob.glob("/usr/lib/postgresql/*/bin"))
    if not programs: raise SystemExit("no PostgreSQL: install the package postgresql, or give --alone")
    subprocess.run(["mvn", "-B", "-q", "-N", "-f", target + "/../pom.xml", "dependency:copy",
                    "-Dartifact=org.postgresql:postgresql:42.7.15", "-DoutputDirectory=" + target + "/postgresql"], check=True)
    root, user, port = tempfile.mkdtemp(prefix="pg-"), "postgres" if os.getuid() == 0 else None, free_port()
    if user: shutil.chown(root, user)  # it refuses to run as root

    def run(program, *arguments, check=True):
        subprocess.run([programs[-1] + "/" + program, *arguments], user=user, cwd=root, check=check, stdout=subprocess.DEVNULL)

    def start(name, options):
        run("pg_ctl", "-D", name, "-l", name + ".log", "-w", "-o", f"-h 127.0.0.1 -k {root} {options}", "start")

    try:
        run("initdb", "-D", "primary", "-U", "bench", "-A", "trust")
        start("primary", f"-p {port} -c synchronous_standby_names=walreceiver")
        run("pg_basebackup", "-D", "standby", "-h", "127.0.0.1", "-p", str(port), "-U", "bench", "-R", "-c", "fast")
        start("standby", f"-p {free_port()} -c cluster_name=walreceiver")
        yield [f"jdbc:postgresql://127.0.0.1:{port}/postgres?user=bench"]
    finally:
        for name in ("standby", "primary"): run("pg_ctl", "-D", name, "-m", "immediate", "stop", check=False)
        shutil.rmtree(root, ignore_errors=True)


path = f"{target}/classes:{open(target + '/classpath').read().strip()}:{target}/postgresql/*"
with Cluster(args.launcher) as cluster, contextlib.nullcontext([]) if args.alone else postgres() as others:
    sys.exit(subprocess.call([os.environ["JAVA_HOME"] + "/bin/java", "-XX:+UseSerialGC", "-cp", path, "org.rqlite.bench.TransactionLoad",
                              *map(str, [args.warm, args.rounds, args.millis]), f"jdbc:rqlite://127.0.0.1:{cluster.leader().http_port}", *others]))
