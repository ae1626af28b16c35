apiVersion: v1
kind: ConfigMap
metadata:
  name: kafka-files-9275d2454f
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
    statefulstack.dev/content: programs
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/base-name: kafka-files
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production
    statefulstack.dev/secure: "true"
data:
  before-stop.sh: |
    # Runs before the node is told to stop, while it still serves: waits until the others can do without it.
    # A node that has not joined the cluster holds nothing that others need.
    [[ -d /var/lib/kafka/data/bootstrap-gate ]] && exit
    end=$((SECONDS + 480)) away=0 id=${KAFKA_NODE_ID:-${POD_NAME##*-}} server=$POD_NAME.kafka-headless.production.svc.cluster.local:9097
    client='security.protocol=SSL
    config.providers=dir
    config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
    ssl.keystore.type=PEM
    ssl.keystore.key=${dir:/etc/statefulstack/members-tls:tls.key}
    ssl.keystore.certificate.chain=${dir:/etc/statefulstack/members-tls:tls.crt}
    ssl.truststore.type=PEM
    ssl.truststore.certificates=${dir:/etc/statefulstack/members-tls:ca.crt}
    request.timeout.ms=10000
    default.api.timeout.ms=15000'
    # The tool is a second JVM in this container: heap, agents and JMX port of the server are not for it.
    unset KAFKA_OPTS KAFKA_JMX_OPTS KAFKA_JMX_PORT JMX_PORT KAFKA_LOG4J_OPTS KAFKA_GC_LOG_OPTS
    export KAFKA_HEAP_OPTS=-Xmx128m KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1' LOG_DIR=/tmp
    answers() { timeout 2 bash -c "exec 3<>/dev/tcp/${1%:*}/${1##*:}" 2>/dev/null; }

    # A node that is away gets a minute to come back, as it may be gone for good; one that catches up gets all the time.
    while ((SECONDS < end && away < 6)); do
      voters=0 up=0
      for voter in ${KAFKA_CONTROLLER_QUORUM_VOTERS//,/ }; do
        ((++voters))
        [[ $voter == "$id"@* ]] || answers "${voter#*@}" && ((++up))
      done
      # Without a majority of the voters no replica gets in sync any more, so waiting does not help.
      ((up * 2 > voters)) || break
      catching_up=
      if [[ $KAFKA_PROCESS_ROLES != broker ]] && ((up < voters && (up - 1) * 2 <= voters)); then
        ((++away))
      elif [[ $KAFKA_PROCESS_ROLES == controller ]]; then
        break
      else
        partitions=$(/opt/kafka/bin/kafka-topics.sh --bootstrap-server "$server" --command-config <(printf '%s\n' "$client") \
          --describe --under-replicated-partitions) || {
          # Once may be chance. Later this broker serves nobody anyway.
          ((away += 3))
          sleep 10
          continue
        }
        lacking=' '
        while read -r line; do
          [[ $line =~ Replicas:\ ([0-9,]+)[[:space:]]+Isr:\ ([0-9,]*) ]] || continue
          replicas=${BASH_REMATCH[1]} in_sync=,${BASH_REMATCH[2]},
          [[ $in_sync == *,$id,* ]] || continue
          for other in ${replicas//,/ }; do
            [[ $in_sync == *,$other,* || $lacking == *" $other "* ]] || lacking+="$other "
          done
        done <<<"$partitions"
        [[ $lacking == ' ' ]] && break
        for other in $lacking; do
          answers "${server/#$POD_NAME./${POD_NAME%-*}-$other.}" && catching_up=yes
        done
        [[ $catching_up ]] || ((++away))
      fi
      sleep 10
    done

    # When all pods are deleted at once, voters must also stop at once: the last one of a quorum waits for the others in vain.
    [[ $KAFKA_PROCESS_ROLES == broker ]] && exit
    leave=$(($(date +%s) / 10 * 10 + 10))
    while (($(date +%s) < leave)); do sleep 0.1; done
  broker-caught-up.sh: |
    # Succeeds if this broker is in the ISR of its partitions. Its open client port shows that it was unfenced, and has the metadata.
    id=${KAFKA_NODE_ID:-${POD_NAME##*-}} server=$POD_NAME.kafka-headless.production.svc.cluster.local:9097 state=/dev/shm/last-isr-check
    client='security.protocol=SSL
    config.providers=dir
    config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
    ssl.keystore.type=PEM
    ssl.keystore.key=${dir:/etc/statefulstack/members-tls:tls.key}
    ssl.keystore.certificate.chain=${dir:/etc/statefulstack/members-tls:tls.crt}
    ssl.truststore.type=PEM
    ssl.truststore.certificates=${dir:/etc/statefulstack/members-tls:ca.crt}'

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
      timeout 100 /opt/kafka/bin/kafka-topics.sh --bootstrap-server "$server" --command-config <(printf '%s\n' "$client") \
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
      return 75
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
  log4j2.yaml: |
    # The log goes to the console only: the files of the image grow without a limit.
    Configuration:
      Appenders:
        Console:
          name: STDOUT
          PatternLayout:
            pattern: "[%d] %p %m (%c)%n"
      Loggers:
        Root:
          level: INFO
          AppenderRef:
            ref: STDOUT
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kafka-metrics
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production
    statefulstack.dev/secure: "true"
data:
  metrics.yaml: |
    # What Prometheus gets of the server, under the names of the examples of jmx_exporter and Strimzi, so that dashboards
    # and alerts that were written for these work. The agent reads this file again when it changes; nothing restarts.
    lowercaseOutputName: true

    # A broker has thousands of MBeans, most of them about times of requests that are seldom sent, so the useful ones are
    # asked for by name. Of partitions, only the size is.
    includeObjectNames:
    - kafka.controller:*
    - kafka.coordinator.group:*
    - kafka.log:type=Log,name=Size,*
    - kafka.log:type=LogCleaner,*
    - kafka.log:type=LogCleanerManager,*
    - kafka.log:type=LogFlushStats,*
    - kafka.log:type=LogManager,*
    - kafka.network:type=RequestChannel,name=RequestQueueSize
    - kafka.network:type=RequestChannel,name=ResponseQueueSize
    - kafka.network:type=RequestMetrics,name=ErrorsPerSec,*
    - kafka.network:type=RequestMetrics,name=RequestsPerSec,*
    - kafka.network:type=RequestMetrics,request=FetchConsumer,*
    - kafka.network:type=RequestMetrics,request=FetchFollower,*
    - kafka.network:type=RequestMetrics,request=Produce,*
    - kafka.network:type=SocketServer,*
    - kafka.server:type=BrokerTopicMetrics,*
    - kafka.server:type=DelayedOperationPurgatory,*
    - kafka.server:type=KafkaRequestHandlerPool,*
    - kafka.server:type=KafkaServer,*
    - kafka.server:type=MetadataLoader,*
    - kafka.server:type=ReplicaFetcherManager,*
    - kafka.server:type=ReplicaManager,*
    - kafka.server:type=broker-metadata-metrics
    - kafka.server:type=group-coordinator-metrics,*
    - kafka.server:type=raft-channel-metrics
    - kafka.server:type=raft-metrics
    - kafka.server:type=socket-server-metrics,*

    # The first rule that fits is the one; what none fits is left out. A counter's name has to end in _total, and no other
    # name may: newer agents change such names.
    rules:
    # How busy threads are, 1 for idle. Meters are read as of the last minute: the mean is that since the start.
    - pattern: kafka\.(\w+)<type=(\w+), name=(\w+)Percent><>(?:Value|OneMinuteRate)
      name: kafka_$1_$2_$3_percent
      type: GAUGE

    # What is counted by events, with up to two labels.
    - pattern: kafka\.(\w+)<type=(\w+), name=(\w+)PerSec, (\w+)=([^,]+), (\w+)=([^,]+)><>Count
      name: kafka_$1_$2_$3_total
      type: COUNTER
      labels:
        $4: $5
        $6: $7
    - pattern: kafka\.(\w+)<type=(\w+), name=(\w+)PerSec, (\w+)=([^,]+)><>Count
      name: kafka_$1_$2_$3_total
      type: COUNTER
      labels:
        $4: $5
    - pattern: kafka\.(\w+)<type=(\w+), name=(\w+)PerSec><>Count
      name: kafka_$1_$2_$3_total
      type: COUNTER

    # Single values. Directories stand in quotes.
    - pattern: kafka\.log<type=(\w+), name=([\w-]+), logDirectory="([^"]+)"><>Value
      name: kafka_log_$1_$2
      type: GAUGE
      labels:
        logDirectory: $3
    - pattern: kafka\.(\w+)<type=(\w+), name=([\w-]+), (\w+)=([^,]+), (\w+)=([^,]+)><>Value
      name: kafka_$1_$2_$3
      type: GAUGE
      labels:
        $4: $5
        $6: $7
    - pattern: kafka\.(\w+)<type=(\w+), name=([\w-]+), (\w+)=([^,]+)><>Value
      name: kafka_$1_$2_$3
      type: GAUGE
      labels:
        $4: $5
    - pattern: kafka\.(\w+)<type=(\w+), name=([\w-]+)><>Value
      name: kafka_$1_$2_$3
      type: GAUGE
    - pattern: kafka\.coordinator\.(\w+)<type=(\w+), name=(\w+)><>Value
      name: kafka_coordinator_$1_$2_$3
      type: GAUGE

    # Times and sizes: how many, and which value most of them stay below.
    - pattern: kafka\.(\w+)<type=(\w+), name=(\w+(?:Ms|Bytes)), (\w+)=([^,]+)><>Count
      name: kafka_$1_$2_$3_count
      type: GAUGE
      labels:
        $4: $5
    - pattern: kafka\.(\w+)<type=(\w+), name=(\w+), (\w+)=([^,]+)><>(50|95|99|999)thPercentile
      name: kafka_$1_$2_$3
      type: GAUGE
      labels:
        $4: $5
        quantile: 0.$6
    - pattern: kafka\.(\w+)<type=(\w+), name=(\w+(?:Ms|Bytes))><>Count
      name: kafka_$1_$2_$3_count
      type: GAUGE
    - pattern: kafka\.(\w+)<type=(\w+), name=(\w+)><>(50|95|99|999)thPercentile
      name: kafka_$1_$2_$3
      type: GAUGE
      labels:
        quantile: 0.$4

    # The quorum. A state is a word, which becomes a label.
    - pattern: 'kafka\.server<type=raft-metrics><>current-state: ([a-z-]+)'
      name: kafka_server_raftmetrics_current_state
      type: GAUGE
      value: 1
      labels:
        current_state: $1
    - pattern: kafka\.server<type=raft-metrics><>([\w-]+)
      name: kafka_server_raftmetrics_$1
      type: GAUGE
    - pattern: kafka\.server<type=raft-channel-metrics><>([\w-]+)-total
      name: kafka_server_raftchannelmetrics_$1_total
      type: COUNTER
    - pattern: kafka\.server<type=broker-metadata-metrics><>([\w-]+)
      name: kafka_server_brokermetadatametrics_$1
      type: GAUGE

    # Connections, by listener. Rates follow from totals.
    - pattern: kafka\.server<type=socket-server-metrics, listener=(\w+), networkProcessor=(\d+)><>([\w-]+)-total
      name: kafka_server_socket_server_metrics_$3_total
      type: COUNTER
      labels:
        listener: $1
        networkProcessor: $2
    - pattern: kafka\.server<type=socket-server-metrics, listener=(\w+), networkProcessor=(\d+)><>connection-count
      name: kafka_server_socket_server_metrics_connection_count
      type: GAUGE
      labels:
        listener: $1
        networkProcessor: $2
    - pattern: kafka\.server<type=socket-server-metrics, clientSoftwareName=([^,]+), clientSoftwareVersion=([^,]+), listener=(\w+), networkProcessor=(\d+)><>connections
      name: kafka_server_socket_server_metrics_connections_software
      type: GAUGE
      labels:
        clientSoftwareName: $1
        clientSoftwareVersion: $2
        listener: $3
        networkProcessor: $4

    # Groups of consumers, as far as the broker leads them.
    - pattern: kafka\.server<type=group-coordinator-metrics, (\w+)=(\w+)><>([\w-]+)
      name: kafka_server_group_coordinator_metrics_$3
      type: GAUGE
      labels:
        $1: $2
    - pattern: 'kafka\.server<type=group-coordinator-metrics><>([\w-]+-(?:count|size|max|avg|p99)):'
      name: kafka_server_group_coordinator_metrics_$1
      type: GAUGE
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kafka-gate
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production
    statefulstack.dev/secure: "true"
data:
  gate.sh: |
    #!/usr/bin/env bash
    # The bootstrap gate: gate.sh SERVER... keeps members with empty volumes from forming a new cluster while a member has data.
    #
    # A member with data starts at once. An empty one answers "empty" on the gate port until its server has joined the cluster.
    # So a peer is empty (its gate answers), has data (no gate, and its server port is open), or is unknown.

    gate_port=24680 bind='' only_joins=/opt/statefulstack/backup/tmp/only-joins
    # Set by system.sh, which also defines has_data, has_joined and perhaps recover.
    # Each group is "ROLE STATEFULSET FIRST-ORDINAL REPLICAS DOMAIN".
    volume='' server_port='' votes='' groups=()
    recover() { :; }
    host_of() { echo "$1$2"; }

    # The kubelet updates the file when members are added.
    load() {
      local group role name first count domain i
      # shellcheck source=/dev/null
      . "${BASH_SOURCE[0]%/*}/system.sh"
      members=() witnesses=() own_role=member
      for group in "${groups[@]}"; do
        # shellcheck disable=SC2086
        set -- $group
        role=$1 name=$2 first=$3 count=$4 domain=$5
        if [[ $name == "${POD_NAME%-*}" ]]; then
          own_role=$role
          # After "kubectl scale", or before the update has arrived.
          ((${POD_NAME##*-} < first + count)) || count=$((${POD_NAME##*-} - first + 1))
        fi
        for ((i = first; i < first + count; i++)); do
          [[ $name-$i != "$POD_NAME" ]] || continue
          if [[ $role == member ]]; then members+=("$name-$i $domain"); else witnesses+=("$name-$i $domain"); fi
        done
      done
    }

    say() {
      [[ $1 == "${said-}" ]] || echo "bootstrap gate: $1"
      said=$1
    }

    # is_open HOST PORT
    is_open() { timeout 3 bash -c ": <>/dev/tcp/$1/$2" 2>/dev/null; }

    # Serves the file "state" with whatever the image has. Each program exits at once where it is missing or too old.
    listen() {
      cd "$marker" || exit
      unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
      # shellcheck disable=SC2016
      case $1 in
        perl) exec perl -MIO::Socket::IP -e '
          $SIG{PIPE} = "IGNORE"; $SIG{CHLD} = "IGNORE"; $port = shift;
          $server ||= IO::Socket::IP->new(LocalHost => $_, LocalPort => $port, V6Only => 0, ReuseAddr => 1, Listen => 128) for @ARGV;
          $server or exit 1;
          while (1) {
            $client = $server->accept or next;
            unless (fork) { close $server; alarm 5; <$client>; <$client>; open F, "state"; print $client <F>; exit }
            close $client;
          }' "$gate_port" "${bind:-::}" "${bind:-0.0.0.0}" ;;
        python-ipv6) exec python3 -m http.server --bind "${bind:-::}" "$gate_port" ;;
        python) exec python3 -m http.server --bind "${bind:-0.0.0.0}" "$gate_port" ;;
        busybox) exec busybox nc -ll -p "$gate_port" -e sh -c 'read -r _; read -r _; cat state' ;;
        *) exec "$1" -Xmx16m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData \
          -m jdk.httpserver -b "${bind:-0.0.0.0}" -p "$gate_port" -o none ;;
      esac
    } >/dev/null 2>&1

    open_gate() {
      for program in perl python-ipv6 python java "$PWD/jdk/bin/java" busybox; do
        listen "$program" &
        listener=$!
        while kill -0 "$listener" 2>/dev/null; do
          is_open "${bind:-127.0.0.1}" "$gate_port" && return
          sleep 0.2
        done
      done
      return 1
    }

    # publish waiting|running
    publish() { echo "empty $POD_NAME $1 $attempts" >"$marker/next" && mv "$marker/next" "$marker/state" || exit; }

    # ask POD DOMAIN: prints "POD HOST data", "POD HOST unknown", or "POD HOST waiting|running ATTEMPTS".
    ask() {
      local host reply
      host=$(host_of "$1" "$2")
      # Twice, because a container may start or exit between the two connections.
      for _ in 1 2; do
        # shellcheck disable=SC2016
        reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/$1" && echo connected && printf "GET /state HTTP/1.0\r\n\r\n" >&3 &&
          while read -r line <&3; do [[ $line != empty\ * ]] || { echo "$line"; break; }; done; echo closed' "$host" "$gate_port" 2>/dev/null)
        if [[ $reply =~ empty\ $1\ ([a-z]+\ [0-9]+) ]]; then
          echo "$1 $host ${BASH_REMATCH[1]}"
          return
        elif [[ $reply == connected || $reply == *empty* ]] || ! is_open "$host" "$server_port"; then
          # A gate that is slow, or that of another pod behind a stale DNS record, proves nothing.
          echo "$1 $host unknown"
          return
        fi
      done
      echo "$1 $host data"
    }

    # survey PEER...: sorts them into data, unknown, running, and ahead (running, or next in turn before this member).
    survey() {
      local peer name host state tried
      data=() unknown=() running=() ahead=() holders=()
      while read -r name host state tried; do
        case $state in
          data) data+=("$name") holders+=("$host") ;;
          running) running+=("$name") ahead+=("$name") ;;
          # A member whose server has exited goes to the back of the queue.
          waiting) if ((tried < turn)) || { ((tried == turn)) && [[ $name < $POD_NAME ]]; }; then ahead+=("$name"); fi ;;
          *) unknown+=("$name") ;;
        esac
        ((++answers))
      done < <(for peer in "$@"; do ask "${peer% *}" "${peer#* }" & done | sort)
    }

    # may_start ahead|running: sets BOOTSTRAP_GATE, or else waits_for.
    may_start() {
      local majority=1 answers=0
      load
      [[ $votes != true ]] || majority=$(((${#members[@]} + 1) / 2 + 1))
      survey "${members[@]}"
      BOOTSTRAP_GATE='join' BOOTSTRAP_GATE_PEER=${holders[0]-} is_recovery='' waits_for=("${unknown[@]}")
      ((${#data[@]} < majority)) || return 0
      ((${#unknown[@]} == 0 && answers == ${#members[@]})) || return 1
      if ((${#data[@]} > 0)); then
        is_recovery=yes
        # Fewer than a majority of empty members cannot elect one of themselves.
        if [[ $1 == ahead ]]; then waits_for=("${ahead[@]}"); else waits_for=("${running[@]}"); fi
        ((${#waits_for[@]} < majority - 1))
      else
        survey "${witnesses[@]}"
        BOOTSTRAP_GATE=bootstrap waits_for=("${unknown[@]}" "${data[@]}")
        ((${#waits_for[@]} == 0 && answers == ${#members[@]} + ${#witnesses[@]})) && [[ ! -e $only_joins ]]
      fi
    }

    wait_for_turn() {
      local names with_data hinted=''
      until [[ -e $marker/start ]]; do
        if may_start ahead; then
          # Announces first and looks again, so that two members never take the same turn.
          publish running
          may_start running && return
          publish waiting
        fi
        [[ $hinted ]] || say "if a member is gone for good, this skips the wait, and can lose its data: touch $marker/start"
        hinted=yes names=${waits_for[*]} with_data=${data[*]:-none}
        if [[ ! $names && $BOOTSTRAP_GATE == bootstrap && -e $only_joins ]]; then
          say 'this volume is empty, and so are all others; waiting for a restore. Delete this pod, so that it reads the backup store again'
        else
          say "this volume is empty; waiting for ${names// /, }; has data: ${with_data// /, }"
        fi
        sleep 1 &
        wait $!
      done
      rm "$marker/start"
      # The override skips the wait for unknown members. It does not skip the protection of a survivor.
      BOOTSTRAP_GATE=override is_recovery=$BOOTSTRAP_GATE_PEER
    }

    load
    marker=$volume/bootstrap-gate
    export BOOTSTRAP_GATE=data BOOTSTRAP_GATE_PEER=''
    [[ ! -d $marker ]] && has_data && exec "$@"

    # The first process of a container gets no signal that it does not handle.
    trap 'exit 143' TERM INT
    mkdir -p "$marker" || exit
    attempts=0 is_recovery=''
    [[ ! -s $marker/state ]] || read -r _ _ _ attempts <"$marker/state"
    turn=$attempts
    publish waiting
    if [[ $own_role == member ]] && ((${#members[@]} + ${#witnesses[@]} == 0)); then
      BOOTSTRAP_GATE=bootstrap
      rm -r "$marker"
      exec "$@"
    elif ! open_gate; then
      say "disabled: port $gate_port is in use, or the image has none of perl, python3, Java 18 or newer, and BusyBox"
      BOOTSTRAP_GATE=override
      rm -r "$marker"
      exec "$@"
    elif [[ $own_role == member ]]; then
      wait_for_turn
    else
      BOOTSTRAP_GATE='join'
    fi
    ((++attempts))
    publish running
    say "starting the server: $BOOTSTRAP_GATE"
    if [[ $is_recovery ]]; then
      for peer in "${witnesses[@]}"; do holders+=("$(host_of "${peer% *}" "${peer#* }")"); done
      recover "$@"
    fi
    {
      until has_joined >/dev/null 2>&1; do
        if ! is_open "${bind:-127.0.0.1}" "$gate_port"; then
          listen "$program" &
          listener=$!
        fi
        sleep 2
      done
      rm -r "$marker"
      kill "$listener"
      say "this member has joined"
    } &
    exec "$@"
  system.sh: |
    volume=/var/lib/kafka/data server_port=9098 votes=true
    groups=(
      'member kafka 0 3 .kafka-headless.production.svc.cluster.local'
    )
    has_data() {
      [[ -d ${KAFKA_METADATA_LOG_DIR:-$KAFKA_LOG_DIRS}/__cluster_metadata-0 ]]
    }
    has_joined() {
      # A broker opens its ports when it has registered and caught up with the metadata log.
      if [[ $KAFKA_PROCESS_ROLES == *broker* ]]; then
        is_open 127.0.0.1 "9097"
        return
      fi
      # A controller's port is always open. It has caught up when its log grows by little more than the leader's idle records.
      before=${size:-0} size=0
      for bytes in $(stat -c %s "${KAFKA_METADATA_LOG_DIR:-$KAFKA_LOG_DIRS}"/__cluster_metadata-0/*.log); do
        size=$((size + bytes))
      done
      ((before > 0 && size > before && size - before < 65536))
    }
    recover() {
      # Kafka would make this empty broker the leader of each partition that it led last, and the survivors would then truncate theirs.
      # So this node first only restores the quorum, as a controller, until the survivors lead all partitions.
      (
        export KAFKA_PROCESS_ROLES=controller KAFKA_LISTENERS="QUORUM://:9098"
        unset KAFKA_ADVERTISED_LISTENERS KAFKA_INTER_BROKER_LISTENER_NAME
        exec "$@"
      ) &
      controller=$!
      pause() {
        sleep "$1" &
        wait $!
        kill -0 "$controller" 2>/dev/null || exit 1
      }
      elect() (
        # The tool is a second JVM in this container: heap, agents and JMX port of the server are not for it.
        unset KAFKA_OPTS KAFKA_JMX_OPTS KAFKA_JMX_PORT JMX_PORT KAFKA_LOG4J_OPTS KAFKA_GC_LOG_OPTS
        export KAFKA_HEAP_OPTS=-Xmx128m KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1' LOG_DIR=/tmp
        /opt/kafka/bin/kafka-leader-election.sh --bootstrap-server "$BOOTSTRAP_GATE_PEER:9097" --admin.config <(printf '%s\n' 'security.protocol=SSL
      config.providers=dir
      config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
      ssl.keystore.type=PEM
      ssl.keystore.key=${dir:/etc/statefulstack/members-tls:tls.key}
      ssl.keystore.certificate.chain=${dir:/etc/statefulstack/members-tls:tls.crt}
      ssl.truststore.type=PEM
      ssl.truststore.certificates=${dir:/etc/statefulstack/members-tls:ca.crt}') \
          --election-type unclean --all-topic-partitions 2>&1
      )
      until KAFKA_PROCESS_ROLES=controller has_joined 2>/dev/null; do pause 2; done
      # The quorum fences the lost brokers when their sessions have expired.
      pause $((${KAFKA_BROKER_SESSION_TIMEOUT_MS:-9000} / 1000 + 3))
      # shellcheck disable=SC2154 # The gate sets marker and holders.
      until [[ -e $marker/start ]]; do
        pause 1
        for holder in "${holders[@]}"; do
          is_open "$holder" "9097" || { say "electing partition leaders after broker ${holder%%.*} has started" && continue 2; }
        done
        # A partition that had all its replicas on the lost volumes has no candidate.
        answer=$(elect) || [[ $answer == *'could not be elected'* ]] && break
        say "the election of partition leaders failed; to skip it, touch $marker/start: ${answer:0:500}"
        pause 10
      done
      say "restarting as a broker"
      kill "$controller"
      wait "$controller"
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kafka-reconcile-programs
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production
    statefulstack.dev/secure: "true"
data:
  Acls.java: |
    import java.util.*;
    import org.apache.kafka.clients.admin.Admin;
    import org.apache.kafka.common.acl.*;
    import org.apache.kafka.common.resource.*;

    /** Adds and removes the ACLs among the ledger's items. */
    record Acls(Admin admin, Report report) {
        void add(Set<String> items) throws Exception {
            Set<AclBinding> actual = new HashSet<>(admin.describeAcls(AclBindingFilter.ANY).values().get());
            for (var batch : Clients.batches(Ledger.ofKind("acl", items).stream().filter(item -> !actual.contains(binding(item))).toList())) {
                var results = admin.createAcls(batch.stream().map(Acls::binding).toList()).values();
                for (String item : batch) {
                    report.await("added " + describe(item), results.get(binding(item)), List.of(item));
                }
            }
        }

        /** Asks the controller even for an ACL that no broker lists, because a broker may lag. */
        void remove(Set<String> items) throws Exception {
            for (var batch : Clients.batches(Ledger.ofKind("acl", items))) {
                var result = admin.deleteAcls(batch.stream().map(item -> binding(item).toFilter()).toList()).all();
                for (String item : batch) {
                    report.await("removed " + describe(item), result, List.of(item));
                }
            }
        }

        private static AclBinding binding(String item) {
            String[] fields = Ledger.fields(item);
            return new AclBinding(
                    new ResourcePattern(ResourceType.valueOf(fields[4]), fields[5], PatternType.valueOf(fields[2])),
                    new AccessControlEntry("User:" + fields[1], "*", AclOperation.valueOf(fields[3]), AclPermissionType.ALLOW));
        }

        private static String describe(String item) {
            String[] fields = Ledger.fields(item);
            return "the ACL of " + fields[1] + ": " + fields[3] + " on " + fields[4] + " " + fields[5] + (fields[2].equals("PREFIXED") ? "*" : "");
        }
    }
  Clients.java: |
    import java.io.*;
    import java.util.*;
    import java.util.function.ToIntFunction;

    /** What all users of Kafka's clients share. */
    final class Clients {
        private Clients() {}

        /** Returns the configuration in the variables CLIENT_CONFIG and BOOTSTRAP_SERVERS. */
        static Properties config() throws IOException {
            Properties config = new Properties();
            config.load(new StringReader(System.getenv("CLIENT_CONFIG")));
            config.put("bootstrap.servers", System.getenv("BOOTSTRAP_SERVERS"));
            config.put("enable.metrics.push", "false");
            return config;
        }

        /** Hides SLF4J's notice that it has no logger. Failures arrive as exceptions. */
        static void silenceLogging() {
            PrintStream err = System.err;
            System.setErr(new PrintStream(OutputStream.nullOutputStream()));
            try {
                org.slf4j.LoggerFactory.getILoggerFactory();
            } finally {
                System.setErr(err);
            }
        }

        /** Returns the root cause in one line. */
        static String reason(Throwable failure) {
            if (failure.getCause() != null) {
                return reason(failure.getCause());
            }
            String text = (failure.getClass().getSimpleName() + ": " + failure.getMessage()).replaceAll("\\s+", " ");
            return text.substring(0, Math.min(400, text.length()));
        }

        /** Splits items into requests of a limited weight. A heavier item gets a request of its own. */
        static <T> List<List<T>> batches(Collection<T> items, int limit, ToIntFunction<T> weight) {
            List<List<T>> batches = new ArrayList<>();
            int sum = 0;
            for (T item : items) {
                sum += weight.applyAsInt(item);
                if (batches.isEmpty() || sum > limit) {
                    batches.add(new ArrayList<>());
                    sum = weight.applyAsInt(item);
                }
                batches.get(batches.size() - 1).add(item);
            }
            return batches;
        }

        static <T> List<List<T>> batches(Collection<T> items) {
            return batches(items, 500, item -> 1);
        }
    }
  Declared.java: |
    import java.io.IOException;
    import java.nio.charset.StandardCharsets;
    import java.nio.file.*;
    import java.security.*;
    import java.util.*;

    /** What the files "declared" and "logins" and the mounted Secrets ask for. */
    final class Declared {
        record Topic(String name, int partitions, Optional<Short> factor) {}

        /** A Secret is unusable, so waiting does not help. */
        static final class BadSecret extends Exception {
            private static final long serialVersionUID = 1;

            BadSecret(String message) {
                super(message);
            }
        }

        final List<Topic> topics = new ArrayList<>();

        /** The items of the {@link Ledger}, each with its value or password. */
        final NavigableMap<String, String> items = new TreeMap<>();

        int defaultFactor;
        String minInSync;
        boolean hasAuthorizer;

        private final Path root;

        /** By login. During a rotation, a login has two users. */
        private final Map<String, List<String>> users = new TreeMap<>();

        Declared(Path root) throws IOException, GeneralSecurityException, BadSecret {
            this.root = root;
            // The kubelet replaces the linked directory as a whole, so both files have the same version.
            Path declared = root.resolve("desired-state/declared").toRealPath();
            if (Files.exists(root.resolve("admin-password"))) {
                addUser("admin", root.resolve("admin-password"));
            }
            for (String login : Files.readAllLines(declared.resolveSibling("logins"))) {
                addLogin(login, root.resolve("logins/" + login));
            }
            for (String line : Files.readAllLines(declared)) {
                addLine(line.split(" "));
            }
            for (String login : hasAuthorizer ? users.keySet() : Set.<String>of()) {
                for (String type : List.of("TOPIC", "GROUP", "TRANSACTIONAL_ID")) {
                    addAcl(login, "LITERAL", "ALL", type, login);
                    addAcl(login, "PREFIXED", "ALL", type, login + ".");
                }
            }
        }

        private void addLine(String[] words) throws IOException, GeneralSecurityException, BadSecret {
            switch (words[0]) {
                case "default-factor" -> defaultFactor = Integer.parseInt(words[1]);
                case "min-in-sync" -> {
                    minInSync = words[1];
                    if (words[2].equals("custom")) {
                        items.put(Topics.MIN_IN_SYNC, minInSync);
                    }
                }
                case "authorizer" -> hasAuthorizer = true;
                case "certificate" -> users.put(words[1], List.of(words[2]));
                case "exporter" -> {
                    addUser(words[1], root.resolve("monitoring/password"));
                    addAcl(words[1], "LITERAL", "DESCRIBE", "TOPIC", "*");
                    addAcl(words[1], "LITERAL", "DESCRIBE", "GROUP", "*");
                }
                case "topic" -> topics.add(new Topic(
                        words[1], Integer.parseInt(words[2]), words.length > 3 ? Optional.of(Short.valueOf(words[3])) : Optional.empty()));
                case "config" -> items.put(Ledger.item("config", words[1], words[2]), words[3]);
                case "grant" -> addAcl(words[1], "LITERAL", words[2], "TOPIC", words[3]);
                case "acl" -> addAcl(words[1], words[2], words[3], words[4], words[5]);
                case "quota" -> (words[1].equals("users") ? usersOf(words[2]) : List.of(words[2]))
                        .forEach(name -> items.put(Ledger.item("quota", words[1], name, words[3]), words[4]));
                // The ConfigMap has changed since this program was compiled. The container's restart compiles the new one.
                default -> throw new IllegalStateException("unknown declaration: " + words[0]);
            }
        }

        private List<String> usersOf(String name) {
            return users.getOrDefault(name, List.of(name));
        }

        private void addAcl(String login, String pattern, String operation, String type, String name) {
            usersOf(login).forEach(user -> items.put(Ledger.item("acl", user, pattern, operation, type, name), ""));
        }

        private void addLogin(String login, Path secret) throws IOException, GeneralSecurityException, BadSecret {
            for (String prefix : Files.exists(secret.resolve("spare-username")) ? List.of("", "spare-") : List.of("")) {
                Path name = secret.resolve(prefix + "username");
                String user = Files.exists(name) ? read(name).stripTrailing() : login;
                if (!user.matches(login + "(\\.\\d{1,3})?")) {
                    throw new BadSecret("the key '" + prefix + "username' of the login " + login + " must be " + login + " or " + login + ".2");
                }
                addUser(user, secret.resolve(prefix + "password"));
                users.computeIfAbsent(login, first -> new ArrayList<>()).add(user);
            }
        }

        /** Kafka cannot compare a password, so the ledger has a hash of it, keyed with the members' private key. */
        private void addUser(String user, Path file) throws IOException, GeneralSecurityException, BadSecret {
            String value = read(file);
            if (value.isEmpty()) {
                throw new BadSecret("this Job has no password for the user " + user + "; a newer Job creates it");
            }
            if (!value.matches("[ -~]+")) {
                throw new BadSecret(
                        "the password of the user " + user + " must be printable ASCII, without a line break at its end; change its Secret");
            }
            String keyed = user + "\n" + value + read(root.resolve("members-tls/tls.key"));
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(keyed.getBytes(StandardCharsets.ISO_8859_1));
            items.put(Ledger.item("user", user), "");
            items.put(Ledger.item("password", user, HexFormat.of().formatHex(hash, 0, 16)), value);
        }

        private static String read(Path file) throws IOException {
            return Files.notExists(file) ? "" : Files.readString(file, StandardCharsets.ISO_8859_1);
        }
    }
  Ledger.java: |
    import java.io.IOException;
    import java.time.Duration;
    import java.util.*;
    import org.apache.kafka.clients.admin.*;
    import org.apache.kafka.clients.consumer.KafkaConsumer;
    import org.apache.kafka.clients.producer.*;
    import org.apache.kafka.common.*;
    import org.apache.kafka.common.serialization.*;

    /**
     * Lists what the Job has set, because it removes nothing else. The topic's last record is "managed", followed by these items:
     *
     * <pre>
     * config|TOPIC|KEY    quota|users or clients|NAME|KEY    user|USER    password|USER|HASH    acl|USER|PATTERN|OPERATION|TYPE|NAME
     * cluster|KEY
     * </pre>
     */
    final class Ledger {
        static final String TOPIC = "_statefulstack";

        private final Admin admin;
        private boolean exists;
        private Set<String> items = new TreeSet<>();

        Ledger(Admin admin, boolean exists) throws IOException {
            this.admin = admin;
            this.exists = exists;
            String last = exists ? lastRecord() : "";
            if (last.startsWith("managed ")) {
                items.addAll(Arrays.asList(last.split(" ")));
                items.removeIf(java.util.regex.Pattern.compile("[a-z]+(\\|[!-{}~]+)+").asMatchPredicate().negate());
            }
        }

        static String item(Object... fields) {
            return String.join("|", Arrays.stream(fields).map(String::valueOf).toList());
        }

        static String[] fields(String item) {
            return item.split("\\|");
        }

        static List<String> ofKind(String kind, Collection<String> items) {
            return items.stream().filter(item -> item.startsWith(kind + "|")).toList();
        }

        Set<String> items() {
            return items;
        }

        private static String lastRecord() throws IOException {
            Properties config = Clients.config();
            config.put("allow.auto.create.topics", "false");
            config.put("fetch.max.wait.ms", "10");
            TopicPartition partition = new TopicPartition(TOPIC, 0);
            try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                consumer.assign(List.of(partition));
                long end = consumer.endOffsets(List.of(partition)).get(partition);
                if (end == 0) {
                    return "";
                }
                consumer.seek(partition, end - 1);
                var records = consumer.poll(Duration.ofMinutes(1)).records(partition);
                if (records.isEmpty()) {
                    throw new KafkaException("the last record of " + TOPIC + " cannot be read");
                }
                return String.valueOf(records.get(records.size() - 1).value());
            }
        }

        /** Returns false if Kafka rejects the topic. */
        boolean write(Set<String> next, Report report) throws Exception {
            if (next.equals(items)) {
                return true;
            }
            NewTopic topic = new NewTopic(TOPIC, Optional.of(1), Optional.empty()).configs(Map.of(
                    "cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1", "compression.type", "producer"));
            if (!exists && !report.await("created the topic " + TOPIC, admin.createTopics(List.of(topic)).all(), List.of())) {
                return false;
            }
            exists = true;
            items = new TreeSet<>(next);
            Properties config = Clients.config();
            config.putAll(Map.of("acks", "all", "enable.idempotence", "false", "compression.type", "gzip", "max.request.size", "16777216"));
            try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>(TOPIC, 0, null, "managed " + String.join(" ", items) + " ")).get();
            }
            return true;
        }
    }
  Quotas.java: |
    import java.util.*;
    import org.apache.kafka.clients.admin.Admin;
    import org.apache.kafka.common.quota.*;

    /** Sets the declared quotas, and deletes the obsolete ones. */
    record Quotas(Admin admin, Declared declared, Set<String> obsolete, Report report) {
        void reconcile() throws Exception {
            List<String> items = new ArrayList<>(Ledger.ofKind("quota", declared.items.keySet()));
            items.addAll(Ledger.ofKind("quota", obsolete));
            if (items.isEmpty()) {
                return;
            }
            var actual = admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get();
            Map<ClientQuotaEntity, List<String>> changes = new LinkedHashMap<>();
            for (String item : items) {
                ClientQuotaAlteration.Op change = change(item);
                if (!Objects.equals(change.value(), actual.getOrDefault(entity(item), Map.of()).get(change.key()))) {
                    changes.computeIfAbsent(entity(item), first -> new ArrayList<>()).add(item);
                }
            }
            for (var batch : Clients.batches(changes.keySet())) {
                var results = admin.alterClientQuotas(batch.stream()
                        .map(entity -> new ClientQuotaAlteration(entity, changes.get(entity).stream().map(this::change).toList()))
                        .toList()).values();
                for (ClientQuotaEntity entity : batch) {
                    String[] fields = Ledger.fields(changes.get(entity).get(0));
                    report.await("changed the quotas of " + fields[1] + " " + fields[2], results.get(entity), changes.get(entity));
                }
            }
        }

        /** A null value deletes the quota. */
        private ClientQuotaAlteration.Op change(String item) {
            return new ClientQuotaAlteration.Op(Ledger.fields(item)[3], obsolete.contains(item) ? null : Double.valueOf(declared.items.get(item)));
        }

        /** A null name is the default entity. */
        private static ClientQuotaEntity entity(String item) {
            String[] fields = Ledger.fields(item);
            return new ClientQuotaEntity(Collections.singletonMap(
                    fields[1].equals("users") ? ClientQuotaEntity.USER : ClientQuotaEntity.CLIENT_ID, fields[2].equals("*") ? null : fields[2]));
        }
    }
  Reconcile.java: |
    import java.nio.file.Path;
    import java.util.*;
    import java.util.concurrent.ExecutionException;
    import org.apache.kafka.clients.admin.Admin;
    import org.apache.kafka.common.KafkaException;

    /**
     * Makes topics, users, ACLs and quotas as declared. It never deletes a topic, and can be killed at any line:
     *
     * <ol>
     *   <li>The ledger gets the new items, so that a later run can remove whatever this one sets.
     *   <li>Obsolete ACLs and users go.
     *   <li>Topics come before users, or an application could create a declared topic with other settings.
     *   <li>The ledger gets the new passwords' hashes, and loses the obsolete items.
     * </ol>
     */
    final class Reconcile {
        private Reconcile() {}

        /** Arguments: the directory with the mounts, and the file for the report. */
        public static void main(String[] arguments) throws Exception {
            Clients.silenceLogging();
            while (true) {
                try (Admin admin = Admin.create(Clients.config())) {
                    Set<String> topics = admin.listTopics().names().get();
                    Ledger ledger = new Ledger(admin, topics.contains(Ledger.TOPIC));
                    Report report = new Report();
                    // The declarations may have changed during the wait for the brokers, so they are read last.
                    run(admin, topics, ledger, new Declared(Path.of(arguments[0])), report);
                    System.exit(report.finish(Path.of(arguments[1])));
                } catch (Declared.BadSecret e) {
                    System.err.println(e.getMessage());
                    System.exit(1);
                } catch (ExecutionException | KafkaException e) {
                    System.out.println("waiting for the brokers: " + Clients.reason(e));
                    Thread.sleep(5000);
                }
            }
        }

        private static void run(Admin admin, Set<String> topics, Ledger ledger, Declared declared, Report report) throws Exception {
            Set<String> wanted = declared.items.keySet();
            NavigableSet<String> obsolete = new TreeSet<>(ledger.items());
            obsolete.removeAll(wanted);
            Users users = new Users(admin, report);
            Map<String, String> outdated = new TreeMap<>();
            for (String item : Ledger.ofKind("password", wanted)) {
                if (!ledger.items().contains(item) || !users.exists(item)) {
                    outdated.put(item, declared.items.get(item));
                }
            }
            // While a password changes, the ledger has neither hash.
            Set<String> items = new TreeSet<>(wanted);
            items.addAll(obsolete);
            Ledger.ofKind("password", obsolete).forEach(items::remove);
            items.removeAll(outdated.keySet());
            if (!ledger.write(items, report)) {
                return;
            }

            Acls acls = new Acls(admin, report);
            if (declared.hasAuthorizer) {
                acls.remove(obsolete);
            }
            users.remove(obsolete);
            new Topics(admin, declared, obsolete, report).reconcile(topics);
            System.out.println("progress: quotas, ACLs and users");
            new Quotas(admin, declared, obsolete, report).reconcile();
            if (declared.hasAuthorizer) {
                acls.add(wanted);
            }
            users.setPasswords(outdated);

            obsolete.stream().filter(item -> !report.rejected.contains(item)).forEach(items::remove);
            outdated.keySet().stream().filter(item -> !report.rejected.contains(item)).forEach(items::add);
            ledger.write(items, report);
        }
    }
  Report.java: |
    import java.io.IOException;
    import java.nio.file.*;
    import java.util.*;
    import java.util.concurrent.*;

    /** The outcome of a run: its changes, and the differences that stay. */
    final class Report {
        /** Exact classes, because newer clients derive passing failures, such as too few brokers, from the first. */
        private static final String REJECTIONS =
                "(InvalidConfiguration|InvalidTopic|InvalidRequest|PolicyViolation|UnacceptableCredential|IllegalArgument|Config)Exception";

        /** The ledger's items whose change Kafka has rejected. */
        final Set<String> rejected = new HashSet<>();

        private final List<String> differences = new ArrayList<>();
        private boolean hasFailed;

        void add(String severity, String difference, String fix) {
            differences.add(severity + ": " + difference + "; fix: " + fix);
        }

        /** Awaits a change of these items. Returns false if Kafka rejects it, which holds up no other change. Any other failure throws. */
        boolean await(String change, Future<?> result, Collection<String> items) throws ExecutionException, InterruptedException {
            try {
                result.get();
                System.out.println(change);
                return true;
            } catch (ExecutionException e) {
                if (!e.getCause().getClass().getSimpleName().matches(REJECTIONS)) {
                    throw e;
                }
                add("error", "Kafka rejected this change: " + change + ": " + Clients.reason(e), "correct its declaration");
                rejected.addAll(items);
                hasFailed = true;
                return false;
            }
        }

        /** Prints the differences, and returns the exit code. */
        int finish(Path terminationLog) throws IOException {
            if (differences.isEmpty()) {
                System.out.println("topics, users, ACLs and quotas are as declared");
            } else {
                differences.forEach(System.out::println);
                Files.write(terminationLog, differences);
            }
            return hasFailed ? 1 : 0;
        }
    }
  Topics.java: |
    import java.util.*;
    import org.apache.kafka.clients.admin.*;
    import org.apache.kafka.common.*;
    import org.apache.kafka.common.config.ConfigResource;

    /** Creates the declared topics, and changes their partitions and settings. Other topics keep their settings, and so their records. */
    record Topics(Admin admin, Declared declared, NavigableSet<String> obsolete, Report report) {
        static final String MIN_IN_SYNC = "cluster|min.insync.replicas";

        /** A controller refuses a request that needs more than 10,000 metadata records. */
        private static final int RECORDS = 2000;

        void reconcile(Set<String> existing) throws Exception {
            if (declared.items.containsKey(MIN_IN_SYNC) || obsolete.contains(MIN_IN_SYNC)) {
                setMinInSync();
            }
            int done = 0;
            for (var batch : Clients.batches(declared.topics, RECORDS, topic -> 1 + topic.partitions() + settings(topic.name()).size())) {
                System.out.println("progress: topic " + (done + 1) + " of " + declared.topics.size());
                create(batch.stream().filter(topic -> !existing.contains(topic.name())).toList());
                var old = batch.stream().filter(topic -> existing.contains(topic.name())).toList();
                if (!old.isEmpty()) {
                    resize(old);
                    configure(old);
                }
                done += batch.size();
            }
        }

        /** From 4.1 on, Kafka stores the first start's minimum, which overrides the brokers' configuration and cannot be deleted. */
        private void setMinInSync() throws Exception {
            ConfigResource cluster = new ConfigResource(ConfigResource.Type.BROKER, "");
            ConfigEntry wanted = new ConfigEntry("min.insync.replicas", declared.minInSync);
            ConfigEntry stored = admin.describeConfigs(List.of(cluster)).all().get().get(cluster).get(wanted.name());
            if (stored != null && !wanted.value().equals(stored.value())) {
                var result = admin.incrementalAlterConfigs(Map.of(cluster, List.of(new AlterConfigOp(wanted, AlterConfigOp.OpType.SET))));
                report.await("set min.insync.replicas to " + wanted.value(), result.all(), List.of(MIN_IN_SYNC));
            }
        }

        private static Set<String> configItems(NavigableSet<String> items, String topic) {
            String prefix = Ledger.item("config", topic, "");
            return items.subSet(prefix, prefix + Character.MAX_VALUE);
        }

        private Map<String, String> settings(String topic) {
            Map<String, String> settings = new TreeMap<>();
            configItems(declared.items.navigableKeySet(), topic).forEach(item -> settings.put(Ledger.fields(item)[2], declared.items.get(item)));
            return settings;
        }

        private void create(List<Declared.Topic> topics) throws Exception {
            var results = admin.createTopics(topics.stream()
                    .map(topic -> new NewTopic(topic.name(), Optional.of(topic.partitions()), topic.factor()).configs(settings(topic.name())))
                    .toList()).values();
            for (Declared.Topic topic : topics) {
                report.await("created the topic " + topic.name(), results.get(topic.name()), List.of());
            }
        }

        private void resize(List<Declared.Topic> topics) throws Exception {
            var moving = admin.listPartitionReassignments().reassignments().get();
            var actual = admin.describeTopics(topics.stream().map(Declared.Topic::name).toList()).allTopicNames().get();
            Map<String, NewPartitions> more = new TreeMap<>();
            for (Declared.Topic topic : topics) {
                List<TopicPartitionInfo> partitions = actual.get(topic.name()).partitions();
                int count = partitions.size();
                if (count < topic.partitions()) {
                    more.put(topic.name(), NewPartitions.increaseTo(topic.partitions()));
                } else if (count > topic.partitions()) {
                    report.add("warning", "the topic " + topic.name() + " has " + count + " partitions instead of " + topic.partitions(),
                            "declare " + count + ", because Kafka cannot remove partitions");
                }
                // Replicas that are still being added do not count.
                checkFactor(topic, partitions.stream().mapToInt(partition -> {
                    var move = moving.get(new TopicPartition(topic.name(), partition.partition()));
                    return move == null ? partition.replicas().size() : move.replicas().size() - move.addingReplicas().size();
                }).summaryStatistics());
            }
            var results = admin.createPartitions(more).values();
            for (String topic : more.keySet()) {
                report.await("raised the topic " + topic + " to " + more.get(topic).totalCount() + " partitions", results.get(topic), List.of());
            }
        }

        /** Reports another replication factor. Only a reassignment changes it, and that needs a throttle. */
        private void checkFactor(Declared.Topic topic, IntSummaryStatistics replicas) {
            int factor = topic.factor().map(Short::intValue).orElse(declared.defaultFactor);
            int low = replicas.getMin();
            int high = replicas.getMax();
            String has = (low == high ? "" : "a partition of ") + "the topic " + topic.name() + " has replication factor ";
            String fix = "statefulstack rebalance {stack} --factor " + topic.name() + "=" + factor;
            if (low < factor && topic.factor().isEmpty()) {
                report.add("warning", has + low + " instead of the default " + factor, fix);
            } else if (low < factor) {
                report.add("error", has + low + " instead of " + factor, fix);
            } else if (high > factor && topic.factor().isPresent()) {
                report.add("warning", has + high + " instead of " + factor, "declare " + high + ", or remove replicas: " + fix);
            }
        }

        private void configure(List<Declared.Topic> topics) throws Exception {
            List<ConfigResource> resources = topics.stream()
                    .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic.name()))
                    .filter(topic -> !settings(topic.name()).isEmpty() || !configItems(obsolete, topic.name()).isEmpty())
                    .toList();
            var actual = admin.describeConfigs(resources).all().get();
            Map<ConfigResource, Collection<AlterConfigOp>> changes = new LinkedHashMap<>();
            resources.forEach(topic -> changes.put(topic, changes(topic.name(), actual.get(topic))));
            changes.values().removeIf(Collection::isEmpty);
            var results = admin.incrementalAlterConfigs(changes).values();
            for (ConfigResource topic : changes.keySet()) {
                report.await("changed the settings of the topic " + topic.name(), results.get(topic), configItems(obsolete, topic.name()));
            }
        }

        /** A value that the topic only inherits from the brokers counts as not set. */
        private List<AlterConfigOp> changes(String topic, Config actual) {
            Map<String, String> own = new HashMap<>();
            actual.entries().stream()
                    .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                    .forEach(entry -> own.put(entry.name(), entry.value()));
            List<AlterConfigOp> changes = new ArrayList<>();
            settings(topic).forEach((key, value) -> {
                if (!value.equals(own.get(key))) {
                    changes.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET));
                }
            });
            configItems(obsolete, topic).stream().map(item -> Ledger.fields(item)[2]).filter(own::containsKey)
                    .forEach(key -> changes.add(new AlterConfigOp(new ConfigEntry(key, ""), AlterConfigOp.OpType.DELETE)));
            return changes;
        }
    }
  Users.java: |
    import java.util.*;
    import org.apache.kafka.clients.admin.*;

    /** Sets and deletes SCRAM credentials. */
    final class Users {
        private static final ScramCredentialInfo SCRAM = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);

        private final Admin admin;
        private final Report report;
        private Set<String> actual;

        Users(Admin admin, Report report) {
            this.admin = admin;
            this.report = report;
        }

        /** Returns whether Kafka has the user of this item. It asks at the first call, so a stack without users needs no SCRAM. */
        boolean exists(String item) throws Exception {
            if (actual == null) {
                actual = new HashSet<>();
                admin.describeUserScramCredentials().all().get().forEach((user, description) -> {
                    if (description.credentialInfos().stream().anyMatch(info -> info.mechanism() == SCRAM.mechanism())) {
                        actual.add(user);
                    }
                });
            }
            return actual.contains(name(item));
        }

        static String name(String item) {
            return Ledger.fields(item)[1];
        }

        void remove(Set<String> items) throws Exception {
            Map<String, UserScramCredentialAlteration> changes = new TreeMap<>();
            for (String item : Ledger.ofKind("user", items)) {
                if (exists(item)) {
                    changes.put(item, new UserScramCredentialDeletion(name(item), SCRAM.mechanism()));
                }
            }
            alter("disabled the user ", changes);
        }

        void setPasswords(Map<String, String> byItem) throws Exception {
            Map<String, UserScramCredentialAlteration> changes = new TreeMap<>();
            byItem.forEach((item, password) -> changes.put(item, new UserScramCredentialUpsertion(name(item), SCRAM, password)));
            alter("set the password of ", changes);
        }

        /** The batches are small, because the client hashes their passwords within the request's timeout. */
        private void alter(String verb, Map<String, UserScramCredentialAlteration> changes) throws Exception {
            for (var batch : Clients.batches(changes.keySet(), 50, item -> 1)) {
                var results = admin.alterUserScramCredentials(batch.stream().map(changes::get).toList()).values();
                for (String item : batch) {
                    report.await(verb + name(item), results.get(name(item)), List.of(item));
                }
            }
        }
    }
  check-logins.sh: |
    # shellcheck shell=sh
    # Runs its arguments if the Secret of each login names a user of that login: NAME, or NAME.2 after a rotation.
    # Any other name could take over the administrator or another login. A login with a certificate has no user name.
    set -eu

    fail() {
      echo "$*" >&2
      exit 1
    }

    first_line() {
      line=
      [ ! -e "$secret/$1" ] || IFS= read -r line <"$secret/$1" || true
      printf %s "$line"
    }

    check_name() {
      user=$(first_line "$1")
      case $user in
        "$login" | "$login".[0-9] | "$login".[0-9][0-9] | "$login".[0-9][0-9][0-9]) ;;
        *) fail "the key '$1' in the Secret of the login $login must be $login, or $login.2 with any number up to 999" ;;
      esac
    }

    while read -r login; do
      secret="/etc/statefulstack/logins/$login"
      [ -d "$secret" ] || fail "the login $login was declared after this Job; a newer Job creates it"
      [ ! -e "$secret/tls.crt" ] || continue
      [ -s "$secret/password" ] || fail "the Secret of the login $login has no key 'password'; run statefulstack secrets --create"
      check_name username
      if [ -e "$secret/spare-username" ]; then
        check_name spare-username
        [ -s "$secret/spare-password" ] || fail "the Secret of the login $login has 'spare-username', but no 'spare-password'"
        [ "$user" != "$(first_line username)" ] || fail "'username' and 'spare-username' of the login $login must differ"
      fi
    done <"/etc/statefulstack/desired-state/logins"
    exec "$@"
  run.sh: |
    # shellcheck shell=sh
    # Compiles the Java files beside this script, and runs one. Arguments: the directory with Kafka's client, a class, its arguments.
    set -eu
    libraries="$1/*" classes=${TMPDIR:-/tmp}/classes
    shift
    javac -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 -J-Xmx96m -proc:none -nowarn -cp "$libraries" -d "$classes" "${0%/*}"/*.java
    exec java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:MaxRAMPercentage=50 -XX:+ExitOnOutOfMemoryError -XX:-UseBASE64Intrinsics \
      -cp "$classes:$libraries" "$@"
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kafka-reconcile
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production
    statefulstack.dev/secure: "true"
data:
  declared: |
    default-factor 3
    min-in-sync 2 computed
    authorizer
    topic orders 3
    config orders retention.ms 86400000
    quota users mailer consumer_byte_rate 10485760
    grant mailer READ orders
    acl mailer LITERAL DESCRIBE_CONFIGS TOPIC orders
  logins: |
    mailer
    orders
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kafka-tls-probe-38766fc70f
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: kafka-tls-probe
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production
    statefulstack.dev/secure: "true"
data:
  modules.yaml: |
    modules:
      certificate:
        prober: tcp
        tcp:
          tls: true
          tls_config:
            # It only reads the date, also that of a certificate which has ended.
            insecure_skip_verify: true
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kafka-dashboard
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
    grafana_dashboard: "1"
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production
    statefulstack.dev/secure: "true"
data:
  production.kafka.json: |
    {
      "uid": "a6cbdd5e2d63de5a86e14abd",
      "title": "Kafka production/kafka",
      "tags": ["statefulstack"],
      "schemaVersion": 39,
      "graphTooltip": 1,
      "refresh": "1m",
      "time": {"from": "now-3h", "to": "now"},
      "templating": {"list": [{"name": "datasource", "label": "Prometheus", "type": "datasource", "query": "prometheus"}]},
      "panels": [
        {"title": "Pods ready","targets": [{"expr": "kube_statefulset_status_replicas_ready{namespace=\"production\",statefulset=~\"kafka\"}","legendFormat": "{{statefulset}}{{deployment}}","refId": "A"}],"id": 1,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Disk used","targets": [{"expr": "1 - kubelet_volume_stats_available_bytes{namespace=\"production\",persistentvolumeclaim=~\"data-kafka-[0-9]+\"}\n/ kubelet_volume_stats_capacity_bytes{namespace=\"production\",persistentvolumeclaim=~\"data-kafka-[0-9]+\"}","legendFormat": "{{persistentvolumeclaim}}","refId": "A"}],"id": 2,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "percentunit","min": 0},"overrides": []}},
        {"title": "Messages in","targets": [{"expr": "sum by (pod) (rate(kafka_server_brokertopicmetrics_messagesin_total{namespace=\"production\",service=~\"kafka-headless|kafka-tls-probe\",topic=\"\"}[$__rate_interval]))","legendFormat": "{{pod}}","refId": "A"}],"id": 3,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Bytes in","targets": [{"expr": "sum by (pod) (rate(kafka_server_brokertopicmetrics_bytesin_total{namespace=\"production\",service=~\"kafka-headless|kafka-tls-probe\",topic=\"\"}[$__rate_interval]))","legendFormat": "{{pod}}","refId": "A"}],"id": 4,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "Bps","min": 0},"overrides": []}},
        {"title": "Bytes out","targets": [{"expr": "sum by (pod) (rate(kafka_server_brokertopicmetrics_bytesout_total{namespace=\"production\",service=~\"kafka-headless|kafka-tls-probe\",topic=\"\"}[$__rate_interval]))","legendFormat": "{{pod}}","refId": "A"}],"id": 5,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "Bps","min": 0},"overrides": []}},
        {"title": "Under-replicated partitions","targets": [{"expr": "sum by (pod) (kafka_server_replicamanager_underreplicatedpartitions{namespace=\"production\",service=~\"kafka-headless|kafka-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 6,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Offline partitions","targets": [{"expr": "sum by (pod) (kafka_controller_kafkacontroller_offlinepartitionscount{namespace=\"production\",service=~\"kafka-headless|kafka-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 7,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Active controller","targets": [{"expr": "sum by (pod) (kafka_controller_kafkacontroller_activecontrollercount{namespace=\"production\",service=~\"kafka-headless|kafka-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 8,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Leaders of partitions","targets": [{"expr": "sum by (pod) (kafka_server_replicamanager_leadercount{namespace=\"production\",service=~\"kafka-headless|kafka-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 9,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Time of a write, 99th percentile","targets": [{"expr": "sum by (pod) (kafka_network_requestmetrics_totaltimems{namespace=\"production\",service=~\"kafka-headless|kafka-tls-probe\",request=\"Produce\",quantile=\"0.99\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 10,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ms","min": 0},"overrides": []}},
        {"title": "Network threads idle","targets": [{"expr": "sum by (pod) (kafka_network_socketserver_networkprocessoravgidle_percent{namespace=\"production\",service=~\"kafka-headless|kafka-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 11,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "percentunit","min": 0},"overrides": []}},
        {"title": "Heap used","targets": [{"expr": "sum by (pod) (jvm_memory_used_bytes{namespace=\"production\",service=~\"kafka-headless|kafka-tls-probe\",area=\"heap\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 12,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "bytes","min": 0},"overrides": []}}
      ]
    }
---
apiVersion: v1
kind: Service
metadata:
  name: kafka-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: kafka
  annotations:
    statefulstack.dev/calls: |
      format=1
      .login("mailer")
      .login("mailer", Grant.read("orders"))
      .login("orders")
      .monitoring(Prometheus.operator())
      .secure()
      .topic("orders", 3)
      .topicConfig("orders", "retention.ms", "86400000")
      .userQuota("mailer", "consumer_byte_rate", "10Mi")
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production name=kafka-headless
    statefulstack.dev/secure: "true"
spec:
  selector:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/name: kafka
  ports:
  - name: kafka
    protocol: TCP
    port: 9096
    targetPort: 9096
    appProtocol: tcp
  - name: internal
    protocol: TCP
    port: 9097
    targetPort: 9097
    appProtocol: tcp
  - name: controller
    protocol: TCP
    port: 9098
    targetPort: 9098
    appProtocol: tcp
  - name: metrics
    protocol: TCP
    port: 9404
    targetPort: 9404
    appProtocol: http
  - name: bootstrap-gate
    protocol: TCP
    port: 24680
    targetPort: 24680
    appProtocol: tcp
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: kafka
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production name=kafka
    statefulstack.dev/secure: "true"
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/name: kafka
  ports:
  - name: kafka
    protocol: TCP
    port: 9096
    targetPort: 9096
    appProtocol: tcp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
    app.kubernetes.io/version: "4.4.0"
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production name=kafka domain=cluster.local container=kafka image=kafka volume=data
    statefulstack.dev/secure: "true"
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: kafka
      app.kubernetes.io/name: kafka
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: kafka
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: kafka
    spec:
      terminationGracePeriodSeconds: 600
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-metrics-agent
        image: quay.io/strimzi/kafka:1.2.0-kafka-4.3.1
        command:
        - cp
        - "-f"
        - /opt/prometheus-jmx-exporter/jmx_prometheus_javaagent-1.6.0.jar
        - /copy
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            memory: 2Gi
        volumeMounts:
        - name: metrics-agent
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: kafka
        image: apache/kafka:4.4.0
        command:
        - bash
        - /etc/statefulstack/gate/gate.sh
        args:
        - /etc/kafka/docker/run
        ports:
        - name: kafka
          protocol: TCP
          containerPort: 9096
        - name: internal
          protocol: TCP
          containerPort: 9097
        - name: controller
          protocol: TCP
          containerPort: 9098
        - name: metrics
          protocol: TCP
          containerPort: 9404
        - name: bootstrap-gate
          protocol: TCP
          containerPort: 24680
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: KAFKA_NODE_ID
          valueFrom:
            fieldRef:
              fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
        - name: CLUSTER_ID
          value: 6S8L-NwnAfy42lC-Vi3LSQ
        - name: KAFKA_PROCESS_ROLES
          value: broker,controller
        - name: KAFKA_CONTROLLER_QUORUM_VOTERS
          value: 0@kafka-0.kafka-headless.production.svc.cluster.local:9098,1@kafka-1.kafka-headless.production.svc.cluster.local:9098,2@kafka-2.kafka-headless.production.svc.cluster.local:9098
        - name: KAFKA_CONTROLLER_LISTENER_NAMES
          value: QUORUM
        - name: KAFKA_LISTENERS
          value: SECURE://:9096,MEMBERS://:9097,QUORUM://:9098
        - name: KAFKA_ADVERTISED_LISTENERS
          value: SECURE://$(POD_NAME).kafka-headless.production.svc.cluster.local:9096,MEMBERS://$(POD_NAME).kafka-headless.production.svc.cluster.local:9097
        - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
          value: SECURE:SASL_SSL,MEMBERS:SSL,QUORUM:SSL
        - name: KAFKA_INTER_BROKER_LISTENER_NAME
          value: MEMBERS
        - name: KAFKA_CONFIG_PROVIDERS
          value: dir
        - name: KAFKA_CONFIG_PROVIDERS_DIR_CLASS
          value: org.apache.kafka.common.config.provider.DirectoryConfigProvider
        - name: KAFKA_LISTENER_NAME_SECURE_SSL_KEYSTORE_TYPE
          value: PEM
        - name: KAFKA_LISTENER_NAME_SECURE_SSL_KEYSTORE_KEY
          value: ${dir:/etc/statefulstack/tls/secure:tls.key}
        - name: KAFKA_LISTENER_NAME_SECURE_SSL_KEYSTORE_CERTIFICATE_CHAIN
          value: ${dir:/etc/statefulstack/tls/secure:tls.crt}
        - name: KAFKA_LISTENER_NAME_SECURE_SSL_ALLOW_DN_CHANGES
          value: "true"
        - name: KAFKA_LISTENER_NAME_SECURE_SSL_ALLOW_SAN_CHANGES
          value: "true"
        - name: KAFKA_LISTENER_NAME_SECURE_SASL_ENABLED_MECHANISMS
          value: SCRAM-SHA-512
        - name: KAFKA_LISTENER_NAME_SECURE_SCRAM___SHA___512_SASL_JAAS_CONFIG
          value: org.apache.kafka.common.security.scram.ScramLoginModule required;
        - name: KAFKA_LISTENER_NAME_MEMBERS_SSL_KEYSTORE_TYPE
          value: PEM
        - name: KAFKA_LISTENER_NAME_MEMBERS_SSL_KEYSTORE_KEY
          value: ${dir:/etc/statefulstack/members-tls:tls.key}
        - name: KAFKA_LISTENER_NAME_MEMBERS_SSL_KEYSTORE_CERTIFICATE_CHAIN
          value: ${dir:/etc/statefulstack/members-tls:tls.crt}
        - name: KAFKA_LISTENER_NAME_MEMBERS_SSL_TRUSTSTORE_TYPE
          value: PEM
        - name: KAFKA_LISTENER_NAME_MEMBERS_SSL_TRUSTSTORE_CERTIFICATES
          value: ${dir:/etc/statefulstack/members-tls:ca.crt}
        - name: KAFKA_LISTENER_NAME_MEMBERS_SSL_CLIENT_AUTH
          value: required
        - name: KAFKA_LISTENER_NAME_MEMBERS_SSL_ALLOW_DN_CHANGES
          value: "true"
        - name: KAFKA_LISTENER_NAME_MEMBERS_SSL_ALLOW_SAN_CHANGES
          value: "true"
        - name: KAFKA_LISTENER_NAME_QUORUM_SSL_KEYSTORE_TYPE
          value: PEM
        - name: KAFKA_LISTENER_NAME_QUORUM_SSL_KEYSTORE_KEY
          value: ${dir:/etc/statefulstack/members-tls:tls.key}
        - name: KAFKA_LISTENER_NAME_QUORUM_SSL_KEYSTORE_CERTIFICATE_CHAIN
          value: ${dir:/etc/statefulstack/members-tls:tls.crt}
        - name: KAFKA_LISTENER_NAME_QUORUM_SSL_TRUSTSTORE_TYPE
          value: PEM
        - name: KAFKA_LISTENER_NAME_QUORUM_SSL_TRUSTSTORE_CERTIFICATES
          value: ${dir:/etc/statefulstack/members-tls:ca.crt}
        - name: KAFKA_LISTENER_NAME_QUORUM_SSL_CLIENT_AUTH
          value: required
        - name: KAFKA_LISTENER_NAME_QUORUM_SSL_ALLOW_DN_CHANGES
          value: "true"
        - name: KAFKA_LISTENER_NAME_QUORUM_SSL_ALLOW_SAN_CHANGES
          value: "true"
        - name: KAFKA_LOG_DIRS
          value: /var/lib/kafka/data/kafka-log
        - name: KAFKA_DEFAULT_REPLICATION_FACTOR
          value: "3"
        - name: KAFKA_MIN_INSYNC_REPLICAS
          value: "2"
        - name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR
          value: "3"
        - name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR
          value: "3"
        - name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR
          value: "2"
        - name: KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR
          value: "3"
        - name: KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR
          value: "2"
        - name: KAFKA_AUTO_CREATE_TOPICS_ENABLE
          value: "false"
        - name: KAFKA_HEAP_OPTS
          value: -XX:InitialRAMPercentage=50 -XX:MaxRAMPercentage=50
        - name: KAFKA_JVM_PERFORMANCE_OPTS
          value: -server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:+ExplicitGCInvokesConcurrent -Djava.awt.headless=true
        - name: EXTRA_ARGS
          value: -name kafkaServer -XX:+ExitOnOutOfMemoryError -Xlog:gc*:file=/opt/kafka/logs/kafkaServer-gc.log:time,tags:filecount=3,filesize=10M -Dsun.net.inetaddr.ttl=1 -javaagent:/opt/statefulstack/metrics/jmx_prometheus_javaagent-1.6.0.jar=9404:/etc/statefulstack/metrics/metrics.yaml -XX:-UseBASE64Intrinsics
        - name: KAFKA_AUTHORIZER_CLASS_NAME
          value: org.apache.kafka.metadata.authorizer.StandardAuthorizer
        - name: KAFKA_MAX_CONNECTIONS
          value: "8192"
        - name: KAFKA_MAX_DECOMPRESSED_MESSAGE_BYTES
          value: "16777216"
        - name: KAFKA_REPLICA_FETCH_MAX_BYTES
          value: "262144"
        - name: KAFKA_SUPER_USERS
          value: User:CN=kafka;User:admin
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            ephemeral-storage: 400Mi
            memory: 2Gi
        volumeMounts:
        - name: data
          mountPath: /var/lib/kafka/data
        - name: config
          mountPath: /opt/kafka/config
        - name: logs
          mountPath: /opt/kafka/logs
        - name: tmp
          mountPath: /tmp
        - name: metrics-agent
          readOnly: true
          mountPath: /opt/statefulstack/metrics
        - name: files
          readOnly: true
          mountPath: /mnt/shared/config
        - name: tls-secure
          readOnly: true
          mountPath: /etc/statefulstack/tls/secure
        - name: members-tls
          readOnly: true
          mountPath: /etc/statefulstack/members-tls
        - name: metrics
          readOnly: true
          mountPath: /etc/statefulstack/metrics
        - name: bootstrap-gate
          readOnly: true
          mountPath: /etc/statefulstack/gate
        livenessProbe:
          terminationGracePeriodSeconds: 120
          failureThreshold: 6
          periodSeconds: 10
          tcpSocket:
            port: controller
          timeoutSeconds: 5
        readinessProbe:
          exec:
            command:
            - bash
            - -c
            - |
              timeout 5 bash -c 'grep -qs ":2388 0*:0000 0A" /proc/net/tcp* || : <>/dev/tcp/127.0.0.1/9096' || exit 1
              # Each container gets a new /dev, so an older marker is from before a restart.
              [ /dev/shm/caught-up -nt /dev ] && exit
              lag=$(bash /mnt/shared/config/broker-caught-up.sh 2>&1)
              case $? in
                0) echo "$lag" >/dev/shm/caught-up ;;
                75) ;;
                *) echo "has not caught up: $lag" | tee /dev/shm/catching-up && exit 1 ;;
              esac
          failureThreshold: 3
          periodSeconds: 10
          timeoutSeconds: 120
        lifecycle:
          preStop:
            exec:
              command:
              - bash
              - /mnt/shared/config/before-stop.sh
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          terminationGracePeriodSeconds: 120
          failureThreshold: 8640
          periodSeconds: 10
          tcpSocket:
            port: internal
          timeoutSeconds: 5
      volumes:
      - name: config
        emptyDir:
          sizeLimit: 16Mi
      - name: logs
        emptyDir:
          sizeLimit: 64Mi
      - name: tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: metrics-agent
        emptyDir:
          sizeLimit: 64Mi
      - name: files
        configMap:
          name: kafka-files-9275d2454f
      - name: tls-secure
        secret:
          secretName: kafka-tls
      - name: members-tls
        secret:
          secretName: kafka-members
      - name: metrics
        configMap:
          name: kafka-metrics
      - name: bootstrap-gate
        configMap:
          name: kafka-gate
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: kafka
                  app.kubernetes.io/name: kafka
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: kafka
                  app.kubernetes.io/name: kafka
              topologyKey: topology.kubernetes.io/zone
            weight: 100
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: kafka
            app.kubernetes.io/name: kafka
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      resources:
        requests:
          storage: 10Gi
      accessModes:
      - ReadWriteOnce
  serviceName: kafka-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 30
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: kafka-certificates
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production domain=cluster.local container=certificates image=kafka
    statefulstack.dev/secure: "true"
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 20
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: kafka
            app.kubernetes.io/name: kafka-certificates
        spec:
          restartPolicy: OnFailure
          automountServiceAccountToken: false
          enableServiceLinks: false
          containers:
          - name: certificates
            image: apache/kafka:4.4.0
            command:
            - bash
            - -ec
            - |
              # Arguments are brokers, as id=address. To write a reference to a file again makes the broker read the file again.
              for broker in "$@"; do
                /opt/kafka/bin/kafka-configs.sh --bootstrap-server "${broker#*=}" --command-config <(printf '%s\n' "$CLIENT_CONFIG") \
                  --alter --entity-type brokers --entity-name "${broker%%=*}" --add-config "$REFERENCES" || failed=1
              done
              exit ${failed:-0}
            - certificates
            args:
            - 0=kafka-0.kafka-headless.production.svc.cluster.local:9097
            - 1=kafka-1.kafka-headless.production.svc.cluster.local:9097
            - 2=kafka-2.kafka-headless.production.svc.cluster.local:9097
            env:
            - name: CLIENT_CONFIG
              value: |-
                security.protocol=SSL
                config.providers=dir
                config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
                ssl.keystore.type=PEM
                ssl.keystore.key=${dir:/etc/statefulstack/members-tls:tls.key}
                ssl.keystore.certificate.chain=${dir:/etc/statefulstack/members-tls:tls.crt}
                ssl.truststore.type=PEM
                ssl.truststore.certificates=${dir:/etc/statefulstack/members-tls:ca.crt}
            - name: LOG_DIR
              value: /tmp
            - name: REFERENCES
              value: listener.name.secure.ssl.keystore.key=${dir:/etc/statefulstack/tls/secure:tls.key},listener.name.secure.ssl.keystore.certificate.chain=${dir:/etc/statefulstack/tls/secure:tls.crt}
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                ephemeral-storage: 64Mi
                memory: 512Mi
            volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: members-tls
              readOnly: true
              mountPath: /etc/statefulstack/members-tls
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          volumes:
          - name: tmp
            emptyDir:
              sizeLimit: 64Mi
          - name: members-tls
            secret:
              secretName: kafka-members
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
      activeDeadlineSeconds: 82800
  schedule: 17 3 * * *
---
apiVersion: batch/v1
kind: Job
metadata:
  name: kafka-reconcile-ad666ba2
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production domain=cluster.local container=reconcile image=eclipse-temurin
    statefulstack.dev/secure: "true"
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: kafka
        app.kubernetes.io/name: kafka-reconcile
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-kafka-client
        image: apache/kafka:4.4.0
        command:
        - sh
        - -c
        - cp -f /opt/kafka/libs/kafka-clients-*.jar /opt/kafka/libs/slf4j-api-*.jar /opt/kafka/libs/lz4-java-*.jar /opt/kafka/libs/snappy-java-*.jar /opt/kafka/libs/zstd-jni-*.jar "$1"
        - copy
        - /copy
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        volumeMounts:
        - name: kafka-client
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: reconcile
        image: eclipse-temurin:21.0.13.1_2-jdk-noble
        command:
        - sh
        - /etc/statefulstack/desired-state/check-logins.sh
        args:
        - sh
        - /etc/statefulstack/desired-state/run.sh
        - /opt/statefulstack/kafka-client
        - Reconcile
        - /etc/statefulstack/
        - /dev/termination-log
        env:
        - name: CLIENT_CONFIG
          value: |-
            security.protocol=SSL
            config.providers=dir
            config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
            ssl.keystore.type=PEM
            ssl.keystore.key=${dir:/etc/statefulstack/members-tls:tls.key}
            ssl.keystore.certificate.chain=${dir:/etc/statefulstack/members-tls:tls.crt}
            ssl.truststore.type=PEM
            ssl.truststore.certificates=${dir:/etc/statefulstack/members-tls:ca.crt}
        - name: BOOTSTRAP_SERVERS
          value: kafka-0.kafka-headless.production.svc.cluster.local:9097,kafka-1.kafka-headless.production.svc.cluster.local:9097,kafka-2.kafka-headless.production.svc.cluster.local:9097
        - name: DESIRED_STATE_CHECKSUM
          value: "8765c83edf640ec0f4cd982de37953cc3c2ccdda52914e263a5818401b076515"
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            ephemeral-storage: 192Mi
            memory: 512Mi
        volumeMounts:
        - name: tmp
          mountPath: /tmp
        - name: kafka-client
          readOnly: true
          mountPath: /opt/statefulstack/kafka-client
        - name: members-tls
          readOnly: true
          mountPath: /etc/statefulstack/members-tls
        - name: admin-password
          readOnly: true
          mountPath: /etc/statefulstack/admin-password
          subPath: password
        - name: desired-state
          readOnly: true
          mountPath: /etc/statefulstack/desired-state
        - name: login-mailer
          readOnly: true
          mountPath: /etc/statefulstack/logins/mailer
        - name: login-orders
          readOnly: true
          mountPath: /etc/statefulstack/logins/orders
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 64Mi
      - name: kafka-client
        emptyDir:
          sizeLimit: 128Mi
      - name: members-tls
        secret:
          secretName: kafka-members
      - name: admin-password
        secret:
          items:
          - key: password
            path: password
          secretName: kafka-admin
      - name: desired-state
        projected:
          sources:
          - configMap:
              name: kafka-reconcile
          - configMap:
              name: kafka-reconcile-programs
      - name: login-mailer
        secret:
          secretName: kafka-login-mailer
      - name: login-orders
        secret:
          secretName: kafka-login-orders
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: kafka-resync
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production domain=cluster.local container=resync image=eclipse-temurin
    statefulstack.dev/secure: "true"
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 20
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: kafka
            app.kubernetes.io/name: kafka-resync
        spec:
          restartPolicy: OnFailure
          automountServiceAccountToken: false
          enableServiceLinks: false
          initContainers:
          - name: copy-kafka-client
            image: apache/kafka:4.4.0
            command:
            - sh
            - -c
            - cp -f /opt/kafka/libs/kafka-clients-*.jar /opt/kafka/libs/slf4j-api-*.jar /opt/kafka/libs/lz4-java-*.jar /opt/kafka/libs/snappy-java-*.jar /opt/kafka/libs/zstd-jni-*.jar "$1"
            - copy
            - /copy
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                memory: 512Mi
            volumeMounts:
            - name: kafka-client
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          containers:
          - name: resync
            image: eclipse-temurin:21.0.13.1_2-jdk-noble
            command:
            - sh
            - /etc/statefulstack/desired-state/check-logins.sh
            args:
            - sh
            - /etc/statefulstack/desired-state/run.sh
            - /opt/statefulstack/kafka-client
            - Reconcile
            - /etc/statefulstack/
            - /dev/termination-log
            env:
            - name: CLIENT_CONFIG
              value: |-
                security.protocol=SSL
                config.providers=dir
                config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
                ssl.keystore.type=PEM
                ssl.keystore.key=${dir:/etc/statefulstack/members-tls:tls.key}
                ssl.keystore.certificate.chain=${dir:/etc/statefulstack/members-tls:tls.crt}
                ssl.truststore.type=PEM
                ssl.truststore.certificates=${dir:/etc/statefulstack/members-tls:ca.crt}
            - name: BOOTSTRAP_SERVERS
              value: kafka-0.kafka-headless.production.svc.cluster.local:9097,kafka-1.kafka-headless.production.svc.cluster.local:9097,kafka-2.kafka-headless.production.svc.cluster.local:9097
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                ephemeral-storage: 192Mi
                memory: 512Mi
            volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: kafka-client
              readOnly: true
              mountPath: /opt/statefulstack/kafka-client
            - name: members-tls
              readOnly: true
              mountPath: /etc/statefulstack/members-tls
            - name: admin-password
              readOnly: true
              mountPath: /etc/statefulstack/admin-password
              subPath: password
            - name: desired-state
              readOnly: true
              mountPath: /etc/statefulstack/desired-state
            - name: login-mailer
              readOnly: true
              mountPath: /etc/statefulstack/logins/mailer
            - name: login-orders
              readOnly: true
              mountPath: /etc/statefulstack/logins/orders
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          volumes:
          - name: tmp
            emptyDir:
              sizeLimit: 64Mi
          - name: kafka-client
            emptyDir:
              sizeLimit: 128Mi
          - name: members-tls
            secret:
              secretName: kafka-members
          - name: admin-password
            secret:
              items:
              - key: password
                path: password
              secretName: kafka-admin
          - name: desired-state
            projected:
              sources:
              - configMap:
                  name: kafka-reconcile
              - configMap:
                  name: kafka-reconcile-programs
          - name: login-mailer
            secret:
              secretName: kafka-login-mailer
          - name: login-orders
            secret:
              secretName: kafka-login-orders
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
      activeDeadlineSeconds: 82800
  schedule: 8 * * * *
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kafka
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production
    statefulstack.dev/secure: "true"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: kafka
      app.kubernetes.io/name: kafka
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kafka
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production
    statefulstack.dev/secure: "true"
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 9096
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: kafka
          app.kubernetes.io/name: kafka
  - ports:
    - protocol: TCP
      port: 9404
    from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
  - ports:
    - protocol: TCP
      port: 9097
    - protocol: TCP
      port: 9098
    - protocol: TCP
      port: 24680
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: kafka
          app.kubernetes.io/name: kafka
  - ports:
    - protocol: TCP
      port: 9097
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: kafka
          app.kubernetes.io/name: kafka-certificates
  - ports:
    - protocol: TCP
      port: 9097
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: kafka
          app.kubernetes.io/name: kafka-reconcile
  - ports:
    - protocol: TCP
      port: 9097
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: kafka
          app.kubernetes.io/name: kafka-resync
  - ports:
    - protocol: TCP
      port: 9096
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: kafka
          app.kubernetes.io/name: kafka-tls-probe
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: kafka
      app.kubernetes.io/name: kafka
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kafka.jobs
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production
    statefulstack.dev/secure: "true"
spec:
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - kafka-certificates
      - kafka-reconcile
      - kafka-resync
    matchLabels:
      app.kubernetes.io/instance: kafka
  policyTypes:
  - Ingress
---
apiVersion: v1
kind: Service
metadata:
  name: kafka-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production name=kafka-tls-probe
    statefulstack.dev/secure: "true"
spec:
  selector:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/name: kafka-tls-probe
  ports:
  - name: tls-probe
    protocol: TCP
    port: 9115
    targetPort: 9115
    appProtocol: http
  clusterIP: None
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kafka-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production domain=cluster.local container=tls-probe image=blackbox-exporter
    statefulstack.dev/secure: "true"
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: kafka
      app.kubernetes.io/name: kafka-tls-probe
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: kafka
        app.kubernetes.io/name: kafka-tls-probe
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: tls-probe
        image: quay.io/prometheus/blackbox-exporter:v0.28.0
        args:
        - --config.file=/etc/tls-probe/modules.yaml
        ports:
        - name: tls-probe
          protocol: TCP
          containerPort: 9115
        resources:
          limits:
            memory: 128Mi
          requests:
            cpu: 20m
            memory: 128Mi
        volumeMounts:
        - name: modules
          readOnly: true
          mountPath: /etc/tls-probe
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: tls-probe
          timeoutSeconds: 5
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      volumes:
      - name: modules
        configMap:
          name: kafka-tls-probe-38766fc70f
      securityContext:
        fsGroup: 65534
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65534
        runAsNonRoot: true
        runAsUser: 65534
        seccompProfile:
          type: RuntimeDefault
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kafka-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production
    statefulstack.dev/secure: "true"
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 9115
    from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: kafka
      app.kubernetes.io/name: kafka-tls-probe
  policyTypes:
  - Ingress
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: kafka
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production
    statefulstack.dev/secure: "true"
spec:
  selector:
    matchLabels:
      statefulstack.dev/scrape: "true"
      statefulstack.dev/stack: kafka
  endpoints:
  - port: metrics
  - port: tls-probe
    params:
      module:
      - certificate
      target:
      - kafka.production.svc.cluster.local:9096
    path: /probe
  jobLabel: statefulstack.dev/stack
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: kafka
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production
    statefulstack.dev/secure: "true"
spec:
  groups:
  - name: production/kafka
    rules:
    - labels:
        namespace: production
        severity: critical
        stack: kafka
      annotations:
        description: "The service is unavailable to its clients. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/kafka: No pod of {{ $labels.statefulset }}{{ $labels.deployment }} is ready."
      alert: KafkaDown
      expr: |-
        kube_statefulset_status_replicas_ready{namespace="production",statefulset=~"kafka"} == 0
        and kube_statefulset_replicas{namespace="production",statefulset=~"kafka"} > 0
      for: 5m
    - labels:
        namespace: production
        severity: warning
        stack: kafka
      annotations:
        description: "One more failure can stop writes or lose data. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/kafka: Some pods of {{ $labels.statefulset }}{{ $labels.deployment }} are not ready."
      alert: KafkaMembersMissing
      expr: |-
        ((kube_statefulset_status_replicas_ready{namespace="production",statefulset=~"kafka"} > 0)
        < kube_statefulset_replicas{namespace="production",statefulset=~"kafka"})
        unless on () (time() - kube_pod_created{namespace="production",pod=~"kafka-[0-9]+"} < 15 * 60)
      for: 5m
    - labels:
        namespace: production
        severity: warning
        stack: kafka
      annotations:
        description: "Other alerts cannot fire. Check the Prometheus targets, and that .scrapedFrom(...) names the Prometheus namespace. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/kafka: Prometheus cannot scrape a pod or kube-state-metrics."
      alert: KafkaMetricsMissing
      expr: |-
        probe_success{namespace="production",service=~"kafka-headless|kafka-tls-probe"} == 0
        or absent(up{namespace="production",service="kafka-headless"})
        or absent(up{namespace="production",service="kafka-tls-probe"})
        or up{namespace="production",service=~"kafka-headless|kafka-tls-probe"} == 0
        or absent(kube_statefulset_replicas{namespace="production",statefulset=~"kafka"})
      for: 15m
    - labels:
        namespace: production
        severity: warning
        stack: kafka
      annotations:
        description: "Writes fail when the disk is full. Delete data, or increase .storage(...): statefulstack plan prints the steps. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/kafka: The PVC {{ $labels.persistentvolumeclaim }} has less than 10% free space, or will be full within a day."
      alert: KafkaDiskFullSoon
      expr: |-
        kubelet_volume_stats_available_bytes{namespace="production",persistentvolumeclaim=~"data-kafka-[0-9]+"}
        / kubelet_volume_stats_capacity_bytes{namespace="production",persistentvolumeclaim=~"data-kafka-[0-9]+"} < 0.1
        or kubelet_volume_stats_available_bytes{namespace="production",persistentvolumeclaim=~"data-kafka-[0-9]+"}
        / kubelet_volume_stats_capacity_bytes{namespace="production",persistentvolumeclaim=~"data-kafka-[0-9]+"} < 0.4
        and predict_linear(kubelet_volume_stats_available_bytes{namespace="production",persistentvolumeclaim=~"data-kafka-[0-9]+"}[6h], 86400) < 0
      for: 30m
    - labels:
        namespace: production
        severity: warning
        stack: kafka
      annotations:
        description: "Node drains and node upgrades are blocked until all pods are ready. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/kafka: The PodDisruptionBudget {{ $labels.poddisruptionbudget }} blocks all evictions."
      alert: KafkaDrainsBlocked
      expr: |-
        (kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="production",poddisruptionbudget=~"kafka"} == 0
        and kube_poddisruptionbudget_status_expected_pods{namespace="production",poddisruptionbudget=~"kafka"} > 0)
        unless on () (time() - kube_pod_created{namespace="production",pod=~"kafka-[0-9]+"} < 15 * 60)
      for: 60m
    - labels:
        namespace: production
        severity: warning
        stack: kafka
      annotations:
        description: "Clients will reject it. Renew the certificate in its Secret, for example with statefulstack secrets --renew. If the Secret is already up to date, restart the pods. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/kafka: A server's TLS certificate expires in less than 30 days."
      alert: KafkaCertificateEndsSoon
      expr: min by (namespace) (min_over_time(probe_ssl_earliest_cert_expiry{namespace="production",service=~"kafka-headless|kafka-tls-probe"}[15m])) - time() < 30 * 86400
      for: 15m
    - labels:
        namespace: production
        severity: warning
        stack: kafka
      annotations:
        description: "With a full heap, it rejects requests or exits. Raise .memory(...), and any fixed heap size. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/kafka: More than 90% of the heap of {{ $labels.pod }} stays in use."
      alert: KafkaHeapNearlyUsed
      expr: |-
        min_over_time(jvm_memory_used_bytes{namespace="production",service=~"kafka-headless|kafka-tls-probe",area="heap"}[10m])
        / jvm_memory_max_bytes{namespace="production",service=~"kafka-headless|kafka-tls-probe",area="heap"} > 0.9
      for: 10m
    - labels:
        namespace: production
        severity: critical
        stack: kafka
      annotations:
        description: "Topics cannot be changed, and partitions of a failed broker get no new leader. A majority of the controllers must be running. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/kafka: The KRaft quorum has no active controller."
      alert: KafkaNoController
      expr: |-
        sum(kafka_controller_kafkacontroller_activecontrollercount{namespace="production",service=~"kafka-headless|kafka-tls-probe"}) == 0
        unless on () (up{namespace="production",service=~"kafka-headless|kafka-tls-probe",service=~".*-headless"} == 0 and on (namespace, pod) kube_pod_status_ready{condition="true"} == 1)
      for: 3m
    - labels:
        namespace: production
        severity: critical
        stack: kafka
      annotations:
        description: "Clients cannot read or write them until a broker with an in-sync replica is back. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/kafka: Offline partitions (without a leader): {{ $value }}."
      alert: KafkaPartitionsOffline
      expr: max(kafka_controller_kafkacontroller_offlinepartitionscount{namespace="production",service=~"kafka-headless|kafka-tls-probe"}) > 0
      for: 5m
    - labels:
        namespace: production
        severity: critical
        stack: kafka
      annotations:
        description: "Producers with acks=all get errors until the replicas are in sync again. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/kafka: Partitions with an ISR smaller than min.insync.replicas: {{ $value }}."
      alert: KafkaWritesRefused
      expr: sum(kafka_server_replicamanager_underminisrpartitioncount{namespace="production",service=~"kafka-headless|kafka-tls-probe"}) > 0
      for: 5m
    - labels:
        namespace: production
        severity: warning
        stack: kafka
      annotations:
        description: "If one more broker stops, they reject writes with acks=all. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/kafka: Under-replicated partitions: {{ $value }}."
      alert: KafkaReplicasBehind
      expr: |-
        (sum(kafka_server_replicamanager_underreplicatedpartitions{namespace="production",service=~"kafka-headless|kafka-tls-probe"}) > 0)
        unless on () (time() - kube_pod_created{namespace="production",pod=~"kafka-[0-9]+"} < 15 * 60)
      for: 10m
    - labels:
        namespace: production
        severity: warning
        stack: kafka
      annotations:
        description: "At the limit, new clients cannot connect. Look for a client that leaks connections, or raise .memory(...). To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/kafka: {{ $labels.pod }} uses more than 80% of max.connections."
      alert: KafkaConnectionsNearlyUsed
      expr: sum by (pod) (kafka_server_socket_server_metrics_connection_count{namespace="production",service=~"kafka-headless|kafka-tls-probe"}) > 0.8 * 8192
      for: 5m
