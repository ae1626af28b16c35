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
  name: cassandra-scripts-01fb2b3646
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
data:
  restart.sh: |
    # After a write error, Cassandra stops gossip and CQL and keeps running. Restart it once the volume has room. After a
    # flush of the memtables, the next start does not need the commit log, which a full volume can tear.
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

    is_up() {
      timeout 3 bash -c ": >/dev/tcp/$1/9042" 2>/dev/null
    }

    restart_after_write_error() {
      while kill -0 "$server" 2>/dev/null && sleep 10; do
        if [ -e "$torn" ] && is_up "$POD_IP"; then rm -f "$torn" || true; fi
        grep -Eqs '^Stopping (gossiper|native transport)' "$errors" || continue
        # An empty file usually fits on a full volume, and the pod may be replaced before there is room.
        touch "$torn" || true
        read -r blocks size < <(stat -f -c '%a %S' /var/lib/cassandra) || continue
        # Four segments of the commit log.
        [ $((blocks * size >> 20)) -ge 128 ] || continue
        echo "The server stopped after a write error, and the volume has room: restarting"
        # Writes wait forever for a commit log that has stopped, and so can the flush and the shutdown.
        timeout 120 nodetool flush || echo "The flush has failed: the next start replays the commit log"
        kill "$server"
        sleep 60
        kill -KILL "$server" 2>/dev/null
        break
      done
    }

    # supervise SERVER...: runs it as a child, because nothing inside a container can kill the first process.
    supervise() {
      "$@" &
      server=$!
      trap 'kill "$server" || true' TERM
      restart_after_write_error &
      # A signal ends a wait too.
      while kill -0 "$server" 2>/dev/null; do wait "$server" || true; done
      wait "$server"
    }
  start.sh: |
    # Starts the server. A node with a new disk copies its data from the others, also if it had another disk before.
    # The caller sets members (the datacenter's headless Service), new (the marker of a new disk) and system (the system keyspace).
    # It sources restart.sh first, for is_up.
    [ -e "$system" ] || touch "$new"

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
kind: Service
metadata:
  name: cassandra-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    statefulstack.dev/calls: |
      format=1
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production name=cassandra-headless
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
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production name=cassandra domain=cluster.local container=cassandra image=cassandra volume=data probe=busybox:1.37.0-musl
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
          . /etc/statefulstack/cassandra/restart.sh
          members=cassandra-headless.production.svc.cluster.local
          new=/var/lib/cassandra/new-disk
          system=/var/lib/cassandra/data/system
          . /etc/statefulstack/cassandra/start.sh
          supervise docker-entrypoint.sh cassandra -f
        ports:
        - name: cql
          protocol: TCP
          containerPort: 9042
        - name: intra
          protocol: TCP
          containerPort: 7000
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
          value: -XX:-HeapDumpOnOutOfMemoryError -Dcassandra.autorepair.enable=true -XX:-UseBASE64Intrinsics -Dcassandra.config.allow_system_properties=true -Dcassandra.settings.commitlog_sync=batch -Dcassandra.settings.commitlog_sync_period=0ms -Dcassandra.settings.native_transport_max_concurrent_connections=16384
        resources:
          limits:
            memory: 8Gi
          requests:
            cpu: "1"
            ephemeral-storage: 528Mi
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
        - name: logging
          readOnly: true
          mountPath: /etc/cassandra/logback.xml
          subPath: logback.xml
        - name: scripts
          readOnly: true
          mountPath: /etc/statefulstack/cassandra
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
      - name: logging
        configMap:
          name: cassandra-logging-3b05bd409a
      - name: scripts
        configMap:
          name: cassandra-scripts-01fb2b3646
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
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production clients=namespace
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
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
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
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: cassandra
      app.kubernetes.io/name: cassandra
  policyTypes:
  - Ingress
