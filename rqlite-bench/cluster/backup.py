# SPDX-License-Identifier: Apache-2.0
"""A database goes from three nodes to MinIO, and from there into three empty nodes. Needs minio on the PATH."""
import argparse, json, os, sqlite3, subprocess, tempfile, time
from cluster import Cluster, free_port, http, memory_mb

def until(condition, seconds=900):
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end: raise TimeoutError()
        time.sleep(0.2)

def make(path, megabytes):
    """Rows of 1 KB, of which half is random and does not compress."""
    db = sqlite3.connect(path)
    db.executescript(f"""PRAGMA journal_mode=OFF; CREATE TABLE t(i INTEGER PRIMARY KEY, a BLOB, b TEXT);
        WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < {megabytes * 1024})
        INSERT INTO t SELECT i, randomblob(500), printf('%500d', i) FROM n""")
    db.close()

def start(cluster):
    for node in cluster.nodes: node.start()
    return max(node.ready(900) for node in cluster.nodes)

def said(cluster, text):
    return [line.strip() for node in cluster.nodes for line in open(node.log) if text in line]

def peaks(cluster):
    def peak(node): return int(memory_mb(node.p, "VmHWM"))
    leader = cluster.leader()
    return f"peak_rss_mb leader={peak(leader)} followers={[peak(node) for node in cluster.nodes if node is not leader]}"

def back_up(launcher, database, settings):
    with Cluster(launcher) as cluster:
        subprocess.run(["curl", "-sSf", "-XPOST", "-T", database, cluster.leader().api + "/db/load"], check=True, capture_output=True)
        for node in cluster.nodes: http(node.api + "/readyz?sync&timeout=2m", timeout=130)
        for node in cluster.nodes:  # new processes, whose peak is not the load's
            node.kill(15)
            node.extra += ["-auto-backup", settings]
        start(cluster)
        until(lambda: said(cluster, "completed auto upload"))
        print(*said(cluster, "completed auto upload"), "backup " + peaks(cluster), sep="\n")

def restore(launcher, settings):
    cluster = Cluster(launcher, extra=["-auto-restore", settings])
    try:
        print(f"restore all_ready_s={start(cluster):.1f}", peaks(cluster))
        print(*said(cluster, "downloaded in"), *said(cluster, "auto-restored"), sep="\n")
        for node in cluster.nodes: print(http(node.api + "/db/query?level=none", ["SELECT count(*) FROM t"], 60).decode())
    finally:
        cluster.__exit__()

def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("launcher")
    parser.add_argument("--megabytes", type=int, default=1024)
    args = parser.parse_args()
    os.environ.update(AWS_EC2_METADATA_DISABLED="true", MINIO_UPDATE="off", MINIO_BROWSER="off",
                      MINIO_ROOT_USER="bench", MINIO_ROOT_PASSWORD="bench-secret")
    with tempfile.TemporaryDirectory() as home:
        address = f"127.0.0.1:{free_port()}"
        place = {"type": "s3", "sub": {"endpoint": "http://" + address, "bucket": "bench", "path": "db.gz",
                                       "access_key_id": "bench", "secret_access_key": "bench-secret"}}
        for name, more in ("backup", {"interval": "1h"}), ("restore", {"timeout": "10m"}):
            with open(f"{home}/{name}.json", "w") as file: json.dump(place | more, file)
        os.makedirs(home + "/minio/bench")  # the bucket
        minio = subprocess.Popen(["minio", "server", "--quiet", "--address", address, "--certs-dir", home + "/certs", home + "/minio"])
        try:
            make(home + "/db", args.megabytes)
            back_up(args.launcher, home + "/db", home + "/backup.json")
            begun = time.monotonic()
            verify = subprocess.Popen([args.launcher, "backup", "verify", "-config", home + "/backup.json"])
            _, status, usage = os.wait4(verify.pid, 0)
            print(f"verify status={status} seconds={time.monotonic() - begun:.1f} peak_rss_mb={usage.ru_maxrss // 1024}")
            restore(args.launcher, home + "/restore.json")
        finally:
            minio.kill()
            minio.wait()

if __name__ == "__main__": main()
