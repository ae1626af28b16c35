apiVersion: v1
kind: ConfigMap
metadata:
  name: search-bootstrap
  namespace: production
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
  annotations:
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
data:
  initial-master-nodes: search-0,search-1,search-2
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: search-files-cd8aa7388e
  namespace: production
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
    statefulstack.dev/content: programs
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/base-name: search-files
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production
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
  name: search-gate
  namespace: production
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production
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
      'member search 0 3 .search-headless.production.svc.cluster.local'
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
  name: search-reconcile-programs
  namespace: production
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production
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
          -H @<(echo "Authorization: Basic $1") "${body[@]}" "https://search.production.svc.cluster.local:9200/_security/$3" 2>&1) || answer=${answer%[0-9][0-9][0-9]}000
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
  name: search-reconcile
  namespace: production
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
  annotations:
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
data:
  logins: ""
  roles: ""
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: search-backup-programs
  namespace: production
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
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
  azure.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # Azure Blob Storage, at https://ACCOUNT.blob.SUFFIX. catalog.sh describes what a store defines.
    # Sources: restic/restic internal/backend/azure/azure.go, pgbackrest/pgbackrest src/storage/azure/helper.c.
    no_bucket_error=ContainerNotFound
    denied_error='RESPONSE 40[13]|NewSharedKeyCredential|authentication failed'
    no_bucket_fix="there is no container $bucket at $endpoint: create it, or correct the URL of Backup.toAzure"

    connect_restic() {
      local host="${endpoint#https://}"
      repositories=azure:$bucket:/$path
      # For Azure, restic holds each of its five uploads in memory.
      export RESTIC_PACK_SIZE=8
      export AZURE_ACCOUNT_NAME="${host%%.*}" AZURE_ENDPOINT_SUFFIX="${host#*.blob.}" AZURE_ACCOUNT_KEY='' AZURE_ACCOUNT_SAS=''
      if [ -z "$key_file" ]; then
        # Without one, restic would take the identity of the Kubernetes node.
        [ -n "${AZURE_FEDERATED_TOKEN_FILE:+${AZURE_CLIENT_ID-}}" ] ||
          fail 'the pod has no workload identity: annotate the ServiceAccount of .serviceAccount(name) with azure.workload.identity/client-id, and restart the pod'
        # restic's request for the token ignores RESTIC_CACERT, and the server's image may have no CAs.
        export SSL_CERT_FILE="$public_cas" SSL_CERT_DIR="${ca_file%/*}"
      elif ! grep -q '[A-Za-z0-9]' "$key_file"; then
        misconfigured "the key ${key_file##*/} of the Secret $secret is empty"
      elif [ "$key_type" = sas ]; then
        # Azure's tools print a token with a question mark, in quotes, or with a Windows line end.
        AZURE_ACCOUNT_SAS=$(tr -d '?"\r\n ' <"$key_file")
      else
        AZURE_ACCOUNT_KEY=$(tr -d '"\r\n ' <"$key_file")
      fi
    }

    connect_pgbackrest() {
      export PGBACKREST_REPO1_AZURE_ACCOUNT="$AZURE_ACCOUNT_NAME" PGBACKREST_REPO1_AZURE_ENDPOINT="blob.$AZURE_ENDPOINT_SUFFIX"
      export PGBACKREST_REPO1_AZURE_CONTAINER="$bucket" PGBACKREST_REPO1_AZURE_KEY_TYPE="$key_type"
      export PGBACKREST_REPO1_AZURE_KEY="$AZURE_ACCOUNT_KEY$AZURE_ACCOUNT_SAS"
    }

    # A missing container has an error of its own.
    check_bucket() { :; }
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
  gcs.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # Google Cloud Storage. catalog.sh describes what a store defines.
    # Sources: restic/restic internal/backend/gs/gs.go, pgbackrest/pgbackrest src/storage/gcs/storage.c.
    no_bucket_error="bucket does(n't| not) exist"
    # Google answers 412 to a principal:// member if the bucket lacks uniform bucket-level access.
    denied_error='Error 4(01|03|12)|oauth2: cannot fetch token|invalid_grant|error getting credentials|private key should be'
    identity_hint=', and that the bucket has uniform bucket-level access'
    no_bucket_fix="there is no bucket $bucket at $endpoint: create it, or correct the URL of Backup.toGcs"

    connect_restic() {
      repositories=gs:$bucket:/$path
      # "init" needs a project to create a missing bucket.
      unset GOOGLE_PROJECT_ID GOOGLE_ACCESS_TOKEN GOOGLE_APPLICATION_CREDENTIALS STORAGE_EMULATOR_HOST
      # Google's client has no other setting for an endpoint. restic still authenticates there.
      [ "$endpoint" = https://storage.googleapis.com ] || export STORAGE_EMULATOR_HOST="$endpoint"
      # Without a key, both clients ask the metadata server, which GKE runs for the pod's ServiceAccount.
      [ -z "$key_file" ] || export GOOGLE_APPLICATION_CREDENTIALS="$key_file"
    }

    connect_pgbackrest() {
      export PGBACKREST_REPO1_GCS_ENDPOINT="${endpoint#https://}" PGBACKREST_REPO1_GCS_BUCKET="$bucket" PGBACKREST_REPO1_GCS_KEY_TYPE=auto
      [ -z "$key_file" ] || export PGBACKREST_REPO1_GCS_KEY_TYPE=service PGBACKREST_REPO1_GCS_KEY="$key_file"
    }

    # "init" fails without a bucket.
    check_bucket() { :; }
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
    # A backup is a snapshot, which the nodes write themselves. Two writers would corrupt a repository, so each cluster has its own,
    # named after its UUID, and a source is registered read-only.
    own=statefulstack source=statefulstack-source scratch=statefulstack-restore-test part_plural=indices server_port=9300
    . "$here/sample.sh"
    # Elasticsearch creates the others by itself.
    user_data='*,-.*,-ilm-history-*'

    # Only the members mount this volume.
    has_data() (volume=/usr/share/elasticsearch/data && { [ -d "$volume/_state" ] || [ -d "$volume/nodes" ]; })
    restore_member() { say 'the restore Job runs when the nodes have started'; }

    # api METHOD PATH [BODY]: prints the answer. The password reaches curl on its standard input.
    api() {
      local answer
      answer=$({ [ ! -e /etc/statefulstack/admin-password ] || printf 'Authorization: Basic %s\n' "$(printf 'elastic:%s' "$(cat /etc/statefulstack/admin-password)" | base64 | tr -d '\n')"; } |
        curl -sS --connect-timeout 5 -m 900 --cacert /etc/statefulstack/ca/ca.crt -w '%{http_code}' -H @- -X "$1" ${3:+-H 'Content-Type: application/json' -d "$3"} \
          "https://search.production.svc.cluster.local:9200/$2" 2>&1) || fail "Elasticsearch does not answer: $answer"
      case $answer in
        *2[0-9][0-9]) echo "${answer%???}" ;;
        *) fail "Elasticsearch refuses $1 /${2%%\?*}: $(echo "$answer" | cut -c1-400)" ;;
      esac
    }

    # value KEY: the first value of that key in the JSON on standard input.
    value() { { grep -oE "\"$1\":\"?[^\",}]*" || true; } | sed -nE '1s/^"[^"]*":"?//p'; }

    # repository store|source READONLY
    repository() {
      local place=bucket
      [ "$kind" != azure ] || place=container
      printf '{"type":"%s","settings":{"client":"statefulstack_%s","%s":"%s","base_path":"%s","readonly":%s}}' \
        "$kind" "$1" "$place" "$bucket" "$path/snapshots/$history" "$2"
    }

    # Before 9.6, a node may not read the token of EKS Pod Identity. Source: elastic/elasticsearch pull request 151614.
    check_identity() {
      [ "$kind" != s3 ] || [ -n "${AWS_WEB_IDENTITY_TOKEN_FILE-}" ] ||
        fail 'Elasticsearch needs IRSA, and cannot use EKS Pod Identity: annotate its ServiceAccount with eks.amazonaws.com/role-arn, and restart the pods'
    }

    current_history() { api GET '_cluster/state/version?filter_path=cluster_uuid' | value cluster_uuid; }

    is_restored() {
      local uuid marker
      uuid=$(current_history) && marker=$(api GET '_cluster/settings?flat_settings=true' | value cluster.metadata.statefulstack_restored) &&
        [ -n "$uuid" ] && [ "$marker" = "$uuid" ]
    }

    # A killed test may have left a red scratch index.
    is_up() (api GET "_cluster/health/*,-$scratch*?expand_wildcards=all&wait_for_nodes=ge($(echo "$members" | wc -w))&wait_for_status=${1:-red}&timeout=5s")
    is_ready() { is_up yellow && { [ -z "$has_source" ] || is_restored || ! echo 'the restore is not complete'; }; }

    take() {
      local state=IN_PROGRESS polls=0
      api PUT "_snapshot/$own" "$(repository store false)" >/dev/null
      api PUT "_snapshot/$own/$ref" '{"indices":"*,-'"$scratch"'*"}' >/dev/null
      while [ "$state" = IN_PROGRESS ]; do
        sleep 3
        state=$(api GET "_snapshot/$own/$ref?filter_path=snapshots.state" | value state)
        # The status asks all nodes.
        polls=$((polls + 1))
        [ $((polls % 5)) != 0 ] ||
          note_progress nodes "$(api GET '_snapshot/_status?filter_path=snapshots.stats.processed' | value size_in_bytes)"
      done
      # A snapshot that is PARTIAL lacks shards.
      [ "$state" = SUCCESS ] || fail "the snapshot $ref is $state: $(api GET "_snapshot/$own/$ref" | value reason)"
      size=$(api GET "_snapshot/$own/$ref/_status?filter_path=snapshots.stats.total" | value size_in_bytes)
    }

    stored_refs() { api GET "_cat/snapshots/$own?h=id" | grep -E '^[0-9]{8}-[0-9]{6}$' || true; }
    discard() { for unused_ref; do api DELETE "_snapshot/$own/$unused_ref" >/dev/null; done; }

    # await_shards INDICES: a restore that fails leaves its primary shards unassigned, and reports no error.
    await_shards() {
      local shards
      while :; do
        shards=$(api GET "_cat/shards/$1?h=prirep,state,unassigned.reason,unassigned.details" | awk '$1 == "p" && $2 != "STARTED" && $2 != "RELOCATING"')
        [ -n "$shards" ] || return 0
        if [ "$(api GET '_cluster/state/customs?filter_path=restore.snapshots.state')" = '{}' ] &&
          api GET "_cluster/health/$1?filter_path=status" | grep red >/dev/null; then
          fail "shards cannot be restored: $(echo "$shards" | sed -n 1p | tr -s ' ' | cut -c1-400)"
        fi
        sleep 2
      done
    }

    # names_in REPOSITORY FIELD
    names_in() { api GET "_snapshot/$1/$ref?filter_path=snapshots.$2" | { grep -oE '"[^"]*"[],]' || true; } | sed 's/^"//; s/".$//'; }
    delete_scratch() (api DELETE "$scratch?ignore_unavailable=true" >/dev/null)

    # The scratch space is the cluster itself: one hidden index at a time, without replicas. A restore verifies every checksum.
    restore_to_scratch() {
      local documents
      delete_scratch
      api POST "_snapshot/$own/$ref/_restore" '{"indices":"'"$1"'","include_aliases":false,"feature_states":["none"],
        "rename_pattern":"^.+$","rename_replacement":"'"$scratch"'","ignore_index_settings":["index.lifecycle.name"],
        "index_settings":{"index.number_of_replicas":0,"index.auto_expand_replicas":"false","index.hidden":true}}' >/dev/null
      await_shards "$scratch"
      documents=$(api GET "$scratch/_count" | value count)
      say "the index $1 has $documents documents"
    }

    starts_of_nodes() { api GET '_nodes/jvm?filter_path=nodes.*.jvm.start_time_in_millis' | grep -oE ':[0-9]+' | sort | xargs; }

    # A rollout does not wait for the scratch index, so a failure counts only if no node has restarted meanwhile.
    test_part() {
      local before status
      while :; do
        before=$(starts_of_nodes) || before=unknown
        set +e
        (
          set -e
          restore_to_scratch "$1"
        )
        status=$?
        set -e
        [ "$status" != 0 ] && [ "$(starts_of_nodes 2>/dev/null)" != "$before" ] || return "$status"
        say "a node has restarted, so the index $1 is tested again"
        await 'all nodes' is_up
      done
    }

    test_backup() {
      local indices system_indices
      indices=$(names_in "$own" indices)
      system_indices=$(names_in "$own" feature_states.indices)
      trap "await 'the cluster' delete_scratch" EXIT
      echo "$indices" | grep -vxF "${system_indices:-/}" >"$tmp/indices" || true
      test_sample "$tmp/indices"
    }

    command_finish() {
      local existing restored index
      await 'all nodes' is_up
      if is_restored; then
        say 'the cluster is already restored'
        return
      fi
      open_source
      existing=$(api GET "_resolve/index/$user_data?expand_wildcards=open,closed")
      if echo "$existing" | grep '"name"' >/dev/null; then
        # Elasticsearch continues a restore after this Job was killed.
        restored=$(api GET '_cat/recovery?h=repository,snapshot' && api GET '_cluster/state/customs?filter_path=restore.snapshots.snapshot')
        echo "$restored" | grep -F "$ref" >/dev/null ||
          fail 'the cluster has indices, so nothing is restored: remove .restoredFrom, or restore into a new stack before clients write'
      else
        api PUT "_snapshot/$source" "$(repository source true)" >/dev/null
        # The feature states have the source's users and passwords.
        api POST "_snapshot/$source/$ref/_restore" \
          '{"indices":"'"$user_data"'","include_global_state":true,"feature_states":["none"]}' >/dev/null
      fi
      await_shards '*'
      existing=$(api GET '_cat/indices?h=index&expand_wildcards=all' | tr -d ' ')
      restored=$(names_in "$source" indices)
      index=$(echo "$restored" | grep -vE '^(\.|ilm-history-|$)' | grep -vxF "$existing" | sed -n 1p || true)
      [ -z "$index" ] || fail "the index $index of the backup is missing: restore into a new stack"
      api PUT _cluster/settings '{"persistent":{"cluster.metadata.statefulstack_restored":"'"$(current_history)"'"}}' >/dev/null
      say 'the restore is complete'
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: search-backup-e3b0c44298
  namespace: production
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: search-backup
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
data:
  settings.sh: |
    system='elasticsearch'
    restore_option='restoredFrom'
    members='search-0.search-headless.production.svc.cluster.local search-1.search-headless.production.svc.cluster.local search-2.search-headless.production.svc.cluster.local'
    dump=''
    has_source='yes'
    agent_key_file='/etc/statefulstack/backup-store/passphrase/passphrase'
    keep='1'
    keep_days='30'
    is_differential=''
    test_seconds='14400'
    version='9.5'
    starts_empty=''
    store_digest='384bced08efa'
    store_settings() {
      kind='azure'
      endpoint='https://shop.blob.core.windows.net'
      root='https://shop.blob.core.windows.net/'
      bucket='backups'
      path='eu1/production/search'
      secret='azure-keys'
      passphrase_file='/etc/statefulstack/backup-store/passphrase/passphrase'
      ca_file='/opt/statefulstack/backup/cas/ca-certificates.crt'
      key_file=''
      public_cas='/opt/statefulstack/backup/cas/ca-certificates.crt'
      key_type='shared'
    }
    wanted_time='2026-12-26T07:44:13Z'
    wanted_history=''
    source_settings() {
      kind='gcs'
      endpoint='https://storage.googleapis.com'
      root='gs://'
      bucket='backups'
      path='eu1/production/old'
      secret='gcs-keys'
      passphrase_file='/etc/statefulstack/restore-source/passphrase/passphrase'
      ca_file='/opt/statefulstack/backup/cas/ca-certificates.crt'
      key_file='/etc/statefulstack/restore-source/service-account-key/service-account-key'
    }
---
apiVersion: v1
kind: Service
metadata:
  name: search-headless
  namespace: production
  labels:
    app.kubernetes.io/component: search
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
  annotations:
    statefulstack.dev/calls: |
      format=1
      .backup(Backup.toAzure("https://shop.blob.core.windows.net/backups/eu1", "azure-keys"))
      .backup(...keepDays(30))
      .backup(...workloadIdentity())
      .restoredFrom(Backup.toGcs("gs://backups/eu1", "gcs-keys").of("production", "old"))
      .restoredFrom(...at("2026-12-26T07:44:13Z"))
      .secure()
      .serviceAccount("search")
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production name=search-headless
    statefulstack.dev/secure: "true"
spec:
  selector:
    app.kubernetes.io/component: search
    app.kubernetes.io/instance: search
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
  name: search
  namespace: production
  labels:
    app.kubernetes.io/component: search
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
  annotations:
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production name=search
    statefulstack.dev/secure: "true"
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/component: search
    app.kubernetes.io/instance: search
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
  name: search
  namespace: production
  labels:
    app.kubernetes.io/component: search
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    app.kubernetes.io/version: "9.5.7"
    azure.workload.identity/use: "true"
  annotations:
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production name=search domain=cluster.local container=elasticsearch image=elasticsearch volume=data backup=https://shop.blob.core.windows.net/backups/eu1/production/search endpoint=https://shop.blob.core.windows.net identity=workload
    statefulstack.dev/secure: "true"
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: search
      app.kubernetes.io/instance: search
      app.kubernetes.io/name: elasticsearch
  template:
    metadata:
      labels:
        app.kubernetes.io/component: search
        app.kubernetes.io/instance: search
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: elasticsearch
        azure.workload.identity/use: "true"
    spec:
      terminationGracePeriodSeconds: 600
      serviceAccountName: search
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
      - name: copy-backup-shell
        image: busybox:1.37.0-musl
        command:
        - cp
        - "-f"
        - /bin/busybox
        - /copy
        resources:
          limits:
            memory: 4Gi
          requests:
            cpu: "1"
            memory: 4Gi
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
            memory: 4Gi
          requests:
            cpu: "1"
            memory: 4Gi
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
      - name: copy-backup-cas
        image: restic/restic:0.18.1
        command:
        - cp
        - "-f"
        - /etc/ssl/certs/ca-certificates.crt
        - /copy
        resources:
          limits:
            memory: 4Gi
          requests:
            cpu: "1"
            memory: 4Gi
        volumeMounts:
        - name: backup-cas
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: make-keystore
        image: docker.elastic.co/elasticsearch/elasticsearch:9.5.7
        command:
        - sh
        - -ec
        - printf %s "$1" >"$0"; shift; exec "$@"
        - /tmp/azure.client.statefulstack_store.account
        - shop
        - /usr/share/elasticsearch/bin/elasticsearch-keystore
        - add-file
        - --force
        - gcs.client.statefulstack_source.credentials_file
        - /secrets/gcs.client.statefulstack_source.credentials_file
        - azure.client.statefulstack_store.account
        - /tmp/azure.client.statefulstack_store.account
        resources:
          limits:
            memory: 4Gi
          requests:
            cpu: "1"
            ephemeral-storage: 1552Mi
            memory: 4Gi
        volumeMounts:
        - name: config
          mountPath: /usr/share/elasticsearch/config
        - name: logs
          mountPath: /usr/share/elasticsearch/logs
        - name: tmp
          mountPath: /tmp
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: secrets
          readOnly: true
          mountPath: /secrets
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: backup-check
        image: docker.elastic.co/elasticsearch/elasticsearch:9.5.7
        command:
        - /opt/statefulstack/backup/shell/busybox
        - sh
        - /etc/statefulstack/backup/backup.sh
        - restore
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
          value: search
        - name: node.name
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: network.host
          value: "0.0.0.0"
        - name: network.publish_host
          value: $(POD_IP)
        - name: discovery.seed_hosts
          value: search-headless.production.svc.cluster.local
        - name: cluster.initial_master_nodes
          valueFrom:
            configMapKeyRef:
              name: search-bootstrap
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
              name: search-admin
              key: password
        - name: gcs.client.statefulstack_source.endpoint
          value: https://storage.googleapis.com
        - name: azure.client.statefulstack_store.endpoint
          value: https://shop.blob.core.windows.net
        - name: AZURE_FEDERATED_TOKEN_FILE
          value: /usr/share/elasticsearch/config/azure/tokens/azure-identity-token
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
            ephemeral-storage: 1625Mi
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
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: backup-cas
          readOnly: true
          mountPath: /opt/statefulstack/backup/cas
        - name: certificates
          readOnly: true
          mountPath: /usr/share/elasticsearch/config/certs
        - name: members-tls
          readOnly: true
          mountPath: /usr/share/elasticsearch/config/members-tls
        - name: azure-token
          readOnly: true
          mountPath: /usr/share/elasticsearch/config/azure/tokens
        - name: files
          readOnly: true
          mountPath: /etc/statefulstack/files
        - name: bootstrap-gate
          readOnly: true
          mountPath: /etc/statefulstack/gate
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: backup-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/passphrase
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
          value: search
        - name: node.name
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: network.host
          value: "0.0.0.0"
        - name: network.publish_host
          value: $(POD_IP)
        - name: discovery.seed_hosts
          value: search-headless.production.svc.cluster.local
        - name: cluster.initial_master_nodes
          valueFrom:
            configMapKeyRef:
              name: search-bootstrap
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
              name: search-admin
              key: password
        - name: gcs.client.statefulstack_source.endpoint
          value: https://storage.googleapis.com
        - name: azure.client.statefulstack_store.endpoint
          value: https://shop.blob.core.windows.net
        - name: AZURE_FEDERATED_TOKEN_FILE
          value: /usr/share/elasticsearch/config/azure/tokens/azure-identity-token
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
            ephemeral-storage: 1625Mi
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
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: backup-cas
          readOnly: true
          mountPath: /opt/statefulstack/backup/cas
        - name: certificates
          readOnly: true
          mountPath: /usr/share/elasticsearch/config/certs
        - name: members-tls
          readOnly: true
          mountPath: /usr/share/elasticsearch/config/members-tls
        - name: azure-token
          readOnly: true
          mountPath: /usr/share/elasticsearch/config/azure/tokens
        - name: files
          readOnly: true
          mountPath: /etc/statefulstack/files
        - name: bootstrap-gate
          readOnly: true
          mountPath: /etc/statefulstack/gate
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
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
      - name: backup-tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: backup-shell
        emptyDir:
          sizeLimit: 8Mi
      - name: backup-restic
        emptyDir:
          sizeLimit: 64Mi
      - name: backup-cas
        emptyDir:
          sizeLimit: 1Mi
      - name: certificates
        secret:
          secretName: search-tls
      - name: members-tls
        secret:
          secretName: search-members
      - name: azure-token
        projected:
          sources:
          - serviceAccountToken:
              audience: api://AzureADTokenExchange
              path: azure-identity-token
      - name: files
        configMap:
          name: search-files-cd8aa7388e
      - name: bootstrap-gate
        configMap:
          name: search-gate
      - name: backup-scripts
        projected:
          sources:
          - configMap:
              name: search-backup-e3b0c44298
          - configMap:
              name: search-backup-programs
      - name: backup-passphrase
        secret:
          items:
          - key: passphrase
            path: passphrase
          optional: true
          secretName: azure-keys
      - name: secrets
        projected:
          sources:
          - secret:
              name: gcs-keys
              items:
              - key: service-account-key
                path: gcs.client.statefulstack_source.credentials_file
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: search
                  app.kubernetes.io/instance: search
                  app.kubernetes.io/name: elasticsearch
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: search
                  app.kubernetes.io/instance: search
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
            app.kubernetes.io/component: search
            app.kubernetes.io/instance: search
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
  serviceName: search-headless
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
  name: search-reconcile-9616f640
  namespace: production
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production domain=cluster.local container=reconcile image=elasticsearch
    statefulstack.dev/secure: "true"
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: search
        app.kubernetes.io/name: elasticsearch-reconcile
        azure.workload.identity/use: "true"
    spec:
      restartPolicy: OnFailure
      serviceAccountName: search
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
          value: ae1fc556836a9648f0ac50aa3878f7deb6fc6ad9a45910e93b8e601e50108498
        - name: RESTORE_FROM
          value: production/old time=2026-12-26T07:44:13Z first-ordinal=0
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
        - name: desired-state
          readOnly: true
          mountPath: /etc/statefulstack/desired-state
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
          secretName: search-tls
      - name: admin-password
        secret:
          items:
          - key: password
            path: password
          secretName: search-admin
      - name: desired-state
        projected:
          sources:
          - configMap:
              name: search-reconcile
          - configMap:
              name: search-reconcile-programs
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
  name: search-resync
  namespace: production
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
  annotations:
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production domain=cluster.local container=resync image=elasticsearch
    statefulstack.dev/secure: "true"
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels:
        azure.workload.identity/use: "true"
    spec:
      backoffLimit: 20
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: search
            app.kubernetes.io/name: elasticsearch-resync
            azure.workload.identity/use: "true"
        spec:
          restartPolicy: OnFailure
          serviceAccountName: search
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
            - name: desired-state
              readOnly: true
              mountPath: /etc/statefulstack/desired-state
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
              secretName: search-tls
          - name: admin-password
            secret:
              items:
              - key: password
                path: password
              secretName: search-admin
          - name: desired-state
            projected:
              sources:
              - configMap:
                  name: search-reconcile
              - configMap:
                  name: search-reconcile-programs
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
      activeDeadlineSeconds: 82800
  schedule: 38 * * * *
---
apiVersion: batch/v1
kind: Job
metadata:
  name: search-restore-4c02ed22
  namespace: production
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production domain=cluster.local container=restore image=elasticsearch backup=https://shop.blob.core.windows.net/backups/eu1/production/search endpoint=https://shop.blob.core.windows.net identity=workload
    statefulstack.dev/secure: "true"
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: search
        app.kubernetes.io/name: elasticsearch-restore
        azure.workload.identity/use: "true"
    spec:
      restartPolicy: OnFailure
      serviceAccountName: search
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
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
      - name: copy-backup-cas
        image: restic/restic:0.18.1
        command:
        - cp
        - "-f"
        - /etc/ssl/certs/ca-certificates.crt
        - /copy
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        volumeMounts:
        - name: backup-cas
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: restore
        image: docker.elastic.co/elasticsearch/elasticsearch:9.5.7
        command:
        - /opt/statefulstack/backup/shell/busybox
        - sh
        - /etc/statefulstack/backup/backup.sh
        args:
        - finish
        env:
        - name: RESTORE_FROM
          value: production/old time=2026-12-26T07:44:13Z first-ordinal=0
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            ephemeral-storage: 329Mi
            memory: 512Mi
        volumeMounts:
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: backup-cas
          readOnly: true
          mountPath: /opt/statefulstack/backup/cas
        - name: ca
          readOnly: true
          mountPath: /etc/statefulstack/ca
        - name: admin-password
          readOnly: true
          mountPath: /etc/statefulstack/admin-password
          subPath: password
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: restore-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/passphrase
        - name: restore-service-account-key
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/service-account-key
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      volumes:
      - name: backup-tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: backup-shell
        emptyDir:
          sizeLimit: 8Mi
      - name: backup-restic
        emptyDir:
          sizeLimit: 64Mi
      - name: backup-cas
        emptyDir:
          sizeLimit: 1Mi
      - name: ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: search-tls
      - name: admin-password
        secret:
          items:
          - key: password
            path: password
          secretName: search-admin
      - name: backup-scripts
        projected:
          sources:
          - configMap:
              name: search-backup-e3b0c44298
          - configMap:
              name: search-backup-programs
      - name: restore-passphrase
        secret:
          items:
          - key: passphrase
            path: passphrase
          secretName: gcs-keys
      - name: restore-service-account-key
        secret:
          items:
          - key: service-account-key
            path: service-account-key
          secretName: gcs-keys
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
kind: Job
metadata:
  name: search-first-backup-cbb62bc2
  namespace: production
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production domain=cluster.local container=first-backup image=elasticsearch backup=https://shop.blob.core.windows.net/backups/eu1/production/search endpoint=https://shop.blob.core.windows.net identity=workload
    statefulstack.dev/secure: "true"
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: search
        app.kubernetes.io/name: elasticsearch-first-backup
        azure.workload.identity/use: "true"
    spec:
      restartPolicy: OnFailure
      serviceAccountName: search
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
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
      - name: copy-backup-cas
        image: restic/restic:0.18.1
        command:
        - cp
        - "-f"
        - /etc/ssl/certs/ca-certificates.crt
        - /copy
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        volumeMounts:
        - name: backup-cas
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
        image: docker.elastic.co/elasticsearch/elasticsearch:9.5.7
        command:
        - /opt/statefulstack/backup/shell/busybox
        - sh
        - /etc/statefulstack/backup/backup.sh
        args:
        - backup
        - first
        env:
        - name: KUBERNETES_CA
          valueFrom:
            configMapKeyRef:
              name: kube-root-ca.crt
              key: ca.crt
              optional: true
        - name: CREATES_CATALOG
          value: "384bced08efa"
        - name: RESTORE_FROM
          value: production/old time=2026-12-26T07:44:13Z first-ordinal=0
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            ephemeral-storage: 329Mi
            memory: 512Mi
        volumeMounts:
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: backup-cas
          readOnly: true
          mountPath: /opt/statefulstack/backup/cas
        - name: ca
          readOnly: true
          mountPath: /etc/statefulstack/ca
        - name: admin-password
          readOnly: true
          mountPath: /etc/statefulstack/admin-password
          subPath: password
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: backup-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/passphrase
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
      - name: backup-tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: backup-shell
        emptyDir:
          sizeLimit: 8Mi
      - name: backup-restic
        emptyDir:
          sizeLimit: 64Mi
      - name: backup-cas
        emptyDir:
          sizeLimit: 1Mi
      - name: ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: search-tls
      - name: admin-password
        secret:
          items:
          - key: password
            path: password
          secretName: search-admin
      - name: backup-scripts
        projected:
          sources:
          - configMap:
              name: search-backup-e3b0c44298
          - configMap:
              name: search-backup-programs
      - name: backup-passphrase
        secret:
          items:
          - key: passphrase
            path: passphrase
          secretName: azure-keys
      - name: account
        projected:
          sources:
          - serviceAccountToken:
              audience: statefulstack-backup-history
              path: token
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
  name: search-backup
  namespace: production
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
  annotations:
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production domain=cluster.local container=backup image=elasticsearch backup=https://shop.blob.core.windows.net/backups/eu1/production/search endpoint=https://shop.blob.core.windows.net identity=workload
    statefulstack.dev/secure: "true"
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 1
  jobTemplate:
    metadata:
      labels:
        azure.workload.identity/use: "true"
    spec:
      backoffLimit: 2
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: search
            app.kubernetes.io/name: elasticsearch-backup
            azure.workload.identity/use: "true"
        spec:
          restartPolicy: Never
          serviceAccountName: search
          automountServiceAccountToken: false
          enableServiceLinks: false
          initContainers:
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
          - name: copy-backup-cas
            image: restic/restic:0.18.1
            command:
            - cp
            - "-f"
            - /etc/ssl/certs/ca-certificates.crt
            - /copy
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                memory: 512Mi
            volumeMounts:
            - name: backup-cas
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
            image: docker.elastic.co/elasticsearch/elasticsearch:9.5.7
            command:
            - /opt/statefulstack/backup/shell/busybox
            - sh
            - /etc/statefulstack/backup/backup.sh
            args:
            - backup
            env:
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
                ephemeral-storage: 329Mi
                memory: 512Mi
            volumeMounts:
            - name: backup-tmp
              mountPath: /opt/statefulstack/backup/tmp
            - name: backup-shell
              readOnly: true
              mountPath: /opt/statefulstack/backup/shell
            - name: backup-restic
              readOnly: true
              mountPath: /opt/statefulstack/backup/restic
            - name: backup-cas
              readOnly: true
              mountPath: /opt/statefulstack/backup/cas
            - name: ca
              readOnly: true
              mountPath: /etc/statefulstack/ca
            - name: admin-password
              readOnly: true
              mountPath: /etc/statefulstack/admin-password
              subPath: password
            - name: backup-scripts
              readOnly: true
              mountPath: /etc/statefulstack/backup
            - name: backup-passphrase
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/passphrase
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
          - name: backup-tmp
            emptyDir:
              sizeLimit: 256Mi
          - name: backup-shell
            emptyDir:
              sizeLimit: 8Mi
          - name: backup-restic
            emptyDir:
              sizeLimit: 64Mi
          - name: backup-cas
            emptyDir:
              sizeLimit: 1Mi
          - name: ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: search-tls
          - name: admin-password
            secret:
              items:
              - key: password
                path: password
              secretName: search-admin
          - name: backup-scripts
            projected:
              sources:
              - configMap:
                  name: search-backup-e3b0c44298
              - configMap:
                  name: search-backup-programs
          - name: backup-passphrase
            secret:
              items:
              - key: passphrase
                path: passphrase
              secretName: azure-keys
          - name: account
            projected:
              sources:
              - serviceAccountToken:
                  audience: statefulstack-backup-history
                  path: token
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
      activeDeadlineSeconds: 82800
  schedule: 38 2 * * *
  timeZone: Etc/UTC
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: search-restore-test
  namespace: production
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
  annotations:
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production domain=cluster.local container=restore-test image=elasticsearch backup=https://shop.blob.core.windows.net/backups/eu1/production/search endpoint=https://shop.blob.core.windows.net identity=workload
    statefulstack.dev/secure: "true"
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 1
  jobTemplate:
    metadata:
      labels:
        azure.workload.identity/use: "true"
    spec:
      backoffLimit: 2
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: search
            app.kubernetes.io/name: elasticsearch-restore-test
            azure.workload.identity/use: "true"
        spec:
          restartPolicy: Never
          serviceAccountName: search
          automountServiceAccountToken: false
          enableServiceLinks: false
          initContainers:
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
          - name: copy-backup-cas
            image: restic/restic:0.18.1
            command:
            - cp
            - "-f"
            - /etc/ssl/certs/ca-certificates.crt
            - /copy
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                memory: 512Mi
            volumeMounts:
            - name: backup-cas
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
            image: docker.elastic.co/elasticsearch/elasticsearch:9.5.7
            command:
            - /opt/statefulstack/backup/shell/busybox
            - sh
            - /etc/statefulstack/backup/backup.sh
            args:
            - test
            env:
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
                ephemeral-storage: 329Mi
                memory: 512Mi
            volumeMounts:
            - name: backup-tmp
              mountPath: /opt/statefulstack/backup/tmp
            - name: backup-shell
              readOnly: true
              mountPath: /opt/statefulstack/backup/shell
            - name: backup-restic
              readOnly: true
              mountPath: /opt/statefulstack/backup/restic
            - name: backup-cas
              readOnly: true
              mountPath: /opt/statefulstack/backup/cas
            - name: ca
              readOnly: true
              mountPath: /etc/statefulstack/ca
            - name: admin-password
              readOnly: true
              mountPath: /etc/statefulstack/admin-password
              subPath: password
            - name: backup-scripts
              readOnly: true
              mountPath: /etc/statefulstack/backup
            - name: backup-passphrase
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/passphrase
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
          - name: backup-tmp
            emptyDir:
              sizeLimit: 256Mi
          - name: backup-shell
            emptyDir:
              sizeLimit: 8Mi
          - name: backup-restic
            emptyDir:
              sizeLimit: 64Mi
          - name: backup-cas
            emptyDir:
              sizeLimit: 1Mi
          - name: ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: search-tls
          - name: admin-password
            secret:
              items:
              - key: password
                path: password
              secretName: search-admin
          - name: backup-scripts
            projected:
              sources:
              - configMap:
                  name: search-backup-e3b0c44298
              - configMap:
                  name: search-backup-programs
          - name: backup-passphrase
            secret:
              items:
              - key: passphrase
                path: passphrase
              secretName: azure-keys
          - name: account
            projected:
              sources:
              - serviceAccountToken:
                  audience: statefulstack-backup-history
                  path: token
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
      activeDeadlineSeconds: 82800
  schedule: 8 11 * * *
  timeZone: Etc/UTC
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: search
  namespace: production
  labels:
    app.kubernetes.io/component: search
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
  annotations:
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: search
      app.kubernetes.io/instance: search
      app.kubernetes.io/name: elasticsearch
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: search
  namespace: production
  labels:
    app.kubernetes.io/component: search
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
  annotations:
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 9200
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: search
          app.kubernetes.io/name: elasticsearch
  - ports:
    - protocol: TCP
      port: 9300
    - protocol: TCP
      port: 24680
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: search
          app.kubernetes.io/name: elasticsearch
  - ports:
    - protocol: TCP
      port: 9200
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: search
          app.kubernetes.io/name: elasticsearch-reconcile
  - ports:
    - protocol: TCP
      port: 9200
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: search
          app.kubernetes.io/name: elasticsearch-resync
  - ports:
    - protocol: TCP
      port: 9200
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: search
          app.kubernetes.io/name: elasticsearch-restore
  - ports:
    - protocol: TCP
      port: 9200
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: search
          app.kubernetes.io/name: elasticsearch-first-backup
  - ports:
    - protocol: TCP
      port: 9200
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: search
          app.kubernetes.io/name: elasticsearch-backup
  - ports:
    - protocol: TCP
      port: 9200
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: search
          app.kubernetes.io/name: elasticsearch-restore-test
  podSelector:
    matchLabels:
      app.kubernetes.io/component: search
      app.kubernetes.io/instance: search
      app.kubernetes.io/name: elasticsearch
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: search.jobs
  namespace: production
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    azure.workload.identity/use: "true"
  annotations:
    statefulstack.dev/description: format=1 stack=search system=elasticsearch namespace=production
    statefulstack.dev/secure: "true"
spec:
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - elasticsearch-reconcile
      - elasticsearch-resync
      - elasticsearch-restore
      - elasticsearch-first-backup
      - elasticsearch-backup
      - elasticsearch-restore-test
    matchLabels:
      app.kubernetes.io/instance: search
  policyTypes:
  - Ingress
