apiVersion: v1
kind: ConfigMap
metadata:
  name: store-gate
  namespace: platform
  labels:
    app.kubernetes.io/instance: store
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=store system=etcd namespace=platform
data:
  gate.sh: |
    # shellcheck shell=dash
    # etcd's bootstrap gate: gate.sh ETCD FLAG... It has the port, the marker and the log lines of gate/gate.sh, but runs in a copy of
    # BusyBox, because the image has no shell.
    #
    # A member with a write-ahead log starts at once. An empty one bootstraps only if all others answer that they are empty. It answers
    # "empty" itself until its cluster has had a leader, because etcd refuses to join a cluster that has never had one.
    busybox=/opt/statefulstack/gate/busybox marker=/var/lib/etcd/bootstrap-gate wal=/var/lib/etcd/data/member/wal only_joins=/opt/statefulstack/backup/tmp/only-joins
    gate_port=24680 ready=http://127.0.0.1:8080/readyz

    has_log() { "$busybox" ls "$wal"/*.wal >/dev/null 2>&1; }
    get() { "$busybox" timeout 3 "$busybox" wget -q -Y off -O - "$1" 2>/dev/null; }

    say() {
      [ "$1" = "${said-}" ] || echo "bootstrap gate: $1"
      said=$1
    }

    # state_of POD HOST PORT: prints empty, data or unknown. A server listens for peers even without a quorum.
    state_of() {
      case $(get "http://$2:$gate_port/state") in
        "empty $1") echo empty ;;
        # The gate of another pod, behind a stale DNS record.
        empty*) echo unknown ;;
        *) if "$busybox" nc -z -w 3 "$2" "$3" 2>/dev/null; then echo data; else echo unknown; fi ;;
      esac
    }

    # Sorts the other members into $data and $unknown, and sets $has_majority if most members have data.
    survey() {
      local member name address count=0 holders=0
      data='' unknown=''
      for member in $(echo "$cluster" | "$busybox" tr , ' '); do
        name=${member%%=*} address=${member##*/} count=$((count + 1))
        [ "$name" != "$POD_NAME" ] || continue
        case $(state_of "$name" "${address%:*}" "${address##*:}") in
          data) data=${data:+$data, }$name holders=$((holders + 1)) ;;
          unknown) unknown=${unknown:+$unknown, }$name ;;
        esac
      done
      has_majority=$((2 * holders > count))
    }

    # An empty member votes for any candidate, so it waits for a member that may have newer data than those that answer.
    may_start() {
      survey
      if [ "$has_majority" = 1 ] || [ -e "$marker/start" ]; then
        return
      elif [ -n "$unknown" ]; then
        [ -n "${said-}" ] || say "if a member is gone for good, this skips the wait, and can lose its data: touch $marker/start"
        say "this volume is empty; waiting for $unknown; has data: ${data:-none}"
      elif [ -z "$data" ] && [ -e "$only_joins" ]; then
        say 'this volume is empty, and so are all others; waiting for a restore. Delete this pod, so that it reads the backup store again'
      else
        return 0
      fi
      return 1
    }

    [ ! -d "$marker" ] && has_log && exec "$@"

    cluster='' is_fixed=''
    for flag; do
      case $flag in
        --initial-cluster=*) cluster=${flag#*=} ;;
        --initial-cluster-state=*) is_fixed=yes ;;
      esac
    done

    # The first process of a container gets no signal that it does not handle.
    trap 'exit 143' TERM INT
    "$busybox" mkdir -p "$marker" && echo "empty $POD_NAME" >"$marker/state" || exit
    "$busybox" httpd -f -p "$gate_port" -h "$marker" &
    listener=$!

    if ! has_log; then
      until may_start; do
        "$busybox" sleep 1 &
        wait $!
      done
      "$busybox" rm -f "$marker/start"
      if [ -n "$data$is_fixed" ]; then say 'starting the server: join'; else say 'starting the server: bootstrap'; fi
      # The default is "new".
      [ -z "$data" ] || [ -n "$is_fixed" ] || set -- "$@" --initial-cluster-state=existing
    fi
    {
      until get "$ready" >/dev/null; do "$busybox" sleep 1; done
      "$busybox" rm -r "$marker"
      kill "$listener"
      say 'this member has joined'
    } &
    exec "$@"
---
apiVersion: v1
kind: Service
metadata:
  name: store-headless
  namespace: platform
  labels:
    app.kubernetes.io/instance: store
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: store
  annotations:
    statefulstack.dev/calls: |
      format=1
      .bootstrapped()
      .history("30m")
      .quota("16Gi")
      .replicas(5)
      .storage("50Gi", "fast-ssd")
    statefulstack.dev/description: format=1 stack=store system=etcd namespace=platform name=store-headless
spec:
  selector:
    app.kubernetes.io/instance: store
    app.kubernetes.io/name: etcd
  ports:
  - name: etcd-client
    protocol: TCP
    port: 2379
    targetPort: 2379
    appProtocol: tcp
  - name: etcd-server
    protocol: TCP
    port: 2380
    targetPort: 2380
    appProtocol: tcp
  - name: etcd-metrics
    protocol: TCP
    port: 8080
    targetPort: 8080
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
  name: store
  namespace: platform
  labels:
    app.kubernetes.io/instance: store
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=store system=etcd namespace=platform name=store
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: store
    app.kubernetes.io/name: etcd
  ports:
  - name: etcd-client
    protocol: TCP
    port: 2379
    targetPort: 2379
    appProtocol: tcp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: store
  namespace: platform
  labels:
    app.kubernetes.io/instance: store
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
    app.kubernetes.io/version: v3.6.17
  annotations:
    statefulstack.dev/description: format=1 stack=store system=etcd namespace=platform name=store domain=cluster.local container=store image=etcd volume=data probe=busybox:1.37.0-musl
spec:
  replicas: 5
  selector:
    matchLabels:
      app.kubernetes.io/instance: store
      app.kubernetes.io/name: etcd
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: store
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: etcd
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-gate-shell
        image: busybox:1.37.0-musl
        command:
        - cp
        - "-f"
        - /bin/busybox
        - /copy
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            memory: 1Gi
        volumeMounts:
        - name: gate-shell
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: store
        image: quay.io/coreos/etcd:v3.6.17
        command:
        - /opt/statefulstack/gate/busybox
        - sh
        - /etc/statefulstack/gate/gate.sh
        - /usr/local/bin/etcd
        args:
        - --name=$(POD_NAME)
        - --data-dir=/var/lib/etcd/data
        - --listen-peer-urls=http://0.0.0.0:2380
        - --listen-client-urls=http://0.0.0.0:2379
        - --initial-advertise-peer-urls=http://$(POD_NAME).store-headless.platform.svc.cluster.local:2380
        - --advertise-client-urls=http://$(POD_NAME).store-headless.platform.svc.cluster.local:2379
        - --initial-cluster=store-0=http://store-0.store-headless.platform.svc.cluster.local:2380,store-1=http://store-1.store-headless.platform.svc.cluster.local:2380,store-2=http://store-2.store-headless.platform.svc.cluster.local:2380,store-3=http://store-3.store-headless.platform.svc.cluster.local:2380,store-4=http://store-4.store-headless.platform.svc.cluster.local:2380
        - --initial-cluster-token=platform-store
        - --listen-metrics-urls=http://0.0.0.0:8080
        - --quota-backend-bytes=17179869184
        - --auto-compaction-mode=periodic
        - --auto-compaction-retention=30m
        - --initial-cluster-state=existing
        - --feature-gates=CompactHashCheck=true
        - --snapshot-count=1024
        - --snapshot-catchup-entries=1024
        ports:
        - name: etcd-client
          protocol: TCP
          containerPort: 2379
        - name: etcd-server
          protocol: TCP
          containerPort: 2380
        - name: etcd-metrics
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
        - name: GOMEMLIMIT
          value: 768MiB
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            ephemeral-storage: 8Mi
            memory: 1Gi
        volumeMounts:
        - name: data
          mountPath: /var/lib/etcd
        - name: gate-shell
          readOnly: true
          mountPath: /opt/statefulstack/gate
        - name: bootstrap-gate
          readOnly: true
          mountPath: /etc/statefulstack/gate
        livenessProbe:
          failureThreshold: 6
          httpGet:
            port: etcd-metrics
            path: /livez
          periodSeconds: 10
          timeoutSeconds: 5
        readinessProbe:
          failureThreshold: 3
          httpGet:
            port: etcd-metrics
            path: /readyz
          periodSeconds: 10
          timeoutSeconds: 5
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 8640
          httpGet:
            port: etcd-metrics
            path: /readyz
          periodSeconds: 10
          timeoutSeconds: 5
      volumes:
      - name: gate-shell
        emptyDir:
          sizeLimit: 8Mi
      - name: bootstrap-gate
        configMap:
          name: store-gate
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: store
                  app.kubernetes.io/name: etcd
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: store
                  app.kubernetes.io/name: etcd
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
            app.kubernetes.io/instance: store
            app.kubernetes.io/name: etcd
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
  serviceName: store-headless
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
  name: store
  namespace: platform
  labels:
    app.kubernetes.io/instance: store
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=store system=etcd namespace=platform
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: store
      app.kubernetes.io/name: etcd
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: store
  namespace: platform
  labels:
    app.kubernetes.io/instance: store
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=store system=etcd namespace=platform clients=namespace metrics=8080
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 2379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: store
          app.kubernetes.io/name: etcd
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: platform
  - ports:
    - protocol: TCP
      port: 8080
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: store
          app.kubernetes.io/name: etcd
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: platform
  - ports:
    - protocol: TCP
      port: 2380
    - protocol: TCP
      port: 24680
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: store
          app.kubernetes.io/name: etcd
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: store
      app.kubernetes.io/name: etcd
  policyTypes:
  - Ingress
