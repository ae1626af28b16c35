apiVersion: v1
kind: ConfigMap
metadata:
  name: cache-config-programs-7751042483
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
    statefulstack.dev/secure: "true"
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

    here() { timeout 2 redis-cli --tls --cacert /etc/redis/tls/ca.crt "$@" 2>/dev/null | tr -d '\r'; }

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
  etc.redis.check-logins.sh: |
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
    done <"/etc/redis/logins"
    exec "$@"
  etc.redis.reload.sh: |
    # shellcheck shell=sh
    # reload.sh ROLE SERVER...: runs a server that does not notice a renewed certificate, and makes it serve the new one.
    role=$1
    shift

    fingerprint() { cat "/etc/redis/tls/tls.crt" "/etc/redis/tls/ca.crt" | sha256sum; }

    reload() {
      if [ "$role" = server ]; then
        timeout 5 "redis-cli" --tls --cacert "/etc/redis/tls/ca.crt" config set tls-cert-file "/etc/redis/tls/tls.crt" | grep -q '^OK'
      else
        # Sentinel has no CONFIG command, so its container restarts. The kubelets update the files within two minutes of each other.
        sleep $((${POD_NAME##*-} * 180))
        echo "restarting for the renewed certificate"
        kill $$
      fi
    }

    served=$(fingerprint)
    while sleep 15 && kill -0 $$ 2>/dev/null; do
      mounted=$(fingerprint)
      [ "$mounted" = "$served" ] || ! reload || served=$mounted
    done &
    exec "$@"
  etc.redis.responds.sh: |
    # shellcheck shell=sh
    # responds.sh PORT: succeeds if the local server handles connections. One that loads, runs a script or has reached maxclients does.
    # At maxclients, it closes the connection, with TLS even without a reply. The CLI then fails, or dies of SIGPIPE (141).
    reply=$(timeout 8 redis-cli --tls --cacert /etc/redis/tls/ca.crt -h 127.0.0.1 -p "$1" ping 2>&1)
    case $? in 0 | 1 | 141) ;; *) echo "${reply:-no reply within 8 s}" && exit 1 ;; esac
    case $reply in *refused* | *ertificate*) echo "$reply" && exit 1 ;; esac
  etc.redis.single.sh: |
    # shellcheck shell=sh
    # single.sh SERVER...: runs a single server with its credentials on standard input, where no list of processes shows them.
    # masterauth lets it replicate from another server, as in a migration.
    exec "$@" - <<END
    $ACL_USERS
    requirepass '$REDISCLI_AUTH'
    masterauth '$REDISCLI_AUTH'
    END
  etc.redis.users.sh: |
    # shellcheck shell=sh
    # users.sh SERVER...: runs its arguments with the "user" directives in ACL_USERS.
    # They have only the hashes of the passwords, so a password needs no quoting.
    # During a rotation, the spare keys of a Secret are a second user of a login, or a second password.
    set -eu

    hashed() {
      sum=$(sha256sum)
      echo "#${sum%% *}"
    }

    ACL_USERS=$(
      while read -r secret rules; do
        user=${secret##*/}
        case $secret in "/etc/statefulstack/logins"/*) user=$(head -n 1 "$secret/username") ;; esac
        if [ ! -s "$secret/password" ]; then
          echo "the Secret of the user $user has no key 'password'; run statefulstack secrets --create" >&2
          exit 1
        fi
        hashes=$(hashed <"$secret/password")
        if [ -s "$secret/spare-password" ] && [ -s "$secret/spare-username" ]; then
          echo "user $(head -n 1 "$secret/spare-username") on $(hashed <"$secret/spare-password") $rules"
        elif [ -s "$secret/spare-password" ]; then
          hashes="$hashes $(hashed <"$secret/spare-password")"
        fi
        echo "user $user on $hashes $rules"
      done <"/etc/redis/users"
      spare="/etc/statefulstack/admin/spare-password"
      [ ! -s "$spare" ] || echo "user default on $(printf %s "$REDISCLI_AUTH" | hashed) $(hashed <"$spare") ~* &* +@all"
    )
    export ACL_USERS
    exec "$@"
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cache-config-3326344316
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
    statefulstack.dev/secure: "true"
data:
  etc.redis.logins: |
    orders
  etc.redis.redis.conf: |
    port 0
    tls-port 6379
    tls-cert-file /etc/redis/tls/tls.crt
    tls-key-file /etc/redis/tls/tls.key
    tls-ca-cert-file /etc/redis/tls/ca.crt
    tls-auth-clients no
    tls-replication yes
    dir /data
    protected-mode no
    save ""
    appendonly yes
    appendfsync always
    maxmemory 663900652
    maxclients 10000
    shutdown-on-sigterm force
  etc.redis.users: |
    /etc/statefulstack/logins/orders resetchannels ~orders:* &orders:* +@all -@admin -@dangerous +info +role +keys -function -script +script|load +script|exists
    /etc/statefulstack/monitoring resetchannels +ping +info +client|setname +slowlog|len +latency|latest +latency|histogram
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
      .login("orders")
      .replicas(1)
      .secure()
    statefulstack.dev/description: format=1 stack=cache system=redis namespace=production name=cache-headless
    statefulstack.dev/secure: "true"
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
    statefulstack.dev/secure: "true"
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
    statefulstack.dev/secure: "true"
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
        statefulstack.dev/config-checksum: a4d44e2aa89359a0ef29c3bf9dfbafdedf810908fb925acd5f916238cc1a00a7
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: cache
        image: redis:8.2.11
        command:
        - sh
        - /etc/redis/check-logins.sh
        - sh
        - /etc/redis/users.sh
        - sh
        - /etc/redis/reload.sh
        - server
        - sh
        - /etc/redis/single.sh
        - sh
        - /etc/redis/aof.sh
        - redis-server
        - /etc/redis/redis.conf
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
        - name: config
          readOnly: true
          mountPath: /etc/redis/single.sh
          subPath: etc.redis.single.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/logins
          subPath: etc.redis.logins
        - name: config
          readOnly: true
          mountPath: /etc/redis/check-logins.sh
          subPath: etc.redis.check-logins.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/users
          subPath: etc.redis.users
        - name: config
          readOnly: true
          mountPath: /etc/redis/users.sh
          subPath: etc.redis.users.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/reload.sh
          subPath: etc.redis.reload.sh
        - name: secret-etc-redis-tls
          readOnly: true
          mountPath: /etc/redis/tls
        - name: login-orders
          readOnly: true
          mountPath: /etc/statefulstack/logins/orders
        - name: admin
          readOnly: true
          mountPath: /etc/statefulstack/admin
        - name: monitoring-user
          readOnly: true
          mountPath: /etc/statefulstack/monitoring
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
            - "[ \"$(redis-cli --tls --cacert /etc/redis/tls/ca.crt ping)\" = PONG ]"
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
            - "[ \"$(redis-cli --tls --cacert /etc/redis/tls/ca.crt ping)\" = PONG ]"
          failureThreshold: 17280
          periodSeconds: 5
          timeoutSeconds: 5
      volumes:
      - name: config
        projected:
          sources:
          - configMap:
              name: cache-config-3326344316
          - configMap:
              name: cache-config-programs-7751042483
      - name: secret-etc-redis-tls
        secret:
          secretName: cache-tls
      - name: login-orders
        secret:
          secretName: cache-login-orders
      - name: admin
        secret:
          secretName: cache
      - name: monitoring-user
        secret:
          secretName: cache-monitoring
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
    statefulstack.dev/description: format=1 stack=cache system=redis namespace=production
    statefulstack.dev/secure: "true"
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
  podSelector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: redis
  policyTypes:
  - Ingress
