apiVersion: v1
kind: ConfigMap
metadata:
  name: elasticsearch-bootstrap
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
data:
  initial-master-nodes: elasticsearch-0,elasticsearch-1,elasticsearch-2
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: elasticsearch-files-cd8aa7388e
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    statefulstack.dev/content: programs
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/base-name: elasticsearch-files
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
data:
  before-stop.sh: |
    # Runs before the member is told to stop, while it still serves: waits until its shards have complete copies elsewhere.
    # shellcheck disable=SC2154 # shards.sh sets state.
    . "${BASH_SOURCE[0]%/*}/shards.sh"

    end=$((SECONDS + 480)) idle=0 failures=0
    while ((SECONDS < end)); do
      read_shards
      case $state in
        recovering) idle=0 failures=0 ;;
        idle) idle=$((idle + 1)) failures=0 ;;
        # A node that supplies recoveries can be slow.
        no-answer) idle=0 failures=$((failures + 1)) ;;
        # An election takes seconds. Without a quorum, nothing recovers.
        no-master) idle=0 failures=$((failures + 2)) ;;
        *) break ;;
      esac
      ((idle < 3 && failures < 6)) || break
      sleep 5
    done
  caught-up.sh: |
    # Succeeds if the cluster has recovered all shard copies that it can. It may stay yellow or red.
    # shellcheck disable=SC2154 # shards.sh sets state and missing.
    . "${BASH_SOURCE[0]%/*}/shards.sh"

    # Whether no data node started over 30 s before this one. This holds for at least one node, so a cold start leaves clients an endpoint.
    is_among_oldest() {
      local uptime='stats/jvm?filter_path=_nodes.failed,nodes.*.jvm.uptime_in_millis' own
      get "_nodes/_local/$uptime" && own=$(numbers uptime_in_millis) &&
        get "_nodes/data:true/$uptime" && [[ $(numbers failed) == 0 ]] &&
        (($(numbers uptime_in_millis | sort -n | tail -n 1) - own < 30000))
    }

    # One large shard can take longer than the timeout of apply, and may grow on another node's volume.
    files_left() {
      local all copied left=0
      get '_cat/recovery?active_only&bytes=kb&h=bytes,bytes_recovered' || return
      while read -r all copied; do
        [[ "$all $copied" =~ ^[0-9]+\ [0-9]+$ ]] && left=$((left + all - copied))
      done <<<"$answer"
      ((left == 0)) || echo ", and $left KiB of the running recoveries to copy"
    }

    read_shards
    # Both states must last: a node that has just started can reject a valid password.
    polls=1
    while [[ $state == idle || $state == rejected ]] && ((polls < 3)); do
      former=$state
      sleep 5
      read_shards
      [[ $state == "$former" ]] && polls=$((polls + 1)) || polls=1
    done
    case $state in
      complete | idle) exit 0 ;;
      rejected)
        echo 'readiness: this pod has no valid password of elastic, so it does not wait for the shards' >>/proc/1/fd/1
        exit 0
        ;;
      # The security index may be lost, and its recovery needs the Service.
      locked-out) exit 75 ;;
      recovering)
        echo "$missing of the cluster's shard copies to recover$(files_left)"
        is_among_oldest && exit 75
        ;;
      no-master) echo 'it has not discovered a master' ;;
      *) echo 'it does not answer the health request' ;;
    esac
    exit 1
  shards.sh: |
    # What the readiness probe and the preStop hook ask the local node.
    # shellcheck disable=SC2034 # They read state and missing.

    # get PATH: sets answer. After a failure, it sets state to down, rejected, locked-out, no-master or no-answer.
    get() {
      # A pipe keeps the password out of the arguments.
      answer=$(curl -sk -m 20 --noproxy '*' -w ' %{http_code}' "https://localhost:9200/$1" -H @<(
        [[ -z $ELASTIC_PASSWORD ]] || echo "Authorization: Basic $(printf elastic:%s "$ELASTIC_PASSWORD" | base64 -w0)"
      ))
      case "$? $answer" in
        '0 '*' 200') return 0 ;;
        '7 '*) state=down ;;
        *' 40'[13]) state=rejected ;;
        *'index [.security-'*'] is unavailable'*) state=locked-out ;;
        *master_not_discovered_exception*) state=no-master ;;
        *) state=no-answer ;;
      esac
      return 1
    }

    # numbers KEY: prints each value of that key in the answer.
    numbers() { grep -oE "\"$1\":[0-9]+" <<<"$answer" | cut -d: -f2; }
    restores() { grep -o '"SNAPSHOT"' <<<"$1" | wc -l; }

    # Sets missing to the number of shard copies that have not started, and state to complete, recovering, idle, or a failure of get.
    # Copies on all nodes count: after the allocation delay, other nodes rebuild those of a node that restarts.
    read_shards() {
      local initializing unassigned busy pending
      get '_cluster/health?master_timeout=5s' || return
      initializing=$(numbers initializing_shards) unassigned=$(numbers unassigned_shards)
      busy=$((initializing + $(numbers relocating_shards)))
      pending=$(($(numbers delayed_unassigned_shards) + $(numbers number_of_in_flight_fetch)))
      if ((initializing > 0)); then
        # A shard that is restored from a snapshot, as in the restore test, depends on no other node.
        get '_cluster/state/routing_nodes?master_timeout=5s&filter_path=routing_nodes.**.recovery_source.type' || return
        [[ $answer =~ \"unassigned\":[^]]* ]]
        local queued=${BASH_REMATCH[0]}
        unassigned=$((unassigned - $(restores "$queued")))
        initializing=$((initializing - $(restores "$answer") + $(restores "$queued")))
      fi
      missing=$((initializing + unassigned))
      if ((initializing == 0 && unassigned == 0)); then
        state=complete
      elif ((busy + pending > 0)); then
        # An unassigned copy may wait for the recovery slot that any other recovery holds.
        state=recovering
      else
        # Either no node can take the copies, or the master is between two steps. Only further polls can tell.
        state=idle
      fi
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: elasticsearch-gate
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production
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
    volume=/usr/share/elasticsearch/data server_port=9300 votes=false
    groups=(
      'member elasticsearch 0 3 .elasticsearch-headless.production.svc.cluster.local'
    )
    has_data() {
      [ -d "$volume/_state" ] || [ -d "$volume/nodes" ]
    }
    has_joined() {
      is_open "$POD_IP" 8080
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: elasticsearch-reconcile-programs
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production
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
  users.sh: |
    # shellcheck shell=bash
    # Creates a role and a user for each line of the file "roles", and disables its own users that are no longer declared.
    # A line has the directory of the login's Secret, then its role as JSON. Credentials reach curl through pipes only.
    set -euo pipefail

    # The key in a user's metadata that names its login. Users without it were created by somebody else.
    mark=statefulstack_login

    basic() { printf %s "$1:$2" | base64 -w0; }
    administrator=$(basic elastic "$(<"/etc/statefulstack/admin-password")")

    # request CREDENTIALS METHOD PATH [BODY]: sets $status and $answer, once the cluster can answer.
    request() {
      local said='' body=()
      (($# < 4)) || body=(-H 'Content-Type: application/json' --data-binary @-)
      while :; do
        answer=$(printf %s "${4-}" | curl -sS -m 60 --connect-timeout 5 --cacert "/etc/statefulstack/ca/ca.crt" -w '%{http_code}' -X "$2" \
          -H @<(echo "Authorization: Basic $1") "${body[@]}" "https://elasticsearch.production.svc.cluster.local:9200/_security/$3" 2>&1) || answer=${answer%[0-9][0-9][0-9]}000
        status=${answer: -3} answer=${answer%???}
        [[ $status =~ ^(000|429|5..)$ ]] || return 0
        [[ $status == "$said" ]] || echo "waiting for Elasticsearch: $answer"
        said=$status
        sleep 3
      done
    }

    # call METHOD PATH [BODY]: a request of the administrator. Only what it reads may be missing, and only a role may be rejected.
    call() {
      for _ in {1..20}; do
        request "$administrator" "$@"
        # A node also answers so while it cannot read the security index.
        [[ $status == 401 ]] || break
        sleep 3
      done
      if [[ $status == 401 ]]; then
        echo "Elasticsearch rejects the password of elastic. Set the one in its Secret: elasticsearch-reset-password --interactive --username elastic" >&2
        exit 1
      elif [[ $status != 2?? && "$1 $status" != 'GET 404' && "$1 $status $2" != 'PUT 40'[03]' role/'* ]]; then
        echo "$1 /_security/$2 failed with status $status: $answer" >&2
        exit 1
      fi
    }

    # conflict DIFFERENCE FIX: reports what only a person can resolve.
    conflict() {
      echo "error: $1; fix: $2" | tee -a /dev/termination-log
      failed=1
    }

    # json TEXT: as a string of JSON.
    json() {
      local LC_ALL=C character i
      printf '"'
      for ((i = 0; i < ${#1}; i++)); do
        character=${1:i:1}
        case $character in
          [[:cntrl:]] | \" | \\) printf '\\u%04x' "'$character" ;;
          *) printf %s "$character" ;;
        esac
      done
      printf '"'
    }

    # reconcile: changes only what differs in $user, so roles and details that somebody added stay.
    reconcile() {
      local roles='"roles":\[(("([^"\]|\\.)*",?)*)\]' metadata="\"metadata\":{\"$mark\":\"$login\"}"
      call GET "user/$user"
      local found=$answer
      if [[ $status == 404 ]]; then
        call PUT "user/$user" "{\"password\":$(json "$password"),\"roles\":[\"$role\"],$metadata}"
        echo "created the user $user"
        return
      elif [[ $found != *"\"$mark\":\"$login\""* ]]; then
        conflict "the user $user exists, but was not created for this login" "delete the user, or rename the login"
        return
      fi
      [[ $found =~ $roles ]]
      local held=${BASH_REMATCH[1]}
      if [[ ,$held, != *,\""$role"\",* ]]; then
        call PUT "user/$user" "{\"roles\":[${held:+$held,}\"$role\"],$metadata}"
        echo "gave the user $user its role"
      fi
      if [[ $found == *'"enabled":false}}' ]]; then
        call PUT "user/$user/_enable"
        echo "enabled the user $user"
      fi
      request "$(basic "$user" "$password")" GET _authenticate
      if [[ $status == 401 ]]; then
        call PUT "user/$user/_password" "{\"password\":$(json "$password")}"
        echo "set the password of the user $user"
      fi
    }

    # users SECRET: prints the name of each user, and the file with its password. During a rotation, a login has two.
    users() {
      if [[ $1 != "/etc/statefulstack/logins"/* ]]; then
        echo "${1##*/} $1/password"
        return
      fi
      echo "$(head -n 1 "$1/username") $1/password"
      [[ ! -e $1/spare-username ]] || echo "$(head -n 1 "$1/spare-username") $1/spare-password"
    }

    declare -A declared
    while read -r secret _; do
      while read -r user _; do declared[$user]=1; done < <(users "$secret")
    done <"/etc/statefulstack/desired-state/roles"

    # First, so that a faulty login cannot keep a removed one enabled.
    call GET "user?filter_path=*.metadata.$mark,*.enabled"
    enabled='"([a-z0-9.-]+)":\{"metadata":\{"'$mark'":"([a-z0-9-]+)"\},"enabled":true'
    mapfile -t users < <(printf '%s\n' "$answer" | grep -oE "$enabled")
    for entry in "${users[@]}"; do
      [[ $entry =~ $enabled ]]
      user=${BASH_REMATCH[1]}
      if [[ -z ${declared[$user]-} ]]; then
        call PUT "user/$user/_disable"
        echo "disabled the user $user; its indices stay"
      fi
    done

    failed=0
    while read -r secret privileges; do
      login=${secret##*/}
      role=statefulstack.$login
      call PUT "role/$role" "$privileges"
      if [[ $status != 2?? ]]; then
        reason=${answer#*'"reason":"'}
        conflict "Elasticsearch rejects the role of $login, so it is unchanged: ${reason:0:200}" "correct its Grant.permission"
      fi
      while read -r user file; do
        password=''
        # Byte for byte, as a client gets it in a variable.
        [[ ! -e $file ]] || IFS= read -rd '' password <"$file" || true
        if ((${#password} < 6)); then
          conflict "the key '${file##*/}' in the Secret of $login needs at least 6 characters" "put a longer value into the Secret"
        else
          reconcile
        fi
      done < <(users "$secret")
    done <"/etc/statefulstack/desired-state/roles"
    exit $failed
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: elasticsearch-reconcile
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
data:
  logins: |
    mailer
    orders
  roles: |
    /etc/statefulstack/logins/mailer {"cluster":["cluster:monitor/main","cluster:monitor/health"],"indices":[{"names":["mailer","mailer-*"],"privileges":["read","write","manage"]},{"names":["orders","orders-*"],"privileges":["read","view_index_metadata"]}]}
    /etc/statefulstack/logins/orders {"cluster":["cluster:monitor/main","cluster:monitor/health"],"indices":[{"names":["orders","orders-*"],"privileges":["read","write","manage"]}]}
    /etc/statefulstack/monitoring {"cluster":["monitor"]}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: elasticsearch-tls-probe-38766fc70f
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: elasticsearch-tls-probe
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production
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
  name: elasticsearch-dashboard
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    grafana_dashboard: "1"
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
data:
  production.elasticsearch.json: |
    {
      "uid": "8c3798fcf808e062826596f1",
      "title": "Elasticsearch production/elasticsearch",
      "tags": ["statefulstack"],
      "schemaVersion": 39,
      "graphTooltip": 1,
      "refresh": "1m",
      "time": {"from": "now-3h", "to": "now"},
      "templating": {"list": [{"name": "datasource", "label": "Prometheus", "type": "datasource", "query": "prometheus"}]},
      "panels": [
        {"title": "Pods ready","targets": [{"expr": "kube_statefulset_status_replicas_ready{namespace=\"production\",statefulset=~\"elasticsearch\"}","legendFormat": "{{statefulset}}{{deployment}}","refId": "A"}],"id": 1,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Disk used","targets": [{"expr": "1 - kubelet_volume_stats_available_bytes{namespace=\"production\",persistentvolumeclaim=~\"data-elasticsearch-[0-9]+\"}\n/ kubelet_volume_stats_capacity_bytes{namespace=\"production\",persistentvolumeclaim=~\"data-elasticsearch-[0-9]+\"}","legendFormat": "{{persistentvolumeclaim}}","refId": "A"}],"id": 2,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "percentunit","min": 0},"overrides": []}},
        {"title": "Health","targets": [{"expr": "sum by (color) (elasticsearch_cluster_health_status{namespace=\"production\",service=~\"elasticsearch-metrics|elasticsearch-tls-probe\"})","legendFormat": "{{color}}","refId": "A"}],"id": 3,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Unassigned shards","targets": [{"expr": "sum by (cluster) (elasticsearch_cluster_health_unassigned_shards{namespace=\"production\",service=~\"elasticsearch-metrics|elasticsearch-tls-probe\"})","legendFormat": "{{cluster}}","refId": "A"}],"id": 4,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Pending tasks of the master","targets": [{"expr": "sum by (cluster) (elasticsearch_cluster_health_number_of_pending_tasks{namespace=\"production\",service=~\"elasticsearch-metrics|elasticsearch-tls-probe\"})","legendFormat": "{{cluster}}","refId": "A"}],"id": 5,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Searches","targets": [{"expr": "sum by (name) (rate(elasticsearch_indices_search_query_total{namespace=\"production\",service=~\"elasticsearch-metrics|elasticsearch-tls-probe\"}[$__rate_interval]))","legendFormat": "{{name}}","refId": "A"}],"id": 6,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Time of a search","targets": [{"expr": "sum by (name) (rate(elasticsearch_indices_search_query_time_seconds{namespace=\"production\",service=~\"elasticsearch-metrics|elasticsearch-tls-probe\"}[$__rate_interval]) / rate(elasticsearch_indices_search_query_total{namespace=\"production\",service=~\"elasticsearch-metrics|elasticsearch-tls-probe\"}[$__rate_interval]))","legendFormat": "{{name}}","refId": "A"}],"id": 7,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "s","min": 0},"overrides": []}},
        {"title": "Documents indexed","targets": [{"expr": "sum by (name) (rate(elasticsearch_indices_indexing_index_total{namespace=\"production\",service=~\"elasticsearch-metrics|elasticsearch-tls-probe\"}[$__rate_interval]))","legendFormat": "{{name}}","refId": "A"}],"id": 8,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Time to index a document","targets": [{"expr": "sum by (name) (rate(elasticsearch_indices_indexing_index_time_seconds_total{namespace=\"production\",service=~\"elasticsearch-metrics|elasticsearch-tls-probe\"}[$__rate_interval]) / rate(elasticsearch_indices_indexing_index_total{namespace=\"production\",service=~\"elasticsearch-metrics|elasticsearch-tls-probe\"}[$__rate_interval]))","legendFormat": "{{name}}","refId": "A"}],"id": 9,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "s","min": 0},"overrides": []}},
        {"title": "Rejected tasks","targets": [{"expr": "sum by (name) (rate(elasticsearch_thread_pool_rejected_count{namespace=\"production\",service=~\"elasticsearch-metrics|elasticsearch-tls-probe\"}[$__rate_interval]))","legendFormat": "{{name}}","refId": "A"}],"id": 10,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Heap used","targets": [{"expr": "sum by (name) (elasticsearch_jvm_memory_used_bytes{namespace=\"production\",service=~\"elasticsearch-metrics|elasticsearch-tls-probe\",area=\"heap\"} / elasticsearch_jvm_memory_max_bytes{namespace=\"production\",service=~\"elasticsearch-metrics|elasticsearch-tls-probe\"})","legendFormat": "{{name}}","refId": "A"}],"id": 11,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "percentunit","min": 0},"overrides": []}},
        {"title": "Time in garbage collection","targets": [{"expr": "sum by (name) (rate(elasticsearch_jvm_gc_collection_seconds_sum{namespace=\"production\",service=~\"elasticsearch-metrics|elasticsearch-tls-probe\"}[$__rate_interval]))","legendFormat": "{{name}}","refId": "A"}],"id": 12,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "percentunit","min": 0},"overrides": []}}
      ]
    }
---
apiVersion: v1
kind: Service
metadata:
  name: elasticsearch-headless
  namespace: production
  labels:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/calls: |
      format=1
      .clientsFrom("shop")
      .login("mailer")
      .login("mailer", Grant.read("orders"))
      .login("orders")
      .monitoring(Prometheus.operator())
      .secure()
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production name=elasticsearch-headless
    statefulstack.dev/secure: "true"
spec:
  selector:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/name: elasticsearch
  ports:
  - name: https
    protocol: TCP
    port: 9200
    targetPort: 9200
    appProtocol: https
  - name: transport
    protocol: TCP
    port: 9300
    targetPort: 9300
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
  name: elasticsearch
  namespace: production
  labels:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production name=elasticsearch
    statefulstack.dev/secure: "true"
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/name: elasticsearch
  ports:
  - name: https
    protocol: TCP
    port: 9200
    targetPort: 9200
    appProtocol: https
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: elasticsearch
  namespace: production
  labels:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    app.kubernetes.io/version: "9.5.7"
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production name=elasticsearch domain=cluster.local container=elasticsearch image=elasticsearch volume=data
    statefulstack.dev/secure: "true"
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: elasticsearch
      app.kubernetes.io/instance: elasticsearch
      app.kubernetes.io/name: elasticsearch
  template:
    metadata:
      labels:
        app.kubernetes.io/component: elasticsearch
        app.kubernetes.io/instance: elasticsearch
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: elasticsearch
    spec:
      terminationGracePeriodSeconds: 600
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-config
        image: docker.elastic.co/elasticsearch/elasticsearch:9.5.7
        command:
        - cp
        - -Rf
        - /usr/share/elasticsearch/config/.
        - /copy
        resources:
          limits:
            memory: 4Gi
          requests:
            cpu: "1"
            memory: 4Gi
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
      - name: elasticsearch
        image: docker.elastic.co/elasticsearch/elasticsearch:9.5.7
        command:
        - bash
        - /etc/statefulstack/gate/gate.sh
        - bash
        - -c
        - |
          # elasticsearch-node needs a stopped server, so a file on the volume requests it for the next start.
          for repair in unsafe-bootstrap detach-cluster; do
            if [[ -e /usr/share/elasticsearch/data/$repair ]] && rm "/usr/share/elasticsearch/data/$repair"; then
              CLI_JAVA_OPTS=-Xmx1g /usr/share/elasticsearch/bin/elasticsearch-node "$repair" <<<y
            fi
          done
          set -- /usr/local/bin/docker-entrypoint.sh "$@"
          # A member that joins must not bootstrap a second cluster with other empty members.
          [[ $BOOTSTRAP_GATE != join ]] || set -- env -u cluster.initial_master_nodes "$@"
          ! type -P tini >/dev/null || set -- tini -- "$@"
          exec "$@"
        - start
        args:
        - eswrapper
        ports:
        - name: https
          protocol: TCP
          containerPort: 9200
        - name: transport
          protocol: TCP
          containerPort: 9300
        - name: readiness
          protocol: TCP
          containerPort: 8080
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
        - name: cluster.name
          value: elasticsearch
        - name: node.name
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: network.host
          value: "0.0.0.0"
        - name: network.publish_host
          value: $(POD_IP)
        - name: discovery.seed_hosts
          value: elasticsearch-headless.production.svc.cluster.local
        - name: cluster.initial_master_nodes
          valueFrom:
            configMapKeyRef:
              name: elasticsearch-bootstrap
              key: initial-master-nodes
              optional: true
        - name: readiness.port
          value: "8080"
        - name: xpack.security.enabled
          value: "true"
        - name: xpack.security.transport.ssl.enabled
          value: "true"
        - name: xpack.security.transport.ssl.verification_mode
          value: certificate
        - name: xpack.security.transport.ssl.key
          value: /usr/share/elasticsearch/config/members-tls/tls.key
        - name: xpack.security.transport.ssl.certificate
          value: /usr/share/elasticsearch/config/members-tls/tls.crt
        - name: xpack.security.transport.ssl.certificate_authorities
          value: /usr/share/elasticsearch/config/members-tls/ca.crt
        - name: xpack.security.http.ssl.enabled
          value: "true"
        - name: xpack.security.http.ssl.key
          value: /usr/share/elasticsearch/config/certs/tls.key
        - name: xpack.security.http.ssl.certificate
          value: /usr/share/elasticsearch/config/certs/tls.crt
        - name: xpack.security.http.ssl.certificate_authorities
          value: /usr/share/elasticsearch/config/certs/ca.crt
        - name: ELASTIC_PASSWORD
          valueFrom:
            secretKeyRef:
              name: elasticsearch-admin
              key: password
        - name: ES_JAVA_OPTS
          value: -Xms2048m -Xmx2048m -Xlog:disable -Xlog:all=warning:stderr:utctime,level,tags -Xlog:gc*:file=/usr/share/elasticsearch/logs/gc.log:utctime,level,tags:filecount=3,filesize=10m -XX:-HeapDumpOnOutOfMemoryError -Des.networkaddress.cache.ttl=1 -Des.networkaddress.cache.negative.ttl=1
        - name: transport.tcp.keep_count
          value: "4"
        - name: transport.tcp.keep_idle
          value: "5"
        - name: transport.tcp.keep_interval
          value: "2"
        resources:
          limits:
            memory: 4Gi
          requests:
            cpu: "1"
            ephemeral-storage: 1296Mi
            memory: 4Gi
        volumeMounts:
        - name: data
          mountPath: /usr/share/elasticsearch/data
        - name: config
          mountPath: /usr/share/elasticsearch/config
        - name: logs
          mountPath: /usr/share/elasticsearch/logs
        - name: tmp
          mountPath: /tmp
        - name: certificates
          readOnly: true
          mountPath: /usr/share/elasticsearch/config/certs
        - name: members-tls
          readOnly: true
          mountPath: /usr/share/elasticsearch/config/members-tls
        - name: files
          readOnly: true
          mountPath: /etc/statefulstack/files
        - name: bootstrap-gate
          readOnly: true
          mountPath: /etc/statefulstack/gate
        readinessProbe:
          exec:
            command:
            - bash
            - -c
            - |
              timeout 5 bash -c ": <>/dev/tcp/$POD_IP/8080" || exit 1
              # Each container gets a new /dev, so an older marker is from before a restart.
              [ /dev/shm/caught-up -nt /dev ] && exit
              lag=$(bash /etc/statefulstack/files/caught-up.sh 2>&1)
              case $? in
                0) echo "$lag" >/dev/shm/caught-up ;;
                75) ;;
                *) echo "has not caught up: $lag" | tee /dev/shm/catching-up && exit 1 ;;
              esac
          failureThreshold: 3
          periodSeconds: 5
          timeoutSeconds: 140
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
          failureThreshold: 8640
          periodSeconds: 10
          tcpSocket:
            port: transport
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
          sizeLimit: 1Gi
      - name: certificates
        secret:
          secretName: elasticsearch-tls
      - name: members-tls
        secret:
          secretName: elasticsearch-members
      - name: files
        configMap:
          name: elasticsearch-files-cd8aa7388e
      - name: bootstrap-gate
        configMap:
          name: elasticsearch-gate
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: elasticsearch
                  app.kubernetes.io/instance: elasticsearch
                  app.kubernetes.io/name: elasticsearch
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: elasticsearch
                  app.kubernetes.io/instance: elasticsearch
                  app.kubernetes.io/name: elasticsearch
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
            app.kubernetes.io/component: elasticsearch
            app.kubernetes.io/instance: elasticsearch
            app.kubernetes.io/name: elasticsearch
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
          storage: 30Gi
      accessModes:
      - ReadWriteOnce
  serviceName: elasticsearch-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 60
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
---
apiVersion: batch/v1
kind: Job
metadata:
  name: elasticsearch-reconcile-fdf202af
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production domain=cluster.local container=reconcile image=elasticsearch
    statefulstack.dev/secure: "true"
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: elasticsearch
        app.kubernetes.io/name: elasticsearch-reconcile
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: reconcile
        image: docker.elastic.co/elasticsearch/elasticsearch:9.5.7
        command:
        - sh
        - /etc/statefulstack/desired-state/check-logins.sh
        args:
        - bash
        - /etc/statefulstack/desired-state/users.sh
        env:
        - name: DESIRED_STATE_CHECKSUM
          value: decd43690f5c0d135acbebebd7f478912d428782b6ba8823ca0498115ee2ff7a
        resources:
          limits:
            memory: 128Mi
          requests:
            cpu: 50m
            memory: 128Mi
        volumeMounts:
        - name: ca
          readOnly: true
          mountPath: /etc/statefulstack/ca
        - name: admin-password
          readOnly: true
          mountPath: /etc/statefulstack/admin-password
          subPath: password
        - name: monitoring-user
          readOnly: true
          mountPath: /etc/statefulstack/monitoring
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
      - name: ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: elasticsearch-tls
      - name: admin-password
        secret:
          items:
          - key: password
            path: password
          secretName: elasticsearch-admin
      - name: monitoring-user
        secret:
          secretName: elasticsearch-monitoring
      - name: desired-state
        projected:
          sources:
          - configMap:
              name: elasticsearch-reconcile
          - configMap:
              name: elasticsearch-reconcile-programs
      - name: login-mailer
        secret:
          secretName: elasticsearch-login-mailer
      - name: login-orders
        secret:
          secretName: elasticsearch-login-orders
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
  name: elasticsearch-resync
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production domain=cluster.local container=resync image=elasticsearch
    statefulstack.dev/secure: "true"
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 20
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: elasticsearch
            app.kubernetes.io/name: elasticsearch-resync
        spec:
          restartPolicy: OnFailure
          automountServiceAccountToken: false
          enableServiceLinks: false
          containers:
          - name: resync
            image: docker.elastic.co/elasticsearch/elasticsearch:9.5.7
            command:
            - sh
            - /etc/statefulstack/desired-state/check-logins.sh
            args:
            - bash
            - /etc/statefulstack/desired-state/users.sh
            resources:
              limits:
                memory: 128Mi
              requests:
                cpu: 50m
                memory: 128Mi
            volumeMounts:
            - name: ca
              readOnly: true
              mountPath: /etc/statefulstack/ca
            - name: admin-password
              readOnly: true
              mountPath: /etc/statefulstack/admin-password
              subPath: password
            - name: monitoring-user
              readOnly: true
              mountPath: /etc/statefulstack/monitoring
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
          - name: ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: elasticsearch-tls
          - name: admin-password
            secret:
              items:
              - key: password
                path: password
              secretName: elasticsearch-admin
          - name: monitoring-user
            secret:
              secretName: elasticsearch-monitoring
          - name: desired-state
            projected:
              sources:
              - configMap:
                  name: elasticsearch-reconcile
              - configMap:
                  name: elasticsearch-reconcile-programs
          - name: login-mailer
            secret:
              secretName: elasticsearch-login-mailer
          - name: login-orders
            secret:
              secretName: elasticsearch-login-orders
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
      activeDeadlineSeconds: 82800
  schedule: 23 * * * *
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: elasticsearch
  namespace: production
  labels:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: elasticsearch
      app.kubernetes.io/instance: elasticsearch
      app.kubernetes.io/name: elasticsearch
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: elasticsearch
  namespace: production
  labels:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 9200
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: elasticsearch
          app.kubernetes.io/name: elasticsearch
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: shop
  - ports:
    - protocol: TCP
      port: 9300
    - protocol: TCP
      port: 24680
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: elasticsearch
          app.kubernetes.io/name: elasticsearch
  - ports:
    - protocol: TCP
      port: 9200
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: elasticsearch
          app.kubernetes.io/name: elasticsearch-reconcile
  - ports:
    - protocol: TCP
      port: 9200
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: elasticsearch
          app.kubernetes.io/name: elasticsearch-resync
  - ports:
    - protocol: TCP
      port: 9200
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: elasticsearch
          app.kubernetes.io/name: elasticsearch-metrics
  - ports:
    - protocol: TCP
      port: 9200
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: elasticsearch
          app.kubernetes.io/name: elasticsearch-tls-probe
  podSelector:
    matchLabels:
      app.kubernetes.io/component: elasticsearch
      app.kubernetes.io/instance: elasticsearch
      app.kubernetes.io/name: elasticsearch
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: elasticsearch.jobs
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
spec:
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - elasticsearch-reconcile
      - elasticsearch-resync
    matchLabels:
      app.kubernetes.io/instance: elasticsearch
  policyTypes:
  - Ingress
---
apiVersion: v1
kind: Service
metadata:
  name: elasticsearch-metrics
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production name=elasticsearch-metrics
    statefulstack.dev/secure: "true"
spec:
  selector:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/name: elasticsearch-metrics
  ports:
  - name: metrics
    protocol: TCP
    port: 9114
    targetPort: 9114
    appProtocol: http
  clusterIP: None
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: elasticsearch-metrics
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production domain=cluster.local container=metrics image=elasticsearch-exporter
    statefulstack.dev/secure: "true"
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: elasticsearch
      app.kubernetes.io/name: elasticsearch-metrics
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: elasticsearch
        app.kubernetes.io/name: elasticsearch-metrics
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: metrics
        image: quay.io/prometheuscommunity/elasticsearch-exporter:v1.10.0
        args:
        - --es.uri=https://elasticsearch.production.svc.cluster.local:9200
        - --es.all
        - --es.ca=/etc/statefulstack/ca/ca.crt
        ports:
        - name: metrics
          protocol: TCP
          containerPort: 9114
        env:
        - name: ES_USERNAME
          value: monitoring
        - name: ES_PASSWORD
          valueFrom:
            secretKeyRef:
              name: elasticsearch-monitoring
              key: password
        resources:
          limits:
            memory: 128Mi
          requests:
            cpu: 20m
            memory: 128Mi
        volumeMounts:
        - name: ca
          readOnly: true
          mountPath: /etc/statefulstack/ca
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: metrics
          timeoutSeconds: 5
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
          secretName: elasticsearch-tls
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
  name: elasticsearch-metrics
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 9114
    from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: elasticsearch
      app.kubernetes.io/name: elasticsearch-metrics
  policyTypes:
  - Ingress
---
apiVersion: v1
kind: Service
metadata:
  name: elasticsearch-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production name=elasticsearch-tls-probe
    statefulstack.dev/secure: "true"
spec:
  selector:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/name: elasticsearch-tls-probe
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
  name: elasticsearch-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production domain=cluster.local container=tls-probe image=blackbox-exporter
    statefulstack.dev/secure: "true"
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: elasticsearch
      app.kubernetes.io/name: elasticsearch-tls-probe
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: elasticsearch
        app.kubernetes.io/name: elasticsearch-tls-probe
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
          name: elasticsearch-tls-probe-38766fc70f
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
  name: elasticsearch-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production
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
      app.kubernetes.io/instance: elasticsearch
      app.kubernetes.io/name: elasticsearch-tls-probe
  policyTypes:
  - Ingress
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: elasticsearch
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
spec:
  selector:
    matchLabels:
      statefulstack.dev/scrape: "true"
      statefulstack.dev/stack: elasticsearch
  endpoints:
  - port: metrics
  - port: tls-probe
    params:
      module:
      - certificate
      target:
      - elasticsearch.production.svc.cluster.local:9200
    path: /probe
  jobLabel: statefulstack.dev/stack
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: elasticsearch
  namespace: production
  labels:
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
spec:
  groups:
  - name: production/elasticsearch
    rules:
    - labels:
        namespace: production
        severity: critical
        stack: elasticsearch
      annotations:
        description: "The service is unavailable to its clients. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/elasticsearch: No pod of {{ $labels.statefulset }}{{ $labels.deployment }} is ready."
      alert: ElasticsearchDown
      expr: |-
        kube_statefulset_status_replicas_ready{namespace="production",statefulset=~"elasticsearch"} == 0
        and kube_statefulset_replicas{namespace="production",statefulset=~"elasticsearch"} > 0
      for: 5m
    - labels:
        namespace: production
        severity: warning
        stack: elasticsearch
      annotations:
        description: "One more failure can stop writes or lose data. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/elasticsearch: Some pods of {{ $labels.statefulset }}{{ $labels.deployment }} are not ready."
      alert: ElasticsearchMembersMissing
      expr: |-
        ((kube_statefulset_status_replicas_ready{namespace="production",statefulset=~"elasticsearch"} > 0)
        < kube_statefulset_replicas{namespace="production",statefulset=~"elasticsearch"})
        unless on () (time() - kube_pod_created{namespace="production",pod=~"elasticsearch-[0-9]+"} < 15 * 60)
      for: 5m
    - labels:
        namespace: production
        severity: warning
        stack: elasticsearch
      annotations:
        description: "Other alerts cannot fire. Check the Prometheus targets, and that .scrapedFrom(...) names the Prometheus namespace. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/elasticsearch: Prometheus cannot scrape a pod or kube-state-metrics."
      alert: ElasticsearchMetricsMissing
      expr: |-
        probe_success{namespace="production",service=~"elasticsearch-metrics|elasticsearch-tls-probe"} == 0
        or absent(up{namespace="production",service="elasticsearch-metrics"})
        or absent(up{namespace="production",service="elasticsearch-tls-probe"})
        or up{namespace="production",service=~"elasticsearch-metrics|elasticsearch-tls-probe"} == 0
        or absent(kube_statefulset_replicas{namespace="production",statefulset=~"elasticsearch"})
      for: 15m
    - labels:
        namespace: production
        severity: warning
        stack: elasticsearch
      annotations:
        description: "Writes fail when the disk is full. Delete data, or increase .storage(...): statefulstack plan prints the steps. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/elasticsearch: The PVC {{ $labels.persistentvolumeclaim }} has less than 10% free space, or will be full within a day."
      alert: ElasticsearchDiskFullSoon
      expr: |-
        kubelet_volume_stats_available_bytes{namespace="production",persistentvolumeclaim=~"data-elasticsearch-[0-9]+"}
        / kubelet_volume_stats_capacity_bytes{namespace="production",persistentvolumeclaim=~"data-elasticsearch-[0-9]+"} < 0.1
        or kubelet_volume_stats_available_bytes{namespace="production",persistentvolumeclaim=~"data-elasticsearch-[0-9]+"}
        / kubelet_volume_stats_capacity_bytes{namespace="production",persistentvolumeclaim=~"data-elasticsearch-[0-9]+"} < 0.4
        and predict_linear(kubelet_volume_stats_available_bytes{namespace="production",persistentvolumeclaim=~"data-elasticsearch-[0-9]+"}[6h], 86400) < 0
      for: 30m
    - labels:
        namespace: production
        severity: warning
        stack: elasticsearch
      annotations:
        description: "Node drains and node upgrades are blocked until all pods are ready. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/elasticsearch: The PodDisruptionBudget {{ $labels.poddisruptionbudget }} blocks all evictions."
      alert: ElasticsearchDrainsBlocked
      expr: |-
        (kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="production",poddisruptionbudget=~"elasticsearch"} == 0
        and kube_poddisruptionbudget_status_expected_pods{namespace="production",poddisruptionbudget=~"elasticsearch"} > 0)
        unless on () (time() - kube_pod_created{namespace="production",pod=~"elasticsearch-[0-9]+"} < 15 * 60)
      for: 60m
    - labels:
        namespace: production
        severity: warning
        stack: elasticsearch
      annotations:
        description: "Clients will reject it. Renew the certificate in its Secret, for example with statefulstack secrets --renew. If the Secret is already up to date, restart the pods. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/elasticsearch: A server's TLS certificate expires in less than 30 days."
      alert: ElasticsearchCertificateEndsSoon
      expr: min by (namespace) (min_over_time(probe_ssl_earliest_cert_expiry{namespace="production",service=~"elasticsearch-metrics|elasticsearch-tls-probe"}[15m])) - time() < 30 * 86400
      for: 15m
    - labels:
        namespace: production
        severity: warning
        stack: elasticsearch
      annotations:
        description: "With a full heap, it rejects requests or exits. Raise .memory(...), and any fixed heap size. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/elasticsearch: More than 90% of the heap of {{ $labels.name }} stays in use."
      alert: ElasticsearchHeapNearlyUsed
      expr: |-
        min_over_time(elasticsearch_jvm_memory_used_bytes{namespace="production",service=~"elasticsearch-metrics|elasticsearch-tls-probe",area="heap"}[10m])
        / elasticsearch_jvm_memory_max_bytes{namespace="production",service=~"elasticsearch-metrics|elasticsearch-tls-probe",area="heap"} > 0.9
      for: 10m
    - labels:
        namespace: production
        severity: critical
        stack: elasticsearch
      annotations:
        description: "It has no elected master and rejects writes, or the exporter's password is wrong. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/elasticsearch: The cluster does not report its health."
      alert: ElasticsearchNoAnswer
      expr: |-
        up{namespace="production",service=~"elasticsearch-metrics|elasticsearch-tls-probe",service=~".*-metrics"} == 1
        unless on () elasticsearch_cluster_health_status{namespace="production",service=~"elasticsearch-metrics|elasticsearch-tls-probe"}
      for: 5m
    - labels:
        namespace: production
        severity: critical
        stack: elasticsearch
      annotations:
        description: "Searches miss the documents in these shards, and writes to them fail. GET _cluster/allocation/explain shows why. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/elasticsearch: The cluster is red: some primary shards are unassigned."
      alert: ElasticsearchShardsMissing
      expr: max(elasticsearch_cluster_health_status{namespace="production",service=~"elasticsearch-metrics|elasticsearch-tls-probe",color="red"}) == 1
      for: 5m
    - labels:
        namespace: production
        severity: warning
        stack: elasticsearch
      annotations:
        description: "Losing one more node can lose data. GET _cluster/allocation/explain shows why. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/elasticsearch: The cluster is yellow: some replica shards are unassigned."
      alert: ElasticsearchReplicasMissing
      expr: |-
        (max(elasticsearch_cluster_health_status{namespace="production",service=~"elasticsearch-metrics|elasticsearch-tls-probe",color="yellow"}) == 1
        and max(elasticsearch_cluster_health_number_of_data_nodes{namespace="production",service=~"elasticsearch-metrics|elasticsearch-tls-probe"}) > 1)
        unless on () (time() - kube_pod_created{namespace="production",pod=~"elasticsearch-[0-9]+"} < 15 * 60)
      for: 30m
