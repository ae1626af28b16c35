#!/usr/bin/env bash
# Measures LocalServers with a secure Kafka, 20 topics and a secure PostgreSQL, against Testcontainers' modules with the same images and
# no settings. It needs what src/nodes/docker.sh needs.
#
#   src/benchmark/local-servers.sh [ROUNDS]
set -euo pipefail
cd "$(dirname "$0")/../.."
work=$PWD/target/local-servers-benchmark

rounds() {
  local round images own bare
  mapfile -t images < <(grep -hoE -m 1 '(apache/kafka|timescale/timescaledb-ha):.*' target/images/{kafka,postgresql}/names)
  # The first round only warms the page cache.
  for ((round = 0; round <= $1; round++)); do
    own=$(java LocalStart)
    bare=$(java LocalStart "${images[@]}")
    ((round == 0)) || echo "$own $bare"
  done | awk '{ printf "%.2f  LocalServers %.1f s, modules %.1f s\n", $1 / $2, $1, $2 }' | sort -n |
    awk '{ print; ratio[NR] = $1 } END { print "median ratio: " ratio[int((NR + 1) / 2)] }'
}

if [ "${1:-}" = inside ]; then
  rounds "$2"
  exit
fi
plugin=org.apache.maven.plugins:maven-dependency-plugin:3.11.0
version=$(sed -n 's/.*<testcontainers.version>\(.*\)<.*/\1/p' pom.xml)
mvn --quiet --batch-mode compile "$plugin:copy-dependencies" -DincludeScope=compile "-DoutputDirectory=$work"
for module in kafka postgresql jdbc database-commons; do
  mvn --quiet --batch-mode "$plugin:copy" "-Dartifact=org.testcontainers:testcontainers-$module:$version" "-DoutputDirectory=$work"
done
export CLASSPATH="$PWD/target/classes:$work:$work/*"
javac -d "$work" src/benchmark/LocalStart.java
# The engine cannot pull Ryuk.
TESTCONTAINERS_RYUK_DISABLED=true TESTCONTAINERS_CHECKS_DISABLE=true \
  src/nodes/docker.sh with 'kafka postgresql etcd' src/benchmark/local-servers.sh inside "${1:-5}"
