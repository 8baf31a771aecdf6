# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154 # dev sets $here
# Sourced by dev: the command "test". See docs/testing.md.

run_tests() {
  tier=quick
  shard=
  while :; do
    case ${1:-} in
      --full) tier=full ;;
      --shard)
        [ $# -gt 1 ] || fail "--shard needs a value, such as 1/4"
        shard=$2
        check_shard
        shift
        ;;
      *) break ;;
    esac
    shift
  done
  [ -z "$shard" ] || [ $tier = full ] || fail "--shard divides the full tier: add --full"
  check_prerequisites

  # The full tier builds one module at a time, so that a test with the tag "alone" has the machine to itself.
  [ $tier = full ] || set -- -T 2 "$@"
  [ -z "$shard" ] || set -- -Dtest="$(classes_of_shard Test)" -Dsurefire.failIfNoSpecifiedTests=false \
    -Dit.test="$(classes_of_shard IT)" -Dfailsafe.failIfNoSpecifiedTests=false "$@"

  rm -rf "$here"/*/target/surefire-reports "$here"/*/target/failsafe-reports "$here/rqlite-it/target/node-logs"
  started=$(date +%s)
  status=0
  mvn -f "$here/pom.xml" -B -Drqlite.tier=$tier verify "$@" || status=$?
  seconds=$(($(date +%s) - started))

  print_slowest
  print_skipped
  outcome=passed
  [ $status = 0 ] || { outcome=FAILED && print_failures; }
  printf '\nThe %s tier%s %s in %d min %d s.\n' $tier "${shard:+ (shard $shard)}" $outcome $((seconds / 60)) $((seconds % 60))
  return $status
}

check_shard() {
  echo "$shard" | grep -Eqx '[1-9][0-9]?/[1-9][0-9]?' && [ "${shard%/*}" -le "${shard#*/}" ] ||
    fail "--shard takes K/N with K from 1 to N and N below 100, such as 1/4, but not \"$shard\""
}

# Many tests call these programs. A test that needs any other program is skipped without it.
check_prerequisites() {
  missing=
  for program in bash:bash curl:curl openssl:openssl kill:procps tar:tar; do
    # Tests need the file, and "command -v" would be content with the shell's own kill.
    (IFS=: && for directory in $PATH; do [ ! -x "$directory/${program%:*}" ] || exit 0; done && exit 1) ||
      missing="$missing ${program#*:}"
  done
  [ -z "$missing" ] || fail "the tests need programs that are not on the PATH; install these packages:$missing"
}

# Every Nth of the classes whose names end with $1, separated by commas. "None" keeps an empty list from meaning all.
classes_of_shard() {
  find "$here"/*/src/test/java -name "*$1.java" | sed 's|.*/src/test/java/||' | LC_ALL=C sort |
    awk -v k="${shard%/*}" -v n="${shard#*/}" 'NR % n == k % n { printf "%s,", $0 } END { print "None" }'
}

# Prints the reports whose names match $1.
reports() {
  find "$here"/*/target -maxdepth 2 -path '*-reports/*' -name "$1" -exec cat {} + 2>/dev/null || true
}

print_slowest() {
  printf '\nThe ten slowest test classes:\n'
  reports 'org.rqlite.*.txt' | sed -n 's/^Tests run: .* Time elapsed: \([0-9.]*\) s.* -- in \(org\.rqlite\..*\)/\1 \2/p' |
    LC_ALL=C sort -rn | awk 'NR <= 10 { printf "%6d s  %s\n", $1, $2 }'
}

# Each reason once, followed by the classes in which tests were skipped for it.
print_skipped() {
  reports 'TEST-*.xml' | awk '
    /^ *<testsuite / { class = $0; sub(/.* name="/, "", class); sub(/[("].*/, "", class); sub(/.*\./, "", class) }
    /^ *<skipped/ {
      reason = $0
      if (sub(/.* message="/, "", reason)) sub(/".*/, "", reason)
      else if (!sub(/.*Exception: /, "", reason)) reason = "no reason was given"
      sub(/^Assumption failed: /, "", reason)
      print reason "\t" class
    }' | LC_ALL=C sort -u | awk -F '\t' '
    NR == 1 { print "\nTests were skipped in these classes:" }
    $1 != reason { reason = $1; print "  " reason }
    { print "      " $2 }
    END { if (NR == 0) print "\nNo test was skipped." }'
}

# Maven has printed them among the output of other tests.
print_failures() {
  echo
  reports 'org.rqlite.*.txt' | grep -a -A 8 -E '^org\.rqlite\..*<<< (FAILURE|ERROR)!' | cut -c 1-400 | head -n 100
}
