apiVersion: v1
kind: ConfigMap
metadata:
  name: kafka-files-5f049b0571
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/base-name: kafka-files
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
        partitions=$(kafka-topics --bootstrap-server "$server" --command-config <(printf '%s\n' "$client") \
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
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/secure: "true"
data:
  gate.sh: |
    #!/usr/bin/env bash
    # The bootstrap gate: gate.sh SERVER... keeps members with empty volumes from forming a new cluster while a member has data.
    #
    # A member with data starts at once. An empty one answers "empty" on the gate port until its server has joined the cluster.
    # So a peer is empty (its gate answers), has data (no gate, and its server port is open), or is unknown.

    gate_port=24680 bind=''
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
        ((${#waits_for[@]} == 0 && answers == ${#members[@]} + ${#witnesses[@]}))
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
        say "this volume is empty; waiting for ${names// /, }; has data: ${with_data// /, }"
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
      'member kafka 0 1 .kafka-headless.production.svc.cluster.local'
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
        kafka-leader-election --bootstrap-server "$BOOTSTRAP_GATE_PEER:9097" --admin.config <(printf '%s\n' 'security.protocol=SSL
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
  name: kafka-reconcile
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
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
  declared: |
    topic orders.paid 1
  logins: |
    gone
    orders
  reconcile.sh: |
    # Creates and changes the topics, users, ACLs and quotas of the file "declared". It never deletes a topic.
    # Each call of a tool starts a JVM, so it lists each kind once, and calls a tool only for what differs.
    # The last message of the topic _statefulstack lists what it has set. It removes nothing else.
    set -fu
    export LC_ALL=C KAFKA_HEAP_OPTS=-Xmx256m KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1'
    servers="kafka-0.kafka-headless.production.svc.cluster.local:9097" ledger="_statefulstack" authorizer="true" client=/tmp/client.properties
    readonly AGAIN=75
    printf '%s\nmax.request.size=16777216\n' "$CLIENT_CONFIG" >$client

    # Sets $output. Arguments: the tool, its option for the client's properties, its other arguments.
    run() { output=$("kafka-${1}" --bootstrap-server "$servers" "$2" $client "${@:3}" 2>&1); }

    again() {
      echo "waiting for the brokers: ${output:0:600}"
      exit $AGAIN
    }

    list() { run "$1" --command-config "${@:2}" || again; }

    # Arguments: a description, the tool, its arguments. A change that Kafka rejects does not hold up the others.
    change() {
      if run "$2" --command-config "${@:3}"; then
        echo "$1"
      elif [[ $output =~ Invalid(Configuration|Topic|Request)Exception|PolicyViolation|IllegalArgument|ConfigException ]]; then
        echo "Kafka rejected: $1: ${output:0:600}" >&2
        failed=1
        return 1
      else
        again
      fi
    }

    # ---- what exists

    read_topics() {
      local line topic pair pairs key
      list topics --describe
      while IFS= read -r line; do
        [[ $line =~ ^Topic:\ ([^[:space:]]+).*PartitionCount:\ ([0-9]+).*ReplicationFactor:\ ([0-9]+).*Configs:\ ?([^[:space:]]*) ]] || continue
        topic=${BASH_REMATCH[1]} pairs=${BASH_REMATCH[4]} key=
        partitions[$topic]=${BASH_REMATCH[2]} factors[$topic]=${BASH_REMATCH[3]}
        # A comma separates the settings, and also the items of a value.
        for pair in ${pairs//,/ }; do
          if [[ $pair == *=* ]]; then
            key=${pair%%=*}
            actual["config|$topic|$key"]=${pair#*=}
          else
            actual["config|$topic|$key"]+=,$pair
          fi
        done
      done < <(grep '^Topic:' <<<"$output")
    }

    read_ledger() {
      local item items end
      [[ ${partitions[$ledger]:-} ]] || return 0
      list get-offsets --topic "$ledger"
      [[ $output =~ $ledger:0:([0-9]+) ]] || again
      end=${BASH_REMATCH[1]}
      ((end > 0)) || return 0
      run console-consumer --consumer.config --topic "$ledger" --partition 0 --offset $((end - 1)) --max-messages 1 --timeout-ms 60000
      [[ $output == *'Processed a total of 1 '* ]] || again
      read -ra items < <(grep '^managed ' <<<"$output")
      for item in "${items[@]}"; do
        [[ $item =~ ^[a-z]+(\|[A-Za-z0-9_.*][A-Za-z0-9_.-]*)+$ ]] && managed[$item]=1
      done
    }

    # The argument is users or clients. The answer for users includes their SCRAM credentials.
    read_entities() {
      local line name pairs pair
      list configs --describe --entity-type "$1"
      [[ $output != *'Error retrieving'* ]] || again
      while IFS= read -r line; do
        if [[ $line =~ ^SCRAM\ credential\ .*\ \'(.+)\'\ are\ .*SCRAM-SHA-512 ]]; then
          actual["user|${BASH_REMATCH[1]}"]=1
        elif [[ $line =~ ^Quota\ configs\ for\ (the\ default\ [a-z-]+|[a-z-]+\ \'([^\']+)\')\ are\ (.*) ]]; then
          name=${BASH_REMATCH[2]:-*} pairs=${BASH_REMATCH[3]}
          for pair in ${pairs//,/ }; do
            actual["quota|$1|$name|${pair%%=*}"]=$(printf %.0f "${pair#*=}")
          done
        fi
      done <<<"$output"
    }

    read_acls() {
      local line pattern='' resource=''
      list acls --list
      while IFS= read -r line; do
        if [[ $line =~ resourceType=([A-Z_]+),\ name=(.*),\ patternType=([A-Z]+) ]]; then
          resource="${BASH_REMATCH[1]}|${BASH_REMATCH[2]}" pattern=${BASH_REMATCH[3]}
        elif [[ $line =~ principal=User:([^,]+),\ host=\*,\ operation=([A-Z]+),\ permissionType=ALLOW ]]; then
          actual["acl|${BASH_REMATCH[1]}|$pattern|${BASH_REMATCH[2]}|$resource"]=1
        fi
      done <<<"$output"
    }

    # ---- what is declared

    # Arguments: a user, the file with its password. Kafka cannot compare a password, so the ledger has a keyed hash of it.
    want_user() {
      local hash
      if [[ ! -s $2 ]]; then
        echo "this Job has no password for the user $1; a newer Job creates it" >&2
        exit 1
      fi
      if [[ $(<"$2") == *[^[:print:]]* || $(wc -l <"$2") -gt 0 ]]; then
        echo "the password of the user $1 must be printable ASCII, without a line break at its end; change its Secret" >&2
        exit 1
      fi
      hash=$({ echo "$1" && cat "$2" && cat "/etc/statefulstack/members-tls/tls.key"; } | sha256sum)
      wanted["user|$1"]=1 wanted["password|$1|${hash:0:32}"]=$2
    }

    read_logins() {
      local login user type
      [[ ! -e "/etc/statefulstack/admin-password" ]] || want_user admin "/etc/statefulstack/admin-password"
      while read -r login; do
        user=$(cat "/etc/statefulstack/logins/$login/username" 2>/dev/null) || user=$login
        want_user "$user" "/etc/statefulstack/logins/$login/password"
        users[$login]=$user
        # During a rotation, a login has two users.
        if user=$(cat "/etc/statefulstack/logins/$login/spare-username" 2>/dev/null); then
          want_user "$user" "/etc/statefulstack/logins/$login/spare-password"
          users[$login]+=" $user"
        fi
      done <"/etc/statefulstack/desired-state/logins"
      [[ $authorizer == true ]] || return 0
      for login in "${!users[@]}"; do
        for user in ${users[$login]}; do
          for type in TOPIC GROUP TRANSACTIONAL_ID; do
            wanted["acl|$user|LITERAL|ALL|$type|$login"]=1 wanted["acl|$user|PREFIXED|ALL|$type|$login."]=1
          done
        done
      done
    }

    read_declared() {
      local kind a b c d name
      while read -r kind a b c d; do
        case $kind in
          topic) topics+=("$a") shapes[$a]="$b $c" ;;
          config) wanted["config|$a|$b"]=$c ;;
          grant) for name in ${users[$a]:-}; do wanted["acl|$name|LITERAL|$b|TOPIC|$c"]=1; done ;;
          quota)
            [[ $a == users && $b != '*' ]] && b=${users[$b]:-$b}
            for name in $b; do wanted["quota|$a|$name|$c"]=$d; done
            ;;
        esac
      done <<<"$declared"
    }

    # ---- changes

    # Sorts each difference into the call that resolves it: the items of one topic, quota entity or ACL operation go together.
    compare() {
      local item kind a b c d e value
      for item in "${!wanted[@]}"; do
        IFS='|' read -r kind a b c d e <<<"$item"
        value=${wanted[$item]}
        [[ $kind == password && ${managed[$item]:-} && ${actual["user|$a"]:-} ]] && continue
        # The description of a topic includes what it inherits from the brokers, so a new setting is always written.
        [[ ${actual[$item]:-} == "$value" && ($kind != config || ${managed[$item]:-}) ]] && continue
        case $kind in
          config) set_configs[$a]+=" $b=$value" ;;
          quota) set_quotas["$a $b"]+=,$c=$value ;;
          acl) add_acls["$a $b $c"]+=" ${ACL_OPTIONS[$d]} $e" ;;
          password) passwords[$a]=$value ;;
        esac
      done
      for item in "${!managed[@]}"; do
        [[ ! ${wanted[$item]:-} && ${actual[$item]:-} ]] || continue
        IFS='|' read -r kind a b c d e <<<"$item"
        case $kind in
          # A topic that is no longer declared keeps its settings: the default retention could delete its records.
          config) [[ ! ${shapes[$a]:-} ]] || unset_configs[$a]+=,$b ;;
          quota) unset_quotas["$a $b"]+=,$c ;;
          acl) remove_acls["$a $b $c"]+=" ${ACL_OPTIONS[$d]} $e" ;;
          user) removed_users+=("$a") ;;
        esac
      done
    }

    write_ledger() {
      local text
      text=$(printf '%s\n' "$@" | sort -u | tr '\n' ' ')
      [[ $text != "$(printf '%s\n' "${!managed[@]}" | sort -u | tr '\n' ' ')" ]] || return 0
      if [[ ! ${partitions[$ledger]:-} ]]; then
        change "created the topic $ledger" topics --create --topic "$ledger" --partitions 1 \
          --config cleanup.policy=delete --config retention.ms=-1 --config retention.bytes=-1 --config compression.type=producer || exit 1
        partitions[$ledger]=1
      fi
      run console-producer --producer.config --topic "$ledger" --sync --request-required-acks all --compression-codec gzip \
        <<<"managed $text" || again
      managed=()
      for text in "$@"; do managed[$text]=1; done
    }

    change_topic() {
      local had=${partitions[$1]:-} count factor pair options=() settings=''
      read -r count factor <<<"${shapes[$1]}"
      if [[ ! $had ]]; then
        [[ ! $factor ]] || options=(--replication-factor "$factor")
        for pair in ${set_configs[$1]:-}; do options+=(--config "$pair"); done
        change "created the topic $1" topics --create --topic "$1" --partitions "$count" "${options[@]}"
        return
      fi
      if ((had < count)); then
        # Here the tool takes a regular expression.
        change "raised the topic $1 to $count partitions" topics --alter --topic "${1//./[.]}" --partitions "$count"
      elif ((had > count)); then
        echo "the topic $1 keeps its $had partitions: Kafka cannot reduce them to $count"
      fi
      if [[ $factor && $factor != "${factors[$1]}" ]]; then
        echo "the topic $1 keeps its replication factor ${factors[$1]}: reassign its partitions to get $factor"
      fi
      for pair in ${set_configs[$1]:-}; do settings+=",${pair%%=*}=[${pair#*=}]"; done
      alter "changed the settings of the topic $1" "$settings" "${unset_configs[$1]:-}" --entity-type topics --entity-name "$1"
    }

    # Arguments: a description, what to set and what to delete with a comma before each item, the entity.
    alter() {
      local options=()
      [[ ! $2 ]] || options+=(--add-config "${2#,}")
      [[ ! $3 ]] || options+=(--delete-config "${3#,}")
      [[ ! $2$3 ]] || change "$1" configs --alter "${@:4}" "${options[@]}"
    }

    # The argument is the type and the name of an entity.
    change_quotas() {
      local entity=(--entity-name "${1#* }")
      [[ ${1#* } != '*' ]] || entity=(--entity-default)
      alter "changed the quotas of $1" "${set_quotas[$1]:-}" "${unset_quotas[$1]:-}" --entity-type "${1% *}" "${entity[@]}"
    }

    # Arguments: added or removed; the user, the pattern type and the operation; the options that name the resources.
    change_acls() {
      local user pattern operation resources action=(--add)
      read -r user pattern operation <<<"$2"
      read -ra resources <<<"$3"
      [[ $1 == added ]] || action=(--remove --force)
      change "$1 the ACLs of $user: $operation on$3" acls "${action[@]}" --allow-principal "User:$user" \
        --resource-pattern-type "$pattern" --operation "$operation" "${resources[@]}"
    }

    set_password() {
      local password
      password=$(<"$2")
      # The file is a pipe, so the password is neither on a disk nor among the arguments. In properties, a backslash is doubled.
      change "set the password of $1" configs --alter --entity-type users --entity-name "$1" \
        --add-config-file <(printf 'SCRAM-SHA-512=password=%s\n' "${password//\\/\\\\}")
    }

    reconcile() (
      declare -A ACL_OPTIONS=([TOPIC]=--topic [GROUP]=--group [TRANSACTIONAL_ID]=--transactional-id)
      declare -A partitions=() factors=() shapes=() users=() actual=() managed=() wanted=() passwords=()
      declare -A set_configs=() unset_configs=() set_quotas=() unset_quotas=() add_acls=() remove_acls=()
      topics=() removed_users=() claims=() failed=0
      read_topics
      read_ledger
      declared=$(<"/etc/statefulstack/desired-state/declared")
      all="$declared ${!managed[*]}"
      [[ ! -e "/etc/statefulstack/admin-password" && ! -s "/etc/statefulstack/desired-state/logins" && ! $all =~ quota.users|user\| ]] || read_entities users
      [[ ! $all =~ quota.clients ]] || read_entities clients
      [[ $authorizer != true ]] || read_acls
      read_logins
      read_declared
      compare

      # The ledger gets new items first, so that an interrupted run leaves nothing that a later run cannot remove.
      for item in "${!wanted[@]}"; do [[ $item == password\|* ]] || claims+=("$item"); done
      for item in "${!managed[@]}"; do
        user=${item#password|}
        [[ $item == password\|* && ${passwords[${user%|*}]:-} ]] || claims+=("$item")
      done
      write_ledger "${claims[@]}"
      for key in "${!remove_acls[@]}"; do change_acls removed "$key" "${remove_acls[$key]}" || kept=1; done
      for user in "${removed_users[@]}"; do
        alter "disabled the user $user" '' ,SCRAM-SHA-512 --entity-type users --entity-name "$user" || kept=1
      done
      # Topics come before users, or an application could create a declared topic with other settings.
      for topic in "${topics[@]}"; do change_topic "$topic" || [[ ! ${unset_configs[$topic]:-} ]] || kept=1; done
      for key in "${!set_quotas[@]}"; do change_quotas "$key" || kept=1; done
      for key in "${!unset_quotas[@]}"; do [[ ${set_quotas[$key]:-} ]] || change_quotas "$key" || kept=1; done
      for key in "${!add_acls[@]}"; do change_acls added "$key" "${add_acls[$key]}"; done
      for user in "${!passwords[@]}"; do set_password "$user" "${passwords[$user]}" || kept=1; done
      [[ ${kept:-} ]] || write_ledger "${!wanted[@]}"
      exit $failed
    )

    is_up() {
      local server
      for server in ${servers//,/ }; do
        timeout 5 bash -c "exec 3<>/dev/tcp/${server%:*}/${server##*:}" 2>/dev/null && return
      done
      return 1
    }

    while :; do
      is_up || echo "waiting for a broker of $servers"
      until is_up; do sleep 3; done
      reconcile </dev/null
      status=$?
      ((status == AGAIN)) || break
      sleep 10
    done
    ((status != 0)) || echo "topics, users, ACLs and quotas are as declared"
    exit "$status"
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
  annotations:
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
    app.kubernetes.io/version: "8.2.0"
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/secure: "true"
spec:
  replicas: 1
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
      containers:
      - name: kafka
        image: confluentinc/cp-kafka:8.2.0
        command:
        - bash
        - /etc/statefulstack/gate/gate.sh
        args:
        - /etc/confluent/docker/run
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
          value: 0@kafka-0.kafka-headless.production.svc.cluster.local:9098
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
          value: "1"
        - name: KAFKA_MIN_INSYNC_REPLICAS
          value: "1"
        - name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR
          value: "1"
        - name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR
          value: "1"
        - name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR
          value: "1"
        - name: KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR
          value: "1"
        - name: KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR
          value: "1"
        - name: KAFKA_AUTO_CREATE_TOPICS_ENABLE
          value: "false"
        - name: KAFKA_HEAP_OPTS
          value: -XX:InitialRAMPercentage=50 -XX:MaxRAMPercentage=50
        - name: EXTRA_ARGS
          value: -name kafkaServer -XX:+ExitOnOutOfMemoryError -Xlog:gc*:file=/var/log/kafka/kafkaServer-gc.log:time,tags:filecount=3,filesize=10M
        - name: KAFKA_AUTHORIZER_CLASS_NAME
          value: org.apache.kafka.metadata.authorizer.StandardAuthorizer
        - name: KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS
          value: "1"
        - name: KAFKA_SUPER_USERS
          value: User:CN=kafka;User:admin
        - name: KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS
          value: "1"
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 100m
            ephemeral-storage: 336Mi
            memory: 1Gi
        volumeMounts:
        - name: data
          mountPath: /var/lib/kafka/data
        - name: config
          mountPath: /etc/kafka
        - name: logs
          mountPath: /var/log/kafka
        - name: tmp
          mountPath: /tmp
        - name: files
          readOnly: true
          mountPath: /etc/statefulstack/files
        - name: tls-secure
          readOnly: true
          mountPath: /etc/statefulstack/tls/secure
        - name: members-tls
          readOnly: true
          mountPath: /etc/statefulstack/members-tls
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
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: kafka
          timeoutSeconds: 5
        lifecycle:
          preStop:
            exec:
              command:
              - bash
              - /etc/statefulstack/files/before-stop.sh
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          terminationGracePeriodSeconds: 120
          failureThreshold: 180
          periodSeconds: 10
          tcpSocket:
            port: kafka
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
          name: kafka-files-5f049b0571
      - name: tls-secure
        secret:
          secretName: kafka-tls
      - name: members-tls
        secret:
          secretName: kafka-members
      - name: bootstrap-gate
        configMap:
          name: kafka-gate
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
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
            image: confluentinc/cp-kafka:8.2.0
            command:
            - bash
            - -ec
            - |
              # Arguments are brokers, as id=address. To write a reference to a file again makes the broker read the file again.
              for broker in "$@"; do
                kafka-configs --bootstrap-server "${broker#*=}" --command-config <(printf '%s\n' "$CLIENT_CONFIG") \
                  --alter --entity-type brokers --entity-name "${broker%%=*}" --add-config "$REFERENCES" || failed=1
              done
              exit ${failed:-0}
            - certificates
            args:
            - 0=kafka-0.kafka-headless.production.svc.cluster.local:9097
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
  schedule: 17 3 * * *
---
apiVersion: batch/v1
kind: Job
metadata:
  name: kafka-reconcile-b57aa491
  namespace: production
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: kafka
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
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
      containers:
      - name: reconcile
        image: confluentinc/cp-kafka:8.2.0
        command:
        - sh
        - /etc/statefulstack/desired-state/check-logins.sh
        args:
        - bash
        - /etc/statefulstack/desired-state/reconcile.sh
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
        - name: DESIRED_STATE_CHECKSUM
          value: "1dbd9a37f0eb86bac309186128e3fb6014d61920e6077b605165e7492c486e24"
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
        - name: admin-password
          readOnly: true
          mountPath: /etc/statefulstack/admin-password
          subPath: password
        - name: desired-state
          readOnly: true
          mountPath: /etc/statefulstack/desired-state
        - name: login-gone
          readOnly: true
          mountPath: /etc/statefulstack/logins/gone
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
        configMap:
          name: kafka-reconcile
      - name: login-gone
        secret:
          secretName: kafka-login-gone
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
          containers:
          - name: resync
            image: confluentinc/cp-kafka:8.2.0
            command:
            - sh
            - /etc/statefulstack/desired-state/check-logins.sh
            args:
            - bash
            - /etc/statefulstack/desired-state/reconcile.sh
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
            - name: admin-password
              readOnly: true
              mountPath: /etc/statefulstack/admin-password
              subPath: password
            - name: desired-state
              readOnly: true
              mountPath: /etc/statefulstack/desired-state
            - name: login-gone
              readOnly: true
              mountPath: /etc/statefulstack/logins/gone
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
            configMap:
              name: kafka-reconcile
          - name: login-gone
            secret:
              secretName: kafka-login-gone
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
  schedule: 8 * * * *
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
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
      podSelector:
        matchLabels:
          test-client: "true"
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
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: kafka
      app.kubernetes.io/name: kafka
  policyTypes:
  - Ingress
