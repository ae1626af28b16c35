apiVersion: v1
kind: ConfigMap
metadata:
  name: broker-config-programs-8dc38b75ca
  namespace: platform
  labels:
    app.kubernetes.io/instance: broker
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
    statefulstack.dev/content: programs
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: broker-config-programs
    statefulstack.dev/description: format=1 stack=broker system=rabbitmq namespace=platform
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
  name: broker-config-396a711cfb
  namespace: platform
  labels:
    app.kubernetes.io/instance: broker
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: broker-config
    statefulstack.dev/description: format=1 stack=broker system=rabbitmq namespace=platform
data:
  etc.rabbitmq.conf.d.90-stack.conf: |
    cluster_name = broker
    cluster_formation.peer_discovery_backend = classic_config
    cluster_formation.discovery_retry_limit = unlimited
    cluster_formation.target_cluster_size_hint = 3
    metadata_store.khepri.default_timeout = 60000
    cluster_partition_handling = pause_minority
    default_queue_type = quorum
    total_memory_available_override_value = 6553MiB
    connection_max = 24346
    disk_free_limit.absolute = 2048MiB
    auth_mechanisms.1 = PLAIN
    auth_mechanisms.2 = AMQPLAIN
    listeners.tcp = none
    listeners.ssl.default = 5671
    management.ssl.port = 15671
    ssl_options.cacertfile = /etc/rabbitmq/tls/ca.crt
    ssl_options.certfile = /etc/rabbitmq/tls/tls.crt
    ssl_options.keyfile = /etc/rabbitmq/tls/tls.key
    management.ssl.cacertfile = /etc/rabbitmq/tls/ca.crt
    management.ssl.certfile = /etc/rabbitmq/tls/tls.crt
    management.ssl.keyfile = /etc/rabbitmq/tls/tls.key
    load_definitions = /etc/rabbitmq/definitions
    heartbeat = 30
    cluster_formation.classic_config.nodes.1 = rabbit@broker-0.broker-headless.platform.svc.cluster.local
    cluster_formation.classic_config.nodes.2 = rabbit@broker-1.broker-headless.platform.svc.cluster.local
    cluster_formation.classic_config.nodes.3 = rabbit@broker-2.broker-headless.platform.svc.cluster.local
    cluster_formation.classic_config.nodes.4 = rabbit@broker-3.broker-headless.platform.svc.cluster.local
    cluster_formation.classic_config.nodes.5 = rabbit@broker-4.broker-headless.platform.svc.cluster.local
  etc.rabbitmq.definitions.1-definitions.json: |
    {
      "vhosts": [{"name": "shop"}],
      "policies": [{"vhost": "shop", "name": "limit", "pattern": ".*", "definition": {"max-length": 100000}}],
      "queues": [{"vhost": "shop", "name": "orders", "durable": true, "auto_delete": false, "arguments": {"x-queue-type": "quorum"}}]
    }
  etc.rabbitmq.enabled_plugins: |
    [rabbitmq_management,rabbitmq_prometheus,rabbitmq_shovel].
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: broker-gate
  namespace: platform
  labels:
    app.kubernetes.io/instance: broker
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=broker system=rabbitmq namespace=platform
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
      'member broker 0 5 .broker-headless.platform.svc.cluster.local'
    )
    has_data() {
      ls -d "$volume"/*@*/ >/dev/null 2>&1
    }
    has_joined() {
      is_open 127.0.0.1 5671 || is_open "${RABBITMQ_NODENAME#*@}" 5671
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
  name: broker-reconcile-programs
  namespace: platform
  labels:
    app.kubernetes.io/instance: broker
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
    statefulstack.dev/content: programs
  annotations:
    statefulstack.dev/description: format=1 stack=broker system=rabbitmq namespace=platform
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
  reconcile.escript: |
    %% Makes the virtual hosts, users and permissions match logins.config. It changes only what differs, and deletes no user or data.
    %%! -hidden -dist_listen false -start_epmd false +S 1:1 +Q 1024
    %%
    %% It calls the functions behind rabbitmqctl, with the Erlang cookie: a cluster with imported definitions may have no administrator,
    %% and each run of rabbitmqctl would start another Erlang VM.

    -define(STATE, "/etc/statefulstack/desired-state/logins.config").
    -define(SECRETS, "/etc/statefulstack/logins").
    %% The stack's definitions, if it has any. This Job has the file at the same path as the nodes.
    -define(DEFINITIONS, "/etc/rabbitmq/definitions/1-definitions.json").
    %% The tag of each user that this program created. It changes no other user.
    -define(TAG, statefulstack).
    %% A comment in the pattern for "configure", which marks each permission that this program set.
    -define(MARK, "(?#statefulstack)").
    %% Each tag that this program added has a second one with this prefix.
    -define(ADDED, "statefulstack-").
    -define(ACTOR, <<"statefulstack">>).
    -define(USERS, rabbit_auth_backend_internal).
    %% After this time the container restarts, and reads the cookie again.
    -define(PATIENCE_SECONDS, 600).

    main(Nodes) ->
        {ok, Host} = inet:gethostname(),
        {ok, _} = net_kernel:start([list_to_atom("reconcile@" ++ Host ++ ".job"), longnames]),
        attempt([list_to_atom(Node) || Node <- Nodes], logins(), erlang:monotonic_time(second) + ?PATIENCE_SECONDS, none).

    logins() ->
        {ok, Logins} = file:consult(?STATE),
        Logins.

    attempt(Nodes, Logins, Deadline, Said) ->
        logins() =:= Logins orelse fail(["the declared logins have changed; the next attempt reads them again"]),
        try reconcile(restored(running(Nodes)), Logins) of
            {Conflicts, Others} -> report(Conflicts, Others)
        catch
            throw:{unavailable, Why} ->
                Why =:= Said orelse say("waiting for RabbitMQ: ~ts", [Why]),
                erlang:monotonic_time(second) < Deadline orelse fail([["giving up: ", Why]]),
                timer:sleep(3000),
                attempt(Nodes, Logins, Deadline, Why)
        end.

    running([]) ->
        throw({unavailable, "no node is running, or none accepts the cookie"});
    running([Node | Others]) ->
        case rpc:call(Node, rabbit, is_running, [], 10000) of
            true -> Node;
            _ -> running(Others)
        end.

    %% Waits for the restore, which imports the source's users and permissions. definitions.escript sets the parameter.
    restored(Node) ->
        os:getenv("RESTORE_FROM") =/= false
            andalso lists:member(call(Node, rabbit_runtime_parameters, value_global, [statefulstack_restored]), [not_found, <<"begun">>])
            andalso throw({unavailable, "the definitions are not restored yet"}),
        Node.

    %% Only conflicts fail the Job, so that applications wait for their logins.
    report(Conflicts, Others) ->
        Report = unicode:characters_to_binary([
            [atom_to_list(Severity), ": ", re:replace(unicode:characters_to_binary([What, "; fix: ", Fix]), "[\r\n]", " ", [global]), "\n"]
         || {Severity, What, Fix} <- Conflicts ++ Others
        ]),
        ok = file:write_file("/dev/termination-log", Report),
        ok = io:setopts([{encoding, unicode}]),
        io:put_chars(Report),
        Conflicts =:= [] orelse halt(1),
        say("the logins are up to date", []).

    %% Returns the conflicts of the logins, and the other differences that stay.
    reconcile(Node, Logins) ->
        Tags = maps:from_list([{value(user, User), value(tags, User)} || User <- call(Node, ?USERS, list_users, [])]),
        Declared = [{User, Password, Login, Access} || {Login, Access} <- Logins, {User, Password} <- users(Login)],
        [disable(Node, User) || {User, Own} <- maps:to_list(Tags), lists:member(?TAG, Own), not lists:keymember(User, 1, Declared)],
        [add_vhost(Node, list_to_binary(VHost)) || {_, Access} <- Logins, {VHost, own} <- Access],
        Conflicts = lists:append([
            enable(Node, User, Password, maps:get(User, Tags, [?TAG]), Login, Access) || {User, Password, Login, Access} <- Declared
        ]),
        Grants = [
            {warning, ["a grant names the virtual host ", VHost, ", which does not exist"], "create it, or remove the grant"}
         || {_, Access} <- Logins, {VHost, _} <- Access, not call(Node, rabbit_vhost, exists, [list_to_binary(VHost)])
        ],
        {Conflicts, Grants ++ compare_definitions(Node, file:read_file(?DEFINITIONS))}.

    %% Nodes import the definitions only when they start, and skip the queues and exchanges that exist.
    compare_definitions(_, {error, enoent}) ->
        [];
    compare_definitions(Node, {ok, Json}) ->
        Declared = call(Node, rabbit_json, decode, [Json]),
        Live = call(Node, rabbit_json, decode, [call(Node, rabbit_json, encode, [call(Node, rabbit_definitions, all_definitions, [])])]),
        %% During a rollout, the import of a new file is still to come.
        IsImported = rpc(Node, file, read_file, [?DEFINITIONS]) =:= {ok, Json},
        Kinds = [{<<"vhosts">>, 'virtual host'}, {<<"queues">>, queue}, {<<"exchanges">>, exchange}, {<<"policies">>, policy}],
        lists:append([
            compare(Kind, Item, maps:get(identity(Item), Existing, missing), IsImported)
         || {Key, Kind} <- Kinds,
            Existing <- [maps:from_list([{identity(Each), Each} || Each <- maps:get(Key, Live, [])])],
            Item = #{<<"name">> := Name} <- maps:get(Key, Declared, []),
            Name =/= <<>>, string:prefix(Name, "amq.") =:= nomatch
        ]).

    identity(Item) -> maps:with([<<"vhost">>, <<"name">>], Item).

    compare(Kind, Item, missing, IsImported) ->
        [{error, [title(Kind, Item), " does not exist"], import()} || IsImported, not is_temporary(properties(Kind, Item))];
    compare(Kind, Item, Live, IsImported) ->
        Wanted = properties(Kind, Item),
        Has = maps:merge(#{<<"x-queue-type">> => <<"classic">>}, properties(Kind, Live)),
        Lacking = [Key || {Key, Value} <- maps:to_list(Wanted), maps:get(Key, Has, unset) /= Value],
        %% RabbitMQ adds the default queue type by itself.
        Surplus = maps:keys(arguments(Live)) -- [<<"x-queue-type">> | maps:keys(Wanted)],
        What = [title(Kind, Item), " has ",
                lists:join(", ", [[Key, " ", shown(Key, Has), " instead of ", shown(Key, Wanted)] || Key <- Lacking ++ Surplus])],
        Severity = if Lacking =:= [] -> warning; true -> error end,
        case {Lacking ++ Surplus, Kind} of
            {[], _} -> [];
            {_, policy} -> [{Severity, What, import()} || IsImported];
            _ -> [{Severity, What, "RabbitMQ cannot change that. Declare what it has, or declare another name and move the clients there"}]
        end.

    properties(Kind, Item) ->
        Keys = [<<"durable">>, <<"auto_delete">>, <<"pattern">>, <<"apply-to">>, <<"priority">> | [<<"type">> || Kind =:= exchange]],
        maps:merge(arguments(Item), maps:with(Keys, Item)).

    arguments(#{<<"arguments">> := Map}) when is_map(Map) -> Map;
    arguments(#{<<"definition">> := Map}) when is_map(Map) -> Map;
    arguments(_) -> #{}.

    is_temporary(#{<<"durable">> := false}) -> true;
    is_temporary(#{<<"auto_delete">> := true}) -> true;
    is_temporary(Properties) -> maps:is_key(<<"x-expires">>, Properties).

    title(Kind, Item) -> ["the ", atom_to_list(Kind), " ", maps:get(<<"name">>, Item), [[" in ", VHost] || #{<<"vhost">> := VHost} <- [Item]]].

    shown(Key, Properties) ->
        case maps:get(Key, Properties, unset) of
            Text when is_binary(Text) -> ["'", Text, "'"];
            Value -> io_lib:format("~0tp", [Value])
        end.

    import() -> "statefulstack shell {stack} -- rabbitmqctl import_definitions " ?DEFINITIONS.

    %% During a rotation, a login has two users.
    users(Login) ->
        Prefixes = ["" | ["spare-" || filelib:is_regular(filename:join([?SECRETS, Login, "spare-username"]))]],
        [{secret(Login, Prefix ++ "username"), secret(Login, Prefix ++ "password")} || Prefix <- Prefixes].

    add_vhost(Node, VHost) ->
        call(Node, rabbit_vhost, exists, [VHost]) orelse
            change(Node, rabbit_vhost, add, [VHost, ?ACTOR], "created the virtual host ~ts", [VHost]).

    enable(Node, User, Password, Tags, Login, Access) ->
        case {lists:member(?TAG, Tags), Password} of
            {false, _} ->
                [{error, ["somebody else created the user ", User, ", so it is unchanged"],
                  ["use another name, or hand it over: statefulstack shell {stack} -- rabbitmqctl set_user_tags ", User, " statefulstack"]}];
            {true, <<>>} ->
                [{error, ["the password of ", User, " is empty"], "put another into its Secret"}];
            {true, _} ->
                has_password(stored_password(Node, User), Password) orelse set_password(Node, User, Tags, Password),
                set_permissions(Node, User, [{list_to_binary(VHost), patterns(Login, Kind)} || {VHost, Kind} <- Access]),
                set_tags(Node, User, Tags, [Tag || {tags, Of, Added} <- logins(), Of =:= Login, Tag <- Added]),
                []
        end.

    %% Keeps the tags that somebody else added.
    set_tags(Node, User, Current, Declared) ->
        WithMarks = fun(Tags) -> Tags ++ [list_to_atom(?ADDED ++ atom_to_list(Tag)) || Tag <- Tags] end,
        Added = [list_to_atom(Name) || ?ADDED ++ Name <- lists:map(fun atom_to_list/1, Current)],
        Wanted = lists:usort((Current -- WithMarks(Added)) ++ WithMarks(Declared)),
        Wanted =:= lists:usort(Current) orelse change(Node, ?USERS, set_tags, [User, Wanted, ?ACTOR], "set the tags of ~ts", [User]).

    %% A user without a password cannot authenticate.
    disable(Node, User) ->
        set_permissions(Node, User, []),
        stored_password(Node, User) =:= none orelse
            change(Node, ?USERS, clear_password, [User, ?ACTOR], "disabled the user ~ts", [User]),
        close_connections(Node, User).

    %% The patterns for configure, write and read. A consumer needs its own queue to subscribe to an exchange.
    patterns(Login, {Kind, Alternatives}) ->
        [list_to_binary([Pattern, Alternative]) || {Pattern, Alternative} <- lists:zip(patterns(Login, Kind), Alternatives)];
    patterns(Login, Kind) ->
        Own = "^" ++ Login ++ "(\\.|$)",
        {Configure, Write, Read} =
            case Kind of
                none -> {"^$", "^$", "^$"};
                own -> {".*", ".*", ".*"};
                read -> {Own, Own, ".*"};
                write -> {"^$", ".*", "^$"};
                read_write -> {Own, ".*", ".*"}
            end,
        [list_to_binary(Pattern) || Pattern <- [?MARK ++ Configure, Write, Read]].

    set_permissions(Node, User, Declared) ->
        Current = [
            {value(vhost, Each), [value(Key, Each) || Key <- [configure, write, read]]}
         || Each <- call(Node, ?USERS, list_user_permissions, [User])
        ],
        [grant(Node, User, VHost, Patterns) || {VHost, Patterns} <- Declared -- Current],
        Outdated = [VHost || {VHost, [<<?MARK, _/binary>> | _]} <- Current -- Declared],
        [
            change(Node, ?USERS, clear_permissions, [User, VHost, ?ACTOR], "revoked the permissions of ~ts on ~ts", [User, VHost])
         || VHost <- Outdated, not lists:keymember(VHost, 1, Declared)
        ],
        %% Open channels and consumers keep the permissions that they had.
        Outdated =:= [] orelse close_connections(Node, User).

    grant(Node, User, VHost, Patterns) ->
        call(Node, rabbit_vhost, exists, [VHost]) andalso
            change(Node, ?USERS, set_permissions, [User, VHost] ++ Patterns ++ [?ACTOR], "set the permissions of ~ts on ~ts", [User, VHost]).

    close_connections(Node, User) ->
        call(Node, rabbit_networking, close_all_user_connections, [User, "its permissions were revoked"]).

    stored_password(Node, User) ->
        case rpc(Node, ?USERS, lookup_user, [User]) of
            {ok, Record} ->
                case call(Node, internal_user, get_password_hash, [Record]) of
                    <<Salt:4/binary, Hash/binary>> -> {call(Node, internal_user, get_hashing_algorithm, [Record]), Salt, Hash};
                    _ -> none
                end;
            {error, _} ->
                none
        end.

    has_password(none, _) -> false;
    has_password({Module, Salt, Hash}, Password) -> hash(Module, Salt, Password) =:= Hash.

    %% Creates the user if necessary. Only the hash is sent, because distribution has TLS only in a secure stack.
    set_password(Node, User, Tags, Password) ->
        Module =
            case call(Node, rabbit_password, hashing_mod, []) of
                rabbit_password_hashing_sha512 -> rabbit_password_hashing_sha512;
                _ -> rabbit_password_hashing_sha256
            end,
        Salt = crypto:strong_rand_bytes(4),
        Definition = maps:from_list([
            {name, User},
            {tags, [atom_to_binary(Tag) || Tag <- Tags]},
            {hashing_algorithm, atom_to_binary(Module)},
            {password_hash, base64:encode(<<Salt/binary, (hash(Module, Salt, Password))/binary>>)}
        ]),
        change(Node, ?USERS, put_user, [Definition, ?ACTOR], "enabled the user ~ts with the password in its Secret", [User]).

    hash(rabbit_password_hashing_sha512, Salt, Password) -> crypto:hash(sha512, [Salt, Password]);
    hash(_, Salt, Password) -> crypto:hash(sha256, [Salt, Password]).

    secret(Login, Key) ->
        {ok, Value} = file:read_file(filename:join([?SECRETS, Login, Key])),
        re:replace(Value, "[\r\n]+\\z", "", [{return, binary}]).

    change(Node, Module, Function, Arguments, Format, Values) ->
        call(Node, Module, Function, Arguments),
        say(Format, Values).

    call(Node, Module, Function, Arguments) ->
        case rpc(Node, Module, Function, Arguments) of
            {error, Reason} -> unavailable(Function, Reason);
            Result -> Result
        end.

    rpc(Node, Module, Function, Arguments) ->
        case rpc:call(Node, Module, Function, Arguments, 120000) of
            %% The stack trace could show the arguments.
            {badrpc, {'EXIT', {Reason, Trace}}} when is_list(Trace) -> unavailable(Function, Reason);
            {badrpc, Reason} -> unavailable(Function, Reason);
            Result -> Result
        end.

    unavailable(Function, Reason) ->
        throw({unavailable, lists:flatten(io_lib:format("~ts: ~0tP", [Function, Reason, 8]))}).

    value(Key, Properties) -> proplists:get_value(Key, Properties).

    say(Format, Values) -> io:format(Format ++ "~n", Values).

    fail(Lines) ->
        [io:format(standard_error, "~ts~n", [Line]) || Line <- Lines],
        halt(1).
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: broker-reconcile
  namespace: platform
  labels:
    app.kubernetes.io/instance: broker
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=broker system=rabbitmq namespace=platform
data:
  logins: ""
  logins.config: ""
---
apiVersion: v1
kind: Service
metadata:
  name: broker-headless
  namespace: platform
  labels:
    app.kubernetes.io/instance: broker
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: broker
  annotations:
    statefulstack.dev/calls: |
      format=1
      .config("heartbeat", "30")
      .cookie("broker-internal", "cookie")
      .definitions(#62e30655, "broker-users", "users.json")
      .env("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", "+S 2:2")
      .image("registry.example.com/mirror/rabbitmq:4.2.8-management")
      .memory("8Gi")
      .plugin("rabbitmq_shovel")
      .replicas(5)
      .storage("50Gi", "fast-ssd")
      .tls("broker-tls")
    statefulstack.dev/description: format=1 stack=broker system=rabbitmq namespace=platform name=broker-headless
spec:
  selector:
    app.kubernetes.io/instance: broker
    app.kubernetes.io/name: rabbitmq
  ports:
  - name: amqps
    protocol: TCP
    port: 5671
    targetPort: 5671
    appProtocol: tcp
  - name: management
    protocol: TCP
    port: 15671
    targetPort: 15671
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
  name: broker
  namespace: platform
  labels:
    app.kubernetes.io/instance: broker
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=broker system=rabbitmq namespace=platform name=broker
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: broker
    app.kubernetes.io/name: rabbitmq
  ports:
  - name: amqps
    protocol: TCP
    port: 5671
    targetPort: 5671
    appProtocol: tcp
  - name: management
    protocol: TCP
    port: 15671
    targetPort: 15671
    appProtocol: tcp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: broker
  namespace: platform
  labels:
    app.kubernetes.io/instance: broker
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
    app.kubernetes.io/version: 4.2.8-management
  annotations:
    statefulstack.dev/description: format=1 stack=broker system=rabbitmq namespace=platform name=broker domain=cluster.local container=broker image=rabbitmq volume=data
spec:
  replicas: 5
  selector:
    matchLabels:
      app.kubernetes.io/instance: broker
      app.kubernetes.io/name: rabbitmq
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: broker
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: rabbitmq
      annotations:
        statefulstack.dev/config-checksum: b19a975d06d9fdc9d3b228de1c82c5be601f916e2f735e81ca9a97c385b51326
    spec:
      terminationGracePeriodSeconds: 210
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-secret-files
        image: registry.example.com/mirror/rabbitmq:4.2.8-management
        command:
        - install
        - -m
        - "0400"
        - /secrets/var.lib.rabbitmq..erlang.cookie
        - /secrets/etc.rabbitmq.definitions.2-users.json
        - /copy
        resources:
          limits:
            memory: 8Gi
          requests:
            cpu: "1"
            memory: 8Gi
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
      containers:
      - name: broker
        image: registry.example.com/mirror/rabbitmq:4.2.8-management
        command:
        - bash
        - /etc/statefulstack/gate/gate.sh
        - sh
        - -c
        - "[ `ulimit -Sn` -ge 65536 ] || ulimit -Sn 65536 2>/dev/null || ulimit -Sn `ulimit -Hn`; exec \"$0\" \"$@\""
        - docker-entrypoint.sh
        - rabbitmq-server
        ports:
        - name: amqps
          protocol: TCP
          containerPort: 5671
        - name: management
          protocol: TCP
          containerPort: 15671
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
          value: rabbit@$(POD_NAME).broker-headless.platform.svc.cluster.local
        - name: RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS
          value: +S 2:2
        resources:
          limits:
            memory: 8Gi
          requests:
            cpu: "1"
            memory: 8Gi
        volumeMounts:
        - name: data
          mountPath: /var/lib/rabbitmq/mnesia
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
        - name: config
          readOnly: true
          mountPath: /etc/rabbitmq/definitions/1-definitions.json
          subPath: etc.rabbitmq.definitions.1-definitions.json
        - name: secret-files
          readOnly: true
          mountPath: /var/lib/rabbitmq/.erlang.cookie
          subPath: var.lib.rabbitmq..erlang.cookie
        - name: secret-etc-rabbitmq-tls
          readOnly: true
          mountPath: /etc/rabbitmq/tls
        - name: secret-files
          readOnly: true
          mountPath: /etc/rabbitmq/definitions/2-users.json
          subPath: etc.rabbitmq.definitions.2-users.json
        - name: bootstrap-gate
          readOnly: true
          mountPath: /etc/statefulstack/gate
        readinessProbe:
          exec:
            command:
            - bash
            - -c
            - |
              (: <>/dev/tcp/127.0.0.1/5671 || : <>"/dev/tcp/$HOSTNAME/5671") || exit 1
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
      - name: config
        projected:
          sources:
          - configMap:
              name: broker-config-396a711cfb
          - configMap:
              name: broker-config-programs-8dc38b75ca
      - name: secret-files
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
      - name: secret-etc-rabbitmq-tls
        secret:
          secretName: broker-tls
      - name: bootstrap-gate
        configMap:
          name: broker-gate
      - name: secrets
        projected:
          sources:
          - secret:
              name: broker-internal
              items:
              - key: cookie
                path: var.lib.rabbitmq..erlang.cookie
          - secret:
              name: broker-users
              items:
              - key: users.json
                path: etc.rabbitmq.definitions.2-users.json
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: broker
                  app.kubernetes.io/name: rabbitmq
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: broker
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
            app.kubernetes.io/instance: broker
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
          storage: 50Gi
      accessModes:
      - ReadWriteOnce
      storageClassName: fast-ssd
  serviceName: broker-headless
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
  name: broker-reconcile-8cad0199
  namespace: platform
  labels:
    app.kubernetes.io/instance: broker
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=broker system=rabbitmq namespace=platform domain=cluster.local container=reconcile image=rabbitmq
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: broker
        app.kubernetes.io/name: rabbitmq-reconcile
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-cookie
        image: registry.example.com/mirror/rabbitmq:4.2.8-management
        command:
        - install
        - -m
        - "0400"
        - /secrets/var.lib.rabbitmq..erlang.cookie
        - /copy
        resources:
          limits:
            memory: 256Mi
          requests:
            cpu: 50m
            memory: 256Mi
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
      - name: reconcile
        image: registry.example.com/mirror/rabbitmq:4.2.8-management
        command:
        - sh
        - /etc/statefulstack/desired-state/check-logins.sh
        args:
        - escript
        - /etc/statefulstack/desired-state/reconcile.escript
        - rabbit@broker-0.broker-headless.platform.svc.cluster.local
        - rabbit@broker-1.broker-headless.platform.svc.cluster.local
        - rabbit@broker-2.broker-headless.platform.svc.cluster.local
        env:
        - name: DESIRED_STATE_CHECKSUM
          value: dc742c1d99517f2d2e9e04d5bdbbdbdc49eabbc9510e8453768fad69fd7dc3db
        resources:
          limits:
            memory: 256Mi
          requests:
            cpu: 50m
            memory: 256Mi
        volumeMounts:
        - name: cookie
          readOnly: true
          mountPath: /var/lib/rabbitmq/.erlang.cookie
          subPath: var.lib.rabbitmq..erlang.cookie
        - name: config
          readOnly: true
          mountPath: /etc/rabbitmq/definitions/1-definitions.json
          subPath: etc.rabbitmq.definitions.1-definitions.json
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
      - name: cookie
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
      - name: config
        projected:
          sources:
          - configMap:
              name: broker-config-396a711cfb
          - configMap:
              name: broker-config-programs-8dc38b75ca
      - name: desired-state
        projected:
          sources:
          - configMap:
              name: broker-reconcile
          - configMap:
              name: broker-reconcile-programs
      - name: secrets
        projected:
          sources:
          - secret:
              name: broker-internal
              items:
              - key: cookie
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
  name: broker-resync
  namespace: platform
  labels:
    app.kubernetes.io/instance: broker
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=broker system=rabbitmq namespace=platform domain=cluster.local container=resync image=rabbitmq
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 20
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: broker
            app.kubernetes.io/name: rabbitmq-resync
        spec:
          restartPolicy: OnFailure
          automountServiceAccountToken: false
          enableServiceLinks: false
          initContainers:
          - name: copy-cookie
            image: registry.example.com/mirror/rabbitmq:4.2.8-management
            command:
            - install
            - -m
            - "0400"
            - /secrets/var.lib.rabbitmq..erlang.cookie
            - /copy
            resources:
              limits:
                memory: 256Mi
              requests:
                cpu: 50m
                memory: 256Mi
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
          - name: resync
            image: registry.example.com/mirror/rabbitmq:4.2.8-management
            command:
            - sh
            - /etc/statefulstack/desired-state/check-logins.sh
            args:
            - escript
            - /etc/statefulstack/desired-state/reconcile.escript
            - rabbit@broker-0.broker-headless.platform.svc.cluster.local
            - rabbit@broker-1.broker-headless.platform.svc.cluster.local
            - rabbit@broker-2.broker-headless.platform.svc.cluster.local
            resources:
              limits:
                memory: 256Mi
              requests:
                cpu: 50m
                memory: 256Mi
            volumeMounts:
            - name: cookie
              readOnly: true
              mountPath: /var/lib/rabbitmq/.erlang.cookie
              subPath: var.lib.rabbitmq..erlang.cookie
            - name: config
              readOnly: true
              mountPath: /etc/rabbitmq/definitions/1-definitions.json
              subPath: etc.rabbitmq.definitions.1-definitions.json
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
          - name: cookie
            emptyDir:
              medium: Memory
              sizeLimit: 1Mi
          - name: config
            projected:
              sources:
              - configMap:
                  name: broker-config-396a711cfb
              - configMap:
                  name: broker-config-programs-8dc38b75ca
          - name: desired-state
            projected:
              sources:
              - configMap:
                  name: broker-reconcile
              - configMap:
                  name: broker-reconcile-programs
          - name: secrets
            projected:
              sources:
              - secret:
                  name: broker-internal
                  items:
                  - key: cookie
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
  schedule: 13 * * * *
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: broker
  namespace: platform
  labels:
    app.kubernetes.io/instance: broker
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=broker system=rabbitmq namespace=platform
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: broker
      app.kubernetes.io/name: rabbitmq
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: broker
  namespace: platform
  labels:
    app.kubernetes.io/instance: broker
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=broker system=rabbitmq namespace=platform clients=namespace metrics=15692
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 5671
    - protocol: TCP
      port: 15671
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: broker
          app.kubernetes.io/name: rabbitmq
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: platform
  - ports:
    - protocol: TCP
      port: 15692
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: broker
          app.kubernetes.io/name: rabbitmq
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: platform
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
          app.kubernetes.io/instance: broker
          app.kubernetes.io/name: rabbitmq
  - ports:
    - protocol: TCP
      port: 4369
    - protocol: TCP
      port: 25672
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: broker
          app.kubernetes.io/name: rabbitmq-reconcile
  - ports:
    - protocol: TCP
      port: 4369
    - protocol: TCP
      port: 25672
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: broker
          app.kubernetes.io/name: rabbitmq-resync
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: broker
      app.kubernetes.io/name: rabbitmq
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: broker.jobs
  namespace: platform
  labels:
    app.kubernetes.io/instance: broker
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=broker system=rabbitmq namespace=platform
spec:
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - rabbitmq-reconcile
      - rabbitmq-resync
    matchLabels:
      app.kubernetes.io/instance: broker
  policyTypes:
  - Ingress
