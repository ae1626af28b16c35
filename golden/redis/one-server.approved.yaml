apiVersion: v1
kind: ConfigMap
metadata:
  name: cache-config-programs-d701bd6b4f
  namespace: production
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: redis
    statefulstack.dev/content: programs
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/base-name: cache-config-programs
    statefulstack.dev/description: format=1 stack=cache system=redis namespace=production
data:
  etc.redis.aof.sh: |
    # aof.sh SERVER...: runs the server, and keeps a full disk from damaging its append-only files.
    # After a short write the server truncates the file, and later writes on at the old offset. That leaves a run of zero bytes between
    # two commands, which stops the next start. No command is lost.
    trap 'exit 143' TERM

    # remove_hole FILE: fails if the first damage is no such run, or there is none.
    remove_hole() {
      valid=$(redis-check-aof "$1" 2>/dev/null | sed -n 's/.*ok_up_to=\([0-9]*\),.*diff=[1-9].*/\1/p')
      [ -n "$valid" ] || return
      zeros=$(($({ tail -c +$((valid + 1)) "$1" && echo; } 2>/dev/null | tr -c '\000' '\n' 2>/dev/null | head -n 1 | wc -c) - 1))
      [ "$zeros" -gt 0 ] || return
      rest=$((valid + zeros + 1))
      case $(tail -c +$rest "$1" 2>/dev/null | head -c 1) in '*' | '#' | '') ;; *) return 1 ;; esac
      echo "removing $zeros zero bytes that a full disk has left in $1"
      until { head -c "$valid" "$1" && tail -c +$rest "$1"; } >/data/repaired.aof && sync /data/repaired.aof; do
        rm -f /data/repaired.aof
        sleep 5
      done
      mv /data/repaired.aof "$1"
    }

    here() { timeout 2 redis-cli "$@" 2>/dev/null | tr -d '\r'; }

    # A rewrite without room for all data would fill the disk again.
    has_room() {
      used=$(here info memory | sed -n 's/^used_memory://p')
      free=$(df -Pk /data | sed -n '2s/.* \([0-9][0-9]*\)  *[0-9]*%.*/\1/p')
      [ "${free:-0}" -gt $((${used:-0} / 1024)) ]
    }

    # Starting the CLI costs more CPU than this. A quota may not show here, so every twelfth round asks anyway.
    is_worth_asking() {
      round=$((${round:-0} + 1))
      $damaged || [ $((round % 12)) = 0 ] || ! [ "$(stat -fc %a /data)" -gt 16384 ]
    }

    # Backups and older manifests read the files too, so a running server rewrites them once it can write again.
    rewrite_after_errors() {
      damaged=false
      while sleep 5 && kill -0 $$ 2>/dev/null; do
        is_worth_asking || continue
        case $(here info persistence) in
          *aof_last_write_status:err*) damaged=true ;;
          *aof_last_write_status:ok*)
            if $damaged && has_room && here bgrewriteaof | grep -q '^Background append only file rewriting'; then
              echo "rewriting the append-only files after a write error"
              damaged=false
            fi
            ;;
        esac
      done
    }

    for file in /data/*/*.incr.aof; do
      while remove_hole "$file" </dev/null; do :; done
    done
    rewrite_after_errors &
    exec "$@"
  etc.redis.responds.sh: |
    # shellcheck shell=sh
    # responds.sh PORT: succeeds if the local server handles connections. One that loads, runs a script or has reached maxclients does.
    # At maxclients, it closes the connection, with TLS even without a reply. The CLI then fails, or dies of SIGPIPE (141).
    reply=$(timeout 8 redis-cli -h 127.0.0.1 -p "$1" ping 2>&1)
    case $? in 0 | 1 | 141) ;; *) echo "${reply:-no reply within 8 s}" && exit 1 ;; esac
    case $reply in *refused* | *ertificate*) echo "$reply" && exit 1 ;; esac
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cache-config-3054e20fea
  namespace: production
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: redis
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: cache-config
    statefulstack.dev/description: format=1 stack=cache system=redis namespace=production
data:
  etc.redis.redis.conf: |
    port 6379
    dir /data
    protected-mode no
    save ""
    appendonly yes
    appendfsync always
    maxmemory 663900652
    maxclients 10000
    shutdown-on-sigterm force
---
apiVersion: v1
kind: Service
metadata:
  name: cache-headless
  namespace: production
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: redis
  annotations:
    statefulstack.dev/calls: |
      format=1
      .replicas(1)
    statefulstack.dev/description: format=1 stack=cache system=redis namespace=production name=cache-headless
spec:
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: redis
  ports:
  - name: redis
    protocol: TCP
    port: 6379
    targetPort: 6379
    appProtocol: tcp
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: cache
  namespace: production
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: redis
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=redis namespace=production name=cache
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: redis
  ports:
  - name: redis
    protocol: TCP
    port: 6379
    targetPort: 6379
    appProtocol: tcp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache
  namespace: production
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: redis
    app.kubernetes.io/version: "8.2.11"
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=redis namespace=production name=cache domain=cluster.local container=cache image=redis volume=data
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: redis
  template:
    metadata:
      labels:
        app.kubernetes.io/component: server
        app.kubernetes.io/instance: cache
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: redis
      annotations:
        statefulstack.dev/config-checksum: "8c30d2a3baf80190a8630b348fbff998d32fbbc01ba70f2249d56f24b65948c6"
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: cache
        image: redis:8.2.11
        command:
        - sh
        - /etc/redis/aof.sh
        - redis-server
        - /etc/redis/redis.conf
        args:
        - --requirepass
        - $(REDISCLI_AUTH)
        - --masterauth
        - $(REDISCLI_AUTH)
        ports:
        - name: redis
          protocol: TCP
          containerPort: 6379
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: REDISCLI_AUTH
          valueFrom:
            secretKeyRef:
              name: cache
              key: password
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            memory: 2Gi
        volumeMounts:
        - name: data
          mountPath: /data
        - name: config
          readOnly: true
          mountPath: /etc/redis/redis.conf
          subPath: etc.redis.redis.conf
        - name: config
          readOnly: true
          mountPath: /etc/redis/responds.sh
          subPath: etc.redis.responds.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/aof.sh
          subPath: etc.redis.aof.sh
        livenessProbe:
          exec:
            command:
            - sh
            - /etc/redis/responds.sh
            - "6379"
          failureThreshold: 3
          periodSeconds: 30
          timeoutSeconds: 15
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - "[ \"$(redis-cli ping)\" = PONG ]"
          failureThreshold: 3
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
          exec:
            command:
            - sh
            - -c
            - "[ \"$(redis-cli ping)\" = PONG ]"
          failureThreshold: 17280
          periodSeconds: 5
          timeoutSeconds: 5
      volumes:
      - name: config
        projected:
          sources:
          - configMap:
              name: cache-config-3054e20fea
          - configMap:
              name: cache-config-programs-d701bd6b4f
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
  serviceName: cache-headless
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
  name: cache
  namespace: production
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: redis
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=redis namespace=production clients=namespace
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 6379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: cache
          app.kubernetes.io/name: redis
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
  podSelector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: redis
  policyTypes:
  - Ingress
