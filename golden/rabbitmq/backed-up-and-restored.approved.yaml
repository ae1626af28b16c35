apiVersion: v1
kind: ConfigMap
metadata:
  name: rabbitmq-config-programs-8dc38b75ca
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
    statefulstack.dev/content: programs
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: rabbitmq-config-programs
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production
data:
  etc.rabbitmq.catch-up.erl: |
    fun() ->
    % Sets Replicas to {Queue, Copies, Missing} for each durable queue with a replica on Node. Copies is "only" if no other node has
    % one, "critical" if the others are no running majority, or "spare". Missing counts the entries that a running majority can supply.
    % It reads the counters of a whole node at once, and sends no message to a queue. Source: rabbitmq/ra ra.erl, key_metrics.
    Node = node(),
    Nodes = fun
      (Q, rabbit_classic_queue) -> [node(amqqueue:get_pid(Q))];
      (Q, _) -> case maps:get(nodes, amqqueue:get_type_state(Q)) of M when is_map(M) -> maps:keys(M); L -> L end
    end,
    Key = fun
      (Q, rabbit_quorum_queue) -> element(1, amqqueue:get_pid(Q));
      (Q, _) -> amqqueue:get_name(Q)
    end,
    Queues = [{Key(Q, Type), amqqueue:get_name(Q), All -- [Node]}
      || Q <- rabbit_amqqueue:list(), amqqueue:is_durable(Q), amqqueue:get_exclusive_owner(Q) =:= none, Type <- [amqqueue:get_type(Q)],
         lists:member(Type, [rabbit_classic_queue, rabbit_quorum_queue, rabbit_stream_queue]), All <- [Nodes(Q, Type)], lists:member(Node, All)],
    % The positions of a node's running replicas. A node that is down or starting has none, but a timeout is an error.
    Positions = fun(N, Keys) ->
      try
        true = lists:member(N, [node() | nodes()]),
        Names = lists:filter(fun erlang:is_atom/1, Keys),
        Metrics = erpc:call(N, lists, map, [fun ra:key_metrics/1, [{Name, N} || Name <- Names]], 15000),
        maps:from_list(
          [{Name, At} || {Name, #{state := State, last_applied := At}} <- lists:zip(Names, Metrics),
             not lists:member(State, [noproc, unknown, init, recover])] ++
          [{Name, At} || {{Role, Name}, #{offset := At}} <- maps:to_list(erpc:call(N, osiris_counters, overview, [], 15000)),
             Role =:= osiris_writer orelse Role =:= osiris_replica])
      catch error:Reason when Reason =/= {erpc, timeout} -> #{}
      end
    end,
    {AllKeys, _, AllOthers} = lists:unzip3(Queues),
    Peers = maps:from_list([{N, Positions(N, AllKeys)} || N <- lists:usort(lists:append(AllOthers))]),
    % A busy replica is always a little behind, so it gets three seconds to reach what the others had. An empty stream is at -1.
    Compare = fun Again(Rows, Pauses) ->
      Own = Positions(Node, [element(1, Row) || Row <- Rows]),
      Lags = [{Row, Lag} || {K, Name, Size, Running} = Row <- Rows, Lag <- [lists:max([-2 | Running]) - maps:get(K, Own, -2)], Lag > 0,
        2 * (length(Running) + map_size(maps:with([K], Own))) > Size, element(1, rabbit_amqqueue:lookup(Name)) =:= ok],
      case Lags =:= [] orelse Pauses =:= [] of
        true -> maps:from_list([{element(1, Row), Lag} || {Row, Lag} <- Lags]);
        false -> timer:sleep(hd(Pauses)), Again([Row || {Row, _} <- Lags], tl(Pauses))
      end
    end,
    Targets = [{K, Name, length(Others) + 1, [At || N <- Others, {ok, At} <- [maps:find(K, maps:get(N, Peers))]]} || {K, Name, Others} <- Queues],
    Missing = Compare(Targets, [300, 2700]),
    Replicas = [{Name, if Size =:= 1 -> only; 2 * length(Running) > Size -> spare; true -> critical end, maps:get(K, Missing, 0)}
      || {K, Name, Size, Running} <- Targets],
    % Prints one line if replicas are behind.
    Behind = [{Lag, Name} || {Name, _, Lag} <- Replicas, Lag > 0],
    Behind =:= [] orelse io:format("~b entries to copy in ~b of ~b queues, most in the ~ts~n",
      [lists:sum([Lag || {Lag, _} <- Behind]), length(Behind), length(Replicas), rabbit_misc:rs(element(2, lists:max(Behind)))]),
    % After a full distribution buffer, the leader of an idle quorum queue can stop sending until the next write. This message makes it
    % continue. Source: rabbitmq/ra v3.1.10 ra_server.erl, stale_peers and pipeline_rpcs.
    [erlang:send(Leader, pipeline_rpcs, [noconnect, nosuspend])
      || {K, _, _, _} <- Targets, is_atom(K), is_map_key(K, Missing), {_, _} = Leader <- [ra_leaderboard:lookup_leader(K)]],
    % After a cold start, each node can be behind in another queue. So a node waits only while a peer serves the clients.
    Changed = fun(N, File) -> erpc:call(N, filelib, last_modified, [File], 15000) end,
    Serves = fun(N) ->
      lists:member(N, nodes()) andalso erpc:call(N, rabbit, is_running, [], 15000) andalso
        Changed(N, "/dev/shm/caught-up") >= Changed(N, "/dev/shm/catching-up")
    end,
    case {Behind, lists:any(Serves, maps:keys(Peers))} of
      {[_ | _], true} -> behind;
      {[_ | _], false} -> alone;
      {[], _} -> case Peers =/= #{} andalso lists:usort(maps:values(Peers)) =:= [#{}] andalso maps:keys(Peers) -- nodes() =/= [] of
        true -> alone;
        false -> current
      end
    end end().
  etc.rabbitmq.catch-up.sh: |
    # Succeeds if this node's replicas have caught up. The last line of the answer is the verdict.
    answer=$(timeout 55 rabbitmqctl eval "$(cat /etc/rabbitmq/catch-up.erl)" 2>&1)
    case $(tail -n 1 <<<"$answer") in
      current) exit 0 ;;
      alone) exit 75 ;;
      behind) grep -m 1 '^[0-9]* entries' <<<"$answer" ;;
      *) echo "rabbitmqctl cannot list the replicas: $(grep -m 2 . <<<"$answer" | tr '\n' ' ' | cut -c -200)" ;;
    esac
    exit 1
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: rabbitmq-config-d56d586d14
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: rabbitmq-config
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production
data:
  etc.rabbitmq.conf.d.90-stack.conf: |
    cluster_name = rabbitmq
    cluster_formation.peer_discovery_backend = classic_config
    cluster_formation.discovery_retry_limit = unlimited
    cluster_formation.target_cluster_size_hint = 3
    metadata_store.khepri.default_timeout = 60000
    default_queue_type = quorum
    total_memory_available_override_value = 1638MiB
    connection_max = 10944
    disk_free_limit.absolute = 2048MiB
    auth_mechanisms.1 = PLAIN
    auth_mechanisms.2 = AMQPLAIN
    cluster_formation.classic_config.nodes.1 = rabbit@rabbitmq-0.rabbitmq-headless.production.svc.cluster.local
    cluster_formation.classic_config.nodes.2 = rabbit@rabbitmq-1.rabbitmq-headless.production.svc.cluster.local
    cluster_formation.classic_config.nodes.3 = rabbit@rabbitmq-2.rabbitmq-headless.production.svc.cluster.local
  etc.rabbitmq.enabled_plugins: |
    [rabbitmq_management,rabbitmq_prometheus].
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: rabbitmq-gate
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production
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
    volume=/var/lib/rabbitmq/mnesia server_port=25672 votes=true
    groups=(
      'member rabbitmq 0 3 .rabbitmq-headless.production.svc.cluster.local'
    )
    has_data() {
      ls -d "$volume"/*@*/ >/dev/null 2>&1
    }
    has_joined() {
      is_open 127.0.0.1 5672 || is_open "${RABBITMQ_NODENAME#*@}" 5672
    }
    recover() {
      # A node cannot join Khepri or a quorum queue that has no majority without it: it would start as an empty cluster of its own.
      # So it waits until a survivor has been forced to shrink them. New nodes are no members yet, and Mnesia needs no majority.
      # shellcheck disable=SC2154 # The gate sets marker, holders and data.
      can_join="Waits = fun(Nodes) -> lists:member('$RABBITMQ_NODENAME', Nodes) andalso
          2 * length([N || N <- Nodes, lists:member(N, [node() | nodes()])]) =< length(Nodes) end,
        Members = fun(Q) -> case maps:get(nodes, amqqueue:get_type_state(Q)) of M when is_map(M) -> maps:keys(M); L -> L end end,
        HasKhepri = try rabbit_khepri:is_enabled() catch error:undef -> false end,
        not HasKhepri orelse (rabbit:is_running() andalso not Waits(rabbit_khepri:locally_known_nodes()) andalso
          not lists:any(Waits, [Members(Q) || Q <- rabbit_amqqueue:list_local_quorum_queues()]))."
      until [[ -e $marker/start ]]; do
        for holder in "${holders[@]}"; do
          answer=$(timeout 60 rabbitmqctl -n "${RABBITMQ_NODENAME%@*}@$holder" eval "$can_join" 2>/dev/null) &&
            [[ ${answer##*$'\n'} == true ]] && break 2
        done
        [[ ${survivors-} ]] || say "statefulstack doctor prints the recovery. This skips the wait, and can split the cluster: touch $marker/start"
        survivors=${data[*]}
        say "this volume is empty; waiting for a survivor with a majority; has data: ${survivors// /, }"
        sleep 10 &
        wait $!
      done
      say "joining the cluster"
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: rabbitmq-backup-programs
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production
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
  definitions.escript: |
    %% definitions.escript COMMAND [FILE] NODE...: exports or imports the definitions with the functions behind rabbitmqctl.
    %%! -hidden -dist_listen false -start_epmd false +S 1:1 +Q 1024

    %% A global parameter. Without it, a Job that runs again would bring back what was deleted since.
    -define(RESTORED, statefulstack_restored).
    %% Its values.
    -define(BEGUN, <<"begun">>).
    -define(WITHOUT_LINKS, <<"without-links">>).
    -define(COMPLETE, <<"yes">>).
    %% The cluster began without a restore. It may have only declared definitions, so nothing else shows that it is not new.
    -define(ORIGINAL, <<"original">>).
    %% The files that nodes import at each start.
    -define(DECLARED, "/etc/rabbitmq/definitions").

    main([Command, File | Nodes])
            when Command =:= "export"; Command =:= "test"; Command =:= "restore-definitions"; Command =:= "restore-links" ->
        run(Command, File, hd(running(Nodes)));
    main(["running" | Nodes]) ->
        running(Nodes);
    main(["mark-original" | Nodes]) ->
        Node = hd(running(Nodes)),
        state(Node) =/= not_found orelse set_state(Node, ?ORIGINAL);
    main(["all-running" | Nodes]) ->
        length(running(Nodes)) =:= length(Nodes) orelse fail("not all nodes are running", []);
    %% A refused restore must not stop the backups.
    main(["settled" | Nodes]) ->
        Node = hd(running(Nodes)),
        case state(Node) of
            not_found -> foreign(Node) =/= [];
            State -> State =/= ?BEGUN
        end orelse fail("the definitions are not restored yet", []);
    main(["missing" | Nodes]) ->
        Node = hd(running(Nodes)),
        io:format("~s~n", [case {state(Node), wants_links()} of
            {not_found, _} -> refuse(foreign(Node)), "definitions";
            {?ORIGINAL, _} -> refuse("backups of its own", []);
            {?BEGUN, _} -> "definitions";
            {?WITHOUT_LINKS, true} -> "links";
            _ -> "nothing"
        end]).

    running(Nodes) ->
        {ok, Host} = inet:gethostname(),
        {ok, _} = net_kernel:start(case Nodes of
            ["rabbit@localhost"] -> [backup@localhost, shortnames];
            _ -> [list_to_atom("backup@" ++ Host ++ ".job"), longnames]
        end),
        case [Node || Node <- lists:map(fun erlang:list_to_atom/1, Nodes), rpc:call(Node, rabbit, is_running, [], 10000) =:= true] of
            [] -> fail("no node is running, or none accepts the cookie", []);
            Running -> Running
        end.

    run("export", File, Node) ->
        ok = file:write_file(File, export(Node));
    %% The scratch node lacks the plugins that federation policies need.
    run("test", File, Node) ->
        Saved = without(<<"parameters">>, fun is_link/1, read(Node, File)),
        Policies = [
            Policy#{<<"definition">> := maps:without([<<"federation-upstream">>, <<"federation-upstream-set">>], Definition)}
         || Policy = #{<<"definition">> := Definition} <- maps:get(<<"policies">>, Saved, [])
        ],
        import(Node, Saved#{<<"policies">> => [Policy || Policy <- Policies, maps:get(<<"definition">>, Policy) =/= #{}]});
    run("restore-definitions", File, Node) ->
        Saved = read(Node, File),
        set_state(Node, ?BEGUN),
        import(Node, without(<<"parameters">>, fun is_link/1, Saved)),
        set_state(Node, ?WITHOUT_LINKS),
        case {wants_links(), links(Saved)} of
            {true, _} -> run("restore-links", File, Node);
            {false, []} -> ok;
            {false, Links} ->
                io:format("shovels and federation upstreams that are not started: ~b. To start them, call .definitionsAndLinksRestoredFrom~n",
                          [length(Links)])
        end;
    run("restore-links", File, Node) ->
        Existing = names(<<"parameters">>, current(Node)),
        Links = [Link || Link <- links(read(Node, File)), not lists:member(name(Link), Existing)],
        call(Node, rabbit_definitions, import_parsed, [#{<<"parameters">> => Links}]),
        io:format("shovels and federation upstreams: ~b~n", [length(Links)]),
        set_state(Node, ?COMPLETE).

    %% Shovels and federation links take messages from other brokers, such as those of production.
    is_link(Parameter) -> re:run(maps:get(<<"component">>, Parameter), "^(shovel|federation)") =/= nomatch.
    links(Definitions) -> lists:filter(fun is_link/1, maps:get(<<"parameters">>, Definitions, [])).
    wants_links() -> os:getenv("RESTORE_LINKS") =:= "yes".

    state(Node) -> call(Node, rabbit_runtime_parameters, value_global, [?RESTORED]).
    set_state(Node, State) -> call(Node, rabbit_runtime_parameters, set_global, [?RESTORED, State, <<"statefulstack">>]).

    %% Returns the definitions that a new cluster of this stack would not have. It has the administrator, the logins, and what is declared.
    foreign(Node) ->
        Declared = [
            call(Node, rabbit_json, decode, [element(2, call(Node, file, read_file, [File]))])
         || File <- call(Node, filelib, wildcard, [?DECLARED ++ "/*.json"])
        ],
        Admin = unicode:characters_to_binary(call(Node, os, getenv, ["RABBITMQ_DEFAULT_USER", ""])),
        IsOwn = fun(#{<<"name">> := Name, <<"tags">> := Tags}) -> Name =:= Admin orelse lists:member(<<"statefulstack">>, Tags) end,
        IsBuiltIn = fun(#{<<"name">> := Name}) -> string:prefix(Name, "amq.") =/= nomatch end,
        Current = without(<<"exchanges">>, IsBuiltIn, without(<<"users">>, IsOwn, current(Node))),
        [{Kind, Name}
         || Kind <- [<<"queues">>, <<"exchanges">>, <<"policies">>, <<"parameters">>, <<"users">>],
            Name <- names(Kind, Current) -- lists:append([names(Kind, Each) || Each <- Declared])].

    %% An import would bring back deleted users with their old passwords, and old permissions and policies.
    refuse([]) ->
        ok;
    refuse([{Kind, Name} | _]) ->
        refuse("~ts, such as '~ts'", [Kind, maps:get(<<"name">>, Name)]).

    refuse(Evidence, Values) ->
        fail("the cluster has " ++ Evidence ++ ", so nothing is restored: remove .definitionsRestoredFrom, or restore into a new stack"
             " before clients connect", Values).

    export(Node) ->
        call(Node, rabbit_json, encode, [call(Node, rabbit_definitions, all_definitions, [])]).

    current(Node) ->
        call(Node, rabbit_json, decode, [export(Node)]).

    read(Node, File) ->
        {ok, Json} = file:read_file(File),
        call(Node, rabbit_json, decode, [Json]).

    %% Users that exist keep their new passwords, and the cluster keeps its name.
    import(Node, Saved) ->
        Users = names(<<"users">>, current(Node)),
        Own = [<<"cluster_name">>, <<"internal_cluster_id">>, atom_to_binary(?RESTORED)],
        New = Saved#{<<"users">> => [disabled_if_login(User) || User <- maps:get(<<"users">>, Saved, []), not lists:member(name(User), Users)]},
        call(Node, rabbit_definitions, import_parsed,
             [without(<<"global_parameters">>, fun(Parameter) -> lists:member(maps:get(<<"name">>, Parameter), Own) end, New)]),
        Imported = current(Node),
        [case names(Kind, Saved) -- names(Kind, Imported) of
             [] -> io:format("~ts: ~b~n", [Kind, length(names(Kind, Saved))]);
             Missing -> fail("~b ~ts are missing after the import, such as ~tp", [length(Missing), Kind, hd(Missing)])
         end || Kind <- [<<"vhosts">>, <<"users">>, <<"permissions">>, <<"policies">>, <<"exchanges">>, <<"queues">>, <<"bindings">>]].

    %% Removes the source's password from a login. The reconcile Job waits for the import, and then enables the declared logins.
    disabled_if_login(User = #{<<"tags">> := Tags}) ->
        case lists:member(<<"statefulstack">>, Tags) of
            true -> User#{<<"password_hash">> => <<>>};
            false -> User
        end.

    without(Kind, Unwanted, Definitions) ->
        Definitions#{Kind => [Each || Each <- maps:get(Kind, Definitions, []), not Unwanted(Each)]}.

    names(Kind, Definitions) ->
        [name(Each) || Each <- maps:get(Kind, Definitions, [])].

    name(Definition) ->
        maps:with([<<"vhost">>, <<"name">>, <<"user">>, <<"source">>, <<"destination">>, <<"routing_key">>], Definition).

    %% A stack trace could show password hashes.
    call(Node, Module, Function, Arguments) ->
        case rpc:call(Node, Module, Function, Arguments, 1800000) of
            {badrpc, {'EXIT', {Reason, Trace}}} when is_list(Trace) -> fail("~s failed: ~0tP", [Function, Reason, 6]);
            {Tag, Reason} when Tag =:= badrpc; Tag =:= error -> fail("~s failed: ~0tP", [Function, Reason, 20]);
            Result -> Result
        end.

    fail(Format, Values) ->
        io:format(standard_error, "error: " ++ Format ++ "~n", Values),
        halt(1).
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
  system.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # A backup has the definitions, and no messages: RabbitMQ can save those only from stopped nodes.
    volume=/var/lib/rabbitmq/mnesia server_port=25672
    nodes=$(for host in $members; do echo "rabbit@$host"; done)

    has_data() { ls -d "$volume"/*@*/ >/dev/null 2>&1; }
    restore_member() { say 'the restore Job runs when the nodes have started'; }

    definitions() {
      # shellcheck disable=SC2086
      native escript "$here/definitions.escript" "$@" $nodes
    }

    is_ready() { if [ -n "$has_source" ]; then definitions settled; else definitions running; fi; }

    take() {
      definitions export "$1/definitions.json"
      # A cluster without a majority takes no write, but still needs its backup.
      [ -n "$has_source" ] || definitions mark-original || say 'the next backup tries again to mark the cluster as not new'
      size=$(bytes_of "$1/definitions.json")
    }

    # The scratch node has its own cookie, and accepts no clients.
    test_backup() {
      nodes=rabbit@localhost
      unset ERL_AFLAGS
      export HOME="$staging" ERL_EPMD_ADDRESS=127.0.0.1
      (umask 077 && tr -d '\n-' </proc/sys/kernel/random/uuid >"$HOME/.erlang.cookie")
      printf '%s\n' 'listeners.tcp = none' 'distribution.listener.interface = 127.0.0.1' 'disk_free_limit.absolute = 1MB' >"$staging/rabbitmq.conf"
      cp "$here/enabled_plugins" "$staging"
      start_server RABBITMQ_NODENAME=$nodes RABBITMQ_MNESIA_BASE="$staging/mnesia" RABBITMQ_LOG_BASE="$staging" RABBITMQ_LOGS=- \
        RABBITMQ_CONFIG_FILE="$staging/rabbitmq.conf" RABBITMQ_CONFIG_FILES="$staging/none" \
        RABBITMQ_ENABLED_PLUGINS_FILE="$staging/enabled_plugins" rabbitmq-server
      await_server definitions running
      definitions test "$staging/backup/definitions.json"
      stop_server
    }

    # A quorum queue gets its replicas on the nodes that run when it is declared.
    command_finish() {
      local missing
      await 'all nodes' definitions all-running
      missing=$(definitions missing | tail -n 1)
      if [ "$missing" = nothing ]; then
        say 'the definitions are already restored'
      else
        volume=$tmp
        open_source
        definitions "restore-$missing" "$staging/backup/definitions.json"
      fi
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: rabbitmq-backup-e3b0c44298
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: rabbitmq-backup
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production
data:
  enabled_plugins: |
    [].
  settings.sh: |
    system='rabbitmq'
    restore_option='definitionsRestoredFrom'
    members='rabbitmq-0.rabbitmq-headless.production.svc.cluster.local rabbitmq-1.rabbitmq-headless.production.svc.cluster.local rabbitmq-2.rabbitmq-headless.production.svc.cluster.local'
    dump=''
    has_source='yes'
    agent_key_file='/etc/statefulstack/backup-store/passphrase/passphrase'
    keep='14'
    keep_days='0'
    is_differential=''
    test_seconds='14400'
    version='4.3'
    starts_empty=''
    store_digest='2d28c824b51a'
    store_settings() {
      kind='s3'
      endpoint='https://s3.example.com'
      root='s3://'
      bucket='backups'
      path='eu1/production/rabbitmq'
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
  name: rabbitmq-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: rabbitmq
  annotations:
    statefulstack.dev/calls: |
      format=1
      .definitionsBackup(Backup.toS3("s3://backups/eu1", "s3-keys"))
      .definitionsBackup(...ca("s3-ca", "ca.crt"))
      .definitionsBackup(...endpoint("https://s3.example.com"))
      .definitionsRestoredFrom(Backup.toS3("s3://backups/eu1", "s3-keys").of("production", "old"))
      .definitionsRestoredFrom(...at("2026-12-26T07:44:13Z"))
      .definitionsRestoredFrom(...ca("s3-ca", "ca.crt"))
      .definitionsRestoredFrom(...endpoint("https://s3.example.com"))
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production name=rabbitmq-headless
spec:
  selector:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/name: rabbitmq
  ports:
  - name: amqp
    protocol: TCP
    port: 5672
    targetPort: 5672
    appProtocol: tcp
  - name: management
    protocol: TCP
    port: 15672
    targetPort: 15672
    appProtocol: tcp
  - name: epmd
    protocol: TCP
    port: 4369
    targetPort: 4369
    appProtocol: tcp
  - name: cluster-rpc
    protocol: TCP
    port: 25672
    targetPort: 25672
    appProtocol: tcp
  - name: cli
    protocol: TCP
    port: 35672
    targetPort: 35672
    appProtocol: tcp
  - name: prometheus
    protocol: TCP
    port: 15692
    targetPort: 15692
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
  name: rabbitmq
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production name=rabbitmq
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/name: rabbitmq
  ports:
  - name: amqp
    protocol: TCP
    port: 5672
    targetPort: 5672
    appProtocol: tcp
  - name: management
    protocol: TCP
    port: 15672
    targetPort: 15672
    appProtocol: tcp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rabbitmq
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
    app.kubernetes.io/version: 4.3.8-management
  annotations:
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production name=rabbitmq domain=cluster.local container=rabbitmq image=rabbitmq volume=data backup=s3://backups/eu1/production/rabbitmq endpoint=https://s3.example.com
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: rabbitmq
      app.kubernetes.io/name: rabbitmq
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: rabbitmq
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: rabbitmq
      annotations:
        statefulstack.dev/config-checksum: c6fc9eeaffcc92311aa8740ab46e64dbb57a84b0a82fc42c00cc28c28c9d57e0
    spec:
      terminationGracePeriodSeconds: 210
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
            memory: 2Gi
          requests:
            cpu: "1"
            memory: 2Gi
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
            memory: 2Gi
          requests:
            cpu: "1"
            memory: 2Gi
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
      - name: copy-secret-files
        image: rabbitmq:4.3.8-management
        command:
        - install
        - -m
        - "0400"
        - /secrets/var.lib.rabbitmq..erlang.cookie
        - /copy
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: "1"
            memory: 2Gi
        volumeMounts:
        - name: secret-files
          mountPath: /copy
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
        image: rabbitmq:4.3.8-management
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
        - name: RABBITMQ_USE_LONGNAME
          value: "true"
        - name: RABBITMQ_NODENAME
          value: rabbit@$(POD_NAME).rabbitmq-headless.production.svc.cluster.local
        - name: RABBITMQ_DEFAULT_USER
          value: admin
        - name: RABBITMQ_DEFAULT_PASS
          valueFrom:
            secretKeyRef:
              name: rabbitmq
              key: password
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: "1"
            ephemeral-storage: 328Mi
            memory: 2Gi
        volumeMounts:
        - name: data
          mountPath: /var/lib/rabbitmq/mnesia
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: config
          readOnly: true
          mountPath: /etc/rabbitmq/enabled_plugins
          subPath: etc.rabbitmq.enabled_plugins
        - name: config
          readOnly: true
          mountPath: /etc/rabbitmq/conf.d/90-stack.conf
          subPath: etc.rabbitmq.conf.d.90-stack.conf
        - name: config
          readOnly: true
          mountPath: /etc/rabbitmq/catch-up.erl
          subPath: etc.rabbitmq.catch-up.erl
        - name: config
          readOnly: true
          mountPath: /etc/rabbitmq/catch-up.sh
          subPath: etc.rabbitmq.catch-up.sh
        - name: secret-files
          readOnly: true
          mountPath: /var/lib/rabbitmq/.erlang.cookie
          subPath: var.lib.rabbitmq..erlang.cookie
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
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      containers:
      - name: rabbitmq
        image: rabbitmq:4.3.8-management
        command:
        - bash
        - /etc/statefulstack/gate/gate.sh
        - sh
        - -c
        - "[ `ulimit -Sn` -ge 65536 ] || ulimit -Sn 65536 2>/dev/null || ulimit -Sn `ulimit -Hn`; exec \"$0\" \"$@\""
        - docker-entrypoint.sh
        - rabbitmq-server
        ports:
        - name: amqp
          protocol: TCP
          containerPort: 5672
        - name: management
          protocol: TCP
          containerPort: 15672
        - name: epmd
          protocol: TCP
          containerPort: 4369
        - name: cluster-rpc
          protocol: TCP
          containerPort: 25672
        - name: cli
          protocol: TCP
          containerPort: 35672
        - name: prometheus
          protocol: TCP
          containerPort: 15692
        - name: bootstrap-gate
          protocol: TCP
          containerPort: 24680
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: RABBITMQ_USE_LONGNAME
          value: "true"
        - name: RABBITMQ_NODENAME
          value: rabbit@$(POD_NAME).rabbitmq-headless.production.svc.cluster.local
        - name: RABBITMQ_DEFAULT_USER
          value: admin
        - name: RABBITMQ_DEFAULT_PASS
          valueFrom:
            secretKeyRef:
              name: rabbitmq
              key: password
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: "1"
            ephemeral-storage: 328Mi
            memory: 2Gi
        volumeMounts:
        - name: data
          mountPath: /var/lib/rabbitmq/mnesia
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: config
          readOnly: true
          mountPath: /etc/rabbitmq/enabled_plugins
          subPath: etc.rabbitmq.enabled_plugins
        - name: config
          readOnly: true
          mountPath: /etc/rabbitmq/conf.d/90-stack.conf
          subPath: etc.rabbitmq.conf.d.90-stack.conf
        - name: config
          readOnly: true
          mountPath: /etc/rabbitmq/catch-up.erl
          subPath: etc.rabbitmq.catch-up.erl
        - name: config
          readOnly: true
          mountPath: /etc/rabbitmq/catch-up.sh
          subPath: etc.rabbitmq.catch-up.sh
        - name: secret-files
          readOnly: true
          mountPath: /var/lib/rabbitmq/.erlang.cookie
          subPath: var.lib.rabbitmq..erlang.cookie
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
              (: <>/dev/tcp/127.0.0.1/5672 || : <>"/dev/tcp/$HOSTNAME/5672") || exit 1
              # Each container gets a new /dev, so an older marker is from before a restart.
              [ /dev/shm/caught-up -nt /dev ] && exit
              lag=$(bash /etc/rabbitmq/catch-up.sh 2>&1)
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
              - sh
              - -c
              - rabbitmq-upgrade await_online_quorum_plus_one -t 120; rabbitmq-upgrade drain || true
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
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
      - name: config
        projected:
          sources:
          - configMap:
              name: rabbitmq-config-d56d586d14
          - configMap:
              name: rabbitmq-config-programs-8dc38b75ca
      - name: secret-files
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
      - name: bootstrap-gate
        configMap:
          name: rabbitmq-gate
      - name: backup-scripts
        projected:
          sources:
          - configMap:
              name: rabbitmq-backup-e3b0c44298
          - configMap:
              name: rabbitmq-backup-programs
      - name: backup-passphrase
        secret:
          items:
          - key: passphrase
            path: passphrase
          optional: true
          secretName: s3-keys
      - name: backup-access-key-id
        secret:
          items:
          - key: access-key-id
            path: access-key-id
          optional: true
          secretName: s3-keys
      - name: backup-secret-access-key
        secret:
          items:
          - key: secret-access-key
            path: secret-access-key
          optional: true
          secretName: s3-keys
      - name: backup-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          optional: true
          secretName: s3-ca
      - name: secrets
        projected:
          sources:
          - secret:
              name: rabbitmq
              items:
              - key: erlang-cookie
                path: var.lib.rabbitmq..erlang.cookie
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: rabbitmq
                  app.kubernetes.io/name: rabbitmq
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: rabbitmq
                  app.kubernetes.io/name: rabbitmq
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
            app.kubernetes.io/instance: rabbitmq
            app.kubernetes.io/name: rabbitmq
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
  serviceName: rabbitmq-headless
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
  name: rabbitmq-restore-dbc1474d
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production domain=cluster.local container=restore image=rabbitmq backup=s3://backups/eu1/production/rabbitmq endpoint=https://s3.example.com
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: rabbitmq
        app.kubernetes.io/name: rabbitmq-restore
    spec:
      restartPolicy: OnFailure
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
      - name: copy-cookie
        image: rabbitmq:4.3.8-management
        command:
        - install
        - -m
        - "0400"
        - /secrets/var.lib.rabbitmq..erlang.cookie
        - /copy
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        volumeMounts:
        - name: cookie
          mountPath: /copy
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
      containers:
      - name: restore
        image: rabbitmq:4.3.8-management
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
            ephemeral-storage: 328Mi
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
        - name: cookie
          readOnly: true
          mountPath: /var/lib/rabbitmq/.erlang.cookie
          subPath: var.lib.rabbitmq..erlang.cookie
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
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
      - name: backup-tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: backup-shell
        emptyDir:
          sizeLimit: 8Mi
      - name: backup-restic
        emptyDir:
          sizeLimit: 64Mi
      - name: cookie
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
      - name: backup-scripts
        projected:
          sources:
          - configMap:
              name: rabbitmq-backup-e3b0c44298
          - configMap:
              name: rabbitmq-backup-programs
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
      - name: secrets
        projected:
          sources:
          - secret:
              name: rabbitmq
              items:
              - key: erlang-cookie
                path: var.lib.rabbitmq..erlang.cookie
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
kind: Job
metadata:
  name: rabbitmq-first-backup-4722f076
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production domain=cluster.local container=first-backup image=rabbitmq backup=s3://backups/eu1/production/rabbitmq endpoint=https://s3.example.com
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: rabbitmq
        app.kubernetes.io/name: rabbitmq-first-backup
    spec:
      restartPolicy: OnFailure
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
      - name: copy-cookie
        image: rabbitmq:4.3.8-management
        command:
        - install
        - -m
        - "0400"
        - /secrets/var.lib.rabbitmq..erlang.cookie
        - /copy
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        volumeMounts:
        - name: cookie
          mountPath: /copy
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
      containers:
      - name: first-backup
        image: rabbitmq:4.3.8-management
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
          value: "2d28c824b51a"
        - name: RESTORE_FROM
          value: production/old time=2026-12-26T07:44:13Z first-ordinal=0
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            ephemeral-storage: 328Mi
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
        - name: cookie
          readOnly: true
          mountPath: /var/lib/rabbitmq/.erlang.cookie
          subPath: var.lib.rabbitmq..erlang.cookie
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
      - name: backup-tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: backup-shell
        emptyDir:
          sizeLimit: 8Mi
      - name: backup-restic
        emptyDir:
          sizeLimit: 64Mi
      - name: cookie
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
      - name: backup-scripts
        projected:
          sources:
          - configMap:
              name: rabbitmq-backup-e3b0c44298
          - configMap:
              name: rabbitmq-backup-programs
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
      - name: secrets
        projected:
          sources:
          - secret:
              name: rabbitmq
              items:
              - key: erlang-cookie
                path: var.lib.rabbitmq..erlang.cookie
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
  name: rabbitmq-backup
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production domain=cluster.local container=backup image=rabbitmq backup=s3://backups/eu1/production/rabbitmq endpoint=https://s3.example.com
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: rabbitmq
            app.kubernetes.io/name: rabbitmq-backup
        spec:
          restartPolicy: Never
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
          - name: copy-cookie
            image: rabbitmq:4.3.8-management
            command:
            - install
            - -m
            - "0400"
            - /secrets/var.lib.rabbitmq..erlang.cookie
            - /copy
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                memory: 512Mi
            volumeMounts:
            - name: cookie
              mountPath: /copy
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
          containers:
          - name: backup
            image: rabbitmq:4.3.8-management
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
                ephemeral-storage: 328Mi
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
            - name: cookie
              readOnly: true
              mountPath: /var/lib/rabbitmq/.erlang.cookie
              subPath: var.lib.rabbitmq..erlang.cookie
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
          - name: backup-tmp
            emptyDir:
              sizeLimit: 256Mi
          - name: backup-shell
            emptyDir:
              sizeLimit: 8Mi
          - name: backup-restic
            emptyDir:
              sizeLimit: 64Mi
          - name: cookie
            emptyDir:
              medium: Memory
              sizeLimit: 1Mi
          - name: backup-scripts
            projected:
              sources:
              - configMap:
                  name: rabbitmq-backup-e3b0c44298
              - configMap:
                  name: rabbitmq-backup-programs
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
          - name: secrets
            projected:
              sources:
              - secret:
                  name: rabbitmq
                  items:
                  - key: erlang-cookie
                    path: var.lib.rabbitmq..erlang.cookie
          securityContext:
            fsGroup: 999
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 999
            runAsNonRoot: true
            runAsUser: 999
            seccompProfile:
              type: RuntimeDefault
      activeDeadlineSeconds: 82800
  schedule: 40 2 * * *
  timeZone: Etc/UTC
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: rabbitmq-restore-test
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production domain=cluster.local container=restore-test image=rabbitmq backup=s3://backups/eu1/production/rabbitmq endpoint=https://s3.example.com
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: rabbitmq
            app.kubernetes.io/name: rabbitmq-restore-test
        spec:
          restartPolicy: Never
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
                memory: 2Gi
              requests:
                cpu: 100m
                memory: 2Gi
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
                memory: 2Gi
              requests:
                cpu: 100m
                memory: 2Gi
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
          - name: copy-cookie
            image: rabbitmq:4.3.8-management
            command:
            - install
            - -m
            - "0400"
            - /secrets/var.lib.rabbitmq..erlang.cookie
            - /copy
            resources:
              limits:
                memory: 2Gi
              requests:
                cpu: 100m
                memory: 2Gi
            volumeMounts:
            - name: cookie
              mountPath: /copy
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
          containers:
          - name: restore-test
            image: rabbitmq:4.3.8-management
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
                memory: 2Gi
              requests:
                cpu: 100m
                ephemeral-storage: 328Mi
                memory: 2Gi
            volumeMounts:
            - name: data
              mountPath: /var/lib/rabbitmq/mnesia
            - name: backup-tmp
              mountPath: /opt/statefulstack/backup/tmp
            - name: backup-shell
              readOnly: true
              mountPath: /opt/statefulstack/backup/shell
            - name: backup-restic
              readOnly: true
              mountPath: /opt/statefulstack/backup/restic
            - name: cookie
              readOnly: true
              mountPath: /var/lib/rabbitmq/.erlang.cookie
              subPath: var.lib.rabbitmq..erlang.cookie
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
          - name: backup-tmp
            emptyDir:
              sizeLimit: 256Mi
          - name: backup-shell
            emptyDir:
              sizeLimit: 8Mi
          - name: backup-restic
            emptyDir:
              sizeLimit: 64Mi
          - name: cookie
            emptyDir:
              medium: Memory
              sizeLimit: 1Mi
          - name: backup-scripts
            projected:
              sources:
              - configMap:
                  name: rabbitmq-backup-e3b0c44298
              - configMap:
                  name: rabbitmq-backup-programs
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
          - name: secrets
            projected:
              sources:
              - secret:
                  name: rabbitmq
                  items:
                  - key: erlang-cookie
                    path: var.lib.rabbitmq..erlang.cookie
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
  schedule: 10 5 * * *
  successfulJobsHistoryLimit: 0
  timeZone: Etc/UTC
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rabbitmq
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: rabbitmq
      app.kubernetes.io/name: rabbitmq
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rabbitmq
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production clients=namespace metrics=15692
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 5672
    - protocol: TCP
      port: 15672
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: rabbitmq
          app.kubernetes.io/name: rabbitmq
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
  - ports:
    - protocol: TCP
      port: 15692
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: rabbitmq
          app.kubernetes.io/name: rabbitmq
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
  - ports:
    - protocol: TCP
      port: 4369
    - protocol: TCP
      port: 25672
    - protocol: TCP
      port: 35672
    - protocol: TCP
      port: 24680
    - protocol: TCP
      port: 6000
      endPort: 6500
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: rabbitmq
          app.kubernetes.io/name: rabbitmq
  - ports:
    - protocol: TCP
      port: 4369
    - protocol: TCP
      port: 25672
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: rabbitmq
          app.kubernetes.io/name: rabbitmq-restore
  - ports:
    - protocol: TCP
      port: 4369
    - protocol: TCP
      port: 25672
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: rabbitmq
          app.kubernetes.io/name: rabbitmq-first-backup
  - ports:
    - protocol: TCP
      port: 4369
    - protocol: TCP
      port: 25672
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: rabbitmq
          app.kubernetes.io/name: rabbitmq-backup
  - ports:
    - protocol: TCP
      port: 4369
    - protocol: TCP
      port: 25672
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: rabbitmq
          app.kubernetes.io/name: rabbitmq-restore-test
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: rabbitmq
      app.kubernetes.io/name: rabbitmq
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rabbitmq.jobs
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production
spec:
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - rabbitmq-restore
      - rabbitmq-first-backup
      - rabbitmq-backup
      - rabbitmq-restore-test
    matchLabels:
      app.kubernetes.io/instance: rabbitmq
  policyTypes:
  - Ingress
