#!/usr/bin/env bash
# Runs the tests with the tag "release", one at a time, and prints what has passed at which commit:
#
#   tests.sh [--status] [--since COMMIT] [REGEX]
#
# It skips what has passed on this code, so it continues after an interruption. With --since, it also skips what has passed at
# COMMIT or later, unless the test's own class has changed since.
set -euo pipefail
cd "$(dirname "$0")/../.."
trap 'exit 130' INT TERM
# In git, so that another checkout can continue the run.
results=src/release/results.tsv
# Not in target, which Maven cleans.
logs=$(git rev-parse --git-common-dir)/release-tests
commit=$(git rev-parse --short=12 HEAD)

refuse() {
  echo "$1" >&2
  exit 2
}

has_code_of() {
  git diff --quiet "$1" -- ":!$results" 2>/dev/null
}

require_commit() {
  [[ -z $(git ls-files --others --exclude-standard -- ":!$results") ]] && has_code_of "$commit" && return
  refuse "the checkout differs from $commit, so a result would prove nothing; commit your changes, and run this again"
}

# Prints the result, the commit and the seconds.
last_result() {
  awk -v test="$1" '$1 == test { row = $2 " " $3 " " $4 } END { print row ? row : "not-run - -" }' "$results"
}

has_passed() {
  local result at
  read -r result at _ <<<"$(last_result "$1")"
  [ "$result" = passed ] || return 1
  has_code_of "$at" || {
    [ -n "$since" ] && git merge-base --is-ancestor "$since" "$at" 2>/dev/null && git merge-base --is-ancestor "$at" HEAD &&
      git diff --quiet "$at" -- "*/${1%#*}.java"
  }
}

# record TEST RESULT SECONDS: also drops the rows of tests that no longer exist.
record() {
  {
    awk -v test="$1" 'NR == FNR { exists[$1]; next } $1 in exists && $1 != test' "$list" "$results"
    printf '%s\t%s\t%s\t%s\n' "$1" "$2" "$commit" "$3"
  } | LC_ALL=C sort >target/results.tsv
  mv target/results.tsv "$results"
}

# Not "mvn clean", which would also delete the servers' images.
build() {
  require_commit
  rm -rf target/{classes,test-classes,generated-sources,maven-status} target/statefulstack-*
  mvn --batch-mode --quiet package -Dtest='ReleaseTestsTest#list*' >&2
  cp target/release-tests.txt "$list"
}

run() {
  local goals result=failed begin=$SECONDS
  case $1 in
    *NodesTest\#*) goals=(-Pnodes -Dnodes.reruns=0 surefire:test@nodes) ;;
    *ClusterTest\#*) goals=(-Pcluster exec:exec@control-plane surefire:test@cluster) ;;
    *) goals=(surefire:test) ;;
  esac
  echo "running $1; its log is $logs/$1.log"
  rm -f target/surefire-reports/TEST-*.xml
  if mvn --batch-mode -Dleft.out=none "-Dtest=$1" "${goals[@]}" >"$logs/$1.log" 2>&1 </dev/null; then
    # Maven also succeeds if it has skipped the test.
    result=skipped
    if grep -qs '<testcase ' target/surefire-reports/TEST-*.xml && ! grep -q '<skipped' target/surefire-reports/TEST-*.xml; then
      result=passed
    fi
  fi
  require_commit
  record "$1" "$result" $((SECONDS - begin))
  echo "$result"
}

runs=true since=
while [[ $# -gt 1 || ${1-} == -* ]]; do
  if [ "$1" = --status ]; then
    runs=false && shift
  elif [[ $1 == --since && $# -gt 1 ]]; then
    since=$2 && shift 2
    git merge-base --is-ancestor "$since" HEAD 2>/dev/null || refuse "'$since' is not in this branch's history; name the commit at which the run began"
  else
    refuse 'usage: tests.sh [--status] [--since COMMIT] [REGEX]'
  fi
done

mkdir -p "$logs"
touch "$results"
list=$logs/tests-of-$commit
if $runs || [ ! -s "$list" ]; then build; fi
mapfile -t tests < <(grep -E "${1-.}" "$list")
[ ${#tests[@]} -gt 0 ] || refuse "no release test matches '${1-}'; tests.sh --status lists them"

if $runs; then
  # Some tests without nodes need the jars of the test servers too.
  mvn --batch-mode --quiet -Pnodes exec:exec@nodes >&2
  for test in "${tests[@]}"; do has_passed "$test" || run "$test"; done
fi

passed=0
for test in "${tests[@]}"; do
  read -r result at _ <<<"$(last_result "$test")"
  if has_passed "$test"; then passed=$((passed + 1)); else result=${result/passed/outdated}; fi
  printf '%-8s %-12s %s\n' "$result" "$at" "$test"
done
echo "$passed of ${#tests[@]} have passed at $commit${since:+, or since $since}"
[ "$passed" -eq ${#tests[@]} ]
