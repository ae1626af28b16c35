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
  name: rabbitmq-config-8b8bc19ff0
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
    connection_max = 5472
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
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: rabbitmq-tls
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production
spec:
  commonName: rabbitmq
  dnsNames:
  - "*.rabbitmq-headless.production.svc.cluster.local"
  - "*.rabbitmq-headless.production.svc"
  - rabbitmq.production.svc.cluster.local
  - rabbitmq.production.svc
  - rabbitmq.production
  - rabbitmq
  issuerRef:
    name: company-ca
    kind: ClusterIssuer
  secretName: rabbitmq-tls
  usages:
  - server auth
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
      .certificateFrom(Issuer.ofCluster("company-ca"))
      .tls("rabbitmq-tls")
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production name=rabbitmq-headless
spec:
  selector:
    app.kubernetes.io/instance: rabbitmq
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
  name: rabbitmq
  namespace: production
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
    app.kubernetes.io/version: 4.3.8-management
  annotations:
    statefulstack.dev/description: format=1 stack=rabbitmq system=rabbitmq namespace=production name=rabbitmq domain=cluster.local container=rabbitmq image=rabbitmq volume=data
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
        statefulstack.dev/config-checksum: c59df7bcf099b1c442c73a45c93c5c954655735fd26b33bc6a06fc8d98a4f9ff
    spec:
      terminationGracePeriodSeconds: 210
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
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
            memory: 2Gi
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
        - name: secret-files
          readOnly: true
          mountPath: /var/lib/rabbitmq/.erlang.cookie
          subPath: var.lib.rabbitmq..erlang.cookie
        - name: secret-etc-rabbitmq-tls
          readOnly: true
          mountPath: /etc/rabbitmq/tls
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
              name: rabbitmq-config-8b8bc19ff0
          - configMap:
              name: rabbitmq-config-programs-8dc38b75ca
      - name: secret-files
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
      - name: secret-etc-rabbitmq-tls
        secret:
          secretName: rabbitmq-tls
      - name: bootstrap-gate
        configMap:
          name: rabbitmq-gate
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
      port: 5671
    - protocol: TCP
      port: 15671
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
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: rabbitmq
      app.kubernetes.io/name: rabbitmq
  policyTypes:
  - Ingress
