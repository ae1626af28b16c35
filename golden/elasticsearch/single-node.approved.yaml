apiVersion: v1
kind: ConfigMap
metadata:
  name: elasticsearch-files-5fb61da47f
  namespace: dev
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
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=dev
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
kind: Service
metadata:
  name: elasticsearch-headless
  namespace: dev
  labels:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/calls: |
      format=1
      .insecure()
      .replicas(1)
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=dev name=elasticsearch-headless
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
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: elasticsearch
  namespace: dev
  labels:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=dev name=elasticsearch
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
  namespace: dev
  labels:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
    app.kubernetes.io/version: "9.5.7"
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=dev name=elasticsearch domain=cluster.local container=elasticsearch image=elasticsearch volume=data
spec:
  replicas: 1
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
        - name: discovery.type
          value: single-node
        - name: readiness.port
          value: "8080"
        - name: xpack.security.enabled
          value: "false"
        - name: ES_JAVA_OPTS
          value: -Xms2048m -Xmx2048m -Xlog:disable -Xlog:all=warning:stderr:utctime,level,tags -Xlog:gc*:file=/usr/share/elasticsearch/logs/gc.log:utctime,level,tags:filecount=3,filesize=10m -XX:-HeapDumpOnOutOfMemoryError -Des.networkaddress.cache.ttl=1 -Des.networkaddress.cache.negative.ttl=1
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
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 5
          tcpSocket:
            port: readiness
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
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: elasticsearch
  namespace: dev
  labels:
    app.kubernetes.io/component: elasticsearch
    app.kubernetes.io/instance: elasticsearch
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: elasticsearch
  annotations:
    statefulstack.dev/description: format=1 stack=elasticsearch system=elasticsearch namespace=dev clients=namespace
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
          kubernetes.io/metadata.name: dev
  - ports:
    - protocol: TCP
      port: 9300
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
