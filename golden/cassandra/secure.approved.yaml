apiVersion: v1
kind: ConfigMap
metadata:
  name: cassandra-logging-3b05bd409a
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: cassandra-logging
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production
    statefulstack.dev/secure: "true"
data:
  logback.xml: |
    <!-- The server's log goes to the console only: the files of the image take up to 10 GB. -->
    <configuration>
      <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
          <pattern>%-5level [%thread] %date{ISO8601} %F:%L - %msg%n</pattern>
        </encoder>
      </appender>
      <!-- The start script reads this file, to restart a server that has stopped after a write error. -->
      <appender name="ERRORS" class="ch.qos.logback.core.FileAppender">
        <file>/var/log/cassandra/storage-errors.log</file>
        <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
          <level>ERROR</level>
        </filter>
        <encoder>
          <pattern>%.-40msg%nopex%n</pattern>
        </encoder>
      </appender>
      <logger name="org.apache.cassandra.service.StorageService">
        <appender-ref ref="ERRORS"/>
      </logger>
      <root level="INFO">
        <appender-ref ref="STDOUT"/>
      </root>
    </configuration>
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cassandra-scripts-7fc7022340
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
    statefulstack.dev/content: programs
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/base-name: cassandra-scripts
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production
    statefulstack.dev/secure: "true"
data:
  restart.sh: |
    # After a write error, Cassandra stops gossip and CQL and keeps running. Restart it once the volume has room: the shutdown
    # flushes the memtables, so the next start does not need the commit log, which a full volume can tear.
    errors=/var/log/cassandra/storage-errors.log
    torn=/var/lib/cassandra/write-error
    rm -f "$errors"
    # The torn segment can outlast the shutdown, and would fail every start. Any other start still refuses a damaged commit log.
    # Source: apache/cassandra db/commitlog/CommitLogReplayer.java.
    if [ -e "$torn" ]; then
      echo "The server stopped after a write error: skipping torn commit log entries. Repair this node once it is ready"
      export JVM_EXTRA_OPTS
      printf -v JVM_EXTRA_OPTS %s "-Dcassandra.commitlog.ignorereplayerrors=true ${JVM_EXTRA_OPTS-}"
    fi
    server=$BASHPID
    while kill -0 "$server" 2>/dev/null && sleep 10; do
      if [ -e "$torn" ] && is_up "$POD_IP"; then rm -f "$torn" || true; fi
      grep -Eqs '^Stopping (gossiper|native transport)' "$errors" || continue
      # An empty file usually fits on a full volume, and the pod may be replaced before there is room.
      touch "$torn" || true
      read -r blocks size < <(stat -f -c '%a %S' /var/lib/cassandra) || continue
      # Four segments of the commit log.
      if [ $((blocks * size >> 20)) -ge 128 ]; then
        echo "The server stopped after a write error, and the volume has room: restarting"
        # A shutdown that hangs skips its own flush.
        timeout 120 nodetool flush || true
        kill "$server"
        break
      fi
    done &
  start.sh: |
    # Starts the server. A node with a new disk copies its data from the others, also if it had another disk before.
    # The caller sets members (the datacenter's headless Service), new (the marker of a new disk) and system (the system keyspace).
    [ -e "$system" ] || touch "$new"

    is_up() {
      timeout 3 bash -c ": >/dev/tcp/$1/9042" 2>/dev/null
    }

    pods() {
      getent ahosts "$members" | sed -n 's/ .*STREAM.*//p'
    }

    # Finds the address that this pod had with its lost disk: that of the only node that is down. It is sure if no other pod is missing,
    # the rack has a node for this pod, and nobody has removed one. Else the node could be that of another pod, which will be back.
    find_former() {
      local ring center='' state address rest nodes=0 rack=0 down=()
      ring=$(nodetool status 2>&1) || true
      if [[ $ring == *SecurityException* && $held ]]; then
        echo "Starts again, to join without nodetool, which needs a password"
        restart_with none
        return
      fi
      while read -r state address rest; do
        case $state$center in
          Datacenter:*) center=$address ;;
          [UD]N"$CASSANDRA_DC")
            nodes=$((nodes + 1))
            [ "${rest##* }" != "$CASSANDRA_RACK" ] || rack=$((rack + 1))
            [ "$state" = UN ] || down+=("$address in ${rest##* }")
            # It has joined, and stopped before the marker was gone.
            [ "$state $address" != "UN $POD_IP" ] || { former=none && return; }
            ;;
        esac
      done <<<"$ring"
      if [ "${#down[@]}" -gt 0 ]; then
        echo "This disk is new, and nodes are down: ${down[*]}"
      elif [ "$nodes" -gt 0 ]; then
        former=none
      fi
      if [ "${#down[@]}" = 1 ] && [ "${down[0]##* }" = "$CASSANDRA_RACK" ] && [ "$nodes" = "$(pods | wc -l)" ] &&
        [ "$rack" -gt "${POD_NAME##*-}" ] && ! nodetool gossipinfo | grep -Eq 'STATUS.*:(removed|LEFT),'; then
        echo "Starts again, to take the place of ${down[0]%% *}"
        restart_with "${down[0]%% *}"
      fi
    }

    restart_with() {
      former=$1 held=''
      echo "$former" >"$new"
      kill "$server"
    }

    # A node that begins to join and then stops blocks QUORUM writes while another is down, because they need its reply too. So it stays
    # outside the ring until it knows whether it is new. Options that change the join rule this out, and so does CASSANDRA-18935.
    can_hold() {
      [[ ! ${JVM_EXTRA_OPTS-} =~ replace_address|join_ring|auto_bootstrap=false|rangemovement=false && ${CASSANDRA_VERSION-} != 4.1.[0-3] ]]
    }

    # The server does not exit when this join fails. Source: apache/cassandra service/StorageService.java, joinRing.
    join_ring() {
      if ! nodetool join; then
        kill "$server"
        exit
      fi
      # After a streaming error, this fails until "nodetool bootstrap resume" has succeeded.
      until nodetool enablebinary; do sleep 30; done
      held=''
    }

    if [ -e "$new" ]; then
      former=$(cat "$new") held=''
      # For one start only: if it fails, the next one looks again.
      : >"$new"
      server=$BASHPID
      # The gate's peer has data, and may still be starting.
      peer=${BOOTSTRAP_GATE_PEER-}
      for other in ${CASSANDRA_SEEDS//,/ } $(pods); do
        if [[ $other != "$POD_NAME".* && $other != "$POD_IP" ]] && is_up "$other"; then
          peer=$other
          break
        fi
      done
      if [ -n "$peer" ]; then
        # A node that is one of its own seeds copies nothing.
        printf -v CASSANDRA_SEEDS %s "$peer"
        export JVM_EXTRA_OPTS
        if [ -z "$former" ] && can_hold; then
          held=yes
          printf -v JVM_EXTRA_OPTS %s "${JVM_EXTRA_OPTS-} -Dcassandra.join_ring=false -Dcassandra.start_native_transport=false"
        elif [ "${former:-none}" != none ]; then
          printf -v JVM_EXTRA_OPTS %s "${JVM_EXTRA_OPTS-} -Dcassandra.replace_address_first_boot=$former"
        fi
      fi
      {
        until is_up "$POD_IP"; do
          sleep 5
          [ -n "$former" ] || find_former
          [[ $former != none || ! $held ]] || join_ring
        done
        rm "$new"
      } &
    else
      # Only a seed starts while all other nodes are down, and the seeds may have lost their disks.
      printf -v CASSANDRA_SEEDS %s "$CASSANDRA_SEEDS,$POD_IP"
    fi
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cassandra-metrics
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production
    statefulstack.dev/secure: "true"
data:
  metrics.yaml: |
    # What Prometheus gets of the server. The agent reads this file again when it changes; nothing restarts.
    lowercaseOutputName: true

    # Each table has about a hundred MBeans, so only those of the whole node are asked for.
    includeObjectNames:
    - org.apache.cassandra.metrics:type=AutoRepair,*
    - org.apache.cassandra.metrics:type=Client,name=connectedNativeClients
    - org.apache.cassandra.metrics:type=ClientRequest,scope=*Read,*
    - org.apache.cassandra.metrics:type=ClientRequest,scope=*Write,*
    - org.apache.cassandra.metrics:type=ClientRequest,scope=RangeSlice,*
    - org.apache.cassandra.metrics:type=Compaction,name=PendingTasks
    - org.apache.cassandra.metrics:type=DroppedMessage,name=Dropped,scope=*_REQ
    - org.apache.cassandra.metrics:type=Storage,*
    - org.apache.cassandra.metrics:type=ThreadPools,name=PendingTasks,*
    - org.apache.cassandra.net:type=FailureDetector

    rules:
    - pattern: <type=ClientRequest, scope=(\w+), name=Latency><>Count
      name: cassandra_clientrequest_total
      type: COUNTER
      labels:
        request: $1
    - pattern: <type=ClientRequest, scope=(\w+), name=Latency><>(50|99)thPercentile
      name: cassandra_clientrequest_latency_seconds
      type: GAUGE
      valueFactor: 0.000001
      labels:
        request: $1
        quantile: 0.$2
    - pattern: <type=ClientRequest, scope=(\w+), name=(Timeouts|Unavailables|Failures)><>Count
      name: cassandra_clientrequest_errors_total
      type: COUNTER
      labels:
        request: $1
        error: $2
    - pattern: <type=DroppedMessage, scope=(\w+), name=Dropped><>Count
      name: cassandra_droppedmessage_dropped_total
      type: COUNTER
      labels:
        verb: $1
    - pattern: <type=Storage, name=(Exceptions|RepairExceptions|TotalHints)><>Count
      name: cassandra_storage_$1_total
      type: COUNTER
    - pattern: <type=Storage, name=Load><>Count
      name: cassandra_storage_load_bytes
      type: GAUGE
    - pattern: <type=ThreadPools, path=\w+, scope=([^,]+), name=PendingTasks><>Value
      name: cassandra_threadpools_pendingtasks
      type: GAUGE
      labels:
        pool: $1
    - pattern: <type=AutoRepair, name=(\w+), repairType=(\w+)><>Value
      name: cassandra_autorepair_$1
      type: GAUGE
      labels:
        repair: $2
    - pattern: <type=(Client|Compaction), name=(\w+)><>Value
      name: cassandra_$1_$2
      type: GAUGE
    - pattern: <type=FailureDetector><>(\w+EndpointCount)
      name: cassandra_failuredetector_$1
      type: GAUGE
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cassandra-gate
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production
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
    volume=/var/lib/cassandra server_port=7000 votes=false
    groups=(
      'member cassandra 0 3 .cassandra-headless.production.svc.cluster.local'
    )
    has_data() {
      [[ -d $volume/data/system && ! -e $volume/new-disk ]]
    }
    has_joined() {
      is_open "$POD_IP" 9042
    }
    # The gate for StatefulSets with OrderedReady, whose members do not vote. They join one at a time, across all StatefulSets.
    #
    # Kubernetes creates a pod only while all pods before it are ready. So a waiting member passes its readiness probe (the file
    # "ready") until the later pods of its StatefulSet exist. The file "waiting" lets it pass the other probes.
    # shellcheck disable=SC2034,SC2154

    # A system may replace these. Only a seed can bootstrap the cluster.
    is_seed() { :; }
    before_first_start() { :; }

    # Sorts the members into asked, earlier (lower ordinals) and missing (higher ordinals without a DNS record).
    find_pods() {
      local peer name
      asked=() earlier=() missing=()
      for peer in "${members[@]}"; do
        name=${peer% *}
        if [[ ${name%-*} != "${POD_NAME%-*}" ]]; then
          # A deployment tool may create another StatefulSet only when this one is ready.
          ((SECONDS < 60)) || getent hosts "$(host_of "$name" "${peer#* }")" >/dev/null || continue
        elif ((${name##*-} < ${POD_NAME##*-})); then
          earlier+=("$name")
        elif ! getent hosts "$(host_of "$name" "${peer#* }")" >/dev/null; then
          missing+=("$name")
        fi
        asked+=("$peer")
      done
    }

    # Sets BOOTSTRAP_GATE, and waits_for if the member may not start yet, whoever else is joining.
    take_turn() {
      local answers=0 name
      load
      find_pods
      if ((${#missing[@]} > 0)); then : >"$marker/ready"; else rm -f "$marker/ready"; fi
      survey "${asked[@]}"
      BOOTSTRAP_GATE='join' BOOTSTRAP_GATE_PEER=${holders[0]-} waits_for=()
      for name in "${earlier[@]}"; do
        [[ " ${data[*]} " == *" $name "* ]] || waits_for+=("$name")
      done
      if ((${#data[@]} == 0)); then
        BOOTSTRAP_GATE=bootstrap
        ((${#unknown[@]} == 0)) || waits_for=("${unknown[@]}")
        ((answers == ${#asked[@]})) || waits_for=(answers)
        if ((${#waits_for[@]} == 0)) && ! is_seed "$POD_NAME"; then
          for name in "${asked[@]% *}"; do
            ! is_seed "$name" || waits_for+=("$name")
          done
        fi
      elif ((SECONDS < 600)); then
        # A later pod may have the data that this member needs. After "kubectl scale" it may also never come.
        waits_for+=("${missing[@]}")
      fi
    }

    # A gate that is open but too slow to answer may belong to a member that is joining.
    find_slow_gates() {
      local peer
      for peer in "${asked[@]}"; do
        [[ " ${unknown[*]} " == *" ${peer% *} "* ]] || continue
        ! is_open "$(host_of "${peer% *}" "${peer#* }")" "$gate_port" || waits_for+=("${peer% *}")
      done
    }

    # Announces first and looks again, so that two members never start together. If both have announced, the later name withdraws.
    has_turn() {
      take_turn
      if [[ ! $announced ]] && ((${#waits_for[@]} + ${#running[@]} == 0)); then
        announced=yes
        publish running
        take_turn
      fi
      [[ ! $announced ]] || ((${#waits_for[@]} > 0)) || find_slow_gates
      if ((${#waits_for[@]} > 0)) || [[ ${running[0]-$POD_NAME} < $POD_NAME ]]; then
        announced=''
        publish waiting
      fi
      ((${#waits_for[@]} > 0)) || waits_for=("${running[@]}")
      ((${#waits_for[@]} == 0))
    }

    # A join can take hours. Meanwhile, one question at a time is enough, unless later pods depend on this one's readiness.
    pause() {
      local peer joining=''
      for peer in "${asked[@]}"; do
        [[ ${peer% *} != "${running[0]-}" ]] || ((${#missing[@]} > 0)) || joining=$peer
      done
      while true; do
        sleep 2 &
        wait $!
        [[ $joining && ! -e $marker/start && $(ask "${joining% *}" "${joining#* }") == *" running "* ]] || break
      done
    }

    wait_for_turn() {
      local names hinted='' announced=''
      : >"$marker/waiting"
      until has_turn; do
        if [[ -e $marker/start ]]; then
          BOOTSTRAP_GATE=override
          break
        fi
        [[ $hinted ]] || say "if a member is gone for good, this skips the wait, and can lose its data: touch $marker/start"
        hinted=yes names=${waits_for[*]}
        say "this volume is empty; waiting for ${names// /, }"
        pause
      done
      rm -f "$marker/start" "$marker/waiting" "$marker/ready"
      before_first_start
    }
    # Cassandra's part of the gate.
    # shellcheck disable=SC2154

    is_seed() { [[ ,${CASSANDRA_SEEDS-} == *",$1."* ]]; }

    # The image allocates tokens for three replicas, and the allocator fails in a ring with fewer racks than that, but more than one.
    # So this sets the factor to the number of racks that have data, which also balances each rack by itself.
    # Source: apache/cassandra dht/tokenallocator/TokenAllocation.java.
    before_first_start() {
      local group name domain own='' declared=0 joined=0
      for group in "${groups[@]}"; do
        read -r _ name _ _ domain <<<"$group"
        [[ $name != "${POD_NAME%-*}" ]] || own=$domain
      done
      # The racks of a datacenter share their domain.
      for group in "${groups[@]}"; do
        read -r _ name _ _ domain <<<"$group"
        [[ $domain == "$own" ]] || continue
        ((++declared))
        [[ ! " ${data[*]} " =~ \ $name-[0-9]+\  ]] || ((++joined))
      done
      ((declared > 1 && joined < 3)) || return 0
      # First, so that a setting of the stack wins.
      export JVM_EXTRA_OPTS="-Dcassandra.config.allow_system_properties=true -Dcassandra.settings.allocate_tokens_for_local_replication_factor=$((joined > 1 ? joined : 1)) ${JVM_EXTRA_OPTS-}"
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cassandra-reconcile-programs
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production
    statefulstack.dev/secure: "true"
data:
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
  reconcile.py: |
    """Makes Cassandra's keyspaces, roles and permissions match the declared logins. It changes only what differs."""

    from __future__ import annotations

    import glob
    import importlib
    import json
    import os
    import secrets
    import shlex
    import socket
    import ssl
    import sys
    import time
    import zipfile
    from collections import Counter
    from collections.abc import Callable, Iterator
    from contextlib import contextmanager
    from pathlib import Path
    from typing import Any

    STATE = Path("/etc/statefulstack/desired-state")
    LOGINS = Path("/etc/statefulstack/logins")
    ADMIN_PASSWORD = Path("/etc/statefulstack/admin-password")
    CA = Path("/etc/statefulstack/ca/ca.crt")

    ADMIN = "admin"
    DEFAULT = "cassandra"
    # A login's role holds its permissions, and marks its user as one of ours.
    MARK = "statefulstack:"
    # A new cluster rejects all passwords until it has created its default role.
    REJECTED_SECONDS = 300


    def load_driver() -> Any:
        """The image has the driver only for cqlsh: in zip files, and there in a directory with its version."""
        for archive in glob.glob(os.environ.get("CASSANDRA_HOME", "/opt/cassandra") + "/lib/*.zip"):
            with zipfile.ZipFile(archive) as files:
                found = [name for name in files.namelist() if ("/" + name).endswith("/cassandra/cluster.py")]
            sys.path.append(os.path.join(archive, min(found, key=len)[: -len("cassandra/cluster.py")] if found else ""))
        for module in ("cluster", "policies", "protocol", "query", "auth"):
            importlib.import_module("cassandra." + module)
        return importlib.import_module("cassandra")


    driver = load_driver()
    # Keyspaces whose new replicas still lack data.
    incomplete: set[str] = set()


    class NotReady(Exception):
        """The cluster cannot be changed yet."""


    class Rejected(NotReady):
        """No password works."""


    TEMPORARY = (
        NotReady,
        OSError,
        driver.DriverException,
        driver.cluster.NoHostAvailable,
        driver.protocol.ErrorMessage,
    )


    def text(value: str) -> str:
        return "'" + value.replace("'", "''") + "'"


    def name(value: str) -> str:
        return '"' + value.replace('"', '""') + '"'


    def secret(path: Path) -> str:
        try:
            return path.read_bytes().decode()
        except FileNotFoundError:
            sys.exit(f"{path} is missing; if its login was declared after this Job, a newer Job creates it")
        except UnicodeDecodeError:
            sys.exit(f"{path} is not UTF-8; replace the value in its Secret")


    def users_of(login: str) -> list[tuple[str, str]]:
        """The names and passwords of a login's users. It has two during a rotation."""
        folder = LOGINS / login
        prefixes = ["", "spare-"] if (folder / "spare-username").exists() else [""]
        return [(secret(folder / f"{each}username").split("\n")[0], secret(folder / f"{each}password")) for each in prefixes]


    class Node:
        """A session with one node."""

        def __init__(self, state: Any, address: str, session: Any) -> None:
            self.state = state
            self.address = address
            self.session = session

        def rows(self, query: str) -> list[Any]:
            return list(self.session.execute(query))

        def change(self, statement: str, password: str | None = None) -> None:
            self.session.execute(statement if password is None else f"{statement} AND PASSWORD = {text(password)}")
            print(statement if password is None else f"{statement} AND PASSWORD = ...", flush=True)

        def accepts(self, user: str, password: str) -> bool:
            with connect(self.state, self.address, user, password) as node:
                return node is not None

        def ring(self) -> Counter[str]:
            """The number of nodes that have joined, by datacenter."""
            nodes = self.rows("SELECT data_center, tokens FROM system.local")
            nodes += self.rows("SELECT data_center, tokens FROM system.peers")
            return Counter(node.data_center for node in nodes if node.tokens)

        def keyspaces(self) -> dict[str, dict[str, str]]:
            rows = self.rows("SELECT keyspace_name, replication FROM system_schema.keyspaces")
            return {row.keyspace_name: dict(row.replication) for row in rows}

        def tables(self, keyspace: str) -> list[str]:
            rows = self.rows(f"SELECT table_name FROM system_schema.tables WHERE keyspace_name = {text(keyspace)}")
            return [row.table_name for row in rows]


    @contextmanager
    def connect(state: Any, address: str, user: str = "", password: str = "") -> Iterator[Node | None]:
        """Yields None if the node rejects the password."""
        options: dict[str, Any] = {}
        if state["tlsName"]:
            context = ssl.create_default_context(cafile=CA)
            # Python 3.13 sets this flag, which rejects a CA without a key usage extension, as from a plain "openssl req -x509".
            context.verify_flags &= ~ssl.VERIFY_X509_STRICT
            options.update(ssl_context=context, ssl_options={"server_hostname": state["tlsName"]})
        profile = driver.cluster.ExecutionProfile(
            load_balancing_policy=driver.policies.WhiteListRoundRobinPolicy([address]),
            consistency_level=driver.ConsistencyLevel.LOCAL_QUORUM,
            request_timeout=60,
        )
        cluster = driver.cluster.Cluster(
            [address],
            auth_provider=driver.auth.PlainTextAuthProvider(user, password) if user else None,
            execution_profiles={driver.cluster.EXEC_PROFILE_DEFAULT: profile},
            protocol_version=4,
            connect_timeout=20,
            control_connection_timeout=20,
            schema_metadata_enabled=False,
            token_metadata_enabled=False,
            **options,
        )
        try:
            try:
                node = Node(state, address, cluster.connect())
            except driver.cluster.NoHostAvailable as error:
                if "password are incorrect" not in str(error) and "not permitted to log in" not in str(error):
                    raise
                node = None
            yield node
        finally:
            cluster.shutdown()


    def await_ring(node: Node) -> None:
        ring = node.ring()
        for center, factor in node.state["replication"].items():
            if ring[center] < factor:
                raise NotReady(f"{ring[center]} of {factor} nodes have joined the datacenter {center}")


    def replication(factors: dict[str, int]) -> str:
        centers = "".join(f", {text(center)}: {factor}" for center, factor in sorted(factors.items()))
        return "replication = {'class': 'NetworkTopologyStrategy'" + centers + "}"


    def copy_to_all_replicas(node: Node, keyspace: str) -> None:
        """A read at ALL writes each row to the replicas that lack it. nodetool repair works only in a node's own pod."""
        for table in node.tables(keyspace):
            print(f"progress: copying {keyspace}.{table} to its replicas", flush=True)
            query = driver.query.SimpleStatement(
                f"SELECT * FROM {name(keyspace)}.{name(table)}",
                consistency_level=driver.ConsistencyLevel.ALL,
                fetch_size=200,
            )
            page = None
            while True:
                try:
                    page = node.session.execute(query, paging_state=page).paging_state
                except driver.Timeout:
                    continue
                if page is None:
                    break
        incomplete.discard(keyspace)


    def replicate(node: Node, keyspace: str) -> None:
        """Adds one replica at a time and fills it, so that every quorum has the data."""
        options = node.keyspaces()[keyspace]
        is_auth = keyspace == "system_auth"
        if options.pop("class").endswith(".NetworkTopologyStrategy") and all(map(str.isdigit, options.values())):
            current = {center: int(factor) for center, factor in options.items()}
        elif is_auth:
            current = {}
        else:
            return
        ring = node.ring()
        kept = {center: min(factor, ring[center]) for center, factor in current.items() if ring[center]}
        wanted = dict(kept)
        for center, factor in node.state["replication"].items():
            wanted[center] = max(factor, kept.get(center, 0))
            if center not in kept and not is_auth:
                # A datacenter has too much data to copy by reads.
                kept[center] = factor
                print(f"if {keyspace} has data, run nodetool rebuild on each node of {center} before clients use it")
        if kept and kept != current:
            node.change(f"ALTER KEYSPACE {name(keyspace)} WITH {replication(kept)}")
        while kept != wanted:
            if is_auth or sum(kept.values()) > 1:
                copy_to_all_replicas(node, keyspace)
            kept = {center: min(factor, kept.get(center, 0) + 1) for center, factor in wanted.items()}
            incomplete.add(keyspace)
            node.change(f"ALTER KEYSPACE {name(keyspace)} WITH {replication(kept)}")
        if keyspace in incomplete:
            copy_to_all_replicas(node, keyspace)


    def set_permissions(node: Node, role: str, declared: dict[str, list[str]], keyspaces: set[str]) -> None:
        rows = node.rows(f"SELECT resource, permissions FROM system_auth.role_permissions WHERE role = {text(role)}")
        current = {row.resource: set(row.permissions or ()) for row in rows}
        for keyspace in sorted(keyspaces):
            has, needs = current.get("data/" + keyspace, set()), set(declared.get(keyspace, ()))
            for permission in sorted(needs - has):
                node.change(f"GRANT {permission} ON KEYSPACE {name(keyspace)} TO {text(role)}")
            for permission in sorted(has - needs):
                node.change(f"REVOKE {permission} ON KEYSPACE {name(keyspace)} FROM {text(role)}")


    def set_roles(node: Node) -> None:
        roles = {row.role: row for row in node.rows("SELECT role, can_login, member_of FROM system_auth.roles")}
        if DEFAULT in roles and roles[DEFAULT].can_login:
            # It stays, because a node that finds no roles would create it again.
            node.change(f"ALTER ROLE {DEFAULT} WITH LOGIN = false AND SUPERUSER = false", secrets.token_hex(16))
        keyspaces = set(node.keyspaces())
        users = set()
        for login, declared in node.state["logins"].items():
            role = MARK + login
            if role not in roles:
                node.change(f"CREATE ROLE IF NOT EXISTS {text(role)}")
            set_permissions(node, role, declared["permissions"], keyspaces)
            for user, password in users_of(login):
                users.add(user)
                if user not in roles:
                    node.change(f"CREATE ROLE IF NOT EXISTS {text(user)} WITH LOGIN = true", password)
                elif not roles[user].can_login or not node.accepts(user, password):
                    node.change(f"ALTER ROLE {text(user)} WITH LOGIN = true", password)
                if user not in roles or role not in (roles[user].member_of or ()):
                    node.change(f"GRANT {text(role)} TO {text(user)}")
        for user, row in sorted(roles.items()):
            if user not in users and row.can_login and MARK + user.split(".")[0] in (row.member_of or ()):
                node.change(f"ALTER ROLE {text(user)} WITH LOGIN = false")


    def replication_difference(keyspace: str, options: dict[str, str], declared: dict[str, int]) -> str:
        """Returns a line of the report, or nothing. The Job lowers no factor and changes no strategy, because both take replicas away."""
        strategy = options["class"].rsplit(".", 1)[-1]
        # Transient replicas, as in 3/1, keep no data.
        factors = {
            key: int(value.partition("/")[0]) - int(value.partition("/")[2] or 0)
            for key, value in options.items()
            if value.replace("/", "").isdigit()
        }
        if strategy == "NetworkTopologyStrategy":
            wanted = {**factors, **declared}
            is_less = any(factors.get(center, 0) < factor for center, factor in declared.items())
        else:
            wanted = declared
            is_less = sum(factors.values()) < sum(declared.values())
        if factors == wanted:
            return ""
        # Cassandra also takes strings between dollar signs, which a shell's quotes leave readable.
        statement = f"ALTER KEYSPACE {name(keyspace)} WITH {replication(wanted)}".replace("'", "$$")
        return (
            f"{'error' if is_less else 'warning'}: the keyspace {keyspace} has {strategy} {factors} instead of NetworkTopologyStrategy {wanted}"
            f"; fix: run nodetool repair --full {keyspace} on each node before and after this, and expect incomplete reads in between:"
            f" statefulstack shell {{stack}} -- cqlsh -e {shlex.quote(statement)}"
        )


    def report(node: Node) -> None:
        """Reports the differences that stay."""
        keyspaces, lines = node.keyspaces(), []
        for login in node.state["logins"].values():
            lines.append(replication_difference(login["keyspace"], keyspaces[login["keyspace"]], node.state["replication"]))
            for missing in sorted(login["permissions"].keys() - keyspaces.keys()) if node.state["secure"] else []:
                lines.append(f"warning: a grant names the keyspace {missing}, which does not exist; fix: create it, or remove the grant")
        differences = "".join(line + "\n" for line in lines if line)
        print(differences, end="", flush=True)
        Path("/dev/termination-log").write_text(differences, encoding="utf-8")


    def reconcile(node: Node, write_roles: Callable[[Node], None] = set_roles) -> None:
        await_ring(node)
        owned = [login["keyspace"] for login in node.state["logins"].values()]
        for keyspace in sorted(set(owned) - node.keyspaces().keys()):
            node.change(f"CREATE KEYSPACE IF NOT EXISTS {name(keyspace)} WITH {replication(node.state['replication'])}")
        if node.state["secure"]:
            replicate(node, "system_auth")
            write_roles(node)
        for keyspace in owned:
            replicate(node, keyspace)
        report(node)


    def create_admin(state: Any, address: str, password: str) -> None:
        """
        Replaces the default password at once, and leaves the rest until the ring has formed. A seed node joins without streaming, so rows
        can vanish until then. Cassandra creates its default role again only if no other role is left.
        """
        with connect(state, address, DEFAULT, DEFAULT) as node:
            if node:
                node.change(f"ALTER ROLE {DEFAULT} WITH LOGIN = true", password)
        with connect(state, address, DEFAULT, password) as node:
            if not node:
                raise Rejected(f"{address} rejects the password of {ADMIN}")
            await_ring(node)
            replicate(node, "system_auth")
            node.change(f"CREATE ROLE IF NOT EXISTS {ADMIN} WITH SUPERUSER = true AND LOGIN = true", password)


    def attempt(state: Any, address: str) -> None:
        credentials = (ADMIN, secret(ADMIN_PASSWORD)) if state["secure"] else ()
        with connect(state, address, *credentials) as node:
            if node:
                reconcile(node)
                print("the logins are up to date")
                sys.exit()
        create_admin(state, address, secret(ADMIN_PASSWORD))
        raise NotReady(f"{ADMIN} is new")


    def addresses(state: Any) -> list[str]:
        """Those of the pods whose CQL port is open."""
        found = []
        for service in state["services"]:
            try:
                pods = socket.getaddrinfo(service, 9042, type=socket.SOCK_STREAM)
            except OSError:
                continue
            for address in sorted(str(pod[4][0]) for pod in pods):
                try:
                    socket.create_connection((address, 9042), timeout=2).close()
                    found.append(address)
                except OSError:
                    pass
        return found


    def main(try_node: Callable[[Any, str], None]) -> None:
        said: set[str] = set()
        rejected_since = time.monotonic()
        while True:
            # The ConfigMap changes in place.
            state = json.loads((STATE / "state.json").read_text())
            reasons: list[Exception] = []
            for address in addresses(state):
                try:
                    try_node(state, address)
                except TEMPORARY as error:
                    reasons.append(error)
                    if type(error) is NotReady:
                        break
            if not reasons or not all(isinstance(reason, Rejected) for reason in reasons):
                rejected_since = time.monotonic()
            elif time.monotonic() - rejected_since > REJECTED_SECONDS:
                sys.exit(
                    f"Cassandra rejects the password of {ADMIN}; restore the former value of its Secret, or store the new"
                    " one with ALTER ROLE in cqlsh"
                )
            messages = {str(reason) for reason in reasons} or {"no node accepts connections"}
            for message in sorted(messages - said):
                print("waiting:", message, flush=True)
            said = messages
            # While the default password may appear, every second counts.
            time.sleep(5 if any(type(reason) is NotReady for reason in reasons) else 1)


    if __name__ == "__main__":
        main(attempt)
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cassandra-reconcile
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production
    statefulstack.dev/secure: "true"
data:
  logins: |
    order-mails
    orders
  state.json: |
    {
      "secure": true,
      "tlsName": "cassandra.production.svc.cluster.local",
      "services": ["cassandra-headless.production.svc.cluster.local"],
      "replication": {"dc1": 3},
      "logins": {
        "order-mails": {"keyspace": "order_mails", "permissions": {"order_mails": ["ALTER", "CREATE", "DROP", "MODIFY", "SELECT"], "orders": ["SELECT"]}},
        "orders": {"keyspace": "orders", "permissions": {"orders": ["ALTER", "CREATE", "DROP", "MODIFY", "SELECT"]}}
      }
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cassandra-tls-probe-38766fc70f
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: cassandra-tls-probe
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production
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
  name: cassandra-dashboard
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
    grafana_dashboard: "1"
  annotations:
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production
    statefulstack.dev/secure: "true"
data:
  production.cassandra.json: |
    {
      "uid": "235eb4a79301c16ba8eb41a1",
      "title": "Cassandra production/cassandra",
      "tags": ["statefulstack"],
      "schemaVersion": 39,
      "graphTooltip": 1,
      "refresh": "1m",
      "time": {"from": "now-3h", "to": "now"},
      "templating": {"list": [{"name": "datasource", "label": "Prometheus", "type": "datasource", "query": "prometheus"}]},
      "panels": [
        {"title": "Pods ready","targets": [{"expr": "kube_statefulset_status_replicas_ready{namespace=\"production\",statefulset=~\"cassandra\"}","legendFormat": "{{statefulset}}{{deployment}}","refId": "A"}],"id": 1,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Disk used","targets": [{"expr": "1 - kubelet_volume_stats_available_bytes{namespace=\"production\",persistentvolumeclaim=~\"data-cassandra-[0-9]+\"}\n/ kubelet_volume_stats_capacity_bytes{namespace=\"production\",persistentvolumeclaim=~\"data-cassandra-[0-9]+\"}","legendFormat": "{{persistentvolumeclaim}}","refId": "A"}],"id": 2,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "percentunit","min": 0},"overrides": []}},
        {"title": "Requests","targets": [{"expr": "sum by (request) (rate(cassandra_clientrequest_total{namespace=\"production\",service=~\"cassandra-headless|cassandra-tls-probe\"}[$__rate_interval]))","legendFormat": "{{request}}","refId": "A"}],"id": 3,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Failed requests","targets": [{"expr": "sum by (error) (rate(cassandra_clientrequest_errors_total{namespace=\"production\",service=~\"cassandra-headless|cassandra-tls-probe\"}[$__rate_interval]))","legendFormat": "{{error}}","refId": "A"}],"id": 4,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Time of a read, 99th percentile","targets": [{"expr": "sum by (pod) (cassandra_clientrequest_latency_seconds{namespace=\"production\",service=~\"cassandra-headless|cassandra-tls-probe\",request=\"Read\",quantile=\"0.99\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 5,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "s","min": 0},"overrides": []}},
        {"title": "Time of a write, 99th percentile","targets": [{"expr": "sum by (pod) (cassandra_clientrequest_latency_seconds{namespace=\"production\",service=~\"cassandra-headless|cassandra-tls-probe\",request=\"Write\",quantile=\"0.99\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 6,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "s","min": 0},"overrides": []}},
        {"title": "Nodes seen as down","targets": [{"expr": "sum by (pod) (cassandra_failuredetector_downendpointcount{namespace=\"production\",service=~\"cassandra-headless|cassandra-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 7,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Pending compactions","targets": [{"expr": "sum by (pod) (cassandra_compaction_pendingtasks{namespace=\"production\",service=~\"cassandra-headless|cassandra-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 8,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Pending tasks of thread pools","targets": [{"expr": "sum by (pod) (cassandra_threadpools_pendingtasks{namespace=\"production\",service=~\"cassandra-headless|cassandra-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 9,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Dropped messages","targets": [{"expr": "sum by (pod) (rate(cassandra_droppedmessage_dropped_total{namespace=\"production\",service=~\"cassandra-headless|cassandra-tls-probe\"}[$__rate_interval]))","legendFormat": "{{pod}}","refId": "A"}],"id": 10,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Hints written","targets": [{"expr": "sum by (pod) (rate(cassandra_storage_totalhints_total{namespace=\"production\",service=~\"cassandra-headless|cassandra-tls-probe\"}[$__rate_interval]))","legendFormat": "{{pod}}","refId": "A"}],"id": 11,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Heap used","targets": [{"expr": "sum by (pod) (jvm_memory_used_bytes{namespace=\"production\",service=~\"cassandra-headless|cassandra-tls-probe\",area=\"heap\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 12,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "bytes","min": 0},"overrides": []}}
      ]
    }
---
apiVersion: v1
kind: Service
metadata:
  name: cassandra-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: cassandra
  annotations:
    statefulstack.dev/calls: |
      format=1
      .login("order-mails")
      .login("order-mails", Grant.read("orders"))
      .login("orders")
      .monitoring(Prometheus.operator())
      .secure()
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production name=cassandra-headless
    statefulstack.dev/secure: "true"
spec:
  selector:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/name: cassandra
  ports:
  - name: cql
    protocol: TCP
    port: 9042
    targetPort: 9042
    appProtocol: tcp
  - name: intra
    protocol: TCP
    port: 7000
    targetPort: 7000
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
  name: cassandra
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production name=cassandra
    statefulstack.dev/secure: "true"
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/name: cassandra
  ports:
  - name: cql
    protocol: TCP
    port: 9042
    targetPort: 9042
    appProtocol: tcp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cassandra
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
    app.kubernetes.io/version: "5.0.9"
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production name=cassandra domain=cluster.local container=cassandra image=cassandra volume=data
    statefulstack.dev/secure: "true"
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: cassandra
      app.kubernetes.io/name: cassandra
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: cassandra
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: cassandra
    spec:
      terminationGracePeriodSeconds: 180
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-config
        image: cassandra:5.0.9
        command:
        - sh
        - -ec
        - |
          cp -Rf /etc/cassandra/. /copy
          cat >>/copy/cassandra.yaml <<'END'

          # Each node compares its data with the other replicas. Tables forget a deletion after 10 days (gc_grace_seconds), and a
          # replica that missed it would bring the row back.
          auto_repair:
            enabled: true
            repair_type_overrides:
              full:
                enabled: true
                min_repair_interval: 5d

          # This replaces the block of the same name above.
          client_encryption_options:
            enabled: true
            optional: false
            ssl_context_factory:
              class_name: org.apache.cassandra.security.PEMBasedSslContextFactory
            keystore: /etc/statefulstack/tls/tls-combined.pem

          # These replace the settings of the same names above.
          server_encryption_options:
            internode_encryption: all
            optional: false
            require_client_auth: true
            ssl_context_factory:
              class_name: org.apache.cassandra.security.PEMBasedSslContextFactory
            keystore: /etc/statefulstack/members-tls/tls-combined.pem
            truststore: /etc/statefulstack/members-tls/ca.crt
          authenticator: PasswordAuthenticator
          authorizer: CassandraAuthorizer
          # Without it, the open sessions of a disabled role keep working.
          network_authorizer: CassandraNetworkAuthorizer
          END
        resources:
          limits:
            memory: 8Gi
          requests:
            cpu: "1"
            memory: 8Gi
        volumeMounts:
        - name: config
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: copy-metrics-agent
        image: quay.io/strimzi/kafka:1.2.0-kafka-4.3.1
        command:
        - cp
        - "-f"
        - /opt/prometheus-jmx-exporter/jmx_prometheus_javaagent-1.6.0.jar
        - /copy
        resources:
          limits:
            memory: 8Gi
          requests:
            cpu: "1"
            memory: 8Gi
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
      - name: cassandra
        image: cassandra:5.0.9
        command:
        - bash
        - /etc/statefulstack/gate/gate.sh
        - bash
        - -ec
        - |
          # The image's conf/jvm-server.options prefers IPv4, and then the server cannot bind an IPv6 address.
          if [[ $POD_IP == *:* ]]; then
            export JVM_EXTRA_OPTS
            printf -v JVM_EXTRA_OPTS %s "-Djava.net.preferIPv4Stack=false ${JVM_EXTRA_OPTS-}"
          fi
          # Lets cqlsh in this container connect without arguments.
          mkdir -p "$HOME/.cassandra"
          printf '[connection]\nssl = true\n[ssl]\ncertfile = /etc/statefulstack/tls/ca.crt\n' >"$HOME/.cassandra/cqlshrc"
          if [ -e /etc/statefulstack/admin-password ]; then
            (umask 077 && printf '[PlainTextAuthProvider]\nusername = admin\npassword = %s\n' "$(cat /etc/statefulstack/admin-password)" >"$HOME/.cassandra/credentials")
          fi
          members=cassandra-headless.production.svc.cluster.local
          new=/var/lib/cassandra/new-disk
          system=/var/lib/cassandra/data/system
          . /etc/statefulstack/cassandra/start.sh
          . /etc/statefulstack/cassandra/restart.sh
          exec docker-entrypoint.sh cassandra -f
        ports:
        - name: cql
          protocol: TCP
          containerPort: 9042
        - name: intra
          protocol: TCP
          containerPort: 7000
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
        - name: POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: CASSANDRA_SEEDS
          value: cassandra-0.cassandra-headless.production.svc.cluster.local,cassandra-1.cassandra-headless.production.svc.cluster.local
        - name: CASSANDRA_CLUSTER_NAME
          value: cassandra
        - name: CASSANDRA_DC
          value: dc1
        - name: CASSANDRA_RACK
          value: rack1
        - name: CASSANDRA_ENDPOINT_SNITCH
          value: GossipingPropertyFileSnitch
        - name: CASSANDRA_NUM_TOKENS
          value: "16"
        - name: CASSANDRA_LISTEN_ADDRESS
          value: $(POD_IP)
        - name: MAX_HEAP_SIZE
          value: 4096M
        - name: HEAP_NEWSIZE
          value: 100M
        - name: MAX_DIRECT_MEMORY_SIZE
          value: 2048M
        - name: JVM_EXTRA_OPTS
          value: -XX:-HeapDumpOnOutOfMemoryError -Dcassandra.autorepair.enable=true -javaagent:/opt/statefulstack/metrics/jmx_prometheus_javaagent-1.6.0.jar=9404:/etc/statefulstack/metrics/metrics.yaml -XX:-UseBASE64Intrinsics -Dcassandra.config.allow_system_properties=true -Dcassandra.settings.commitlog_sync=batch -Dcassandra.settings.commitlog_sync_period=0ms -Dcassandra.settings.native_transport_max_concurrent_connections=16384
        - name: HOME
          value: /tmp
        resources:
          limits:
            memory: 8Gi
          requests:
            cpu: "1"
            ephemeral-storage: 592Mi
            memory: 8Gi
        volumeMounts:
        - name: data
          mountPath: /var/lib/cassandra
        - name: config
          mountPath: /etc/cassandra
        - name: logs
          mountPath: /var/log/cassandra
        - name: tmp
          mountPath: /tmp
        - name: metrics-agent
          readOnly: true
          mountPath: /opt/statefulstack/metrics
        - name: logging
          readOnly: true
          mountPath: /etc/cassandra/logback.xml
          subPath: logback.xml
        - name: scripts
          readOnly: true
          mountPath: /etc/statefulstack/cassandra
        - name: tls
          readOnly: true
          mountPath: /etc/statefulstack/tls
        - name: members-tls
          readOnly: true
          mountPath: /etc/statefulstack/members-tls
        - name: admin-password
          readOnly: true
          mountPath: /etc/statefulstack/admin-password
          subPath: password
        - name: metrics
          readOnly: true
          mountPath: /etc/statefulstack/metrics
        - name: bootstrap-gate
          readOnly: true
          mountPath: /etc/statefulstack/gate
        livenessProbe:
          exec:
            command:
            - bash
            - -c
            - "[[ -e /var/lib/cassandra/bootstrap-gate/waiting ]] || : <>\"/dev/tcp/$POD_IP/7000\""
          failureThreshold: 6
          periodSeconds: 30
          timeoutSeconds: 10
        readinessProbe:
          exec:
            command:
            - bash
            - -c
            - |
              [[ -e /var/lib/cassandra/bootstrap-gate/ready ]] || : <>"/dev/tcp/$POD_IP/9042" || exit 1
              # Each container gets a new /dev, so an older marker is from before a restart.
              [ /dev/shm/caught-up -nt /dev ] && exit
              lag=$({
              # Fails while gossip reports a pod of this datacenter as down, although it serves clients.
              [[ ! -e /var/lib/cassandra/bootstrap-gate/ready ]] || exit 75
              pods=$(getent ahosts cassandra-headless.production.svc.cluster.local | sed -n 's/ .*STREAM.*//p')
              [[ $pods ]] || { echo "the pods' addresses do not resolve" && exit 1; }
              [[ $pods != "$POD_IP" ]] || exit 0
              ring=$(timeout 45 nodetool status 2>&1)
              [[ $ring != *SecurityException* ]] || { echo "readiness skips gossip: nodetool needs a password" >>/proc/1/fd/1; exit 0; }
              [[ $ring == *Status=Up/Down* ]] || { echo "nodetool status does not answer" && exit 1; }
              down=0
              while read -r state address _; do
                [[ $state == DN ]] || continue
                # Java does not shorten IPv6 addresses.
                read -r address _ < <(getent ahosts "$address")
                grep -qxF "$address" <<<"$pods" && timeout 3 bash -c ": <>/dev/tcp/$address/9042" 2>/dev/null && ((++down)) && last=$address
              done <<<"$ring"
              ((down == 0)) || { echo "$down of the running nodes are down in its gossip, such as $last" && exit 1; }
              } 2>&1)
              case $? in
                0) echo "$lag" >/dev/shm/caught-up ;;
                75) ;;
                *) echo "has not caught up: $lag" | tee /dev/shm/catching-up && exit 1 ;;
              esac
          failureThreshold: 3
          periodSeconds: 10
          timeoutSeconds: 60
        lifecycle:
          preStop:
            exec:
              command:
              - nodetool
              - drain
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          exec:
            command:
            - bash
            - -c
            - "[[ -e /var/lib/cassandra/bootstrap-gate/waiting ]] || : <>\"/dev/tcp/$POD_IP/7000\""
          failureThreshold: 8640
          periodSeconds: 10
          timeoutSeconds: 5
      volumes:
      - name: config
        emptyDir:
          sizeLimit: 16Mi
      - name: logs
        emptyDir:
          sizeLimit: 256Mi
      - name: tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: metrics-agent
        emptyDir:
          sizeLimit: 64Mi
      - name: logging
        configMap:
          name: cassandra-logging-3b05bd409a
      - name: scripts
        configMap:
          name: cassandra-scripts-7fc7022340
      - name: tls
        secret:
          secretName: cassandra-tls
      - name: members-tls
        secret:
          secretName: cassandra-members
      - name: admin-password
        secret:
          items:
          - key: password
            path: password
          secretName: cassandra-admin
      - name: metrics
        configMap:
          name: cassandra-metrics
      - name: bootstrap-gate
        configMap:
          name: cassandra-gate
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: cassandra
                  app.kubernetes.io/name: cassandra
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: cassandra
                  app.kubernetes.io/name: cassandra
              topologyKey: topology.kubernetes.io/zone
            weight: 100
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: cassandra
            app.kubernetes.io/name: cassandra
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
  serviceName: cassandra-headless
  podManagementPolicy: OrderedReady
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
---
apiVersion: batch/v1
kind: Job
metadata:
  name: cassandra-reconcile-f32a3000
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production domain=cluster.local container=reconcile image=cassandra
    statefulstack.dev/secure: "true"
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: cassandra
        app.kubernetes.io/name: cassandra-reconcile
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: reconcile
        image: cassandra:5.0.9
        command:
        - sh
        - /etc/statefulstack/desired-state/check-logins.sh
        args:
        - python3
        - /etc/statefulstack/desired-state/reconcile.py
        env:
        - name: DESIRED_STATE_CHECKSUM
          value: fca1fa8f99e35ac56004b6be22cb5edbfa96d872e79412aec8b4f48847d26eaa
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        volumeMounts:
        - name: ca
          readOnly: true
          mountPath: /etc/statefulstack/ca
        - name: admin-password
          readOnly: true
          mountPath: /etc/statefulstack/admin-password
          subPath: password
        - name: desired-state
          readOnly: true
          mountPath: /etc/statefulstack/desired-state
        - name: login-order-mails
          readOnly: true
          mountPath: /etc/statefulstack/logins/order-mails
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
      - name: ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: cassandra-tls
      - name: admin-password
        secret:
          items:
          - key: password
            path: password
          secretName: cassandra-admin
      - name: desired-state
        projected:
          sources:
          - configMap:
              name: cassandra-reconcile
          - configMap:
              name: cassandra-reconcile-programs
      - name: login-order-mails
        secret:
          secretName: cassandra-login-order-mails
      - name: login-orders
        secret:
          secretName: cassandra-login-orders
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: cassandra-resync
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production domain=cluster.local container=resync image=cassandra
    statefulstack.dev/secure: "true"
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 20
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: cassandra
            app.kubernetes.io/name: cassandra-resync
        spec:
          restartPolicy: OnFailure
          automountServiceAccountToken: false
          enableServiceLinks: false
          containers:
          - name: resync
            image: cassandra:5.0.9
            command:
            - sh
            - /etc/statefulstack/desired-state/check-logins.sh
            args:
            - python3
            - /etc/statefulstack/desired-state/reconcile.py
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                memory: 512Mi
            volumeMounts:
            - name: ca
              readOnly: true
              mountPath: /etc/statefulstack/ca
            - name: admin-password
              readOnly: true
              mountPath: /etc/statefulstack/admin-password
              subPath: password
            - name: desired-state
              readOnly: true
              mountPath: /etc/statefulstack/desired-state
            - name: login-order-mails
              readOnly: true
              mountPath: /etc/statefulstack/logins/order-mails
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
          - name: ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: cassandra-tls
          - name: admin-password
            secret:
              items:
              - key: password
                path: password
              secretName: cassandra-admin
          - name: desired-state
            projected:
              sources:
              - configMap:
                  name: cassandra-reconcile
              - configMap:
                  name: cassandra-reconcile-programs
          - name: login-order-mails
            secret:
              secretName: cassandra-login-order-mails
          - name: login-orders
            secret:
              secretName: cassandra-login-orders
          securityContext:
            fsGroup: 999
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 999
            runAsNonRoot: true
            runAsUser: 999
            seccompProfile:
              type: RuntimeDefault
      activeDeadlineSeconds: 82800
  schedule: 50 * * * *
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cassandra
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production
    statefulstack.dev/secure: "true"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: cassandra
      app.kubernetes.io/name: cassandra
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cassandra
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production
    statefulstack.dev/secure: "true"
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 9042
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: cassandra
          app.kubernetes.io/name: cassandra
  - ports:
    - protocol: TCP
      port: 9404
    from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
  - ports:
    - protocol: TCP
      port: 7000
    - protocol: TCP
      port: 24680
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: cassandra
          app.kubernetes.io/name: cassandra
  - ports:
    - protocol: TCP
      port: 9042
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: cassandra
          app.kubernetes.io/name: cassandra-reconcile
  - ports:
    - protocol: TCP
      port: 9042
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: cassandra
          app.kubernetes.io/name: cassandra-resync
  - ports:
    - protocol: TCP
      port: 9042
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: cassandra
          app.kubernetes.io/name: cassandra-tls-probe
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: cassandra
      app.kubernetes.io/name: cassandra
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cassandra.jobs
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production
    statefulstack.dev/secure: "true"
spec:
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - cassandra-reconcile
      - cassandra-resync
    matchLabels:
      app.kubernetes.io/instance: cassandra
  policyTypes:
  - Ingress
---
apiVersion: v1
kind: Service
metadata:
  name: cassandra-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: cassandra
  annotations:
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production name=cassandra-tls-probe
    statefulstack.dev/secure: "true"
spec:
  selector:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/name: cassandra-tls-probe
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
  name: cassandra-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production domain=cluster.local container=tls-probe image=blackbox-exporter
    statefulstack.dev/secure: "true"
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: cassandra
      app.kubernetes.io/name: cassandra-tls-probe
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: cassandra
        app.kubernetes.io/name: cassandra-tls-probe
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
          name: cassandra-tls-probe-38766fc70f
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
  name: cassandra-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production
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
      app.kubernetes.io/instance: cassandra
      app.kubernetes.io/name: cassandra-tls-probe
  policyTypes:
  - Ingress
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: cassandra
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production
    statefulstack.dev/secure: "true"
spec:
  selector:
    matchLabels:
      statefulstack.dev/scrape: "true"
      statefulstack.dev/stack: cassandra
  endpoints:
  - port: metrics
  - port: tls-probe
    params:
      module:
      - certificate
      target:
      - cassandra.production.svc.cluster.local:9042
    path: /probe
  jobLabel: statefulstack.dev/stack
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: cassandra
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production
    statefulstack.dev/secure: "true"
spec:
  groups:
  - name: production/cassandra
    rules:
    - labels:
        namespace: production
        severity: critical
        stack: cassandra
      annotations:
        description: "The service is unavailable to its clients. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/cassandra: No pod of {{ $labels.statefulset }}{{ $labels.deployment }} is ready."
      alert: CassandraDown
      expr: |-
        kube_statefulset_status_replicas_ready{namespace="production",statefulset=~"cassandra"} == 0
        and kube_statefulset_replicas{namespace="production",statefulset=~"cassandra"} > 0
      for: 5m
    - labels:
        namespace: production
        severity: warning
        stack: cassandra
      annotations:
        description: "One more failure can stop writes or lose data. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/cassandra: Some pods of {{ $labels.statefulset }}{{ $labels.deployment }} are not ready."
      alert: CassandraMembersMissing
      expr: |-
        ((kube_statefulset_status_replicas_ready{namespace="production",statefulset=~"cassandra"} > 0)
        < kube_statefulset_replicas{namespace="production",statefulset=~"cassandra"})
        unless on () (time() - kube_pod_created{namespace="production",pod=~"cassandra-[0-9]+"} < 15 * 60)
      for: 5m
    - labels:
        namespace: production
        severity: warning
        stack: cassandra
      annotations:
        description: "Other alerts cannot fire. Check the Prometheus targets, and that .scrapedFrom(...) names the Prometheus namespace. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/cassandra: Prometheus cannot scrape a pod or kube-state-metrics."
      alert: CassandraMetricsMissing
      expr: |-
        probe_success{namespace="production",service=~"cassandra-headless|cassandra-tls-probe"} == 0
        or absent(up{namespace="production",service="cassandra-headless"})
        or absent(up{namespace="production",service="cassandra-tls-probe"})
        or up{namespace="production",service=~"cassandra-headless|cassandra-tls-probe"} == 0
        or absent(kube_statefulset_replicas{namespace="production",statefulset=~"cassandra"})
      for: 15m
    - labels:
        namespace: production
        severity: warning
        stack: cassandra
      annotations:
        description: "Writes fail when the disk is full. Delete data, or increase .storage(...): statefulstack plan prints the steps. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/cassandra: The PVC {{ $labels.persistentvolumeclaim }} has less than 10% free space, or will be full within a day."
      alert: CassandraDiskFullSoon
      expr: |-
        kubelet_volume_stats_available_bytes{namespace="production",persistentvolumeclaim=~"data-cassandra-[0-9]+"}
        / kubelet_volume_stats_capacity_bytes{namespace="production",persistentvolumeclaim=~"data-cassandra-[0-9]+"} < 0.1
        or kubelet_volume_stats_available_bytes{namespace="production",persistentvolumeclaim=~"data-cassandra-[0-9]+"}
        / kubelet_volume_stats_capacity_bytes{namespace="production",persistentvolumeclaim=~"data-cassandra-[0-9]+"} < 0.4
        and predict_linear(kubelet_volume_stats_available_bytes{namespace="production",persistentvolumeclaim=~"data-cassandra-[0-9]+"}[6h], 86400) < 0
      for: 30m
    - labels:
        namespace: production
        severity: warning
        stack: cassandra
      annotations:
        description: "Node drains and node upgrades are blocked until all pods are ready. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/cassandra: The PodDisruptionBudget {{ $labels.poddisruptionbudget }} blocks all evictions."
      alert: CassandraDrainsBlocked
      expr: |-
        (kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="production",poddisruptionbudget=~"cassandra"} == 0
        and kube_poddisruptionbudget_status_expected_pods{namespace="production",poddisruptionbudget=~"cassandra"} > 0)
        unless on () (time() - kube_pod_created{namespace="production",pod=~"cassandra-[0-9]+"} < 15 * 60)
      for: 60m
    - labels:
        namespace: production
        severity: warning
        stack: cassandra
      annotations:
        description: "Clients will reject it. Renew the certificate in its Secret, for example with statefulstack secrets --renew. If the Secret is already up to date, restart the pods. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/cassandra: A server's TLS certificate expires in less than 30 days."
      alert: CassandraCertificateEndsSoon
      expr: min by (namespace) (min_over_time(probe_ssl_earliest_cert_expiry{namespace="production",service=~"cassandra-headless|cassandra-tls-probe"}[15m])) - time() < 30 * 86400
      for: 15m
    - labels:
        namespace: production
        severity: warning
        stack: cassandra
      annotations:
        description: "With a full heap, it rejects requests or exits. Raise .memory(...), and any fixed heap size. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/cassandra: More than 90% of the heap of {{ $labels.pod }} stays in use."
      alert: CassandraHeapNearlyUsed
      expr: |-
        min_over_time(jvm_memory_used_bytes{namespace="production",service=~"cassandra-headless|cassandra-tls-probe",area="heap"}[10m])
        / jvm_memory_max_bytes{namespace="production",service=~"cassandra-headless|cassandra-tls-probe",area="heap"} > 0.9
      for: 10m
    - labels:
        namespace: production
        severity: warning
        stack: cassandra
      annotations:
        description: "After three hours, hints are no longer stored for them, and they need a repair. With one more node down, QUORUM fails. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/cassandra: Cassandra nodes that gossip reports as down: {{ $value }}."
      alert: CassandraNodesDown
      expr: |-
        (max(cassandra_failuredetector_downendpointcount{namespace="production",service=~"cassandra-headless|cassandra-tls-probe"}) > 0)
        unless on () (time() - kube_pod_created{namespace="production",pod=~"cassandra-[0-9]+"} < 15 * 60)
      for: 5m
    - labels:
        namespace: production
        severity: critical
        stack: cassandra
      annotations:
        description: "Clients get errors. Replicas are down or overloaded. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/cassandra: More than 5% of reads and writes fail or time out."
      alert: CassandraRequestsFail
      expr: |-
        sum(rate(cassandra_clientrequest_errors_total{namespace="production",service=~"cassandra-headless|cassandra-tls-probe"}[5m]))
        > 0.05 * sum(rate(cassandra_clientrequest_total{namespace="production",service=~"cassandra-headless|cassandra-tls-probe"}[5m]))
      for: 10m
    - labels:
        namespace: production
        severity: warning
        stack: cassandra
      annotations:
        description: "Deleted rows reappear if no repair succeeds within gc_grace_seconds. The pod's log has the cause. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/cassandra: A repair of {{ $labels.pod }} has failed."
      alert: CassandraRepairsFail
      expr: |-
        (sum by (pod) (increase(cassandra_storage_repairexceptions_total{namespace="production",service=~"cassandra-headless|cassandra-tls-probe"}[10m])) > 0
        or sum by (pod) (cassandra_autorepair_failedtokenrangescount{namespace="production",service=~"cassandra-headless|cassandra-tls-probe"}) > 0)
        unless on () (time() - kube_pod_created{namespace="production",pod=~"cassandra-[0-9]+"} < 15 * 60)
      for: 1m
    - labels:
        namespace: production
        severity: warning
        stack: cassandra
      annotations:
        description: "At the limit, new clients cannot connect. Look for a client that leaks connections, or raise .memory(...). To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/cassandra: {{ $labels.pod }} uses more than 80% of native_transport_max_concurrent_connections."
      alert: CassandraConnectionsNearlyUsed
      expr: sum by (pod) (cassandra_client_connectednativeclients{namespace="production",service=~"cassandra-headless|cassandra-tls-probe"}) > 0.8 * 16384
      for: 5m
