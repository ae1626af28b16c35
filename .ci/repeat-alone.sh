#!/usr/bin/env bash
# repeat-alone.sh FOLDER: repeats each test whose stages in that -Dnodes.record folder missed their budget on an overloaded machine.
set -euo pipefail
[ -e "$1/stages.tsv" ] || exit 0

awk -F'\t' '$4 == "overloaded" { stages[$1] = stages[$1] "|\\Q" $3 "\\E" }
  END { for (test in stages) print test, substr(stages[test], 2) }' "$1/stages.tsv" | sort |
  while read -r test stages; do
    mvn --batch-mode -Pcluster surefire:test@cluster -Dsurefire.reportNameSuffix=alone \
      "-Dtest=$test" -Dnodes.alone=true "-Dnodes.stages=$stages" </dev/null
  done
