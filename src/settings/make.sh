#!/usr/bin/env bash
# Writes the lists of settings and of their types in src/main/texts/settings anew, from the jars of each
# version that is supported. For a new version of a server, add it here.
# Redis, Valkey and etcd have no jars, so their versions are in valkey.py and etcd.py.
set -eu
cd "$(dirname "$0")/../.."

jars() {
  local system=$1 group=$2 artifact=$3 version
  for version in "${@:4}"; do
    mvn -q --batch-mode -f src/settings/pom.xml \
      org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DincludeScope=runtime \
      "-Dserver.group=$group" "-Dserver.artifact=$artifact" "-Dserver.version=$version" \
      "-DoutputDirectory=$PWD/target/settings/$system-${version%.*}/lib"
  done
}

jars kafka org.apache.kafka kafka_2.13 3.6.2 3.7.2 3.8.1 3.9.2 4.0.2 4.1.2 4.2.2 4.3.2 4.4.0
# MirrorMaker's jars bring those of the workers and the clients. Not every version is on Maven Central.
jars connect org.apache.kafka connect-mirror 4.0.2 4.1.2 4.3.2
jars debezium io.debezium debezium-connector-postgres 3.8.0.Final
mv target/settings/debezium-3.8{.0,}
cp -n target/settings/connect-4.3/lib/* target/settings/debezium-3.8/lib
jars cassandra org.apache.cassandra cassandra-all 4.1.10 5.0.9
jars elasticsearch org.elasticsearch elasticsearch 8.19.21 9.0.8 9.1.9 9.2.4 9.5.3
jars zookeeper org.apache.zookeeper zookeeper 3.9.7
python3 -B src/settings/zookeeper.py target/settings/zookeeper-3.9/lib/zookeeper-3.9.7.jar
rm -r target/settings/zookeeper-3.9

# RabbitMQ is in no repository of Maven. Each suite of Debian has one version.
# shellcheck source=src/nodes/debian.sh
. src/nodes/debian.sh
for suite in bookworm trixie sid; do
  work=$PWD/target/settings/$suite
  use_suite "$suite" "$work"
  (cd "$work" && apt-get -q download rabbitmq-server && dpkg-deb -x rabbitmq-server_*.deb files)
  version=$(ls "$work/files/usr/lib/rabbitmq/lib" | sed 's/rabbitmq_server-//; s/\.[0-9]*$//')
  mv "$work/files/usr" "$PWD/target/settings/rabbitmq-$version"
  rm -r "$work"
done
unset APT_CONFIG

mvn -q --batch-mode test -Dtest=ServerSettingsTest -Dsettings=accept
rm -r target/settings

python3 -B src/settings/valkey.py
python3 -B src/settings/postgresql.py
python3 -B src/settings/etcd.py
