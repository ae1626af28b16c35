#!/usr/bin/env bash
# Prints the CPU seconds that plan takes to stop 100 and 1,000 stacks of one namespace, and fails if their ratio is above 12.
# It needs statefulstack on the PATH. Usage: src/benchmark/stopped.sh [SYSTEM], by default postgresql
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
TIMEFORMAT='%U %S'

for count in 100 1000; do
  for state in '' '.stopped()'; do
    cat > fleet.jsh << JAVA
var stacks = new ArrayList<AnyStack>();
for (int i = 0; i < $count; i++) stacks.add(StatefulStack.${1:-postgresql}("db" + i).namespace("shop"));
emit(Environment.only(stacks)$state);
JAVA
    statefulstack run fleet.jsh > "fleet${state:+-stopped}.yaml" 2> findings.txt || { cat findings.txt; exit 1; }
  done
  # The downtime is a risk, for which plan exits with code 1.
  { time statefulstack plan fleet.yaml fleet-stopped.yaml > plan.txt 2>&1 || true; } 2> time.txt
  grep -q 'can be applied' plan.txt || { cat plan.txt; exit 1; }
  awk -v count="$count" '{ print count, "stacks:", $1 + $2, "CPU seconds" }' time.txt | tee -a times.txt
done
awk 'NR == 1 { small = $3 } END { printf "ratio: %.1f\n", $3 / small; exit ($3 > 12 * small) }' times.txt
