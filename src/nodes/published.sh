#!/usr/bin/env bash
# Runs the tests with the tag published-SYSTEM in a disposable cluster that pulls the published images:
#
#   published.sh SYSTEM KUBECONFIG [MAVEN OPTION]...
#
# SYSTEM is cassandra, connect, elasticsearch, etcd, kafka, postgresql, rabbitmq, valkey or zookeeper.
# It fails if no test has run, or if one was skipped. Maven calls both a success.
set -euo pipefail
[ $# -ge 2 ] || { echo 'usage: published.sh SYSTEM KUBECONFIG [MAVEN OPTION]...' >&2; exit 2; }
tag=published-$1
kubeconfig=$(realpath "$2")
cd "$(dirname "$0")/../.."

rm -f target/surefire-reports/TEST-*NodesTest.xml
mvn --batch-mode -Pcluster test-compile surefire:test@cluster "-Dnodes.kubeconfig=$kubeconfig" "-Dcluster.tags=$tag" \
  '-Dcluster.tests=*NodesTest' -Dsurefire.runOrder=alphabetical -Dsurefire.rerunFailingTestsCount=1 "${@:3}"

reports=(target/surefire-reports/TEST-*NodesTest.xml)
if ! grep -qs '<testcase ' "${reports[@]}"; then
  echo "no test has run: give a *NodesTest method the tag $tag" >&2
  exit 1
fi
if grep -H '<skipped' "${reports[@]}" >&2; then
  echo "a test was skipped: make it work with -Dnodes.kubeconfig, or remove its tag $tag" >&2
  exit 1
fi
