#!/usr/bin/env bash
# Measures Kafka's Job, a bare Admin client, and the shell script of 6c90cb7b, each against a new local broker. The script gets
# small samples of the topics and logins, so its time is extrapolated. It needs GNU time, and "src/nodes/cluster.sh prepare".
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
for tool in topics=org.apache.kafka.tools.TopicCommand configs=org.apache.kafka.tools.ConfigCommand acls=org.apache.kafka.tools.AclCommand \
  console-producer=org.apache.kafka.tools.ConsoleProducer; do
  printf '#!/bin/sh\nexec java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "%s/*" %s "$@"\n' "$jars" "${tool#*=}" >"$work/kafka-${tool%=*}"
done
chmod +x "$work"/kafka-*
git show 6c90cb7b:templates/kafka/reconcile.sh | sed -E "s#@\{servers}#$BOOTSTRAP_SERVERS#; s#@\{ledger}#_statefulstack#
  s#@\{authorizer}#true#; s#/tmp/client#$work/client#; s#@\{prefix}#$work/kafka-#; s#@\{suffix}##; s#@\{key}#/dev/null#
  s#@\{(declared|logins)}#$work/desired-state/\1#g; s#@\{secrets}#$work/logins#g; s#@\{admin}#$work/none#g" >"$work/old.sh"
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

# measure NAME LOGINS COMMAND...: with ten topics for each login.
measure() {
  local login
  { echo authorizer && seq -f 'topic topic-%g 1' "$(($2 * 10))"; } >"$work/desired-state/declared"
  seq -f login-%g "$2" >"$work/desired-state/logins"
  while read -r login; do
    mkdir -p "$work/logins/$login"
    printf secret >"$work/logins/$login/password"
  done <"$work/desired-state/logins"
  java -cp "$jars/*" kafka.tools.StorageTool format -t 5L6g3nShT-eMCtK--X86sw -c "$work/server.properties" >/dev/null
  java -Xmx1g -cp "$jars/*" kafka.Kafka "$work/server.properties" >/dev/null &
  broker=$!
  "$work/kafka-topics" --bootstrap-server "$BOOTSTRAP_SERVERS" --list >/dev/null
  JAVA_TOOL_OPTIONS=-XX:MaxRAM=512m command time -a -o "$work/results" -f "$1 %e %M" "${@:3}" >/dev/null
  kill -9 "$broker"
  wait "$broker" 2>/dev/null || true
  broker=''
  rm -r "$work/data"
}

measure job 100 sh "$work/desired-state/run.sh" "$work/client" Reconcile "$work" /dev/stderr
measure bare 100 java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$work:$work/client/*" BareAdmin
# The difference of two samples leaves out what the script does only once.
measure script-1 1 bash "$work/old.sh"
measure script-2 2 bash "$work/old.sh"
awk '{ seconds[$1] = $2; printf "%-8s %6.1f s %4d MiB\n", $1, $2, $3 / 1024 }
  END { old = seconds["script-1"] + 99 * (seconds["script-2"] - seconds["script-1"])
    printf "script, extrapolated: %.0f s, or %.0f times the Job; Job to bare client: %.1f\n", old, old / seconds["job"], seconds["job"] / seconds["bare"] }' "$work/results"
