#!/usr/bin/env bash
# Runs the tests with the tag "release", one at a time, and prints what has passed at which commit:
#
#   tests.sh [--status] [REGEX]
#
# It skips what has passed at this commit, so it continues after an interruption.
set -euo pipefail
cd "$(dirname "$0")/../.."
runs=true
if [ "${1-}" = --status ]; then runs=false && shift; fi
if [[ $# -gt 1 || ${1-} == -* ]]; then echo 'usage: tests.sh [--status] [REGEX]' >&2 && exit 2; fi
commit=$(git rev-parse --short=12 HEAD)
# Not in target, which Maven cleans.
results=$(git rev-parse --git-common-dir)/release-tests
mkdir -p "$results"
trap 'exit 130' INT TERM

require_commit() {
  if [[ -n $(git status --porcelain) || $(git rev-parse --short=12 HEAD) != "$commit" ]]; then
    echo "the checkout differs from $commit, so a result would prove nothing; commit your changes, and run this again" >&2
    exit 2
  fi
}

last_result() {
  cat "$results/$1" 2>/dev/null || echo 'not-run -'
}

run() {
  local goals result=failed
  case $1 in
    *NodesTest\#*) goals=(-Pnodes -Dnodes.reruns=0 exec:exec@nodes surefire:test@nodes) ;;
    *ClusterTest\#*) goals=(-Pcluster exec:exec@control-plane surefire:test@cluster) ;;
    # Some of these need the jars of the test servers.
    *) goals=(-Pnodes exec:exec@nodes surefire:test) ;;
  esac
  echo "running $1; its log is $results/$1.log"
  rm -f target/surefire-reports/TEST-*.xml
  if mvn --batch-mode -Dleft.out=none "-Dtest=$1" "${goals[@]}" >"$results/$1.log" 2>&1 </dev/null; then
    # Maven also succeeds if it has skipped the test.
    result=skipped
    if grep -qs '<testcase ' target/surefire-reports/TEST-*.xml && ! grep -q '<skipped' target/surefire-reports/TEST-*.xml; then
      result=passed
    fi
  fi
  require_commit
  echo "$result $commit" | tee "$results/$1"
}

list=$results/tests-of-$commit
if $runs || [ ! -s "$list" ]; then
  require_commit
  mvn --batch-mode --quiet clean package -Dtest='ReleaseTestsTest#list*' >&2
  cp target/release-tests.txt "$list"
fi
mapfile -t tests < <(grep -E "${1-.}" "$list")
if [ ${#tests[@]} -eq 0 ]; then echo "no release test matches '${1-}'; tests.sh --status lists them" >&2 && exit 2; fi

for test in "${tests[@]}"; do
  if $runs && [ "$(last_result "$test")" != "passed $commit" ]; then run "$test"; fi
done

passed=0
for test in "${tests[@]}"; do
  read -r result at <<<"$(last_result "$test")"
  printf '%-8s %-12s %s\n' "$result" "$at" "$test"
  [ "$result $at" != "passed $commit" ] || passed=$((passed + 1))
done
echo "$passed of ${#tests[@]} have passed at $commit"
[ "$passed" -eq ${#tests[@]} ]
