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
data:
  initial-master-nodes: elasticsearch-0,elasticsearch-1,elasticsearch-2
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: elasticsearch-files-5fb61da47f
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
      answer=$(curl -sk -m 20 --noproxy '*' -w ' %{http_code}' "http://localhost:9200/$1" -H @<(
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
      .insecure()
      .withoutMemoryMap()
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production name=elasticsearch-headless
spec:
  selector:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/name: elasticsearch
  ports:
  - name: http
    protocol: TCP
    port: 9200
    targetPort: 9200
    appProtocol: http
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
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/name: elasticsearch
  ports:
  - name: http
    protocol: TCP
    port: 9200
    targetPort: 9200
    appProtocol: http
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
        - name: http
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
        - name: node.store.allow_mmap
          value: "false"
        - name: xpack.security.enabled
          value: "false"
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
      - name: files
        configMap:
          name: elasticsearch-files-5fb61da47f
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
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=production clients=namespace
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
          kubernetes.io/metadata.name: production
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
  podSelector:
    matchLabels:
      app.kubernetes.io/component: elasticsearch
      app.kubernetes.io/instance: elasticsearch
      app.kubernetes.io/name: elasticsearch
  policyTypes:
  - Ingress
