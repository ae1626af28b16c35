apiVersion: v1
kind: ConfigMap
metadata:
  name: zookeeper-gate
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production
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
    volume=/data server_port=2181 votes=true
    groups=(
      'member zookeeper 0 3 .zookeeper-headless.production.svc.cluster.local'
    )
    has_data() {
      [[ -d ${ZOO_DATA_DIR:-/data}/version-2 ]]
    }
    has_joined() {
      printf srvr | timeout 5 nc localhost 2180 | grep -q Mode:
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: zookeeper-reconcile-programs
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production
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
  reconcile.sh: |
    # Creates the znode of each login, and sets the ACLs of the file "declared". It never deletes a znode.
    # The znode /statefulstack lists the ACL entries that it has set. It removes no others, except the clients' default: everything for anyone.
    set -fu
    export LC_ALL=C
    server="zookeeper.production.svc.cluster.local:2181" enforced="true" ledger="/statefulstack" admin=x509:CN=admin:cdrwa open=world:anyone:cdrwa
    readonly AGAIN=75
    # ZooKeeper's CLI without its line editor and its logging, so that it prints only answers.
    classes=$(find "$(dirname "$(command -v zkServer.sh)")/../lib" -name '*.jar' |
      grep -vE '/(jline|logback|slf4j-simple)[^/]*$' | tr '\n' :)
    # The error about this path ends each answer. Clients cannot guess it, so no name of theirs can end one early.
    end=/zookeeper/$(od -An -N16 -tx1 /dev/urandom | tr -d ' ')

    again() {
      echo "waiting for the servers: ${answer[*]:0:5}"
      exit $AGAIN
    }

    # Sends a command to the one JVM, and sets the array $answer.
    ask() {
      local line
      answer=()
      printf '%s\ngetAcl %s\n' "$*" "$end" >&"$commands" || again
      while IFS= read -r -t 120 line <&"$answers"; do
        [[ $line != *"$end"* ]] || return 0
        [[ ! $line || $line =~ ^(WATCHER::|WatchedEvent) ]] || answer+=("$line")
      done
      again
    }

    is_missing() { [[ ${answer[0]:-} == 'Node does not exist'* ]]; }

    change() {
      ask "$@"
      [[ ${#answer[@]} == 0 || ${answer[0]} == Created* ]] || is_missing || again
    }

    # Sets $acl to the sorted entries of a znode, and $new to what they should be. Fails if the znode cannot be changed.
    # Arguments: the path, the entries to add, the logins whose other entries to remove.
    compare() {
      local i entry entries=() kept=()
      target=$1
      [[ $1 != *[[:space:]]* ]] || { [[ $1 == *\"* ]] && target="'$1'"; } || target="\"$1\""
      [[ $1 != *[[:space:]]* || $1 != *\"* || $1 != *\'* ]] || unsupported "$1" || return
      ask getAcl "$target"
      ! is_missing || return
      [[ ${answer[0]:-} == \'* ]] || again
      for ((i = 0; i < ${#answer[@]}; i += 2)); do
        [[ ${answer[i]}${answer[i + 1]:-} =~ ^\'([a-z0-9]+),\'([^[:space:],\'\"]+):\ ([cdrwa]+)$ ]] || unsupported "$1" || return
        entry=${BASH_REMATCH[1]}:${BASH_REMATCH[2]}:${BASH_REMATCH[3]}
        entries+=("$entry")
        [[ $entry == "$open" || (${BASH_REMATCH[1]} == x509 && " $3 " == *" ${BASH_REMATCH[2]} "*) ]] || kept+=("$entry")
      done
      acl=$(printf '%s\n' "${entries[@]}" | sort -u)
      # shellcheck disable=SC2086 # The entries are words.
      new=$(printf '%s\n' "${kept[@]}" $2 | sort -u)
    }

    unsupported() {
      echo "error: the ACL of $1 is not set, because ZooKeeper's CLI cannot express its name or one of its entries;" \
        "fix: with another client, remove that entry or move the data to another name" | tee -a /dev/termination-log
      failed=1
      return 1
    }

    set_acl() {
      compare "$@" && [[ $acl != "$new" ]] && change setAcl "$target" "${new//$'\n'/,}"
    }

    # A znode does not inherit its parent's ACL, so a change goes to the whole tree. The root is last: it tells whether a run was complete.
    reconcile_tree() {
      local path paths own="$admin ${wanted[$1]:-}" logins="CN=admin ${managed[$1]:-}"
      ask getAcl "/$1"
      if is_missing; then
        read -ra paths <<<"$own"
        [[ ! ${wanted[$1]:-} ]] || { change create "/$1" "''" "$(IFS=, && echo "${paths[*]}")" && echo "created /$1"; }
        return
      fi
      compare "/$1" "$own" "$logins" || return
      [[ $acl != "$new" || ${revoked[$1]:-} ]] || return
      ask ls -R "/$1"
      paths=("${answer[@]}")
      for path in "${paths[@]}"; do [[ $path == /* ]] || again; done
      for path in "${paths[@]:1}" "/$1"; do set_acl "$path" "$own" "$logins"; done
      echo "set the ACLs of /$1 and its $((${#paths[@]} - 1)) descendants"
    }

    # Each argument is ZNODE:LOGIN.
    write_ledger() {
      local text
      text=$(printf '%s\n' managed "$@" | sort -u | tr '\n' ,)
      [[ $text == "$recorded" ]] || change set "$ledger" "$text"
      recorded=$text
    }

    reconcile() (
      declare -A wanted=() managed=() revoked=() pairs=()
      failed=0 claims=()
      : >/dev/termination-log
      # shellcheck disable=SC2086 # It holds several options.
      coproc CLI { exec java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UseBASE64Intrinsics $CLIENT_JVMFLAGS -cp "$classes" \
        org.apache.zookeeper.ZooKeeperMain -server "$server" 2>&1; }
      exec {commands}>&"${CLI[1]}" {answers}<&"${CLI[0]}"
      trap 'echo quit 2>/dev/null >&"$commands"; wait' EXIT
      trap '' PIPE
      ask printwatches off
      # A follower may lag behind the leader.
      ask sync /
      [[ ${answer[*]} == *'Sync is OK'* ]] || again
      # During the phases of secure(), ACLs would lock out the clients that have no certificate yet.
      [[ $enforced == true ]] || exit 0

      for path in / /zookeeper /zookeeper/quota; do set_acl $path "$admin world:anyone:r" CN=admin; done
      ask get "$ledger"
      if is_missing; then
        change create "$ledger" managed, "$admin"
        answer=("managed,")
      fi
      recorded=${answer[0]:-}
      [[ $recorded == *managed,* ]] || again

      while read -r znode login permissions; do
        wanted[$znode]+=" x509:CN=$login:$permissions" managed[$znode]+=" CN=$login" pairs[$znode:$login]=1
      done <"/etc/statefulstack/desired-state/declared"
      for pair in ${recorded//,/ }; do
        [[ $pair =~ ^[A-Za-z0-9_][A-Za-z0-9._-]*:[a-z0-9-]+$ && ! ${pairs[$pair]:-} ]] || continue
        managed[${pair%:*}]+=" CN=${pair#*:}" revoked[${pair%:*}]=1 claims+=("$pair")
      done
      # The ledger gets new entries first, so that an interrupted run leaves nothing that a later run cannot remove.
      write_ledger "${claims[@]}" "${!pairs[@]}"
      for znode in "${!managed[@]}"; do reconcile_tree "$znode"; done
      ((failed)) || write_ledger "${!pairs[@]}"
      exit $failed
    )

    # The Service has no endpoint until a server is in a quorum.
    is_up() { timeout 5 bash -c "exec 3<>/dev/tcp/${server%:*}/${server##*:}" 2>/dev/null; }

    while :; do
      is_up || echo "waiting for $server"
      until is_up; do sleep 3; done
      reconcile
      status=$?
      ((status == AGAIN)) || break
      sleep 5
    done
    ((status != 0)) || echo "znodes and ACLs are as declared"
    exit "$status"
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: zookeeper-reconcile
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production
    statefulstack.dev/secure: "true"
data:
  declared: |
    mailer mailer cdrwa
    orders mailer r
    orders orders cdrwa
  logins: |
    mailer
    orders
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: zookeeper-tls-probe-38766fc70f
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: zookeeper-tls-probe
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production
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
  name: zookeeper-dashboard
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
    grafana_dashboard: "1"
  annotations:
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production
    statefulstack.dev/secure: "true"
data:
  production.zookeeper.json: |
    {
      "uid": "8758da13313ed9b0187779e5",
      "title": "ZooKeeper production/zookeeper",
      "tags": ["statefulstack"],
      "schemaVersion": 39,
      "graphTooltip": 1,
      "refresh": "1m",
      "time": {"from": "now-3h", "to": "now"},
      "templating": {"list": [{"name": "datasource", "label": "Prometheus", "type": "datasource", "query": "prometheus"}]},
      "panels": [
        {"title": "Pods ready","targets": [{"expr": "kube_statefulset_status_replicas_ready{namespace=\"production\",statefulset=~\"zookeeper\"}","legendFormat": "{{statefulset}}{{deployment}}","refId": "A"}],"id": 1,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Disk used","targets": [{"expr": "1 - kubelet_volume_stats_available_bytes{namespace=\"production\",persistentvolumeclaim=~\"data-zookeeper-[0-9]+\"}\n/ kubelet_volume_stats_capacity_bytes{namespace=\"production\",persistentvolumeclaim=~\"data-zookeeper-[0-9]+\"}","legendFormat": "{{persistentvolumeclaim}}","refId": "A"}],"id": 2,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "percentunit","min": 0},"overrides": []}},
        {"title": "Followers in sync","targets": [{"expr": "sum by (pod) (synced_followers{namespace=\"production\",service=~\"zookeeper-headless|zookeeper-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 3,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Requests","targets": [{"expr": "sum by (pod) (rate(packets_received{namespace=\"production\",service=~\"zookeeper-headless|zookeeper-tls-probe\"}[$__rate_interval]))","legendFormat": "{{pod}}","refId": "A"}],"id": 4,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Requests that wait","targets": [{"expr": "sum by (pod) (outstanding_requests{namespace=\"production\",service=~\"zookeeper-headless|zookeeper-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 5,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Time of a read","targets": [{"expr": "sum by (pod) (rate(readlatency_sum{namespace=\"production\",service=~\"zookeeper-headless|zookeeper-tls-probe\"}[$__rate_interval]) / rate(readlatency_count{namespace=\"production\",service=~\"zookeeper-headless|zookeeper-tls-probe\"}[$__rate_interval]))","legendFormat": "{{pod}}","refId": "A"}],"id": 6,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ms","min": 0},"overrides": []}},
        {"title": "Time of a write","targets": [{"expr": "sum by (pod) (rate(updatelatency_sum{namespace=\"production\",service=~\"zookeeper-headless|zookeeper-tls-probe\"}[$__rate_interval]) / rate(updatelatency_count{namespace=\"production\",service=~\"zookeeper-headless|zookeeper-tls-probe\"}[$__rate_interval]))","legendFormat": "{{pod}}","refId": "A"}],"id": 7,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ms","min": 0},"overrides": []}},
        {"title": "Time of an fsync","targets": [{"expr": "sum by (pod) (rate(fsynctime_sum{namespace=\"production\",service=~\"zookeeper-headless|zookeeper-tls-probe\"}[$__rate_interval]) / rate(fsynctime_count{namespace=\"production\",service=~\"zookeeper-headless|zookeeper-tls-probe\"}[$__rate_interval]))","legendFormat": "{{pod}}","refId": "A"}],"id": 8,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ms","min": 0},"overrides": []}},
        {"title": "Connections","targets": [{"expr": "sum by (pod) (num_alive_connections{namespace=\"production\",service=~\"zookeeper-headless|zookeeper-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 9,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Znodes","targets": [{"expr": "sum by (pod) (znode_count{namespace=\"production\",service=~\"zookeeper-headless|zookeeper-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 10,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Watches","targets": [{"expr": "sum by (pod) (watch_count{namespace=\"production\",service=~\"zookeeper-headless|zookeeper-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 11,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Size of the data","targets": [{"expr": "sum by (pod) (approximate_data_size{namespace=\"production\",service=~\"zookeeper-headless|zookeeper-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 12,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "bytes","min": 0},"overrides": []}}
      ]
    }
---
apiVersion: v1
kind: Service
metadata:
  name: zookeeper-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: zookeeper
  annotations:
    statefulstack.dev/calls: |
      format=1
      .login("mailer")
      .login("mailer", Grant.read("orders"))
      .login("orders")
      .monitoring(Prometheus.operator())
      .secure()
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production name=zookeeper-headless
    statefulstack.dev/secure: "true"
spec:
  selector:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/name: zookeeper
  ports:
  - name: client
    protocol: TCP
    port: 2181
    targetPort: 2181
    appProtocol: tcp
  - name: server
    protocol: TCP
    port: 2888
    targetPort: 2888
    appProtocol: tcp
  - name: leader-election
    protocol: TCP
    port: 3888
    targetPort: 3888
    appProtocol: tcp
  - name: metrics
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
  name: zookeeper
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production name=zookeeper
    statefulstack.dev/secure: "true"
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/name: zookeeper
  ports:
  - name: client
    protocol: TCP
    port: 2181
    targetPort: 2181
    appProtocol: tcp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zookeeper
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/version: "3.9.7"
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production name=zookeeper domain=cluster.local container=zookeeper image=zookeeper volume=data
    statefulstack.dev/secure: "true"
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: zookeeper
      app.kubernetes.io/name: zookeeper
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: zookeeper
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: zookeeper
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: zookeeper
        image: zookeeper:3.9.7
        command:
        - bash
        - /etc/statefulstack/gate/gate.sh
        - sh
        - -c
        - export ZOO_MY_ID=$((${POD_NAME##*-} + 1)); exec /docker-entrypoint.sh zkServer.sh start-foreground
        ports:
        - name: client
          protocol: TCP
          containerPort: 2181
        - name: server
          protocol: TCP
          containerPort: 2888
        - name: leader-election
          protocol: TCP
          containerPort: 3888
        - name: metrics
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
        - name: ZOO_SERVERS
          value: server.1=zookeeper-0.zookeeper-headless.production.svc.cluster.local:2888:3888 server.2=zookeeper-1.zookeeper-headless.production.svc.cluster.local:2888:3888 server.3=zookeeper-2.zookeeper-headless.production.svc.cluster.local:2888:3888
        - name: ZOO_DATA_LOG_DIR
          value: /data/log
        - name: ZOO_CFG_EXTRA
          value: quorumListenOnAllIPs=true metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider secureClientPort=2181 clientPort=2180 clientPortAddress=127.0.0.1 serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory client.certReload=true ssl.keyStore.location=/etc/statefulstack/tls/tls-combined.pem ssl.keyStore.type=PEM ssl.trustStore.location=/etc/statefulstack/admin-certificate/ca.crt ssl.trustStore.type=PEM authProvider.x509=org.apache.zookeeper.server.auth.X509AuthenticationProvider X509AuthenticationProvider.superUser=CN=admin enforce.auth.enabled=true enforce.auth.schemes=x509 sslQuorum=true ssl.quorum.clientHostnameVerification=false ssl.quorum.keyStore.location=/etc/statefulstack/members-tls/tls-combined.pem ssl.quorum.keyStore.type=PEM ssl.quorum.trustStore.location=/etc/statefulstack/members-tls/ca.crt ssl.quorum.trustStore.type=PEM connectToLearnerMasterLimit=5
        - name: ZOO_STANDALONE_ENABLED
          value: "false"
        - name: ZOO_4LW_COMMANDS_WHITELIST
          value: srvr,ruok,mntr
        - name: ZOO_AUTOPURGE_PURGEINTERVAL
          value: "1"
        - name: ZK_SERVER_HEAP
          value: "1024"
        - name: ZOO_INIT_LIMIT
          value: "30"
        - name: ZOO_SYNC_LIMIT
          value: "5"
        - name: SERVER_JVMFLAGS
          value: -Dsun.net.inetaddr.ttl=1 -Dzookeeper.fastleader.maxNotificationInterval=1000 -Dzookeeper.txnLogSizeLimitInKb=32768 -Dzookeeper.preAllocSize=16384 -Dzookeeper.netty.server.earlyDropSecureConnectionHandshakes=true -XX:-UseBASE64Intrinsics
        - name: CLIENT_JVMFLAGS
          value: -Dzookeeper.client.secure=true -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty -Dzookeeper.ssl.trustStore.location=/etc/statefulstack/tls/ca.crt -Dzookeeper.ssl.trustStore.type=PEM -Dzookeeper.ssl.keyStore.location=/etc/statefulstack/admin-certificate/tls-combined.pem -Dzookeeper.ssl.keyStore.type=PEM
        - name: ZOO_ADMINSERVER_ENABLED
          value: "false"
        - name: JMXDISABLE
          value: "true"
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            memory: 2Gi
        volumeMounts:
        - name: data
          mountPath: /data
        - name: secret-etc-statefulstack-tls
          readOnly: true
          mountPath: /etc/statefulstack/tls
        - name: secret-etc-statefulstack-members-tls
          readOnly: true
          mountPath: /etc/statefulstack/members-tls
        - name: secret-etc-statefulstack-admin-certificate
          readOnly: true
          mountPath: /etc/statefulstack/admin-certificate
        - name: bootstrap-gate
          readOnly: true
          mountPath: /etc/statefulstack/gate
        livenessProbe:
          exec:
            command:
            - sh
            - -c
            - printf ruok | nc localhost 2180 | grep -q imok
          failureThreshold: 6
          periodSeconds: 10
          timeoutSeconds: 5
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - "printf srvr | nc localhost 2180 | grep -q Mode:"
          failureThreshold: 9
          periodSeconds: 10
          timeoutSeconds: 5
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        startupProbe:
          exec:
            command:
            - sh
            - -c
            - printf ruok | nc localhost 2180 | grep -q imok
          failureThreshold: 17280
          periodSeconds: 5
          timeoutSeconds: 5
      volumes:
      - name: secret-etc-statefulstack-tls
        secret:
          secretName: zookeeper-tls
      - name: secret-etc-statefulstack-members-tls
        secret:
          secretName: zookeeper-members
      - name: secret-etc-statefulstack-admin-certificate
        secret:
          secretName: zookeeper-admin
      - name: bootstrap-gate
        configMap:
          name: zookeeper-gate
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: zookeeper
                  app.kubernetes.io/name: zookeeper
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: zookeeper
                  app.kubernetes.io/name: zookeeper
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
            app.kubernetes.io/instance: zookeeper
            app.kubernetes.io/name: zookeeper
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
  serviceName: zookeeper-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 10
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
---
apiVersion: batch/v1
kind: Job
metadata:
  name: zookeeper-reconcile-b9a7a6b8
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production domain=cluster.local container=reconcile image=zookeeper
    statefulstack.dev/secure: "true"
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: zookeeper
        app.kubernetes.io/name: zookeeper-reconcile
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: reconcile
        image: zookeeper:3.9.7
        command:
        - sh
        - /etc/statefulstack/desired-state/check-logins.sh
        args:
        - bash
        - /etc/statefulstack/desired-state/reconcile.sh
        env:
        - name: CLIENT_JVMFLAGS
          value: -Dzookeeper.client.secure=true -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty -Dzookeeper.ssl.trustStore.location=/etc/statefulstack/ca/ca.crt -Dzookeeper.ssl.trustStore.type=PEM -Dzookeeper.ssl.keyStore.location=/etc/statefulstack/admin-certificate/tls-combined.pem -Dzookeeper.ssl.keyStore.type=PEM
        - name: DESIRED_STATE_CHECKSUM
          value: "1b7bfc683a235dfb542799171978fe4186473de82895960a5d987761311eeffd"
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
        - name: ca
          readOnly: true
          mountPath: /etc/statefulstack/ca
        - name: admin-certificate
          readOnly: true
          mountPath: /etc/statefulstack/admin-certificate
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
      - name: ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: zookeeper-tls
      - name: admin-certificate
        secret:
          secretName: zookeeper-admin
      - name: desired-state
        projected:
          sources:
          - configMap:
              name: zookeeper-reconcile
          - configMap:
              name: zookeeper-reconcile-programs
      - name: login-mailer
        secret:
          secretName: zookeeper-login-mailer
      - name: login-orders
        secret:
          secretName: zookeeper-login-orders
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
  name: zookeeper-resync
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production domain=cluster.local container=resync image=zookeeper
    statefulstack.dev/secure: "true"
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 20
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: zookeeper
            app.kubernetes.io/name: zookeeper-resync
        spec:
          restartPolicy: OnFailure
          automountServiceAccountToken: false
          enableServiceLinks: false
          containers:
          - name: resync
            image: zookeeper:3.9.7
            command:
            - sh
            - /etc/statefulstack/desired-state/check-logins.sh
            args:
            - bash
            - /etc/statefulstack/desired-state/reconcile.sh
            env:
            - name: CLIENT_JVMFLAGS
              value: -Dzookeeper.client.secure=true -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty -Dzookeeper.ssl.trustStore.location=/etc/statefulstack/ca/ca.crt -Dzookeeper.ssl.trustStore.type=PEM -Dzookeeper.ssl.keyStore.location=/etc/statefulstack/admin-certificate/tls-combined.pem -Dzookeeper.ssl.keyStore.type=PEM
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
            - name: ca
              readOnly: true
              mountPath: /etc/statefulstack/ca
            - name: admin-certificate
              readOnly: true
              mountPath: /etc/statefulstack/admin-certificate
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
          - name: ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: zookeeper-tls
          - name: admin-certificate
            secret:
              secretName: zookeeper-admin
          - name: desired-state
            projected:
              sources:
              - configMap:
                  name: zookeeper-reconcile
              - configMap:
                  name: zookeeper-reconcile-programs
          - name: login-mailer
            secret:
              secretName: zookeeper-login-mailer
          - name: login-orders
            secret:
              secretName: zookeeper-login-orders
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
      activeDeadlineSeconds: 82800
  schedule: 50 * * * *
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zookeeper
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production
    statefulstack.dev/secure: "true"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: zookeeper
      app.kubernetes.io/name: zookeeper
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: zookeeper
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production
    statefulstack.dev/secure: "true"
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 2181
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: zookeeper
          app.kubernetes.io/name: zookeeper
  - ports:
    - protocol: TCP
      port: 7000
    from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
  - ports:
    - protocol: TCP
      port: 2888
    - protocol: TCP
      port: 3888
    - protocol: TCP
      port: 24680
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: zookeeper
          app.kubernetes.io/name: zookeeper
  - ports:
    - protocol: TCP
      port: 2181
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: zookeeper
          app.kubernetes.io/name: zookeeper-reconcile
  - ports:
    - protocol: TCP
      port: 2181
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: zookeeper
          app.kubernetes.io/name: zookeeper-resync
  - ports:
    - protocol: TCP
      port: 2181
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: zookeeper
          app.kubernetes.io/name: zookeeper-tls-probe
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: zookeeper
      app.kubernetes.io/name: zookeeper
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: zookeeper.jobs
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production
    statefulstack.dev/secure: "true"
spec:
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - zookeeper-reconcile
      - zookeeper-resync
    matchLabels:
      app.kubernetes.io/instance: zookeeper
  policyTypes:
  - Ingress
---
apiVersion: v1
kind: Service
metadata:
  name: zookeeper-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: zookeeper
  annotations:
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production name=zookeeper-tls-probe
    statefulstack.dev/secure: "true"
spec:
  selector:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/name: zookeeper-tls-probe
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
  name: zookeeper-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production domain=cluster.local container=tls-probe image=blackbox-exporter
    statefulstack.dev/secure: "true"
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: zookeeper
      app.kubernetes.io/name: zookeeper-tls-probe
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: zookeeper
        app.kubernetes.io/name: zookeeper-tls-probe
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
          name: zookeeper-tls-probe-38766fc70f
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
  name: zookeeper-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production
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
      app.kubernetes.io/instance: zookeeper
      app.kubernetes.io/name: zookeeper-tls-probe
  policyTypes:
  - Ingress
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: zookeeper
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production
    statefulstack.dev/secure: "true"
spec:
  selector:
    matchLabels:
      statefulstack.dev/scrape: "true"
      statefulstack.dev/stack: zookeeper
  endpoints:
  - port: metrics
  - port: tls-probe
    params:
      module:
      - certificate
      target:
      - zookeeper.production.svc.cluster.local:2181
    path: /probe
  jobLabel: statefulstack.dev/stack
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: zookeeper
  namespace: production
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: zookeeper
  annotations:
    statefulstack.dev/description: format=1 stack=zookeeper system=zookeeper namespace=production
    statefulstack.dev/secure: "true"
spec:
  groups:
  - name: production/zookeeper
    rules:
    - labels:
        namespace: production
        severity: critical
        stack: zookeeper
      annotations:
        description: "The service is unavailable to its clients. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/zookeeper: No pod of {{ $labels.statefulset }}{{ $labels.deployment }} is ready."
      alert: ZooKeeperDown
      expr: |-
        kube_statefulset_status_replicas_ready{namespace="production",statefulset=~"zookeeper"} == 0
        and kube_statefulset_replicas{namespace="production",statefulset=~"zookeeper"} > 0
      for: 5m
    - labels:
        namespace: production
        severity: warning
        stack: zookeeper
      annotations:
        description: "One more failure can stop writes or lose data. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/zookeeper: Some pods of {{ $labels.statefulset }}{{ $labels.deployment }} are not ready."
      alert: ZooKeeperMembersMissing
      expr: |-
        ((kube_statefulset_status_replicas_ready{namespace="production",statefulset=~"zookeeper"} > 0)
        < kube_statefulset_replicas{namespace="production",statefulset=~"zookeeper"})
        unless on () (time() - kube_pod_created{namespace="production",pod=~"zookeeper-[0-9]+"} < 15 * 60)
      for: 5m
    - labels:
        namespace: production
        severity: warning
        stack: zookeeper
      annotations:
        description: "Other alerts cannot fire. Check the Prometheus targets, and that .scrapedFrom(...) names the Prometheus namespace. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/zookeeper: Prometheus cannot scrape a pod or kube-state-metrics."
      alert: ZooKeeperMetricsMissing
      expr: |-
        probe_success{namespace="production",service=~"zookeeper-headless|zookeeper-tls-probe"} == 0
        or absent(up{namespace="production",service="zookeeper-headless"})
        or absent(up{namespace="production",service="zookeeper-tls-probe"})
        or up{namespace="production",service=~"zookeeper-headless|zookeeper-tls-probe"} == 0
        or absent(kube_statefulset_replicas{namespace="production",statefulset=~"zookeeper"})
      for: 15m
    - labels:
        namespace: production
        severity: warning
        stack: zookeeper
      annotations:
        description: "Writes fail when the disk is full. Delete data, or increase .storage(...): statefulstack plan prints the steps. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/zookeeper: The PVC {{ $labels.persistentvolumeclaim }} has less than 10% free space, or will be full within a day."
      alert: ZooKeeperDiskFullSoon
      expr: |-
        kubelet_volume_stats_available_bytes{namespace="production",persistentvolumeclaim=~"data-zookeeper-[0-9]+"}
        / kubelet_volume_stats_capacity_bytes{namespace="production",persistentvolumeclaim=~"data-zookeeper-[0-9]+"} < 0.1
        or kubelet_volume_stats_available_bytes{namespace="production",persistentvolumeclaim=~"data-zookeeper-[0-9]+"}
        / kubelet_volume_stats_capacity_bytes{namespace="production",persistentvolumeclaim=~"data-zookeeper-[0-9]+"} < 0.4
        and predict_linear(kubelet_volume_stats_available_bytes{namespace="production",persistentvolumeclaim=~"data-zookeeper-[0-9]+"}[6h], 86400) < 0
      for: 30m
    - labels:
        namespace: production
        severity: warning
        stack: zookeeper
      annotations:
        description: "Node drains and node upgrades are blocked until all pods are ready. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/zookeeper: The PodDisruptionBudget {{ $labels.poddisruptionbudget }} blocks all evictions."
      alert: ZooKeeperDrainsBlocked
      expr: |-
        (kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="production",poddisruptionbudget=~"zookeeper"} == 0
        and kube_poddisruptionbudget_status_expected_pods{namespace="production",poddisruptionbudget=~"zookeeper"} > 0)
        unless on () (time() - kube_pod_created{namespace="production",pod=~"zookeeper-[0-9]+"} < 15 * 60)
      for: 60m
    - labels:
        namespace: production
        severity: warning
        stack: zookeeper
      annotations:
        description: "Clients will reject it. Renew the certificate in its Secret, for example with statefulstack secrets --renew. If the Secret is already up to date, restart the pods. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/zookeeper: A server's TLS certificate expires in less than 30 days."
      alert: ZooKeeperCertificateEndsSoon
      expr: min by (namespace) (min_over_time(probe_ssl_earliest_cert_expiry{namespace="production",service=~"zookeeper-headless|zookeeper-tls-probe"}[15m])) - time() < 30 * 86400
      for: 15m
    - labels:
        namespace: production
        severity: critical
        stack: zookeeper
      annotations:
        description: "Clients can neither read nor write. A majority of the servers must be running. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/zookeeper: The ZooKeeper ensemble has no leader."
      alert: ZooKeeperNoLeader
      expr: |-
        count(up{namespace="production",service=~"zookeeper-headless|zookeeper-tls-probe"} == 1)
        unless on () synced_followers{namespace="production",service=~"zookeeper-headless|zookeeper-tls-probe"}
        unless on () (up{namespace="production",service=~"zookeeper-headless|zookeeper-tls-probe",service=~".*-headless"} == 0 and on (namespace, pod) kube_pod_status_ready{condition="true"} == 1)
      for: 3m
    - labels:
        namespace: production
        severity: warning
        stack: zookeeper
      annotations:
        description: "With one more failure, the ensemble can lose its quorum. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/zookeeper: Some followers are not in sync with the leader."
      alert: ZooKeeperFollowersBehind
      expr: |-
        (max(synced_followers{namespace="production",service=~"zookeeper-headless|zookeeper-tls-probe"}) + 1 < max(quorum_size{namespace="production",service=~"zookeeper-headless|zookeeper-tls-probe"}))
        unless on () (time() - kube_pod_created{namespace="production",pod=~"zookeeper-[0-9]+"} < 15 * 60)
      for: 5m
    - labels:
        namespace: production
        severity: warning
        stack: zookeeper
      annotations:
        description: "With a full heap, all servers exit. Delete znodes, or raise .memory(...). To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/zookeeper: {{ $labels.pod }} has more than 80% of the data that fits into its heap."
      alert: ZooKeeperHeapNearlyUsed
      expr: approximate_data_size{namespace="production",service=~"zookeeper-headless|zookeeper-tls-probe"} > 0.8 * 715827882
      for: 10m
