apiVersion: v1
kind: ConfigMap
metadata:
  name: kafka-files-b7b2149ddc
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
data:
  before-stop.sh: |
    # Runs before the node is told to stop, while it still serves: waits until the others can do without it.
    # A node that has not joined the cluster holds nothing that others need.
    [[ -d /var/lib/kafka/data/bootstrap-gate ]] && exit
    end=$((SECONDS + 480)) away=0 id=${KAFKA_NODE_ID:-${POD_NAME##*-}} server=$POD_NAME.kafka-broker-headless.production.svc.cluster.local:9091
    client='security.protocol=SASL_SSL
    config.providers=dir
    config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
    ssl.keystore.type=PEM
    ssl.keystore.key=${dir:/etc/statefulstack/tls/internal:tls.key}
    ssl.keystore.certificate.chain=${dir:/etc/statefulstack/tls/internal:tls.crt}
    ssl.truststore.type=PEM
    ssl.truststore.certificates=${dir:/etc/statefulstack/tls/internal:ca.crt}
    sasl.mechanism=PLAIN
    sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="inter_broker_user" password="${dir:/etc/statefulstack/passwords/members:inter-broker-password}";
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
    id=${KAFKA_NODE_ID:-${POD_NAME##*-}} server=$POD_NAME.kafka-broker-headless.production.svc.cluster.local:9091 state=/dev/shm/last-isr-check
    client='security.protocol=SASL_SSL
    config.providers=dir
    config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
    ssl.keystore.type=PEM
    ssl.keystore.key=${dir:/etc/statefulstack/tls/internal:tls.key}
    ssl.keystore.certificate.chain=${dir:/etc/statefulstack/tls/internal:tls.crt}
    ssl.truststore.type=PEM
    ssl.truststore.certificates=${dir:/etc/statefulstack/tls/internal:ca.crt}
    sasl.mechanism=PLAIN
    sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="inter_broker_user" password="${dir:/etc/statefulstack/passwords/members:inter-broker-password}";'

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
  controller-caught-up.sh: |
    # Succeeds if this controller follows the metadata log: its copy grows, but by little more than the leader's idle records.
    log=${KAFKA_METADATA_LOG_DIR:-$KAFKA_LOG_DIRS}/__cluster_metadata-0 idle=${KAFKA_METADATA_MAX_IDLE_INTERVAL_MS:-500}
    size() {
      local bytes sum=0
      for bytes in $(stat -c %s "$log"/*.log 2>/dev/null); do sum=$((sum + bytes)); done
      echo "$sum"
    }

    before=$(size)
    sleep 2
    growth=$(($(size) - before))
    ((growth > 0 && growth < 65536)) && exit
    # Without frequent idle records, a log that is complete does not grow.
    ((growth == 0 && (idle == 0 || idle > 2000))) && [[ $(<"$log/quorum-state") == *'"leaderId":'[0-9]* ]] && exit

    echo 'it has not reached the end of the metadata log'
    voters=0 up=0
    for voter in ${KAFKA_CONTROLLER_QUORUM_VOTERS//,/ }; do
      address=${voter#*@} voters=$((voters + 1))
      # Its own DNS record may still have the former pod's address.
      [[ $address == "$POD_NAME".* ]] || timeout 5 bash -c ": <>/dev/tcp/${address%:*}/${address##*:}" 2>/dev/null && ((++up))
    done
    # Without a majority, there is no leader to follow.
    ((up * 2 > voters)) || exit 75
    exit 1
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
    volume=/var/lib/kafka/data server_port=9093 votes=true
    groups=(
      'member kafka-controller 0 3 .kafka-controller-headless.production.svc.cluster.local'
      'witness kafka-broker 100 3 .kafka-broker-headless.production.svc.cluster.local'
    )
    has_data() {
      [[ -d ${KAFKA_METADATA_LOG_DIR:-$KAFKA_LOG_DIRS}/__cluster_metadata-0 ]]
    }
    has_joined() {
      # A broker opens its ports when it has registered and caught up with the metadata log.
      if [[ $KAFKA_PROCESS_ROLES == *broker* ]]; then
        is_open 127.0.0.1 "9091"
        return
      fi
      # A controller's port is always open. It has caught up when its log grows by little more than the leader's idle records.
      before=${size:-0} size=0
      for bytes in $(stat -c %s "${KAFKA_METADATA_LOG_DIR:-$KAFKA_LOG_DIRS}"/__cluster_metadata-0/*.log); do
        size=$((size + bytes))
      done
      ((before > 0 && size > before && size - before < 65536))
    }
---
apiVersion: v1
kind: Service
metadata:
  name: kafka-controller-headless
  namespace: production
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/calls: |
      format=1
      .clientTls("kafka-tls")
      .dedicatedControllers(3)
      .internalTls("kafka-tls")
      .memberPasswords("kafka-members")
      .plain("kafka-users", "alice", "bob")
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production name=kafka-controller-headless
spec:
  selector:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/name: kafka
  ports:
  - name: controller
    protocol: TCP
    port: 9093
    targetPort: 9093
    appProtocol: tcp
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
  name: kafka-broker-headless
  namespace: production
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production name=kafka-broker-headless
spec:
  selector:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/name: kafka
  ports:
  - name: kafka
    protocol: TCP
    port: 9092
    targetPort: 9092
    appProtocol: tcp
  - name: internal
    protocol: TCP
    port: 9091
    targetPort: 9091
    appProtocol: tcp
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
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production name=kafka
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/name: kafka
  ports:
  - name: kafka
    protocol: TCP
    port: 9092
    targetPort: 9092
    appProtocol: tcp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka-controller
  namespace: production
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
    app.kubernetes.io/version: "4.4.0"
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production name=kafka-controller domain=cluster.local container=kafka image=kafka volume=data
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/instance: kafka
      app.kubernetes.io/name: kafka
  template:
    metadata:
      labels:
        app.kubernetes.io/component: controller
        app.kubernetes.io/instance: kafka
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: kafka
    spec:
      terminationGracePeriodSeconds: 600
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: kafka
        image: apache/kafka:4.4.0
        command:
        - bash
        - /etc/statefulstack/gate/gate.sh
        args:
        - /etc/kafka/docker/run
        ports:
        - name: controller
          protocol: TCP
          containerPort: 9093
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
          value: controller
        - name: KAFKA_CONTROLLER_QUORUM_VOTERS
          value: 0@kafka-controller-0.kafka-controller-headless.production.svc.cluster.local:9093,1@kafka-controller-1.kafka-controller-headless.production.svc.cluster.local:9093,2@kafka-controller-2.kafka-controller-headless.production.svc.cluster.local:9093
        - name: KAFKA_CONTROLLER_LISTENER_NAMES
          value: CONTROLLER
        - name: KAFKA_LISTENERS
          value: CONTROLLER://:9093
        - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
          value: CLIENT:SASL_SSL,INTERNAL:SASL_SSL,CONTROLLER:SASL_PLAINTEXT
        - name: KAFKA_CONFIG_PROVIDERS
          value: dir
        - name: KAFKA_CONFIG_PROVIDERS_DIR_CLASS
          value: org.apache.kafka.common.config.provider.DirectoryConfigProvider
        - name: KAFKA_SASL_MECHANISM_CONTROLLER_PROTOCOL
          value: PLAIN
        - name: KAFKA_LISTENER_NAME_CONTROLLER_SASL_ENABLED_MECHANISMS
          value: PLAIN
        - name: KAFKA_LISTENER_NAME_CONTROLLER_PLAIN_SASL_JAAS_CONFIG
          value: org.apache.kafka.common.security.plain.PlainLoginModule required username="controller_user" password="${dir:/etc/statefulstack/passwords/members:controller-password}" user_controller_user="${dir:/etc/statefulstack/passwords/members:controller-password}";
        - name: KAFKA_LOG_DIRS
          value: /var/lib/kafka/data/kafka-log
        - name: KAFKA_DEFAULT_REPLICATION_FACTOR
          value: "3"
        - name: KAFKA_MIN_INSYNC_REPLICAS
          value: "2"
        - name: KAFKA_NUM_PARTITIONS
          value: "1"
        - name: KAFKA_HEAP_OPTS
          value: -XX:InitialRAMPercentage=50 -XX:MaxRAMPercentage=50
        - name: KAFKA_JVM_PERFORMANCE_OPTS
          value: -server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:+ExplicitGCInvokesConcurrent -Djava.awt.headless=true
        - name: EXTRA_ARGS
          value: -name kafkaServer -XX:+ExitOnOutOfMemoryError -Xlog:gc*:file=/opt/kafka/logs/kafkaServer-gc.log:time,tags:filecount=3,filesize=10M -Dsun.net.inetaddr.ttl=1 -XX:-UseBASE64Intrinsics
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            ephemeral-storage: 336Mi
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
        - name: files
          readOnly: true
          mountPath: /mnt/shared/config
        - name: passwords-members
          readOnly: true
          mountPath: /etc/statefulstack/passwords/members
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
              timeout 5 bash -c 'grep -qs ":2385 0*:0000 0A" /proc/net/tcp* || : <>/dev/tcp/127.0.0.1/9093' || exit 1
              # Each container gets a new /dev, so an older marker is from before a restart.
              [ /dev/shm/caught-up -nt /dev ] && exit
              lag=$(bash /mnt/shared/config/controller-caught-up.sh 2>&1)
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
            port: controller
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
      - name: files
        configMap:
          name: kafka-files-b7b2149ddc
      - name: passwords-members
        secret:
          secretName: kafka-members
      - name: bootstrap-gate
        configMap:
          name: kafka-gate
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: controller
                  app.kubernetes.io/instance: kafka
                  app.kubernetes.io/name: kafka
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: controller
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
            app.kubernetes.io/component: controller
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
  serviceName: kafka-controller-headless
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
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka-broker
  namespace: production
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
    app.kubernetes.io/version: "4.4.0"
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production name=kafka-broker domain=cluster.local container=kafka image=kafka volume=data
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: broker
      app.kubernetes.io/instance: kafka
      app.kubernetes.io/name: kafka
  template:
    metadata:
      labels:
        app.kubernetes.io/component: broker
        app.kubernetes.io/instance: kafka
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: kafka
    spec:
      terminationGracePeriodSeconds: 600
      automountServiceAccountToken: false
      enableServiceLinks: false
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
          containerPort: 9092
        - name: internal
          protocol: TCP
          containerPort: 9091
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
          value: broker
        - name: KAFKA_CONTROLLER_QUORUM_VOTERS
          value: 0@kafka-controller-0.kafka-controller-headless.production.svc.cluster.local:9093,1@kafka-controller-1.kafka-controller-headless.production.svc.cluster.local:9093,2@kafka-controller-2.kafka-controller-headless.production.svc.cluster.local:9093
        - name: KAFKA_CONTROLLER_LISTENER_NAMES
          value: CONTROLLER
        - name: KAFKA_LISTENERS
          value: CLIENT://:9092,INTERNAL://:9091
        - name: KAFKA_ADVERTISED_LISTENERS
          value: CLIENT://$(POD_NAME).kafka-broker-headless.production.svc.cluster.local:9092,INTERNAL://$(POD_NAME).kafka-broker-headless.production.svc.cluster.local:9091
        - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
          value: CLIENT:SASL_SSL,INTERNAL:SASL_SSL,CONTROLLER:SASL_PLAINTEXT
        - name: KAFKA_INTER_BROKER_LISTENER_NAME
          value: INTERNAL
        - name: KAFKA_CONFIG_PROVIDERS
          value: dir
        - name: KAFKA_CONFIG_PROVIDERS_DIR_CLASS
          value: org.apache.kafka.common.config.provider.DirectoryConfigProvider
        - name: KAFKA_LISTENER_NAME_CLIENT_SSL_KEYSTORE_TYPE
          value: PEM
        - name: KAFKA_LISTENER_NAME_CLIENT_SSL_KEYSTORE_KEY
          value: ${dir:/etc/statefulstack/tls/client:tls.key}
        - name: KAFKA_LISTENER_NAME_CLIENT_SSL_KEYSTORE_CERTIFICATE_CHAIN
          value: ${dir:/etc/statefulstack/tls/client:tls.crt}
        - name: KAFKA_LISTENER_NAME_CLIENT_SSL_ALLOW_DN_CHANGES
          value: "true"
        - name: KAFKA_LISTENER_NAME_CLIENT_SSL_ALLOW_SAN_CHANGES
          value: "true"
        - name: KAFKA_LISTENER_NAME_CLIENT_SASL_ENABLED_MECHANISMS
          value: PLAIN
        - name: KAFKA_LISTENER_NAME_CLIENT_PLAIN_SASL_JAAS_CONFIG
          value: org.apache.kafka.common.security.plain.PlainLoginModule required user_alice="${dir:/etc/statefulstack/passwords/clients:alice}" user_bob="${dir:/etc/statefulstack/passwords/clients:bob}";
        - name: KAFKA_LISTENER_NAME_INTERNAL_SSL_KEYSTORE_TYPE
          value: PEM
        - name: KAFKA_LISTENER_NAME_INTERNAL_SSL_KEYSTORE_KEY
          value: ${dir:/etc/statefulstack/tls/internal:tls.key}
        - name: KAFKA_LISTENER_NAME_INTERNAL_SSL_KEYSTORE_CERTIFICATE_CHAIN
          value: ${dir:/etc/statefulstack/tls/internal:tls.crt}
        - name: KAFKA_LISTENER_NAME_INTERNAL_SSL_TRUSTSTORE_TYPE
          value: PEM
        - name: KAFKA_LISTENER_NAME_INTERNAL_SSL_TRUSTSTORE_CERTIFICATES
          value: ${dir:/etc/statefulstack/tls/internal:ca.crt}
        - name: KAFKA_LISTENER_NAME_INTERNAL_SSL_CLIENT_AUTH
          value: required
        - name: KAFKA_LISTENER_NAME_INTERNAL_SSL_ALLOW_DN_CHANGES
          value: "true"
        - name: KAFKA_LISTENER_NAME_INTERNAL_SSL_ALLOW_SAN_CHANGES
          value: "true"
        - name: KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL
          value: PLAIN
        - name: KAFKA_LISTENER_NAME_INTERNAL_SASL_ENABLED_MECHANISMS
          value: PLAIN
        - name: KAFKA_LISTENER_NAME_INTERNAL_PLAIN_SASL_JAAS_CONFIG
          value: org.apache.kafka.common.security.plain.PlainLoginModule required username="inter_broker_user" password="${dir:/etc/statefulstack/passwords/members:inter-broker-password}" user_inter_broker_user="${dir:/etc/statefulstack/passwords/members:inter-broker-password}";
        - name: KAFKA_SASL_MECHANISM_CONTROLLER_PROTOCOL
          value: PLAIN
        - name: KAFKA_LISTENER_NAME_CONTROLLER_SASL_ENABLED_MECHANISMS
          value: PLAIN
        - name: KAFKA_LISTENER_NAME_CONTROLLER_PLAIN_SASL_JAAS_CONFIG
          value: org.apache.kafka.common.security.plain.PlainLoginModule required username="controller_user" password="${dir:/etc/statefulstack/passwords/members:controller-password}" user_controller_user="${dir:/etc/statefulstack/passwords/members:controller-password}";
        - name: KAFKA_LOG_DIRS
          value: /var/lib/kafka/data/kafka-log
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
          value: -name kafkaServer -XX:+ExitOnOutOfMemoryError -Xlog:gc*:file=/opt/kafka/logs/kafkaServer-gc.log:time,tags:filecount=3,filesize=10M -Dsun.net.inetaddr.ttl=1 -XX:-UseBASE64Intrinsics
        - name: KAFKA_MAX_CONNECTIONS
          value: "8192"
        - name: KAFKA_MAX_DECOMPRESSED_MESSAGE_BYTES
          value: "16777216"
        - name: KAFKA_REPLICA_FETCH_MAX_BYTES
          value: "262144"
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            ephemeral-storage: 336Mi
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
        - name: files
          readOnly: true
          mountPath: /mnt/shared/config
        - name: tls-client
          readOnly: true
          mountPath: /etc/statefulstack/tls/client
        - name: passwords-clients
          readOnly: true
          mountPath: /etc/statefulstack/passwords/clients
        - name: tls-internal
          readOnly: true
          mountPath: /etc/statefulstack/tls/internal
        - name: passwords-members
          readOnly: true
          mountPath: /etc/statefulstack/passwords/members
        - name: bootstrap-gate
          readOnly: true
          mountPath: /etc/statefulstack/gate
        livenessProbe:
          terminationGracePeriodSeconds: 120
          failureThreshold: 6
          periodSeconds: 10
          tcpSocket:
            port: internal
          timeoutSeconds: 5
        readinessProbe:
          exec:
            command:
            - bash
            - -c
            - |
              timeout 5 bash -c 'grep -qs ":2384 0*:0000 0A" /proc/net/tcp* || : <>/dev/tcp/127.0.0.1/9092' || exit 1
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
      - name: files
        configMap:
          name: kafka-files-b7b2149ddc
      - name: tls-client
        secret:
          secretName: kafka-tls
      - name: passwords-clients
        secret:
          secretName: kafka-users
      - name: tls-internal
        secret:
          secretName: kafka-tls
      - name: passwords-members
        secret:
          secretName: kafka-members
      - name: bootstrap-gate
        configMap:
          name: kafka-gate
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: broker
                  app.kubernetes.io/instance: kafka
                  app.kubernetes.io/name: kafka
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: broker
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
            app.kubernetes.io/component: broker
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
  serviceName: kafka-broker-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 30
  ordinals:
    start: 100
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
            - 100=kafka-broker-100.kafka-broker-headless.production.svc.cluster.local:9091
            - 101=kafka-broker-101.kafka-broker-headless.production.svc.cluster.local:9091
            - 102=kafka-broker-102.kafka-broker-headless.production.svc.cluster.local:9091
            env:
            - name: CLIENT_CONFIG
              value: |-
                security.protocol=SASL_SSL
                config.providers=dir
                config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
                ssl.keystore.type=PEM
                ssl.keystore.key=${dir:/etc/statefulstack/tls/internal:tls.key}
                ssl.keystore.certificate.chain=${dir:/etc/statefulstack/tls/internal:tls.crt}
                ssl.truststore.type=PEM
                ssl.truststore.certificates=${dir:/etc/statefulstack/tls/internal:ca.crt}
                sasl.mechanism=PLAIN
                sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="inter_broker_user" password="${dir:/etc/statefulstack/passwords/members:inter-broker-password}";
            - name: LOG_DIR
              value: /tmp
            - name: REFERENCES
              value: listener.name.client.ssl.keystore.key=${dir:/etc/statefulstack/tls/client:tls.key},listener.name.client.ssl.keystore.certificate.chain=${dir:/etc/statefulstack/tls/client:tls.crt},listener.name.internal.ssl.keystore.key=${dir:/etc/statefulstack/tls/internal:tls.key},listener.name.internal.ssl.keystore.certificate.chain=${dir:/etc/statefulstack/tls/internal:tls.crt},listener.name.internal.ssl.truststore.certificates=${dir:/etc/statefulstack/tls/internal:ca.crt}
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
            - name: tls-internal
              readOnly: true
              mountPath: /etc/statefulstack/tls/internal
            - name: passwords-members
              readOnly: true
              mountPath: /etc/statefulstack/passwords/members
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
          - name: tls-internal
            secret:
              secretName: kafka-tls
          - name: passwords-members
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
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kafka-controller
  namespace: production
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/instance: kafka
      app.kubernetes.io/name: kafka
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kafka-controller
  namespace: production
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 9093
    - protocol: TCP
      port: 24680
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: kafka
          app.kubernetes.io/name: kafka
  podSelector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/instance: kafka
      app.kubernetes.io/name: kafka
  policyTypes:
  - Ingress
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kafka-broker
  namespace: production
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: broker
      app.kubernetes.io/instance: kafka
      app.kubernetes.io/name: kafka
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kafka-broker
  namespace: production
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    statefulstack.dev/description: format=1 stack=kafka system=kafka namespace=production clients=namespace
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 9092
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: kafka
          app.kubernetes.io/name: kafka
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
  - ports:
    - protocol: TCP
      port: 9091
    - protocol: TCP
      port: 24680
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: kafka
          app.kubernetes.io/name: kafka
  - ports:
    - protocol: TCP
      port: 9091
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: kafka
          app.kubernetes.io/name: kafka-certificates
  podSelector:
    matchLabels:
      app.kubernetes.io/component: broker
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
spec:
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - kafka-certificates
    matchLabels:
      app.kubernetes.io/instance: kafka
  policyTypes:
  - Ingress
