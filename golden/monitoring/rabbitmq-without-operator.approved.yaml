apiVersion: v1
kind: ConfigMap
metadata:
  name: queue-config-49339d91eb
  namespace: production
  labels:
    app.kubernetes.io/instance: queue
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: queue-config
    statefulstack.dev/description: format=1 stack=queue system=rabbitmq namespace=production
data:
  etc.rabbitmq.conf.d.90-stack.conf: |
    cluster_name = queue
    cluster_formation.peer_discovery_backend = classic_config
    cluster_formation.discovery_retry_limit = unlimited
    cluster_formation.target_cluster_size_hint = 1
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
    cluster_formation.classic_config.nodes.1 = rabbit@queue-0.queue-headless.production.svc.cluster.local
  etc.rabbitmq.enabled_plugins: |
    [rabbitmq_management,rabbitmq_prometheus].
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: queue-gate
  namespace: production
  labels:
    app.kubernetes.io/instance: queue
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=queue system=rabbitmq namespace=production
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
      'member queue 0 1 .queue-headless.production.svc.cluster.local'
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
  name: queue-tls-probe-38766fc70f
  namespace: production
  labels:
    app.kubernetes.io/instance: queue
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: queue-tls-probe
    statefulstack.dev/description: format=1 stack=queue system=rabbitmq namespace=production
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
  name: queue-prometheus
  namespace: production
  labels:
    app.kubernetes.io/instance: queue
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=queue system=rabbitmq namespace=production
data:
  rules.yaml: |
    groups:
    - name: production/queue
      rules:
      - alert: RabbitMQDown
        expr: |-
          kube_statefulset_status_replicas_ready{namespace="production",statefulset=~"queue"} == 0
          and kube_statefulset_replicas{namespace="production",statefulset=~"queue"} > 0
        for: 5m
        labels:
          namespace: production
          severity: critical
          stack: queue
          team: data
        annotations:
          summary: "production/queue: No pod of {{ $labels.statefulset }}{{ $labels.deployment }} is ready."
          description: "The service is unavailable to its clients. To diagnose: statefulstack doctor -n production --ask-servers"
      - alert: RabbitMQMembersMissing
        expr: |-
          ((kube_statefulset_status_replicas_ready{namespace="production",statefulset=~"queue"} > 0)
          < kube_statefulset_replicas{namespace="production",statefulset=~"queue"})
          unless on () (time() - kube_pod_created{namespace="production",pod=~"queue-[0-9]+"} < 15 * 60)
        for: 5m
        labels:
          namespace: production
          severity: warning
          stack: queue
          team: data
        annotations:
          summary: "production/queue: Some pods of {{ $labels.statefulset }}{{ $labels.deployment }} are not ready."
          description: "One more failure can stop writes or lose data. To diagnose: statefulstack doctor -n production --ask-servers"
      - alert: RabbitMQMetricsMissing
        expr: |-
          probe_success{namespace="production",service=~"queue-headless|queue-tls-probe"} == 0
          or absent(up{namespace="production",service="queue-headless"})
          or absent(up{namespace="production",service="queue-tls-probe"})
          or up{namespace="production",service=~"queue-headless|queue-tls-probe"} == 0
          or absent(kube_statefulset_replicas{namespace="production",statefulset=~"queue"})
        for: 15m
        labels:
          namespace: production
          severity: warning
          stack: queue
          team: data
        annotations:
          summary: "production/queue: Prometheus cannot scrape a pod or kube-state-metrics."
          description: "Other alerts cannot fire. Check the Prometheus targets, and that .scrapedFrom(...) names the Prometheus namespace. To diagnose: statefulstack doctor -n production --ask-servers"
      - alert: RabbitMQCertificateEndsSoon
        expr: min by (namespace) (min_over_time(probe_ssl_earliest_cert_expiry{namespace="production",service=~"queue-headless|queue-tls-probe"}[15m])) - time() < 30 * 86400
        for: 15m
        labels:
          namespace: production
          severity: warning
          stack: queue
          team: data
        annotations:
          summary: "production/queue: A server's TLS certificate expires in less than 30 days."
          description: "Clients will reject it. Renew the certificate in its Secret, for example with statefulstack secrets --renew. If the Secret is already up to date, restart the pods. To diagnose: statefulstack doctor -n production --ask-servers"
      - alert: RabbitMQMemoryAlarm
        expr: rabbitmq_alarms_memory_used_watermark{namespace="production",service=~"queue-headless|queue-tls-probe"} == 1
        for: 2m
        labels:
          namespace: production
          severity: critical
          stack: queue
          team: data
        annotations:
          summary: "production/queue: {{ $labels.pod }} has a memory alarm: it is above its memory high watermark."
          description: "All nodes block their publishers. Let consumers drain the queues, or raise .memory(...). To diagnose: statefulstack doctor -n production --ask-servers"
      - alert: RabbitMQMemoryNearlyUsed
        expr: rabbitmq_process_resident_memory_bytes{namespace="production",service=~"queue-headless|queue-tls-probe"} / rabbitmq_resident_memory_limit_bytes{namespace="production",service=~"queue-headless|queue-tls-probe"} > 0.9
        for: 10m
        labels:
          namespace: production
          severity: warning
          stack: queue
          team: data
        annotations:
          summary: "production/queue: {{ $labels.pod }} uses more than 90% of its memory high watermark."
          description: "At the watermark, all nodes block their publishers. Let consumers drain the queues, or raise .memory(...). To diagnose: statefulstack doctor -n production --ask-servers"
      - alert: RabbitMQDiskAlarm
        expr: rabbitmq_alarms_free_disk_space_watermark{namespace="production",service=~"queue-headless|queue-tls-probe"} == 1
        for: 2m
        labels:
          namespace: production
          severity: critical
          stack: queue
          team: data
        annotations:
          summary: "production/queue: {{ $labels.pod }} has a disk alarm: its free disk space is below the limit."
          description: "All nodes block their publishers. Let consumers drain the queues, or raise .storage(...). To diagnose: statefulstack doctor -n production --ask-servers"
      - alert: RabbitMQNodesApart
        expr: |-
          (rabbitmq_unreachable_cluster_peers_count{namespace="production",service=~"queue-headless|queue-tls-probe"} > 0)
          unless on () (time() - kube_pod_created{namespace="production",pod=~"queue-[0-9]+"} < 15 * 60)
        for: 5m
        labels:
          namespace: production
          severity: warning
          stack: queue
          team: data
        annotations:
          summary: "production/queue: {{ $labels.pod }} cannot reach {{ $value }} of its cluster peers."
          description: "A quorum queue is unavailable when half of its replicas are down. To diagnose: statefulstack doctor -n production --ask-servers"
      - alert: RabbitMQConnectionsNearlyUsed
        expr: sum by (pod) (rabbitmq_connections{namespace="production",service=~"queue-headless|queue-tls-probe"}) > 0.8 * 5472
        for: 5m
        labels:
          namespace: production
          severity: warning
          stack: queue
          team: data
        annotations:
          summary: "production/queue: {{ $labels.pod }} uses more than 80% of connection_max."
          description: "At the limit, new clients cannot connect. Look for a client that leaks connections, or raise .memory(...). To diagnose: statefulstack doctor -n production --ask-servers"
  scrape.yaml: |
    scrape_configs:
    - job_name: production/queue/prometheus
      kubernetes_sd_configs:
      - role: endpointslice
        namespaces:
          names:
          - production
      relabel_configs:
      - source_labels:
        - __meta_kubernetes_service_name
        regex: queue-headless|queue-tls-probe
        action: keep
      - source_labels:
        - __meta_kubernetes_endpointslice_port_name
        regex: prometheus
        action: keep
      - source_labels:
        - __meta_kubernetes_namespace
        target_label: namespace
      - source_labels:
        - __meta_kubernetes_service_name
        target_label: service
      - source_labels:
        - __meta_kubernetes_pod_name
        target_label: pod
    - job_name: production/queue/tls-probe
      metrics_path: /probe
      params:
        module:
        - certificate
        target:
        - queue.production.svc.cluster.local:5671
      kubernetes_sd_configs:
      - role: endpointslice
        namespaces:
          names:
          - production
      relabel_configs:
      - source_labels:
        - __meta_kubernetes_service_name
        regex: queue-headless|queue-tls-probe
        action: keep
      - source_labels:
        - __meta_kubernetes_endpointslice_port_name
        regex: tls-probe
        action: keep
      - source_labels:
        - __meta_kubernetes_namespace
        target_label: namespace
      - source_labels:
        - __meta_kubernetes_service_name
        target_label: service
      - source_labels:
        - __meta_kubernetes_pod_name
        target_label: pod
---
apiVersion: v1
kind: Service
metadata:
  name: queue-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: queue
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: queue
  annotations:
    statefulstack.dev/calls: |
      format=1
      .monitoring(Prometheus.withoutOperator())
      .monitoring(...alertLabel("team", "data"))
      .monitoring(...scrapedFrom("observability"))
      .monitoring(...withoutAlert("DiskFullSoon"))
      .monitoring(...withoutDashboard())
      .replicas(1)
      .tls("queue-tls")
    statefulstack.dev/description: format=1 stack=queue system=rabbitmq namespace=production name=queue-headless
spec:
  selector:
    app.kubernetes.io/instance: queue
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
  name: queue
  namespace: production
  labels:
    app.kubernetes.io/instance: queue
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=queue system=rabbitmq namespace=production name=queue
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: queue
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
  name: queue
  namespace: production
  labels:
    app.kubernetes.io/instance: queue
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
    app.kubernetes.io/version: 4.3.8-management
  annotations:
    statefulstack.dev/description: format=1 stack=queue system=rabbitmq namespace=production name=queue domain=cluster.local container=queue image=rabbitmq volume=data
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: queue
      app.kubernetes.io/name: rabbitmq
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: queue
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: rabbitmq
      annotations:
        statefulstack.dev/config-checksum: "49339d91eb96e69b093588a0d07e7adb106e97a66f88938993899d5a5ec5b777"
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
      - name: queue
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
          value: rabbit@$(POD_NAME).queue-headless.production.svc.cluster.local
        - name: RABBITMQ_DEFAULT_USER
          value: admin
        - name: RABBITMQ_DEFAULT_PASS
          valueFrom:
            secretKeyRef:
              name: queue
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
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: amqps
          timeoutSeconds: 5
        lifecycle:
          preStop:
            exec:
              command:
              - sh
              - -c
              - rabbitmq-upgrade drain || true
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      volumes:
      - name: config
        configMap:
          name: queue-config-49339d91eb
      - name: secret-files
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
      - name: secret-etc-rabbitmq-tls
        secret:
          secretName: queue-tls
      - name: bootstrap-gate
        configMap:
          name: queue-gate
      - name: secrets
        projected:
          sources:
          - secret:
              name: queue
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
  serviceName: queue-headless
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
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: queue
  namespace: production
  labels:
    app.kubernetes.io/instance: queue
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=queue system=rabbitmq namespace=production clients=namespace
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
          app.kubernetes.io/instance: queue
          app.kubernetes.io/name: rabbitmq
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
  - ports:
    - protocol: TCP
      port: 15692
    from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: observability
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
          app.kubernetes.io/instance: queue
          app.kubernetes.io/name: rabbitmq
  - ports:
    - protocol: TCP
      port: 5671
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: queue
          app.kubernetes.io/name: rabbitmq-tls-probe
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: queue
      app.kubernetes.io/name: rabbitmq
  policyTypes:
  - Ingress
---
apiVersion: v1
kind: Service
metadata:
  name: queue-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: queue
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: queue
  annotations:
    statefulstack.dev/description: format=1 stack=queue system=rabbitmq namespace=production name=queue-tls-probe
spec:
  selector:
    app.kubernetes.io/instance: queue
    app.kubernetes.io/name: rabbitmq-tls-probe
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
  name: queue-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: queue
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=queue system=rabbitmq namespace=production domain=cluster.local container=tls-probe image=blackbox-exporter
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: queue
      app.kubernetes.io/name: rabbitmq-tls-probe
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: queue
        app.kubernetes.io/name: rabbitmq-tls-probe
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
          name: queue-tls-probe-38766fc70f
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
  name: queue-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: queue
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: rabbitmq
  annotations:
    statefulstack.dev/description: format=1 stack=queue system=rabbitmq namespace=production
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 9115
    from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: observability
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: queue
      app.kubernetes.io/name: rabbitmq-tls-probe
  policyTypes:
  - Ingress
