#!/usr/bin/env bash
# Runs the Spring Boot test of examples/orders against this build's jar, on the engine of docker.sh. Run "mvn package" first.
set -euo pipefail
cd "$(dirname "$0")/../.."
work=$PWD/target/orders
version=$(sed -n '0,/<version>/s/.*<version>\(.*\)<.*/\1/p' pom.xml)
jar=target/statefulstack-$version.jar
[ -f "$jar" ] || { echo "$jar is missing; build it with: mvn package -DskipTests" >&2; exit 1; }

# A repository of its own, so that no other build sees this jar. It reads the user's, and keeps what it downloads.
installed=$work/repository/dev/statefulstack/statefulstack/$version
rm -rf "$work"/{platform-repo,orders} "$installed"
mkdir -p "$installed"
cp "$jar" "$installed"
cp pom.xml "$installed/statefulstack-$version.pom"
cp -r examples/{platform-repo,orders} "$work"
maven=(mvn --batch-mode --no-transfer-progress "-Dmaven.repo.local=$work/repository" "-Dmaven.repo.local.tail=$HOME/.m2/repository")
export STATEFULSTACK_CACHE=off MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1"

"${maven[@]}" --quiet --file "$work/platform-repo" install
# Nothing can be downloaded beside the engine. No test has this tag, but Surefire fetches its provider.
"${maven[@]}" --quiet --file "$work/orders" test -Dgroups=fetch-only

# The engine cannot pull Ryuk, so the JVM alone must remove everything.
# shellcheck disable=SC2016 # for the inner shell
src/nodes/docker.sh with 'kafka postgresql etcd' env TESTCONTAINERS_RYUK_DISABLED=true bash -ec '
  "$@"
  left=$(docker ps --all --quiet && docker volume ls --quiet && docker network ls --quiet --filter type=custom)
  [ -z "$left" ] || { echo "the test has left these in Docker: $left" >&2; exit 1; }
' - "${maven[@]}" --offline --file "$work/orders" test -DfailIfNoTests -DargLine=-XX:TieredStopAtLevel=1
