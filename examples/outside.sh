# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2034,SC2086,SC2154 # for the script that sources it; lists of process ids
# Sourced by a script of examples/ or of one of its folders. Moves into a copy of the folder $example outside the
# checkout, where a build finds rqlite only in the local Maven repository, and sets $examples to the original examples/.
# When the script ends, so do the processes in $started. The copy is kept only after a failure.
examples=$(CDPATH='' cd -- "$(dirname -- "$0")" && { [ -e outside.sh ] || cd ..; } && pwd -P)
outside=$(mktemp -d)
started=
finish() {
  status=$?
  kill $started 2>/dev/null || true
  wait
  if [ $status -eq 0 ]; then rm -rf "$outside"; else echo "examples: the files of $example are in $outside" >&2; fi
}
trap finish EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

mkdir -p "$outside/examples/$example"
cd "$outside/examples/$example" || exit
cp "$examples/FreePorts.java" "$examples/three-nodes.sh" ..
[ ! -d "$examples/$example" ] || cp -R "$examples/$example/." .
rm -rf target build .gradle data
