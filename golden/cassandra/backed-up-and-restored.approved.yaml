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
kind: ConfigMap
metadata:
  name: cassandra-backup-programs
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
  agent.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # The agent runs beside a server whose backup needs its files. Its port serves no data: a signed request starts one of the
    # functions agent_NAME of system.sh, and the same request again returns the result.
    agent_port=24681

    # Runs once a minute.
    tick() { :; }

    # bounded MEBIBYTES COMMAND...: in the agent, the command gets the container's memory less this much. It then fails by itself, where
    # an OOM kill could end the whole container, and so make the server's pod unready.
    bounded() (
      if [ -n "${agent_memory-}" ]; then
        # shellcheck disable=SC3045
        ulimit -d $(((agent_memory > 2 * $1 ? agent_memory - $1 : agent_memory / 2) * 1024))
      fi
      shift
      exec "$@"
    )

    # check_memory LOG: fails if a bounded command has reached its limit.
    check_memory() {
      [ -z "${agent_memory-}" ] || ! grep -qE 'out of memory|cannot allocate memory|unable to (re)?allocate' "$1" ||
        fail "the backup needs more than the agent's ${agent_memory}Mi: raise that with .helperResources(\"backup-agent\", cpu, memory)"
    }

    sign() { printf '%s %s' "$(cat "$agent_key_file")" "$1" | sha256sum | cut -c1-64; }

    # The kubelet updates each pod's settings at its own time. An agent with the old ones would write to the old location, and the Job
    # would list that backup in the new one. So the ID of a request ends with this digest of the Job's location.
    location_digest() (store_settings && echo "$endpoint $root$bucket/$path" | sha256sum | cut -c1-12)

    # ask HOST NAME [ARGUMENT]: prints the output of agent_NAME. It polls, because proxies close idle connections.
    ask() {
      local request answer failures=0 refusals=0
      request=$(cat /proc/sys/kernel/random/uuid)
      [ "${used-}" != store ] || request=$request--$(location_digest)
      request=$request.$2.${3-}
      while :; do
        if answer=$(timeout 20 wget -q -Y off -O - "http://$1:$agent_port/cgi-bin/agent?$(sign "$request").$request" 2>&1); then
          failures=0
          case $answer in
            done*) echo "$answer" | sed 1d && return ;;
            running*) note_progress "$1" "${answer#running}" ;;
            elsewhere)
              refusals=$((refusals + 1))
              [ "$refusals" != 1 ] || say "waiting for ${1%%.*} to get this Job's location"
              [ "$refusals" -lt 600 ] || fail "${1%%.*} does not back up to $location: apply all manifests, and back up again"
              ;;
            *) fail "${1%%.*}: $(echo "$answer" | tail -n 1 | sed 's/^error: //')" ;;
          esac
        else
          failures=$((failures + 1))
          [ "$failures" -lt 3 ] || fail "the backup agent of ${1%%.*} does not answer: $answer"
        fi
        sleep 1
      done
    }

    command_agent() {
      rm -rf "$tmp/requests"
      mkdir -p "$tmp/requests" "$tmp/www/cgi-bin"
      printf '#!%s sh\nexec %s sh %s request\n' "$busybox" "$busybox" "$0" >"$tmp/www/cgi-bin/agent"
      chmod +x "$tmp/www/cgi-bin/agent"
      # The pod is not ready while this container is down, so nothing may end it.
      set +e
      while :; do
        httpd -f -p "$agent_port" -h "$tmp/www"
        sleep 5
      done &
      while sleep 60; do
        "$busybox" sh "$0" tick &
        find "$tmp/requests" -maxdepth 1 -name '*.status' -mmin +60 | while read -r old; do rm -f "${old%.status}".*; done
      done
    }

    command_tick() {
      agent_memory=$(memory_limit)
      tick
    }

    command_request() {
      local request="${QUERY_STRING#*.}" result
      printf 'Content-Type: text/plain\r\n\r\n'
      if [ "${QUERY_STRING%%.*}" != "$(sign "$request")" ] || ! echo "$request" | grep -qxE '[0-9a-f-]+\.[a-z_]+\.[A-Za-z0-9-]*'; then
        printf 'failed\nthe request has a wrong signature: the pods have different passphrases\n'
        return
      fi
      result=$tmp/requests/${request%%.*}
      if [ ! -e "$result.out" ]; then
        case ${request%%.*} in
          *--"$(location_digest)") ;;
          *--*) echo elsewhere && return ;;
        esac
        request=${request#*.}
        : >"$result.out"
        # shellcheck disable=SC2016
        setsid "$busybox" sh -c '"$0" sh "$1" run "$2" "$3" >"$4.out" 2>"$4.err"; echo $? >"$4.new"; mv "$4.new" "$4.status"' \
          "$busybox" "$0" "${request%%.*}" "${request#*.}" "$result" >/dev/null 2>&1 </dev/null &
        sleep 1
      fi
      if [ ! -e "$result.status" ]; then
        echo "running $(read_by_tools)"
      elif [ "$(cat "$result.status")" = 0 ]; then
        echo 'done'
        cat "$result.out"
      else
        echo failed
        tail -n 1 "$result.err"
      fi
    }

    command_run() {
      agent_memory=$(memory_limit)
      "agent_$1" "$2"
    }
  backup.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154,SC3040
    # backup.sh COMMAND: backs up, tests, lists or restores one stack. It runs in the system's image, with copies of BusyBox and restic.
    #
    # system.sh replaces the functions below that its system needs. Each backup has a directory of files, which "take" fills and
    # "unpack" reads, and a ref, which names the data that is stored elsewhere.
    set -eu -o pipefail
    here=${0%/*} busybox=/opt/statefulstack/backup/shell/busybox tmp=/opt/statefulstack/backup/tmp only_joins=/opt/statefulstack/backup/tmp/only-joins
    # Where the data volume is mounted, or the restore test's scratch volume.
    volume=$tmp
    if [ ! -e "$tmp/bin/installed" ]; then
      "$busybox" mkdir -p "$tmp/bin"
      "$busybox" --install -s "$tmp/bin"
      : >"$tmp/bin/installed"
    fi
    export IMAGE_PATH="${IMAGE_PATH:-$PATH}" TMPDIR="$tmp"
    PATH=$tmp/bin:/opt/statefulstack/backup/restic:$IMAGE_PATH

    say() { echo "$*" >&2; }
    now() { date -u +%Y-%m-%dT%H:%M:%SZ; }
    bytes_of() { stat -c %s "$1"; }

    # doctor shows the last line of a failed container. A URL in a tool's message may have the signature of Azure's SAS token.
    fail() {
      say "error: $(echo "$*" | tr '\n' ' ' | sed 's/sig=[^&" ]*/sig=.../g' | cut -c1-900)"
      exit 1
    }

    # For what no retry repairs. apply stops waiting for a Job that keeps exiting with this code.
    misconfigured() { (fail "$@") || exit 78; }

    # Prints the container's memory limit in MiB; nothing if it has none.
    memory_limit() {
      { cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null || true; } |
        awk '/^[0-9]+$/ && length($1) < 15 && !found++ { print int($1 / 1048576) }'
    }

    # account_in FILE: prints the UID of the ServiceAccount that a token is for.
    account_in() {
      local claims
      claims=$(cut -d. -f2 "$1" | tr _- /+)
      while [ $((${#claims} % 4)) != 0 ]; do claims=$claims=; done
      echo "$claims" | base64 -d | sed -n 's/.*"serviceaccount":{[^}]*"uid":"\([0-9a-f-]*\)".*/\1/p'
    }

    # native COMMAND...: for the image's scripts, which expect its tools instead of BusyBox's.
    native() { env PATH="$IMAGE_PATH" "$@"; }

    # await WHAT COMMAND...: repeats the command for half an hour.
    await() {
      local what="$1" end=$(($(date +%s) + 1800)) said=''
      shift
      until "$@" >"$tmp/await.$$" 2>&1; do
        [ "$(date +%s)" -lt "$end" ] || fail "gave up waiting for $what: $(tail -n 1 "$tmp/await.$$")"
        [ -n "$said" ] || say "waiting for $what"
        said=yes
        sleep 3
      done
      rm -f "$tmp/await.$$"
    }

    # start_server COMMAND...: runs a server on restored data, in the background.
    start_server() {
      env PATH="$IMAGE_PATH" "$@" >"$staging/server.log" 2>&1 &
      server=$!
    }

    # await_server COMMAND...: until it succeeds. A large recovery takes hours, so only the server's exit ends the wait.
    await_server() {
      until "$@" >/dev/null 2>&1; do
        kill -0 "$server" 2>/dev/null ||
          fail "the server does not start on the restored data: $(server_errors <"$staging/server.log")"
        sleep 1
      done
    }

    stop_server() {
      kill -KILL "$server"
      wait "$server" 2>/dev/null || true
    }

    # ---- what a system replaces

    server_errors() { tail -n 5; }
    # Succeeds when the servers can be backed up.
    is_ready() { :; }
    # Fails unless the system can use the pod's workload identity.
    check_identity() { :; }
    # Clusters of the same name in different Kubernetes clusters must not expire each other's backups. The CA bundle outlives a
    # namespace, and the ServiceAccount outlives a change of that bundle, which on OpenShift also has the ingress certificate.
    current_history() {
      local known=''
      [ -z "$account" ] || known=$(tags_of "backup,account=$account" | sed -n '$s/.*history=\([^,]*\).*/\1/p') || exit
      if [ -n "$known" ]; then echo "$known"; else printf %s "${KUBERNETES_CA-}" | sha256sum | cut -c1-8; fi
    }
    # Fails if the image cannot read the chosen backup.
    check_version() { :; }
    # take DIRECTORY: sets $size, and perhaps $ref. It may set $more_tags, with a comma before each.
    take() { :; }
    # unpack DIRECTORY TARGET: turns the chosen backup into a member's data.
    unpack() { :; }
    # check TARGET: fails unless a server can use the data.
    check() { :; }
    test_backup() {
      unpack "$staging/backup" "$staging/data"
      check "$staging/data"
    }
    has_data() { [ -e "$data" ]; }
    install_data() { mv -T "$1" "$data"; }
    # Prints the refs of the current history that have data, and deletes that of some.
    stored_refs() { tags_of "history=$history" | tr ',' '\n' | sed -n 's/^ref=//p' | sort -u; }
    discard() { for unused_ref; do forget "history=$history,ref=$unused_ref"; done; }
    after_expiry() { :; }
    # These get the lines of backups_of. They choose the backup for a restore to the end, print the refs that must not expire, and add
    # to the list.
    choose_base() { :; }
    verified_refs() { :; }
    list_details() { :; }

    # state_of HOST: prints "empty", "data" or nothing. $server_port is open while a server runs, also without a quorum.
    state_of() {
      if printf 'GET /state HTTP/1.0\r\n\r\n' | timeout 3 nc "$1" 24680 | grep -E "^empty ${1%%.*}( |\$)" >/dev/null; then
        echo empty
      elif nc -z -w 3 "$1" "$server_port"; then
        echo data
      fi
    }

    a_peer_has_data() {
      local host
      for host in $members; do
        [ "${host%%.*}" = "$POD_NAME" ] || [ "$(state_of "$host" 2>/dev/null)" != data ] || return 0
      done
      return 1
    }

    # The data appears in one rename, so a killed restore starts over.
    restore_member() {
      # The kubelet updates the settings of a pod, but not its mounts.
      (source_settings && [ -e "$passphrase_file" ]) ||
        fail "this pod is older than .$restore_option: delete all pods of the stack, and the new ones restore the backup"
      restores_here || { join_only && return; }
      open_source
      unpack "$staging/backup" "$staging/data"
      sync
      install_data "$staging/data"
      say "the backup of $time is restored"
    }

    # The first member restores when all others have answered that they are empty, and they replicate from it. Until then, their
    # bootstrap gates keep them from starting.
    restores_here() {
      local first="${members%% *}" host unknown said=''
      [ "${first%%.*}" = "$POD_NAME" ] || return 1
      while :; do
        unknown=''
        for host in ${members#"$first"}; do
          case $(state_of "$host" 2>/dev/null) in
            data) return 1 ;;
            empty) ;;
            *) unknown="$unknown ${host%%.*}" ;;
          esac
        done
        [ -n "$unknown" ] || return 0
        [ "$unknown" = "$said" ] || say "waiting for$unknown to answer whether they have data"
        said=$unknown
        sleep 2
      done
    }

    # ---- commands

    command_backup() {
      use store
      create_or_await_catalog
      await 'the servers' is_ready
      history=$(current_history)
      local existing=''
      [ "${1-}" != first ] || existing=$(backups_of "$history")
      if [ -n "$existing" ]; then
        say 'the cluster already has a backup'
        return
      fi
      ref=$(date -u +%Y%m%d-%H%M%S)
      local files="${dump:-$tmp}/backup-$ref"
      mkdir "$files"
      more_tags=''
      take "$files"
      echo "$ref $size $more_tags" | grep -qxE '[0-9FD_-]+ [0-9]+ (,.*)?' || fail "the servers have not reported the backup's name and size"
      echo "$ref" >"$files/ref"
      # The time is rounded up, so that a backup never has data from after its time.
      sleep 1
      time=$(now)
      local tags="backup,format=$format,system=$system,time=$time,history=$history,ref=$ref,size=$size,version=$version"
      # apply names its Job so, and Kubernetes may cut the name.
      if hostname | grep -E -e '-before-c[hange-]*[a-z0-9]{5}$' >/dev/null; then tags=$tags,until=$(end_of_hold); fi
      hold_older_version
      upload "$files" "$system" "$tags${account:+,account=$account}$more_tags"
      rm -r "$files"
      say "the backup of $time is complete: $size bytes"
    }

    # fetch_backup [FILE]: leaves the chosen backup's files, or only one, in $staging/backup.
    # shellcheck disable=SC2120
    fetch_backup() {
      staging=$volume/restoring
      rm -rf "$staging"
      mkdir -p "$staging"
      download "backup,history=$history,ref=$ref" "$staging/backup" "$@"
    }

    choose_source() {
      local all
      use source
      open_catalog
      choose "$wanted_time" "$wanted_history"
      if [ -z "$wanted_time" ]; then
        all=$(backups_of "$history")
        choose_base "$all"
      fi
      check_version
    }

    # shellcheck disable=SC2120
    open_source() {
      choose_source
      say "restoring the backup of $time from $location"
      [ "${last_test%@*}" != failed ] || say "warning: this backup failed its restore test at ${last_test#*@}"
      fetch_backup "$@"
    }

    command_test() {
      use store
      open_catalog
      await 'the servers' is_ready
      history=$(current_history)
      choose '' "$history"
      check_version
      say "testing the backup of $time"
      # Not "if": the shell would ignore errors in all functions below it.
      set +e
      (
        set -e
        fetch_backup
        test_backup
      ) 2>&1 | tee "$tmp/test.log" >&2
      local status=$?
      set -e
      rm -rf "$volume/restoring"
      if [ "$status" != 0 ]; then
        mark "$ref" "test=failed@$(now)"
        fail "the backup of $time failed its restore test: $(tail -n 1 "$tmp/test.log" | sed 's/^error: //')"
      fi
      mark "$ref" "test=passed@$(now)"
      say "the backup of $time passed its restore test"
      expire
    }

    list_catalog() {
      local all=''
      echo "location $location $restore_option"
      [ -z "$has_catalog" ] || all=$(backups_of '')
      [ -n "$all" ] || return 0
      echo "$all" | sed 's/^/backup /'
      list_details "$all"
    }

    command_list() {
      use store
      open_catalog optional
      list_catalog
    }

    # Lists the source of the restore, and names the backup that it would start from. It changes nothing.
    command_preview() {
      choose_source
      echo "chosen $time $history"
      list_catalog
    }

    # The others may lose their data before this member has copied it. The file then keeps its bootstrap gate from starting a new cluster.
    join_only() {
      : >"$only_joins"
      say 'this member gets its data from the others: nothing is restored'
    }

    # Fails unless the store is known to have no backup of this stack. The kubelet repeats the check, with the current settings.
    check_no_backups() {
      local all=''
      say 'this volume is empty, and no other member answers with data: looking for backups'
      (store_settings && [ -e "$passphrase_file" ] && [ -e "${key_file:-/}" ] && [ -e "$ca_file" ] ||
        fail "the Secret $secret or the store's CA lacks a key: run statefulstack requirements") || exit
      use store
      open_catalog optional
      [ -z "$has_catalog" ] || all=$(backups_of '')
      [ -z "$all" ] || fail "this stack would start empty, but $location has its backups, up to $(echo "$all" | sed -n '$s/ .*//p')." \
        "If a member with data is down, start it. Otherwise, add the .$restore_option call that statefulstack backups prints," \
        'or .startsEmpty() to start without that data'
    }

    # Runs before each start of a member. One that has data never asks the store.
    command_restore() {
      rm -f "$only_joins"
      if has_data; then
        say 'this member has data: nothing is restored'
      elif [ -n "$has_source" ]; then
        restore_member
      elif [ -n "$starts_empty" ]; then
        say 'this stack may start empty'
      elif a_peer_has_data; then
        join_only
      else
        check_no_backups
      fi
      rm -rf "$volume/restoring"
    }

    . "$here/catalog.sh"
    . "$here/expiry.sh"
    . "$here/progress.sh"
    . "$here/agent.sh"
    . "$here/settings.sh"
    . "$here/system.sh"
    account=''
    [ ! -e /etc/statefulstack/account/token ] || account=$(account_in /etc/statefulstack/account/token)
    # The first process of a container gets no signal that it does not handle, and a shell handles none while a command runs.
    trap 'exit 143' TERM INT
    case $1 in backup | test) report_progress & ;; esac
    name=command_$1
    shift
    "$name" "$@" &
    wait $!
  catalog.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # The catalog is a restic repository. Each complete backup is a snapshot with the tag "backup", whose other tags describe it.
    # Exit codes: restic/restic doc/075_scripting.rst.
    format=1

    # use store|source: selects where this stack backs up to, or what it restores from. The file of each kind of store defines:
    #   connect_restic      sets $repositories, the URL that has restic's repositories, and exports the credentials
    #   connect_pgbackrest  exports pgBackRest's options for this kind
    #   check_bucket        fails if "init" could create a missing bucket
    #   $no_bucket_error and $denied_error, which match restic's messages, $no_bucket_fix, and optionally $identity_hint
    use() {
      "$1_settings"
      used=$1 location=$root$bucket/$path identity_hint=''
      . "$here/$kind.sh"
      [ -n "$key_file" ] || check_identity
      connect_restic
      export RESTIC_REPOSITORY="$repositories/catalog" RESTIC_PASSWORD_FILE="$passphrase_file" RESTIC_CACERT="$ca_file"
    }

    # A cache could outgrow its volume, and the kubelet would then evict the server.
    # restic starts a worker with its own buffers for each core of the Kubernetes node.
    catalog() { bounded 0 env GOGC=30 GOMAXPROCS=2 restic --no-cache --quiet "$@"; }

    # A killed run leaves its lock, which "unlock" removes once it is 30 minutes old.
    locked() {
      local status
      while :; do
        status=0
        catalog --retry-lock=30s "$@" 2>"$tmp/restic.$$" || status=$?
        [ "$status" = 11 ] || break
        say 'waiting for the lock of the catalog'
        catalog unlock 2>"$tmp/restic.$$" || fail "cannot unlock $location: $(tail -n 1 "$tmp/restic.$$")"
      done
      [ "$status" = 0 ] || check_memory "$tmp/restic.$$"
      [ "$status" = 0 ] || fail "restic $1 failed in $location: $(tail -n 3 "$tmp/restic.$$")"
    }

    # explain MESSAGE: fails with the cause of restic's error.
    explain() {
      if echo "$1" | grep -E "$no_bucket_error" >/dev/null; then
        misconfigured "$no_bucket_fix"
      elif echo "$1" | grep -F x509: >/dev/null; then
        misconfigured "the certificate of $endpoint is not trusted: name its CA with .ca(secret, key). $(echo "$1" | head -n 1)"
      elif echo "$1" | grep -E "$denied_error" >/dev/null; then
        [ -n "$key_file" ] || misconfigured "$endpoint denies access to $location: check the permissions of the workload identity$identity_hint"
        misconfigured "$endpoint denies access to $location: check the keys in the Secret $secret, and their permissions"
      fi
      fail "cannot reach $location at $endpoint: $(echo "${1:-no answer in 45 seconds}" | head -n 1)"
    }

    # open_catalog [create|optional]
    open_catalog() {
      local status=0 said
      has_catalog=yes
      # Without a region, restic asks S3 for the bucket's, and so learns whether it exists: "init" would create a misspelt one.
      said=$(env -u AWS_DEFAULT_REGION GOMAXPROCS=2 timeout 45 restic --no-cache --no-lock cat config 2>&1 >/dev/null) || status=$?
      case $status in
        0) ;;
        10)
          ! echo "$said" | grep -E "$no_bucket_error" >/dev/null || explain "$said"
          check_bucket
          case ${1-} in
            create) said=$(catalog init 2>&1) || explain "$said" ;;
            optional) has_catalog='' ;;
            *) fail "there is no backup in $location: check the URL, the namespace and the name" ;;
          esac
          ;;
        12) misconfigured "the passphrase in the Secret $secret does not decrypt $location: put in the one that these backups were taken with" ;;
        *) explain "$said" ;;
      esac
    }

    # Opens the stack's catalog for a backup. "restic init" takes no lock, and two at once can leave a repository that never opens. So
    # only the first backup's Job creates the catalog, and the other Jobs wait for it. Each change of the store has its own such Job,
    # but all of them read this ConfigMap.
    create_or_await_catalog() {
      if [ -n "${CREATES_CATALOG-}" ]; then
        [ "$CREATES_CATALOG" = "$store_digest" ] || fail 'this Job is for other settings of the store: apply all manifests'
        open_catalog create
        return
      fi
      local end=$(($(date +%s) + 600)) is_waiting=''
      while open_catalog optional; [ -z "$has_catalog" ]; do
        [ "$(date +%s)" -lt "$end" ] ||
          fail "$location has no catalog, which only the stack's first-backup Job creates: delete that Job, and apply the manifests again"
        [ -n "$is_waiting" ] || say 'waiting for the first-backup Job to create the catalog'
        is_waiting=yes
        sleep 5
      done
    }

    # upload DIRECTORY HOST TAGS. restic compares with the last snapshot of the same host.
    upload() { (cd "$1" && locked backup --host "$2" --group-by host --ignore-ctime --tag "$3" .); }

    # download TAGS DIRECTORY [FILE]. restic verifies the checksum of all that it reads.
    download() {
      catalog --no-lock restore latest --tag "$1" --target "$2" --exclude-xattr '*' ${3:+--include "/$3"} >/dev/null 2>"$tmp/restic.$$" ||
        fail "cannot read the backup from $location: $(head -n 2 "$tmp/restic.$$")"
    }

    forget() { locked forget --tag "$1" --unsafe-allow-remove-all >/dev/null; }

    # tags_of TAGS: a line for each snapshot that has them, with all its tags.
    tags_of() {
      local json
      json=$(catalog --no-lock snapshots --json --tag "$1" 2>"$tmp/snapshots.$$") || fail "cannot list $location: $(tail -n 1 "$tmp/snapshots.$$")"
      # restic only warns about a snapshot that it cannot read, and its data would then look unused.
      ! grep -E 'Ignoring|could not load' "$tmp/snapshots.$$" >"$tmp/unread.$$" ||
        fail "a backup in $location cannot be read, so run restic check: $(head -n 1 "$tmp/unread.$$")"
      echo "$json" | { grep -o '"tags":\[[^]]*' || true; } | sed 's/^"tags":\[//; s/"//g'
    }

    # backups_of HISTORY: prints TIME HISTORY REF SIZE TEST KEPT SYSTEM FORMAT UNTIL VERSION ORIGIN DAMAGE SAMPLE, the oldest first. An
    # empty history means all.
    backups_of() {
      tags_of "backup${1:+,history=$1}" | awk -F, '{
          split("", tag); tag["test"] = "none"; tag["kept"] = "no"; tag["until"] = "-"; tag["version"] = "-"; tag["origin"] = "-"
          tag["damage"] = "-"; tag["sample"] = "-"
          for (i = 1; i <= NF; i++) { at = index($i, "="); tag[substr($i, 1, at - 1)] = substr($i, at + 1) }
          if (!seen[tag["history"], tag["ref"]]++)
            print tag["time"], tag["history"], tag["ref"], tag["size"], tag["test"], tag["kept"], tag["system"], tag["format"],
              tag["until"], tag["version"], tag["origin"], tag["damage"], tag["sample"]
        }' | sort
    }

    # mark REF KEY=VALUE: replaces a tag of a backup.
    mark() {
      local filter="backup,history=$history,ref=$1" others
      others=$(tags_of "$filter" | sed -n 1p | tr ',' '\n' | grep -v "^${2%%=*}=" | tr '\n' ',')
      locked tag --tag "$filter" --set "$others$2" >/dev/null
    }

    # choose TIME HISTORY: sets $time, $history, $ref, $last_test and $its_format to the newest backup up to that time. Both may be empty.
    choose() {
      local all chosen rivals its_system limit="${1:-9999}"
      # A later backup would change the choice, and members could restore different ones.
      [ -z "$1" ] || [ "$(printf '%s\n' "$1" "$(now)" | sort | sed -n 1p)" = "$1" ] || fail "$1 is in the future; the time is in UTC"
      all=$(backups_of "$2")
      [ -n "$all" ] || fail "there is no backup${2:+ of the history $2} in $location: run statefulstack backups"
      chosen=$(echo "$all" | awk -v limit="$limit" '$1 "" <= limit ""' | tail -n 1)
      [ -n "$chosen" ] || fail "$location has no backup from before $1; the oldest is of ${all%% *}"
      read -r time history ref _ last_test _ its_system its_format _ <<END
    $chosen
    END
      [ "$its_system" = "$system" ] || fail "$location has backups of $its_system, and this is $system"
      [ "$its_format" -le "$format" ] || fail "the backup of $time has the format $its_format: upgrade statefulstack"
      # Two clusters wrote here in the same period.
      rivals=$(echo "$all" | awk -v limit="$limit" -v own="$history" '
        { if (!($2 in first)) first[$2] = $1; last[$2] = $1 }
        END { for (name in first) if (name "" != own "" && first[name] "" <= limit "" && last[name] > first[own]) printf " %s", name }')
      [ -z "$rivals" ] || fail "several clusters have backups of that time in $location: add .history(name) with one of $history$rivals"
    }
  expiry.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # Which backups stay, and the deletion of the others.

    days_from_now() { date -u -d "@$(($(date +%s) + $1 * 24 * 3600))" +%Y-%m-%dT%H:%M:%SZ; }

    # A backup from before a risky change does not expire until then.
    end_of_hold() { days_from_now 14; }

    # Holds the last backup of another version of the servers, or of an unknown one: Argo CD and Flux take none before an upgrade.
    hold_older_version() {
      local last
      last=$(backups_of "$history" | awk -v version="$version" '{ ref = $3; differs = $10 "" != version "" } END { if (differs) print ref }')
      [ -z "$last" ] || mark "$last" "until=$(end_of_hold)"
    }

    # Runs after $ref has passed its test, and deletes only older backups. The last backup before the data halved stays for good, so
    # that a cluster which lost its data cannot push out the backups that have it. A time within $keep_days needs the backup before it.
    expire() {
      local all action old verified
      all=$(backups_of "$history")
      verified=$(verified_refs "$all" | xargs)
      echo "$all" | awk -v keep="$keep" -v since="$(days_from_now "-$keep_days")" -v tested="$time" -v now="$(now)" -v verified=" $verified " '
        { time[NR] = $1; ref[NR] = $3; size[NR] = $4; kept[NR] = $6; held[NR] = ($9 != "-" && $9 > now) || index(verified, " " $3 " ") }
        END {
          for (i = 1; i <= NR - keep; i++) {
            if (time[i] >= tested || kept[i] != "no" || time[i + 1] > since) continue
            if (size[i + 1] * 2 < size[i] + 0) print "keep", ref[i], time[i]
            else if (!held[i]) print "expire", ref[i], time[i]
          }
        }' >"$tmp/expiry"
      while read -r action old at; do
        if [ "$action" = keep ]; then
          say "the data has halved after the backup of $at, which therefore never expires"
          mark "$old" kept=yes
        else
          say "the backup of $at expires"
          forget "backup,history=$history,ref=$old"
        fi </dev/null
      done <"$tmp/expiry"
      delete_unused
    }

    # This also removes what unfinished backups have left. The ref BASE_NAME is a differential backup, which needs the data of BASE.
    delete_unused() {
      local needed unused
      needed=$(backups_of "$history" | cut -d' ' -f3 | sed 'p; s/_.*//')
      echo "$needed" | grep -xF "$ref" >/dev/null || fail 'the tested backup is not in the catalog, so no data is deleted'
      unused=$(stored_refs)
      unused=$(echo "$unused" | awk -v tested="$ref" '$1 "" < tested ""' | { grep -vxF "$needed" || true; } | sort -r)
      # shellcheck disable=SC2086
      [ -z "$unused" ] || discard $unused
      after_expiry
      locked prune >/dev/null
    }
  progress.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # A Job logs how much it has copied. The commands show the last such line, and wait for as long as it changes.

    sum() { awk '{ total += $1 } END { printf "%.0f\n", total }'; }

    # Prints the bytes that the running restic and pgBackRest processes of this container have read.
    read_by_tools() {
      local pid
      for pid in $(pidof restic pgbackrest); do sed -n 's/^rchar: //p' "/proc/$pid/io" 2>/dev/null || true; done | sum
    }

    # note_progress NAME BYTES: for what a member copies.
    note_progress() { echo "$2" >"$tmp/copied.new.$1" && mv "$tmp/copied.new.$1" "$tmp/copied-$1"; }

    report_progress() {
      local copied dumped line said=''
      set +e
      while sleep 5 && kill -0 $$ 2>/dev/null; do
        copied=$(($({ read_by_tools && cat "$tmp"/copied-* 2>/dev/null; } | sum) >> 20))
        dumped=$(($(du -sk "${dump:-$tmp}"/backup-* 2>/dev/null | sum) >> 10))
        if [ "$copied" -gt 0 ]; then line="$copied MiB copied"; elif [ "$dumped" -gt 0 ]; then line="$dumped MiB dumped"; else continue; fi
        [ "$line" = "$said" ] || say "progress: $line"
        said=$line
      done
    }
  restore.sh: |
    # Restores this node's part of a backup. Without a restore, it fails if the ring would start empty beside its backups.
    # The gate's file "waiting" lets the probes pass meanwhile.
    if [ ! -e /var/lib/cassandra/data/system ]; then
      mkdir -p /var/lib/cassandra/bootstrap-gate
      touch /var/lib/cassandra/bootstrap-gate/waiting
      trap 'exit 143' TERM
      /opt/statefulstack/backup/shell/busybox sh /etc/statefulstack/backup/backup.sh restore &
      wait $!
      trap - TERM
      rm /var/lib/cassandra/bootstrap-gate/waiting
      rmdir /var/lib/cassandra/bootstrap-gate 2>/dev/null || true
    fi
    if [ -e /var/lib/cassandra/restored-tokens ]; then
      export JVM_EXTRA_OPTS
      printf -v JVM_EXTRA_OPTS %s "${JVM_EXTRA_OPTS-} -Dcassandra.auto_bootstrap=false -Dcassandra.initial_token=$(cat /var/lib/cassandra/restored-tokens)"
    fi
  s3.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # Amazon S3, and the stores that have its API. catalog.sh describes what a store defines.
    no_bucket_error='bucket does not exist' denied_error='Access Denied|[Aa]ccess [Kk]ey|signature'
    no_bucket_fix="there is no bucket $bucket at $endpoint: create it, or correct the URL of Backup.toS3"

    is_amazon() { echo "$endpoint" | grep -E '\.amazonaws\.com(\.cn)?(:[0-9]+)?$' >/dev/null; }

    connect_restic() {
      repositories=s3:$endpoint/$bucket/$path
      export AWS_DEFAULT_REGION="$region"
      if [ -n "$key_file" ]; then
        AWS_ACCESS_KEY_ID=$(cat "$key_file")
        AWS_SECRET_ACCESS_KEY=$(cat "$secret_key_file")
        export AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
      else
        unset AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
        # Without one, the clients would take the role of the Kubernetes node.
        [ -n "${AWS_WEB_IDENTITY_TOKEN_FILE-}${AWS_CONTAINER_CREDENTIALS_FULL_URI-}" ] ||
          fail 'the pod has no workload identity: bind a role to the ServiceAccount of .serviceAccount(name), and restart the pod'
        # It selects the regional STS endpoint. Opt-in regions reject the tokens of the global one.
        ! is_amazon || export AWS_REGION="${AWS_REGION:-$region}"
      fi
    }

    connect_pgbackrest() {
      export PGBACKREST_REPO1_S3_ENDPOINT="${endpoint#https://}" PGBACKREST_REPO1_S3_BUCKET="$bucket"
      export PGBACKREST_REPO1_S3_REGION="$region" PGBACKREST_REPO1_S3_URI_STYLE="$uri_style"
      if [ -n "$key_file" ]; then
        export PGBACKREST_REPO1_S3_KEY="$AWS_ACCESS_KEY_ID" PGBACKREST_REPO1_S3_KEY_SECRET="$AWS_SECRET_ACCESS_KEY"
      elif [ -n "${AWS_WEB_IDENTITY_TOKEN_FILE-}" ]; then
        export PGBACKREST_REPO1_S3_KEY_TYPE=web-id
        # The option is new in 2.59.
        if [ -n "${AWS_REGION-}" ] && pgbackrest help backup repo-s3-sts-host >/dev/null 2>&1; then
          export PGBACKREST_REPO1_S3_STS_HOST="sts.$AWS_REGION.amazonaws.com"
          [ "${AWS_REGION#cn-}" = "$AWS_REGION" ] || PGBACKREST_REPO1_S3_STS_HOST=$PGBACKREST_REPO1_S3_STS_HOST.cn
        fi
      else
        export PGBACKREST_REPO1_S3_KEY_TYPE=pod-id
      fi
    }

    # restic reads the region from Amazon's host names, and then takes a missing bucket for a missing catalog. A request without a
    # signature tells them apart: a private bucket denies it. restic's REST backend sends one, and verifies the certificate.
    check_bucket() {
      local status=0 said url="$endpoint/$bucket"
      is_amazon || return 0
      [ "$uri_style" = path ] || url=${endpoint%%//*}//$bucket.${endpoint#*//}
      said=$(RESTIC_REPOSITORY="rest:$url/$path/catalog/" timeout 45 restic --no-cache --no-lock cat config 2>&1 >/dev/null) || status=$?
      case $status:$said in
        10:*) misconfigured "$no_bucket_fix" ;;
        *'HTTP response (4'*) ;;
        *) fail "cannot tell whether the bucket $bucket exists, because $url does not answer: $(echo "$said" | head -n 1)" ;;
      esac
    }
  sample.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # The restore test of a backup with parts, which may be too large for one run. The system defines test_part NAME, and $part_plural.
    # A snapshot with the tag "verified" has the line PART REF for each part: the last backup in which it has passed, or a dash.

    last_verified() {
      local found
      found=$(tags_of "verified,history=$1")
      [ -z "$found" ] || catalog --no-lock dump --tag "verified,history=$1" latest /verified 2>"$tmp/restic.$$" ||
        fail "cannot read from $location what has been tested: $(tail -n 1 "$tmp/restic.$$")"
    }

    # test_sample FILE: tests the parts that it lists, the longest untested first. It starts none after $test_seconds, except the first.
    test_sample() {
      local end=$(($(date +%s) + test_seconds)) part count=0
      last_verified "$history" >"$tmp/former"
      awk -v former="$tmp/former" 'FILENAME == former { ref[$1] = $2; next } $1 != "" { print ($1 in ref ? ref[$1] : "-"), $1 }' \
        "$tmp/former" "$1" | sort >"$tmp/order"
      while read -r _ part; do
        [ "$count" = 0 ] || [ "$(date +%s)" -lt "$end" ] || break
        test_part "$part" </dev/null
        count=$((count + 1))
        say "progress: $count of $(wc -l <"$tmp/order") $part_plural tested"
      done <"$tmp/order"
      mkdir -p "$tmp/sample"
      awk -v count="$count" -v ref="$ref" '{ print $2, (NR <= count ? ref : $1) }' "$tmp/order" >"$tmp/sample/verified"
      upload "$tmp/sample" verified "verified,history=$history"
      locked forget --tag "verified,history=$history" --group-by '' --keep-last 1 >/dev/null
      mark "$ref" "sample=$(awk -v ref="$ref" '$2 == ref { passed++ } END { print passed + 0 "/" NR }' "$tmp/sample/verified")"
    }

    # A part that has been in no sample may have passed in a test of a whole backup, which has no such tag.
    verified_refs() {
      cut -d' ' -f2 "$tmp/sample/verified" | sort -u
      ! grep -q ' -$' "$tmp/sample/verified" || echo "$1" | awk '$5 ~ /^passed/ && $13 == "-" { ref = $3 } END { print ref }'
    }

    # Prints "verified HISTORY REF COUNT PLURAL EXAMPLES" for the parts that have last passed in each backup.
    list_details() {
      for history in $(echo "$1" | cut -d' ' -f2 | sort -u); do
        last_verified "$history" | awk -v history="$history" -v plural="$part_plural" '
          ++count[$2] <= 3 { names[$2] = names[$2] (count[$2] > 1 ? "," : "") $1 }
          END { for (ref in count) print "verified", history, ref, count[ref], plural, names[ref] }' | sort
      done
    }
  system.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # A backup has a part for each node: its SSTables and its tokens. Without the tokens, a restored ring starts and misses rows.
    volume=/var/lib/cassandra data=/var/lib/cassandra/data
    # DATACENTER.RACK.ORDINAL of each node.
    parts=$node_parts part_plural=nodes
    # Each part has a repository of its own, because restic keeps a repository's whole index in memory. Format 1 has them in the catalog.
    format=2
    . "$here/sample.sh"
    # Has the number of nodes, and exists until all of them have joined the restored ring.
    pending=$volume/restore-pending

    own_part() { echo "$CASSANDRA_DC.$CASSANDRA_RACK.${POD_NAME##*-}"; }
    # in_part PART COMMAND...
    in_part() (
      RESTIC_REPOSITORY=$repositories/parts/$1
      shift
      "$@"
    )
    nodes_in() { native nodetool status | grep -cE "^$1 "; }
    is_open() { timeout 3 bash -c ": <>/dev/tcp/$1/9042"; }

    is_ready() {
      local host
      for host in $members; do is_open "$host" || { echo "${host%%.*} accepts no clients" && return 1; }; done
    }

    # The keyspace "system" is left out: it has the node's identity and the addresses of its peers.
    agent_upload_part() {
      local out="$volume/backup-out" snapshot table
      tag=statefulstack-${1%--*}
      exec 9>"$tmp/upload.lock"
      flock 9
      use store
      [ "$(nodes_in '[UD][JLM]')" = 0 ] || fail 'a node is joining or leaving, so tokens and data would not match'
      in_part "$(own_part)" open_catalog create
      trap 'rm -rf "$volume/backup-out"; native nodetool clearsnapshot -t "$tag" >/dev/null 2>&1' EXIT
      rm -rf "$out"
      mkdir -p "$out/data"
      # The TTL frees the disk if this process is killed.
      native nodetool snapshot -t "$tag" --ttl 1d >&2
      native nodetool info -T | sed -n 's/^Token *: //p' | tr '\n' ',' | sed 's/,$//' >"$out/tokens"
      [ -s "$out/tokens" ] || fail 'the node has no tokens'
      for snapshot in "$data"/*/*/snapshots/"$tag"; do
        table=${snapshot#"$data"/}
        table=${table%/snapshots/*}
        [ "${table%/*}" != system ] || continue
        mkdir -p "$out/data/${table%/*}"
        cp -al "$snapshot" "$out/data/$table"
      done
      in_part "$(own_part)" upload "$out" "$(own_part)" "part=$(own_part),history=${1#*--},ref=${1%--*}"
      echo "$(own_part) $(find "$out" -type f -exec stat -c %s {} + | awk '{ size += $1 } END { printf "%.0f", size }')"
    }

    take() {
      local host uploads=''
      # Expiry finds the repositories by these tags, also after an unfinished backup, or the removal of a node.
      echo "$ref" >"$1/ref"
      upload "$1" nodes "history=$history,ref=$ref,node=$(echo "$parts" | sed 's/ /,node=/g')"
      for host in $members; do
        ask "$host" upload_part "$ref--$history" >"$tmp/${host%%.*}.part" 2>"$tmp/${host%%.*}.error" &
        uploads="$uploads $!:${host%%.*}"
      done
      for host in $uploads; do
        wait "${host%:*}" || fail "$(sed 's/^error: //' "$tmp/${host#*:}.error")"
      done
      cut -d' ' -f1 "$tmp"/*.part | sort >"$1/parts"
      size=$(awk '{ size += $2 } END { printf "%.0f", size }' "$tmp"/*.part)
      # The backup has the roles, and only this password can change them.
      [ ! -e /etc/statefulstack/admin-password ] || cp /etc/statefulstack/admin-password "$1/admin-password"
    }

    # discard_part REF...
    discard_part() {
      open_catalog optional
      # shellcheck disable=SC2046
      [ -z "$has_catalog" ] || locked forget $(printf " --tag history=$history,ref=%s" "$@") --unsafe-allow-remove-all >/dev/null
      # A run that was killed may have left this.
      [ -z "$has_catalog" ] || locked prune >/dev/null
    }

    discard() {
      local nodes part
      nodes=$(for unused_ref; do tags_of "history=$history,ref=$unused_ref"; done | tr , '\n' | sed -n 's/^node=//p' | sort -u)
      for part in $nodes; do in_part "$part" discard_part "$@"; done
      for unused_ref; do forget "history=$history,ref=$unused_ref"; done
    }

    # The directory "system" tells the start script that this is no new node.
    unpack_part() {
      if [ "$its_format" = 1 ]; then
        download "part=$1,history=$history,ref=$ref" "$2"
      else
        in_part "$1" download "part=$1,history=$history,ref=$ref" "$2"
      fi
      mkdir "$2/data/system"
    }

    unpack() {
      local theirs tokens
      theirs=$(xargs <"$1/parts")
      [ "$theirs" = "$(echo "$parts" | tr ' ' '\n' | sort | xargs)" ] ||
        fail "the backup needs the nodes $theirs (datacenter.rack.ordinal), and the stack has $parts"
      unpack_part "$(own_part)" "$2"
      tokens=$(tr ',' '\n' <"$2/tokens" | grep -c .)
      [ "$tokens" = "$CASSANDRA_NUM_TOKENS" ] || fail "the backup has $tokens tokens for each node: call .numTokens($tokens)"
    }

    install_data() {
      echo "$parts" | wc -w >"$pending"
      mv "$1/tokens" "$volume/restored-tokens"
      sync
      mv -T "$1/data" "$data"
    }

    has_data() { [ -n "$(ls -A "$data" 2>/dev/null)" ]; }

    tick() {
      if [ -e "$pending" ] && [ "$(nodes_in '[UD]N')" -ge "$(cat "$pending")" ]; then rm "$pending"; fi
    }

    agent_pending() {
      tick
      [ ! -e "$pending" ] || echo yes
    }

    a_peer_has_data() { [ -n "$BOOTSTRAP_GATE_PEER" ]; }

    # The bootstrap gate has run. If another node has data, this one restores only while that ring still lacks nodes.
    restores_here() {
      local answer
      a_peer_has_data || return 0
      until answer=$(ask "$BOOTSTRAP_GATE_PEER" pending); do sleep 5; done
      [ "$answer" = yes ]
    }

    server_errors() { grep -E 'ERROR|Exception' | head -n 3 || true; }

    # Each part starts alone on the loopback address, so it cannot meet the running ring.
    test_part() {
      local part="$1"
      find "$volume" -mindepth 1 -maxdepth 1 ! -name restoring ! -name lost+found -exec rm -rf {} +
      unpack_part "$part" "$staging/$part"
      mv -T "$staging/$part/data" "$data"
      start_server CASSANDRA_DC="${part%%.*}" CASSANDRA_RACK=test CASSANDRA_SEEDS=127.0.0.1 CASSANDRA_LISTEN_ADDRESS=127.0.0.1 \
        CASSANDRA_RPC_ADDRESS=127.0.0.1 CASSANDRA_NUM_TOKENS="$(tr ',' '\n' <"$staging/$part/tokens" | grep -c .)" \
        JVM_EXTRA_OPTS="$JVM_EXTRA_OPTS -Dcassandra.auto_bootstrap=false -Dcassandra.initial_token=$(cat "$staging/$part/tokens")" \
        docker-entrypoint.sh cassandra -f
      await_server is_open 127.0.0.1
      native nodetool verify --force >"$tmp/log" 2>&1 || fail "the SSTables of $part are damaged: $(head -n 2 "$tmp/log")"
      # The server starts without an SSTable that it cannot open.
      ! grep -iE '^(ERROR|WARN).*(corrupt|cannot read|missing).*(sstable|component)' "$staging/server.log" >"$tmp/log" || fail "$part: $(head -n 1 "$tmp/log")"
      stop_server
      say "the node $part starts, and its SSTables are intact"
    }

    test_backup() { test_sample "$staging/backup/parts"; }

    # cql PASSWORD-FILE: runs the statements of its standard input as admin.
    cql() {
      mkdir -p "$tmp/.cassandra"
      printf '[connection]\nssl = true\n[ssl]\ncertfile = /etc/statefulstack/ca/ca.crt\n' >"$tmp/.cassandra/cqlshrc"
      (umask 077 && printf '[PlainTextAuthProvider]\nusername = admin\npassword = %s\n' "$(cat "$1")" >"$tmp/.cassandra/credentials")
      native HOME="$tmp" cqlsh --connect-timeout=30 --request-timeout=60 "${members%% *}"
    }

    has_answered() {
      answer=$(echo 'SELECT now() FROM system.local;' | cql /etc/statefulstack/admin-password 2>&1) && answer=''
      case $answer in
        '' | *'are incorrect'*) ;;
        *) echo "$answer" && return 1 ;;
      esac
    }

    # Gives admin the password of this stack. The stack's reconcile Job then sets those of the logins.
    command_finish() {
      await 'all nodes' is_ready
      await Cassandra has_answered
      if [ -n "$answer" ]; then
        volume=$tmp
        open_source admin-password
        # After a backup without authentication, the reconcile Job creates the role.
        if [ -e "$staging/backup/admin-password" ]; then
          printf "ALTER ROLE admin WITH PASSWORD = '%s';\n" "$(sed "s/'/''/g" /etc/statefulstack/admin-password)" | cql "$staging/backup/admin-password"
        fi
      fi
      say 'the restore is complete'
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cassandra-backup-e3b0c44298
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: cassandra-backup
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production
data:
  settings.sh: |
    node_parts='dc1.rack1.0 dc1.rack1.1 dc1.rack1.2'
    system='cassandra'
    restore_option='restoredFrom'
    members='cassandra-0.cassandra-headless.production.svc.cluster.local cassandra-1.cassandra-headless.production.svc.cluster.local cassandra-2.cassandra-headless.production.svc.cluster.local'
    dump=''
    has_source='yes'
    agent_key_file='/etc/statefulstack/backup-store/passphrase/passphrase'
    keep='14'
    keep_days='0'
    is_differential=''
    test_seconds='14400'
    version='5.0'
    starts_empty=''
    store_digest='3d85fd573e4a'
    store_settings() {
      kind='s3'
      endpoint='https://s3.example.com'
      root='s3://'
      bucket='backups'
      path='eu1/production/cassandra'
      secret='s3-keys'
      passphrase_file='/etc/statefulstack/backup-store/passphrase/passphrase'
      ca_file='/etc/statefulstack/backup-store/ca/ca.crt'
      key_file='/etc/statefulstack/backup-store/access-key-id/access-key-id'
      secret_key_file='/etc/statefulstack/backup-store/secret-access-key/secret-access-key'
      region='us-east-1'
      uri_style='path'
    }
    wanted_time='2026-12-26T07:44:13Z'
    wanted_history=''
    source_settings() {
      kind='s3'
      endpoint='https://s3.example.com'
      root='s3://'
      bucket='backups'
      path='eu1/production/old'
      secret='s3-keys'
      passphrase_file='/etc/statefulstack/restore-source/passphrase/passphrase'
      ca_file='/etc/statefulstack/restore-source/ca/ca.crt'
      key_file='/etc/statefulstack/restore-source/access-key-id/access-key-id'
      secret_key_file='/etc/statefulstack/restore-source/secret-access-key/secret-access-key'
      region='us-east-1'
      uri_style='path'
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
      .backup(Backup.toS3("s3://backups/eu1", "s3-keys"))
      .backup(...ca("s3-ca", "ca.crt"))
      .backup(...endpoint("https://s3.example.com"))
      .restoredFrom(Backup.toS3("s3://backups/eu1", "s3-keys").of("production", "old"))
      .restoredFrom(...at("2026-12-26T07:44:13Z"))
      .restoredFrom(...ca("s3-ca", "ca.crt"))
      .restoredFrom(...endpoint("https://s3.example.com"))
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
  - name: backup-agent
    protocol: TCP
    port: 24681
    targetPort: 24681
    appProtocol: http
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
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production name=cassandra domain=cluster.local container=cassandra image=cassandra volume=data backup=s3://backups/eu1/production/cassandra endpoint=https://s3.example.com probe=busybox:1.37.0-musl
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
      - name: copy-backup-shell
        image: busybox:1.37.0-musl
        command:
        - cp
        - "-f"
        - /bin/busybox
        - /copy
        resources:
          limits:
            memory: 8Gi
          requests:
            cpu: "1"
            memory: 8Gi
        volumeMounts:
        - name: backup-shell
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: copy-backup-restic
        image: restic/restic:0.18.1
        command:
        - cp
        - "-f"
        - /usr/bin/restic
        - /copy
        resources:
          limits:
            memory: 8Gi
          requests:
            cpu: "1"
            memory: 8Gi
        volumeMounts:
        - name: backup-restic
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
          . /etc/statefulstack/backup/restore.sh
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
        - name: bootstrap-gate
          protocol: TCP
          containerPort: 24680
        - name: backup-agent
          protocol: TCP
          containerPort: 24681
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
            ephemeral-storage: 856Mi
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
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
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
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: backup-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/passphrase
        - name: backup-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/access-key-id
        - name: backup-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/secret-access-key
        - name: backup-ca
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/ca
        - name: restore-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/passphrase
        - name: restore-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/access-key-id
        - name: restore-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/secret-access-key
        - name: restore-ca
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/ca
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
      - name: backup-agent
        image: cassandra:5.0.9
        command:
        - /opt/statefulstack/backup/shell/busybox
        - sh
        - /etc/statefulstack/backup/backup.sh
        - agent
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
            memory: 768Mi
          requests:
            cpu: 10m
            memory: 768Mi
        volumeMounts:
        - name: data
          mountPath: /var/lib/cassandra
        - name: config
          mountPath: /etc/cassandra
        - name: logs
          mountPath: /var/log/cassandra
        - name: tmp
          mountPath: /tmp
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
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
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: backup-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/passphrase
        - name: backup-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/access-key-id
        - name: backup-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/secret-access-key
        - name: backup-ca
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/ca
        - name: restore-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/passphrase
        - name: restore-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/access-key-id
        - name: restore-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/secret-access-key
        - name: restore-ca
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/ca
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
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
      - name: backup-tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: backup-shell
        emptyDir:
          sizeLimit: 8Mi
      - name: backup-restic
        emptyDir:
          sizeLimit: 64Mi
      - name: logging
        configMap:
          name: cassandra-logging-3b05bd409a
      - name: scripts
        configMap:
          name: cassandra-scripts-7fc7022340
      - name: bootstrap-gate
        configMap:
          name: cassandra-gate
      - name: backup-scripts
        projected:
          sources:
          - configMap:
              name: cassandra-backup-e3b0c44298
          - configMap:
              name: cassandra-backup-programs
      - name: backup-passphrase
        secret:
          items:
          - key: passphrase
            path: passphrase
          secretName: s3-keys
      - name: backup-access-key-id
        secret:
          items:
          - key: access-key-id
            path: access-key-id
          secretName: s3-keys
      - name: backup-secret-access-key
        secret:
          items:
          - key: secret-access-key
            path: secret-access-key
          secretName: s3-keys
      - name: backup-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: s3-ca
      - name: restore-passphrase
        secret:
          items:
          - key: passphrase
            path: passphrase
          secretName: s3-keys
      - name: restore-access-key-id
        secret:
          items:
          - key: access-key-id
            path: access-key-id
          secretName: s3-keys
      - name: restore-secret-access-key
        secret:
          items:
          - key: secret-access-key
            path: secret-access-key
          secretName: s3-keys
      - name: restore-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: s3-ca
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
  name: cassandra-first-backup-2d78fc95
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production domain=cluster.local container=first-backup image=cassandra backup=s3://backups/eu1/production/cassandra endpoint=https://s3.example.com
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: cassandra
        app.kubernetes.io/name: cassandra-first-backup
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-config
        image: cassandra:5.0.9
        command:
        - cp
        - -Rf
        - /etc/cassandra/.
        - /copy
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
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
      - name: copy-backup-shell
        image: busybox:1.37.0-musl
        command:
        - cp
        - "-f"
        - /bin/busybox
        - /copy
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        volumeMounts:
        - name: backup-shell
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: copy-backup-restic
        image: restic/restic:0.18.1
        command:
        - cp
        - "-f"
        - /usr/bin/restic
        - /copy
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        volumeMounts:
        - name: backup-restic
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: first-backup
        image: cassandra:5.0.9
        command:
        - /opt/statefulstack/backup/shell/busybox
        - sh
        - /etc/statefulstack/backup/backup.sh
        args:
        - backup
        - first
        env:
        - name: CASSANDRA_ENDPOINT_SNITCH
          value: GossipingPropertyFileSnitch
        - name: MAX_HEAP_SIZE
          value: 4096M
        - name: HEAP_NEWSIZE
          value: 100M
        - name: MAX_DIRECT_MEMORY_SIZE
          value: 2048M
        - name: JVM_EXTRA_OPTS
          value: -XX:-HeapDumpOnOutOfMemoryError -Dcassandra.autorepair.enable=true -XX:-UseBASE64Intrinsics -Dcassandra.config.allow_system_properties=true -Dcassandra.settings.commitlog_sync=batch -Dcassandra.settings.commitlog_sync_period=0ms -Dcassandra.settings.native_transport_max_concurrent_connections=16384
        - name: KUBERNETES_CA
          valueFrom:
            configMapKeyRef:
              name: kube-root-ca.crt
              key: ca.crt
              optional: true
        - name: CREATES_CATALOG
          value: "3d85fd573e4a"
        - name: RESTORE_FROM
          value: production/old time=2026-12-26T07:44:13Z first-ordinal=0
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            ephemeral-storage: 856Mi
            memory: 512Mi
        volumeMounts:
        - name: config
          mountPath: /etc/cassandra
        - name: logs
          mountPath: /var/log/cassandra
        - name: tmp
          mountPath: /tmp
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: backup-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/passphrase
        - name: backup-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/access-key-id
        - name: backup-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/secret-access-key
        - name: backup-ca
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/ca
        - name: account
          readOnly: true
          mountPath: /etc/statefulstack/account
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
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
      - name: backup-tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: backup-shell
        emptyDir:
          sizeLimit: 8Mi
      - name: backup-restic
        emptyDir:
          sizeLimit: 64Mi
      - name: backup-scripts
        projected:
          sources:
          - configMap:
              name: cassandra-backup-e3b0c44298
          - configMap:
              name: cassandra-backup-programs
      - name: backup-passphrase
        secret:
          items:
          - key: passphrase
            path: passphrase
          secretName: s3-keys
      - name: backup-access-key-id
        secret:
          items:
          - key: access-key-id
            path: access-key-id
          secretName: s3-keys
      - name: backup-secret-access-key
        secret:
          items:
          - key: secret-access-key
            path: secret-access-key
          secretName: s3-keys
      - name: backup-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: s3-ca
      - name: account
        projected:
          sources:
          - serviceAccountToken:
              audience: statefulstack-backup-history
              path: token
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
  name: cassandra-backup
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production domain=cluster.local container=backup image=cassandra backup=s3://backups/eu1/production/cassandra endpoint=https://s3.example.com
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: cassandra
            app.kubernetes.io/name: cassandra-backup
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          initContainers:
          - name: copy-config
            image: cassandra:5.0.9
            command:
            - cp
            - -Rf
            - /etc/cassandra/.
            - /copy
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                memory: 512Mi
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
          - name: copy-backup-shell
            image: busybox:1.37.0-musl
            command:
            - cp
            - "-f"
            - /bin/busybox
            - /copy
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                memory: 512Mi
            volumeMounts:
            - name: backup-shell
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          - name: copy-backup-restic
            image: restic/restic:0.18.1
            command:
            - cp
            - "-f"
            - /usr/bin/restic
            - /copy
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                memory: 512Mi
            volumeMounts:
            - name: backup-restic
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          containers:
          - name: backup
            image: cassandra:5.0.9
            command:
            - /opt/statefulstack/backup/shell/busybox
            - sh
            - /etc/statefulstack/backup/backup.sh
            args:
            - backup
            env:
            - name: CASSANDRA_ENDPOINT_SNITCH
              value: GossipingPropertyFileSnitch
            - name: MAX_HEAP_SIZE
              value: 4096M
            - name: HEAP_NEWSIZE
              value: 100M
            - name: MAX_DIRECT_MEMORY_SIZE
              value: 2048M
            - name: JVM_EXTRA_OPTS
              value: -XX:-HeapDumpOnOutOfMemoryError -Dcassandra.autorepair.enable=true -XX:-UseBASE64Intrinsics -Dcassandra.config.allow_system_properties=true -Dcassandra.settings.commitlog_sync=batch -Dcassandra.settings.commitlog_sync_period=0ms -Dcassandra.settings.native_transport_max_concurrent_connections=16384
            - name: KUBERNETES_CA
              valueFrom:
                configMapKeyRef:
                  name: kube-root-ca.crt
                  key: ca.crt
                  optional: true
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                ephemeral-storage: 856Mi
                memory: 512Mi
            volumeMounts:
            - name: config
              mountPath: /etc/cassandra
            - name: logs
              mountPath: /var/log/cassandra
            - name: tmp
              mountPath: /tmp
            - name: backup-tmp
              mountPath: /opt/statefulstack/backup/tmp
            - name: backup-shell
              readOnly: true
              mountPath: /opt/statefulstack/backup/shell
            - name: backup-restic
              readOnly: true
              mountPath: /opt/statefulstack/backup/restic
            - name: backup-scripts
              readOnly: true
              mountPath: /etc/statefulstack/backup
            - name: backup-passphrase
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/passphrase
            - name: backup-access-key-id
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/access-key-id
            - name: backup-secret-access-key
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/secret-access-key
            - name: backup-ca
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/ca
            - name: account
              readOnly: true
              mountPath: /etc/statefulstack/account
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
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
          - name: backup-tmp
            emptyDir:
              sizeLimit: 256Mi
          - name: backup-shell
            emptyDir:
              sizeLimit: 8Mi
          - name: backup-restic
            emptyDir:
              sizeLimit: 64Mi
          - name: backup-scripts
            projected:
              sources:
              - configMap:
                  name: cassandra-backup-e3b0c44298
              - configMap:
                  name: cassandra-backup-programs
          - name: backup-passphrase
            secret:
              items:
              - key: passphrase
                path: passphrase
              secretName: s3-keys
          - name: backup-access-key-id
            secret:
              items:
              - key: access-key-id
                path: access-key-id
              secretName: s3-keys
          - name: backup-secret-access-key
            secret:
              items:
              - key: secret-access-key
                path: secret-access-key
              secretName: s3-keys
          - name: backup-ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: s3-ca
          - name: account
            projected:
              sources:
              - serviceAccountToken:
                  audience: statefulstack-backup-history
                  path: token
          securityContext:
            fsGroup: 999
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 999
            runAsNonRoot: true
            runAsUser: 999
            seccompProfile:
              type: RuntimeDefault
      activeDeadlineSeconds: 82800
  schedule: 50 2 * * *
  timeZone: Etc/UTC
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: cassandra-restore-test
  namespace: production
  labels:
    app.kubernetes.io/instance: cassandra
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: cassandra
  annotations:
    statefulstack.dev/description: format=1 stack=cassandra system=cassandra namespace=production domain=cluster.local container=restore-test image=cassandra backup=s3://backups/eu1/production/cassandra endpoint=https://s3.example.com
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: cassandra
            app.kubernetes.io/name: cassandra-restore-test
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          initContainers:
          - name: copy-config
            image: cassandra:5.0.9
            command:
            - cp
            - -Rf
            - /etc/cassandra/.
            - /copy
            resources:
              limits:
                memory: 8Gi
              requests:
                cpu: 100m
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
          - name: copy-backup-shell
            image: busybox:1.37.0-musl
            command:
            - cp
            - "-f"
            - /bin/busybox
            - /copy
            resources:
              limits:
                memory: 8Gi
              requests:
                cpu: 100m
                memory: 8Gi
            volumeMounts:
            - name: backup-shell
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          - name: copy-backup-restic
            image: restic/restic:0.18.1
            command:
            - cp
            - "-f"
            - /usr/bin/restic
            - /copy
            resources:
              limits:
                memory: 8Gi
              requests:
                cpu: 100m
                memory: 8Gi
            volumeMounts:
            - name: backup-restic
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          containers:
          - name: restore-test
            image: cassandra:5.0.9
            command:
            - /opt/statefulstack/backup/shell/busybox
            - sh
            - /etc/statefulstack/backup/backup.sh
            args:
            - test
            env:
            - name: CASSANDRA_ENDPOINT_SNITCH
              value: GossipingPropertyFileSnitch
            - name: MAX_HEAP_SIZE
              value: 4096M
            - name: HEAP_NEWSIZE
              value: 100M
            - name: MAX_DIRECT_MEMORY_SIZE
              value: 2048M
            - name: JVM_EXTRA_OPTS
              value: -XX:-HeapDumpOnOutOfMemoryError -Dcassandra.autorepair.enable=true -XX:-UseBASE64Intrinsics -Dcassandra.config.allow_system_properties=true -Dcassandra.settings.commitlog_sync=batch -Dcassandra.settings.commitlog_sync_period=0ms -Dcassandra.settings.native_transport_max_concurrent_connections=16384
            - name: KUBERNETES_CA
              valueFrom:
                configMapKeyRef:
                  name: kube-root-ca.crt
                  key: ca.crt
                  optional: true
            resources:
              limits:
                memory: 8Gi
              requests:
                cpu: 100m
                ephemeral-storage: 856Mi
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
            - name: backup-tmp
              mountPath: /opt/statefulstack/backup/tmp
            - name: backup-shell
              readOnly: true
              mountPath: /opt/statefulstack/backup/shell
            - name: backup-restic
              readOnly: true
              mountPath: /opt/statefulstack/backup/restic
            - name: backup-scripts
              readOnly: true
              mountPath: /etc/statefulstack/backup
            - name: backup-passphrase
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/passphrase
            - name: backup-access-key-id
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/access-key-id
            - name: backup-secret-access-key
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/secret-access-key
            - name: backup-ca
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/ca
            - name: account
              readOnly: true
              mountPath: /etc/statefulstack/account
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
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
          - name: backup-tmp
            emptyDir:
              sizeLimit: 256Mi
          - name: backup-shell
            emptyDir:
              sizeLimit: 8Mi
          - name: backup-restic
            emptyDir:
              sizeLimit: 64Mi
          - name: backup-scripts
            projected:
              sources:
              - configMap:
                  name: cassandra-backup-e3b0c44298
              - configMap:
                  name: cassandra-backup-programs
          - name: backup-passphrase
            secret:
              items:
              - key: passphrase
                path: passphrase
              secretName: s3-keys
          - name: backup-access-key-id
            secret:
              items:
              - key: access-key-id
                path: access-key-id
              secretName: s3-keys
          - name: backup-secret-access-key
            secret:
              items:
              - key: secret-access-key
                path: secret-access-key
              secretName: s3-keys
          - name: backup-ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: s3-ca
          - name: account
            projected:
              sources:
              - serviceAccountToken:
                  audience: statefulstack-backup-history
                  path: token
          - name: data
            ephemeral:
              volumeClaimTemplate:
                spec:
                  resources:
                    requests:
                      storage: 10Gi
                  accessModes:
                  - ReadWriteOnce
          securityContext:
            fsGroup: 999
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 999
            runAsNonRoot: true
            runAsUser: 999
            seccompProfile:
              type: RuntimeDefault
      ttlSecondsAfterFinished: 259200
      activeDeadlineSeconds: 82800
  schedule: 20 5 * * *
  successfulJobsHistoryLimit: 0
  timeZone: Etc/UTC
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
    - protocol: TCP
      port: 24681
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: cassandra
          app.kubernetes.io/name: cassandra
  - ports:
    - protocol: TCP
      port: 9042
    - protocol: TCP
      port: 24681
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: cassandra
          app.kubernetes.io/name: cassandra-first-backup
  - ports:
    - protocol: TCP
      port: 9042
    - protocol: TCP
      port: 24681
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: cassandra
          app.kubernetes.io/name: cassandra-backup
  - ports:
    - protocol: TCP
      port: 9042
    - protocol: TCP
      port: 24681
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: cassandra
          app.kubernetes.io/name: cassandra-restore-test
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
spec:
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - cassandra-first-backup
      - cassandra-backup
      - cassandra-restore-test
    matchLabels:
      app.kubernetes.io/instance: cassandra
  policyTypes:
  - Ingress
