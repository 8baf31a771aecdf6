# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2034 # for the script that sources it
# Sourced after outside.sh. Starts three nodes of the launcher $1 with their data in target/, and sets $url
# to their JDBC URL and $free_port to one more port. They end with the script.
launcher=$1
# shellcheck disable=SC2046 # a list
set -- $("$JAVA_HOME/bin/java" ../FreePorts.java 7)
join=127.0.0.1:$4,127.0.0.1:$5,127.0.0.1:$6
url=jdbc:rqlite://127.0.0.1:$1,127.0.0.1:$2,127.0.0.1:$3
ports="$1 $2 $3"
free_port=$7

mkdir -p target
for port in $ports; do
  "$launcher" -http-addr "127.0.0.1:$port" -raft-addr "127.0.0.1:$4" -bootstrap-expect 3 -join "$join" \
    "target/node-$port" >"target/node-$port.log" 2>&1 &
  started="$started $!"
  echo $! >"target/node-$port.pid"
  shift
done
for port in $ports; do
  curl -sf --retry 120 --retry-delay 1 --retry-all-errors -o /dev/null "127.0.0.1:$port/readyz"
done

kill_leader() {
  leader=$(curl -sf --retry 30 --retry-all-errors "127.0.0.1:${ports%% *}/leader" | sed 's/.*"api_addr":"[^"]*:\([0-9]*\)".*/\1/')
  kill -9 "$(cat "target/node-$leader.pid")"
}
