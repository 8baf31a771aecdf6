#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Starts a node in a container. Variables become flags, named as in rqlite's image; flags given to the container follow
# them, so they win. A first argument that is neither a flag nor "run" is a command of its own.
set -euf

fail() {
  echo "docker-entrypoint: $1" >&2
  exit "${2:-2}"
}

case ${1:-run} in
  run) [ $# -eq 0 ] || shift ;;
  -*) ;;
  *) exec "$@" ;;
esac

# In Kubernetes a name that is asked for before it is published counts as unknown for half a minute.
delay=${START_DELAY:-${KUBERNETES_SERVICE_HOST:+5}}
case $delay in
  '' | 0) ;;
  *[!0-9]*) fail "START_DELAY must be whole seconds: $delay" ;;
  *)
    trap 'exit 0' TERM INT
    sleep "$delay" &
    wait $! 2>/dev/null # the shell tells of a sleep that the same signal ended
    trap - TERM INT
    ;;
esac

name=$(hostname)
full=$(hostname -f 2>/dev/null) || full=$name
http=${HTTP_ADDR:-0.0.0.0:4001}
raft=${RAFT_ADDR:-0.0.0.0:4002}
data=${DATA_DIR:-/rqlite/file/data}

# The image has no extensions of its own: a name stands for what is mounted under that name.
mounted=${SQLITE_EXTENSIONS_DIR:-/opt/extensions}
extensions=
for key in $(echo "${SQLITE_EXTENSIONS:-}" | tr , ' '); do
  found=
  for path in "$mounted/$key" "$mounted/$key.tar.gz" "$mounted/$key.zip"; do [ ! -e "$path" ] || found=$path; done
  [ -n "$found" ] ||
    fail "SQLite extension $key does not exist: this image has none, so mount it at $mounted/$key.zip, $key.tar.gz or the directory $key" 1
  extensions=$extensions$found,
done
extensions=$extensions${CUSTOM_SQLITE_EXTENSIONS_PATH:-}
extensions=${extensions%,}
case ${extensions:+ $*} in
  *' -extensions-path'* | *' --extensions-path'*)
    fail "Setting both -extensions-path and SQLITE_EXTENSIONS or CUSTOM_SQLITE_EXTENSIONS_PATH is not allowed" 1 ;;
esac

# Another container on the same volume has another name, but is the same node: its id stands in the volume.
id=${NODE_ID:-}
[ -n "$id" ] || [ -e "$data/node.json" ] || id=$name

exec rqlited ${id:+-node-id "$id"} \
  -http-addr "$http" -http-adv-addr "${HTTP_ADV_ADDR:-$full:${http##*:}}" \
  -raft-addr "$raft" -raft-adv-addr "${RAFT_ADV_ADDR:-$full:${raft##*:}}" \
  ${ENABLE_FK:+"-fk=$ENABLE_FK"} ${extensions:+"-extensions-path=$extensions"} "$@" "$data"
