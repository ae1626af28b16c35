#!/usr/bin/env bash
# Measures Kafka's Job and a bare Admin client, each against a new local broker. It needs GNU time, and
# "src/nodes/cluster.sh prepare".
#
#   unshare -rn src/benchmark/kafka-job.sh
set -euo pipefail
cd "$(dirname "$0")/../.."
ip link set lo up
work=$(mktemp -d) jars=$PWD/target/servers/kafka-4.4/lib broker=''
trap '[ -z "$broker" ] || kill -9 "$broker"; rm -rf "$work"' EXIT
export CLIENT_CONFIG='' BOOTSTRAP_SERVERS=localhost:9092 TMPDIR=$work
mkdir "$work"/{client,desired-state}
cp "$jars"/{kafka-clients,slf4j-api,lz4-java,snappy-java,zstd-jni}-*.jar "$work/client"
cp templates/kafka/admin/* "$work/desired-state"
rm "$work"/desired-state/Lag*
javac -cp "$work/client/*" -d "$work" src/benchmark/BareAdmin.java
cat >"$work/server.properties" <<END
process.roles=broker,controller
node.id=0
listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
controller.quorum.voters=0@localhost:9093
controller.listener.names=CONTROLLER
log.dirs=$work/data
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:ANONYMOUS
END

# measure NAME COMMAND...: with 1,000 topics and 100 logins.
measure() {
  local login
  { echo authorizer && seq -f 'topic topic-%g 1' 1000; } >"$work/desired-state/declared"
  seq -f login-%g 100 >"$work/desired-state/logins"
  while read -r login; do
    mkdir -p "$work/logins/$login"
    printf secret >"$work/logins/$login/password"
  done <"$work/desired-state/logins"
  java -cp "$jars/*" kafka.tools.StorageTool format -t 5L6g3nShT-eMCtK--X86sw -c "$work/server.properties" >/dev/null
  java -Xmx1g -cp "$jars/*" kafka.Kafka "$work/server.properties" >/dev/null &
  broker=$!
  java -cp "$jars/*" org.apache.kafka.tools.TopicCommand --bootstrap-server "$BOOTSTRAP_SERVERS" --list >/dev/null
  JAVA_TOOL_OPTIONS=-XX:MaxRAM=512m command time -a -o "$work/results" -f "$1 %e %M" "${@:2}" >/dev/null
  kill -9 "$broker"
  wait "$broker" 2>/dev/null || true
  broker=''
  rm -r "$work/data"
}

measure job sh "$work/desired-state/run.sh" "$work/client" Reconcile "$work" /dev/stderr
measure bare java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$work:$work/client/*" BareAdmin
awk '{ seconds[$1] = $2; printf "%-8s %6.1f s %4d MiB\n", $1, $2, $3 / 1024 }
  END { printf "Job to bare client: %.1f\n", seconds["job"] / seconds["bare"] }' "$work/results"
