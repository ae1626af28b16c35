# What the images of kafka.sh and cp-kafka.sh share.
# shellcheck disable=SC2154 # images.sh sets "here" and "path".
reads "$here/images/kafka"

# The classes behind the scripts in apache/kafka's bin. Their packages differ between versions.
declare -A kafka_tools=(
  [acls]=AclCommand [broker-api-versions]=BrokerApiVersionsCommand [client-metrics]=ClientMetricsCommand [cluster]=ClusterTool
  [configs]=ConfigCommand [console-consumer]=ConsoleConsumer [console-producer]=ConsoleProducer
  [console-share-consumer]=ConsoleShareConsumer [consumer-groups]=ConsumerGroupCommand [consumer-perf-test]=ConsumerPerformance
  [delegation-tokens]=DelegationTokenCommand [delete-records]=DeleteRecordsCommand [dump-log]=DumpLogSegments
  [features]=FeatureCommand [get-offsets]=GetOffsetShell [groups]=GroupsCommand [leader-election]=LeaderElectionCommand
  [log-dirs]=LogDirsCommand [metadata-quorum]=MetadataQuorumCommand [producer-perf-test]=ProducerPerformance
  [reassign-partitions]=ReassignPartitionsCommand [share-groups]=ShareGroupCommand [storage]=StorageTool
  [streams-groups]=StreamsGroupCommand [topics]=TopicCommand [transactions]=TransactionsCommand
)

# java_layers VERSION: the layers jre-VERSION and jdk-VERSION, each a whole system with Temurin's paths. The bootstrap gate uses the
# file server of this Java.
java_layers() {
  local jdk=jdk-$1 jre=jre-$1 home
  home=/usr/lib/jvm/java-$1-openjdk-$(dpkg --print-architecture)
  debian "$jdk" trixie "openjdk-$1-jdk-headless"
  quick_java "$jdk" "$home"
  mkdir -p "$jdk/opt/java/openjdk/bin"
  mv "$jdk/usr/local/bin/java" "$jdk/opt/java/openjdk/bin"
  ln -s "$home/bin/keytool" "$jdk/opt/java/openjdk/bin"
  without "$jdk" 'perl*' 'python*'
  cp -al "$jdk" "$jre"
  reduce_to_jre "$jre" "$home"
  rm -r "$jdk$home/jmods"
  ln -s "$home/bin/javac" "$jdk/opt/java/openjdk/bin"
}

# shellcheck disable=SC2034
temurin='"PATH=/opt/java/openjdk/bin:'$path':/sbin:/bin","JAVA_HOME=/opt/java/openjdk","LANG=en_US.UTF-8"'

# kafka LAYER MODULE JARS SCRIPTS CONFIG LOGS: the jars, the scripts and the packaged logging. SCRIPTS is a path with % for a tool's name.
kafka() {
  local layer=$1 scripts=$4 file=log4j2.yaml option=-Dlog4j2.configurationFile classes tool class
  jars "$layer" "$2" "${3#/}"
  # Only Kafka Streams needs it, and it is half of the image.
  rm -f "$layer$3"/rocksdbjni-*.jar
  [[ $2 != kafka-3.* ]] || file=log4j.properties option=-Dlog4j.configuration
  mkdir -p "$layer"{"${scripts%/*}","$5","$6"}
  cp "$here/images/kafka/"{"$file","tools-$file"} "$layer$5"
  for tool in run-class server-start; do
    sed "s#@{jars}#$3#; s#@{logs}#$6#; s#@{run-class}#${scripts/\%/run-class}#
      s#@{server-logging}#$option=file:$5/$file#; s#@{tools-logging}#$option=file:$5/tools-$file#" \
      "$here/images/kafka/$tool.sh" >"$layer${scripts/\%/$tool}"
  done
  classes=$(for file in "$layer$3"/kafka{-tools-[0-9],_2}*.jar; do jar --list --file "$file"; done)
  for tool in "${!kafka_tools[@]}"; do
    class=$(grep -m 1 "/${kafka_tools[$tool]}\.class$" <<<"$classes") || continue
    class=${class%.class}
    printf '#!/bin/bash\nexec %s %s "$@"\n' "${scripts/\%/run-class}" "${class//\//.}" >"$layer${scripts/\%/$tool}"
  done
  chmod +x "$layer${scripts%/*}"/kafka-*
}
