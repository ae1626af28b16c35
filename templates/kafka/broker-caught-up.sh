# Succeeds if this broker is in the ISR of its partitions. Its open client port shows that it was unfenced, and has the metadata.
id=${KAFKA_NODE_ID:-@{ordinal}} server=$POD_NAME@{server} state=/dev/shm/last-isr-check
client='@{client}'

# A broker creates the directories of its partitions before it opens that port, also on an empty volume.
has_partitions() {
  local directory partition
  for directory in ${KAFKA_LOG_DIRS//,/ }; do
    for partition in "$directory"/*-*[0-9]/; do
      [[ -d $partition && $partition != */__cluster_metadata-0/ ]] && return
    done
  done
  return 1
}

describe() {
  # The tool is a second JVM in this container: heap, agents and JMX port of the server are not for it.
  unset KAFKA_OPTS KAFKA_JMX_OPTS KAFKA_JMX_PORT JMX_PORT KAFKA_LOG4J_OPTS KAFKA_GC_LOG_OPTS
  export KAFKA_HEAP_OPTS=-Xmx128m KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1' LOG_DIR=/tmp
  timeout @{limit} @{tool} --bootstrap-server "$server" --command-config <(printf '%s\n' "$client") \
    --describe --under-replicated-partitions 2>&1
}

check() {
  local answer line partition replicas in_sync adding broker example count=0 serving=() lagging=()
  local row='Topic: ([^[:space:]]+).Partition: ([0-9]+).Leader: [0-9]+.Replicas: ([0-9,]+).Isr: ([0-9,]+)'
  if ! answer=$(describe); then
    if [[ $answer =~ (Authentication|Authorization)Exception|Authentication\ failed ]]; then
      # Only the rest of a rotation can fix this, so waiting would deadlock it.
      echo 'readiness: the brokers reject the credentials of this pod, so it does not wait for the ISR' >>/proc/1/fd/1
      return 0
    fi
    # An exception's message can quote the client's configuration.
    [[ $answer =~ [A-Za-z]+(Exception|Error) ]]
    echo "the brokers do not describe the partitions: ${BASH_REMATCH[0]:-no answer}"
    return 1
  fi
  while read -r line; do
    # A partition without a leader does not match: no broker can supply its records.
    [[ $line =~ $row ]] || continue
    partition=${BASH_REMATCH[1]}-${BASH_REMATCH[2]} replicas=${BASH_REMATCH[3]} in_sync=${BASH_REMATCH[4]} adding=
    [[ $line =~ Adding\ Replicas:\ ([0-9,]+) ]] && adding=${BASH_REMATCH[1]}
    for broker in ${replicas//,/ }; do
      if [[ ,$in_sync, == *,$broker,* ]]; then
        serving[broker]=yes
      elif [[ ,$adding, != *,$broker,* ]]; then
        lagging[broker]=yes
        ((broker == id)) && example=$partition count=$((count + 1))
      fi
    done
  done <<<"$answer"
  ((count > 0)) || return 0
  echo "$count of its partitions out of sync, such as $example"
  for broker in "${!serving[@]}"; do
    [[ ${lagging[broker]} ]] || return 1
  done
  # After a cold start, all brokers can lag behind each other, and clients still need one to bootstrap from.
  return @{alone}
}

has_partitions || exit 0
first=$(date +%s) next=0
# Each container gets a new /dev, so an older result is from before a restart.
[[ $state -nt /dev ]] && read -r first next code report <"$state"
if (($(date +%s) >= next)); then
  report=$(check)
  code=$? now=$(date +%s)
  # The pause between two JVMs grows with the wait.
  pause=$((10 + (now - first) / 5))
  echo "$first $((now + (pause < 120 ? pause : 120))) $code $report" >"$state"
fi
echo "$report"
exit "$code"
