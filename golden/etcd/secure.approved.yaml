apiVersion: v1
kind: ConfigMap
metadata:
  name: etcd-gate
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
    statefulstack.dev/secure: "true"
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
kind: ConfigMap
metadata:
  name: etcd-reconcile-programs
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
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
  reconcile.sh: |
    # shellcheck shell=sh
    # Enables authentication, and makes etcd's users and roles match the declared logins. It changes only what differs, because a new
    # password ends the user's sessions. The image has no other programs than etcdctl and a copy of BusyBox.
    set -euf
    busybox=/opt/statefulstack/shell/busybox
    state=/etc/statefulstack/desired-state
    secrets=/etc/statefulstack/logins
    # A login's role holds its permissions, and marks its user as one of ours.
    mark=statefulstack:
    tab=$(printf '\t')
    input=

    fail() {
      echo "$*" >&2
      exit 1
    }

    # conflict DIFFERENCE FIX reports what only a person can resolve.
    conflict() {
      echo "error: $1; fix: $2" >/dev/termination-log
      fail "error: $1; fix: $2"
    }

    # Runs etcdctl with $input on its standard input until etcd answers, and leaves the answer in $out. Fails if etcd refuses.
    ask() {
      until out=$(printf '%s\n' "$input" | "$busybox" timeout 30 etcdctl "$@" 2>&1); do
        case $out in
          *'authentication failed'* | *'permission denied'* | *'already exists'* | *'not found'* | *'not granted'* | *'no password user'*)
            return 1
            ;;
        esac
        [ $((${waits:=0} % 15)) != 0 ] || echo "waiting for etcd: $out"
        waits=$((waits + 1))
        "$busybox" sleep 1
      done
    }

    # Makes a change, which an earlier try or another Job may have made.
    change() {
      if ask "$@"; then
        echo "etcdctl $*"
      else
        case $out in
          *'already exists'* | *'not granted'*) ;;
          *) fail "etcdctl $*: $out" ;;
        esac
      fi
    }

    # etcdctl reads a password up to the first space.
    check_password() {
      case $2 in
        '' | *[[:space:]]*) conflict "the password of $1 is empty, or has a space or a line break" "remove it from the value in the Secret" ;;
      esac
    }

    # set_password USER PASSWORD creates the user if necessary.
    set_password() {
      input=$2
      if ask user add "$1" --interactive=false; then
        echo "etcdctl user add $1"
      else
        change user passwd "$1" --interactive=false
      fi
      input=
    }

    has_role() {
      ask user get "$1" || return 1
      case "${out##*Roles:} " in
        *" $2 "*) ;;
        *) return 1 ;;
      esac
    }

    # Comes first, because anybody who reaches a new cluster has all permissions until then.
    enable_authentication() {
      check_password root "$ETCDCTL_PASSWORD"
      ask auth status ||
        conflict "etcd rejects the password of root" "restore the former value of its Secret, or store the new one with etcdctl user passwd root"
      case $out in
        *'Status: true'*) return ;;
      esac
      set_password root "$ETCDCTL_PASSWORD"
      change user grant-role root root
      change auth enable
    }

    # Sets $current to the role's prefixes, as words such as read:/orders/ and write:/orders/.
    read_permissions() {
      current=' '
      while IFS= read -r line; do
        case $line in
          'KV Read:') section='read' ;;
          'KV Write:') section='write' ;;
          "${tab}[/"*' (prefix /'*'/)')
            line=${line##* (prefix }
            current="$current$section:${line%)} "
            ;;
        esac
      done <<END
    $out
    END
    }

    has_word() {
      case $1 in
        *" $2 "*) ;;
        *) return 1 ;;
      esac
    }

    # set_permissions ROLE TYPE:PREFIX...
    set_permissions() {
      role=$1
      shift
      ask role get "$role" || change role add "$role"
      read_permissions
      declared=' '
      for permission; do
        prefix=${permission#*:}
        declared="$declared$prefix "
        type=
        ! has_word "$current" "read:$prefix" || type='read'
        ! has_word "$current" "write:$prefix" || type=${type}write
        [ "$type:$prefix" = "$permission" ] || change role grant-permission "$role" --prefix "${permission%%:*}" "$prefix"
      done
      for permission in $current; do
        has_word "$declared" "${permission#*:}" || change role revoke-permission "$role" --prefix "${permission#*:}"
      done
    }

    accepts() (
      export ETCDCTL_USER="$1" ETCDCTL_PASSWORD="$2"
      ask user get "$1"
    )

    # set_peer_urls SCHEME PORT. The member list decides how members reach each other, whatever their flags say.
    set_peer_urls() {
      ask member list || fail "$out"
      while IFS=', ' read -r id _ _ url _; do
        host=${url#*://}
        case $url in
          "$1"://*) ;;
          http*) change member update "$id" --peer-urls="$1://${host%:*}:$2" ;;
        esac
      done <<END
    $out
    END
    }

    # The phases of secure() create the users, and leave authentication off for the clients that have none yet.
    if [ -e "$state/phase" ]; then
      read -r scheme port <"$state/phase"
      set_peer_urls "$scheme" "$port"
    else
      enable_authentication
    fi

    users=' '
    while read -r login permissions; do
      [ -d "$secrets/$login" ] || fail "the login $login was declared after this Job; a newer Job creates it"
      # shellcheck disable=SC2086 # one word for each permission
      set_permissions "$mark$login" $permissions
      # During a rotation, a login has two users.
      for keys in "$secrets/$login/" "$secrets/$login/spare-"; do
        [ -e "${keys}username" ] || continue
        IFS= read -r user <"${keys}username" || true
        # The dot keeps a final line break, which applications would send too.
        password=$("$busybox" cat "${keys}password" && echo .)
        password=${password%.}
        check_password "$login" "$password"
        accepts "$user" "$password" || set_password "$user" "$password"
        has_role "$user" "$mark$login" || change user grant-role "$user" "$mark$login"
        users="$users$user "
      done
    done <"$state/permissions"

    # etcd cannot disable a user, so it gets a password that nobody knows. The mark goes last, so that the next run completes an interrupted one.
    ask user list || fail "$out"
    for user in $out; do
      if [ "$user" != root ] && ! has_word "$users" "$user" && has_role "$user" "$mark${user%%.*}"; then
        read -r random </proc/sys/kernel/random/uuid
        set_password "$user" "$random"
        change user revoke-role "$user" "$mark${user%%.*}"
      fi
    done
    echo "the logins are up to date"
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: etcd-reconcile
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
    statefulstack.dev/secure: "true"
data:
  logins: |
    mailer
    orders
  permissions: |
    mailer readwrite:/mailer/ read:/orders/
    orders readwrite:/orders/
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: etcd-tls-probe-38766fc70f
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: etcd-tls-probe
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
    statefulstack.dev/secure: "true"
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
  name: etcd-dashboard
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
    grafana_dashboard: "1"
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
    statefulstack.dev/secure: "true"
data:
  production.etcd.json: |
    {
      "uid": "64c6d0f593d1816610e18362",
      "title": "Etcd production/etcd",
      "tags": ["statefulstack"],
      "schemaVersion": 39,
      "graphTooltip": 1,
      "refresh": "1m",
      "time": {"from": "now-3h", "to": "now"},
      "templating": {"list": [{"name": "datasource", "label": "Prometheus", "type": "datasource", "query": "prometheus"}]},
      "panels": [
        {"title": "Pods ready","targets": [{"expr": "kube_statefulset_status_replicas_ready{namespace=\"production\",statefulset=~\"etcd\"}","legendFormat": "{{statefulset}}{{deployment}}","refId": "A"}],"id": 1,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Disk used","targets": [{"expr": "1 - kubelet_volume_stats_available_bytes{namespace=\"production\",persistentvolumeclaim=~\"data-etcd-[0-9]+\"}\n/ kubelet_volume_stats_capacity_bytes{namespace=\"production\",persistentvolumeclaim=~\"data-etcd-[0-9]+\"}","legendFormat": "{{persistentvolumeclaim}}","refId": "A"}],"id": 2,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "percentunit","min": 0},"overrides": []}},
        {"title": "Leader","targets": [{"expr": "sum by (pod) (etcd_server_is_leader{namespace=\"production\",service=~\"etcd-headless|etcd-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 3,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Changes of the leader in an hour","targets": [{"expr": "sum by (pod) (increase(etcd_server_leader_changes_seen_total{namespace=\"production\",service=~\"etcd-headless|etcd-tls-probe\"}[1h]))","legendFormat": "{{pod}}","refId": "A"}],"id": 4,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Proposals committed","targets": [{"expr": "sum by (pod) (rate(etcd_server_proposals_committed_total{namespace=\"production\",service=~\"etcd-headless|etcd-tls-probe\"}[$__rate_interval]))","legendFormat": "{{pod}}","refId": "A"}],"id": 5,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Proposals pending","targets": [{"expr": "sum by (pod) (etcd_server_proposals_pending{namespace=\"production\",service=~\"etcd-headless|etcd-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 6,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Proposals failed","targets": [{"expr": "sum by (pod) (rate(etcd_server_proposals_failed_total{namespace=\"production\",service=~\"etcd-headless|etcd-tls-probe\"}[$__rate_interval]))","legendFormat": "{{pod}}","refId": "A"}],"id": 7,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Time of an fsync, 99th percentile","targets": [{"expr": "histogram_quantile(0.99, sum by (pod, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket{namespace=\"production\",service=~\"etcd-headless|etcd-tls-probe\"}[$__rate_interval])))","legendFormat": "{{pod}}","refId": "A"}],"id": 8,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "s","min": 0},"overrides": []}},
        {"title": "Time of a commit, 99th percentile","targets": [{"expr": "histogram_quantile(0.99, sum by (pod, le) (rate(etcd_disk_backend_commit_duration_seconds_bucket{namespace=\"production\",service=~\"etcd-headless|etcd-tls-probe\"}[$__rate_interval])))","legendFormat": "{{pod}}","refId": "A"}],"id": 9,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "s","min": 0},"overrides": []}},
        {"title": "Quota used","targets": [{"expr": "sum by (pod) (etcd_mvcc_db_total_size_in_bytes{namespace=\"production\",service=~\"etcd-headless|etcd-tls-probe\"} / etcd_server_quota_backend_bytes{namespace=\"production\",service=~\"etcd-headless|etcd-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 10,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "percentunit","min": 0},"overrides": []}},
        {"title": "Bytes to clients","targets": [{"expr": "sum by (pod) (rate(etcd_network_client_grpc_sent_bytes_total{namespace=\"production\",service=~\"etcd-headless|etcd-tls-probe\"}[$__rate_interval]))","legendFormat": "{{pod}}","refId": "A"}],"id": 11,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "Bps","min": 0},"overrides": []}},
        {"title": "Memory","targets": [{"expr": "sum by (pod) (process_resident_memory_bytes{namespace=\"production\",service=~\"etcd-headless|etcd-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 12,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "bytes","min": 0},"overrides": []}}
      ]
    }
---
apiVersion: v1
kind: Service
metadata:
  name: etcd-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: etcd
  annotations:
    statefulstack.dev/calls: |
      format=1
      .login("mailer")
      .login("mailer", Grant.read("orders"))
      .login("orders")
      .monitoring(Prometheus.operator())
      .secure()
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production name=etcd-headless
    statefulstack.dev/secure: "true"
spec:
  selector:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/name: etcd
  ports:
  - name: etcd-client
    protocol: TCP
    port: 2379
    targetPort: 2379
    appProtocol: tcp
  - name: etcd-server-ssl
    protocol: TCP
    port: 2382
    targetPort: 2382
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
  name: etcd
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production name=etcd
    statefulstack.dev/secure: "true"
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: etcd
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
  name: etcd
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
    app.kubernetes.io/version: v3.6.17
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production name=etcd domain=cluster.local container=etcd image=etcd volume=data
    statefulstack.dev/secure: "true"
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: etcd
      app.kubernetes.io/name: etcd
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: etcd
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
      - name: etcd
        image: quay.io/coreos/etcd:v3.6.17
        command:
        - /opt/statefulstack/gate/busybox
        - sh
        - /etc/statefulstack/gate/gate.sh
        - /usr/local/bin/etcd
        args:
        - --name=$(POD_NAME)
        - --data-dir=/var/lib/etcd/data
        - --listen-peer-urls=https://0.0.0.0:2382
        - --listen-client-urls=https://0.0.0.0:2379
        - --initial-advertise-peer-urls=https://$(POD_NAME).etcd-headless.production.svc.cluster.local:2382
        - --advertise-client-urls=https://$(POD_NAME).etcd-headless.production.svc.cluster.local:2379
        - --initial-cluster=etcd-0=https://etcd-0.etcd-headless.production.svc.cluster.local:2382,etcd-1=https://etcd-1.etcd-headless.production.svc.cluster.local:2382,etcd-2=https://etcd-2.etcd-headless.production.svc.cluster.local:2382
        - --initial-cluster-token=production-etcd
        - --listen-metrics-urls=http://0.0.0.0:8080
        - --quota-backend-bytes=5368709120
        - --auto-compaction-mode=periodic
        - --auto-compaction-retention=1h
        - --feature-gates=CompactHashCheck=true
        - --snapshot-count=1024
        - --snapshot-catchup-entries=1024
        - --cert-file=/etc/statefulstack/tls/tls.crt
        - --key-file=/etc/statefulstack/tls/tls.key
        - --peer-cert-file=/etc/statefulstack/members-tls/tls.crt
        - --peer-key-file=/etc/statefulstack/members-tls/tls.key
        - --peer-trusted-ca-file=/etc/statefulstack/members-tls/ca.crt
        - --peer-client-cert-auth=true
        - --peer-skip-client-san-verification=true
        ports:
        - name: etcd-client
          protocol: TCP
          containerPort: 2379
        - name: etcd-server-ssl
          protocol: TCP
          containerPort: 2382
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
        - name: ETCDCTL_CACERT
          value: /etc/statefulstack/tls/ca.crt
        - name: ETCDCTL_USER
          value: root
        - name: ETCDCTL_PASSWORD
          valueFrom:
            secretKeyRef:
              name: etcd-admin
              key: password
        - name: ETCDCTL_DIAL_TIMEOUT
          value: 10s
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
        - name: tls
          readOnly: true
          mountPath: /etc/statefulstack/tls
        - name: members-tls
          readOnly: true
          mountPath: /etc/statefulstack/members-tls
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
      - name: tls
        secret:
          secretName: etcd-tls
      - name: members-tls
        secret:
          secretName: etcd-members
      - name: bootstrap-gate
        configMap:
          name: etcd-gate
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: etcd
                  app.kubernetes.io/name: etcd
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: etcd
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
            app.kubernetes.io/instance: etcd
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
          storage: 10Gi
      accessModes:
      - ReadWriteOnce
  serviceName: etcd-headless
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
  name: etcd-reconcile-7caecf6a
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production domain=cluster.local container=reconcile image=etcd
    statefulstack.dev/secure: "true"
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: etcd
        app.kubernetes.io/name: etcd-reconcile
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-shell
        image: busybox:1.37.0-musl
        command:
        - cp
        - "-f"
        - /bin/busybox
        - /copy
        resources:
          limits:
            memory: 128Mi
          requests:
            cpu: 50m
            memory: 128Mi
        volumeMounts:
        - name: shell
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: reconcile
        image: quay.io/coreos/etcd:v3.6.17
        command:
        - /opt/statefulstack/shell/busybox
        - sh
        - /etc/statefulstack/desired-state/check-logins.sh
        args:
        - /opt/statefulstack/shell/busybox
        - sh
        - /etc/statefulstack/desired-state/reconcile.sh
        env:
        - name: ETCDCTL_CACERT
          value: /etc/statefulstack/ca/ca.crt
        - name: ETCDCTL_USER
          value: root
        - name: ETCDCTL_PASSWORD
          valueFrom:
            secretKeyRef:
              name: etcd-admin
              key: password
        - name: ETCDCTL_DIAL_TIMEOUT
          value: 10s
        - name: ETCDCTL_ENDPOINTS
          value: https://etcd-0.etcd-headless.production.svc.cluster.local:2379,https://etcd.production.svc.cluster.local:2379
        - name: DESIRED_STATE_CHECKSUM
          value: "49bd1d60c1050c3b30e9632b9afe8895f7d02d112bb52bfd65dc02dd5bad55ff"
        resources:
          limits:
            memory: 128Mi
          requests:
            cpu: 50m
            ephemeral-storage: 8Mi
            memory: 128Mi
        volumeMounts:
        - name: shell
          readOnly: true
          mountPath: /opt/statefulstack/shell
        - name: ca
          readOnly: true
          mountPath: /etc/statefulstack/ca
        - name: desired-state
          readOnly: true
          mountPath: /etc/statefulstack/desired-state
        - name: login-mailer
          readOnly: true
          mountPath: /etc/statefulstack/logins/mailer
        - name: login-orders
          readOnly: true
          mountPath: /etc/statefulstack/logins/orders
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      volumes:
      - name: shell
        emptyDir:
          sizeLimit: 8Mi
      - name: ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: etcd-tls
      - name: desired-state
        projected:
          sources:
          - configMap:
              name: etcd-reconcile
          - configMap:
              name: etcd-reconcile-programs
      - name: login-mailer
        secret:
          secretName: etcd-login-mailer
      - name: login-orders
        secret:
          secretName: etcd-login-orders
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
  name: etcd-resync
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production domain=cluster.local container=resync image=etcd
    statefulstack.dev/secure: "true"
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 20
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: etcd
            app.kubernetes.io/name: etcd-resync
        spec:
          restartPolicy: OnFailure
          automountServiceAccountToken: false
          enableServiceLinks: false
          initContainers:
          - name: copy-shell
            image: busybox:1.37.0-musl
            command:
            - cp
            - "-f"
            - /bin/busybox
            - /copy
            resources:
              limits:
                memory: 128Mi
              requests:
                cpu: 50m
                memory: 128Mi
            volumeMounts:
            - name: shell
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          containers:
          - name: resync
            image: quay.io/coreos/etcd:v3.6.17
            command:
            - /opt/statefulstack/shell/busybox
            - sh
            - /etc/statefulstack/desired-state/check-logins.sh
            args:
            - /opt/statefulstack/shell/busybox
            - sh
            - /etc/statefulstack/desired-state/reconcile.sh
            env:
            - name: ETCDCTL_CACERT
              value: /etc/statefulstack/ca/ca.crt
            - name: ETCDCTL_USER
              value: root
            - name: ETCDCTL_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: etcd-admin
                  key: password
            - name: ETCDCTL_DIAL_TIMEOUT
              value: 10s
            - name: ETCDCTL_ENDPOINTS
              value: https://etcd-0.etcd-headless.production.svc.cluster.local:2379,https://etcd.production.svc.cluster.local:2379
            resources:
              limits:
                memory: 128Mi
              requests:
                cpu: 50m
                ephemeral-storage: 8Mi
                memory: 128Mi
            volumeMounts:
            - name: shell
              readOnly: true
              mountPath: /opt/statefulstack/shell
            - name: ca
              readOnly: true
              mountPath: /etc/statefulstack/ca
            - name: desired-state
              readOnly: true
              mountPath: /etc/statefulstack/desired-state
            - name: login-mailer
              readOnly: true
              mountPath: /etc/statefulstack/logins/mailer
            - name: login-orders
              readOnly: true
              mountPath: /etc/statefulstack/logins/orders
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          volumes:
          - name: shell
            emptyDir:
              sizeLimit: 8Mi
          - name: ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: etcd-tls
          - name: desired-state
            projected:
              sources:
              - configMap:
                  name: etcd-reconcile
              - configMap:
                  name: etcd-reconcile-programs
          - name: login-mailer
            secret:
              secretName: etcd-login-mailer
          - name: login-orders
            secret:
              secretName: etcd-login-orders
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
      activeDeadlineSeconds: 82800
  schedule: 14 * * * *
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: etcd
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
    statefulstack.dev/secure: "true"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: etcd
      app.kubernetes.io/name: etcd
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: etcd
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
    statefulstack.dev/secure: "true"
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 2379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: etcd
          app.kubernetes.io/name: etcd
  - ports:
    - protocol: TCP
      port: 8080
    from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
  - ports:
    - protocol: TCP
      port: 2382
    - protocol: TCP
      port: 24680
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: etcd
          app.kubernetes.io/name: etcd
  - ports:
    - protocol: TCP
      port: 2379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: etcd
          app.kubernetes.io/name: etcd-reconcile
  - ports:
    - protocol: TCP
      port: 2379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: etcd
          app.kubernetes.io/name: etcd-resync
  - ports:
    - protocol: TCP
      port: 2379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: etcd
          app.kubernetes.io/name: etcd-tls-probe
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: etcd
      app.kubernetes.io/name: etcd
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: etcd.jobs
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
    statefulstack.dev/secure: "true"
spec:
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - etcd-reconcile
      - etcd-resync
    matchLabels:
      app.kubernetes.io/instance: etcd
  policyTypes:
  - Ingress
---
apiVersion: v1
kind: Service
metadata:
  name: etcd-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production name=etcd-tls-probe
    statefulstack.dev/secure: "true"
spec:
  selector:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/name: etcd-tls-probe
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
  name: etcd-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production domain=cluster.local container=tls-probe image=blackbox-exporter
    statefulstack.dev/secure: "true"
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: etcd
      app.kubernetes.io/name: etcd-tls-probe
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: etcd
        app.kubernetes.io/name: etcd-tls-probe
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
          name: etcd-tls-probe-38766fc70f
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
  name: etcd-tls-probe
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
    statefulstack.dev/secure: "true"
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 9115
    from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: etcd
      app.kubernetes.io/name: etcd-tls-probe
  policyTypes:
  - Ingress
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: etcd
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
    statefulstack.dev/secure: "true"
spec:
  selector:
    matchLabels:
      statefulstack.dev/scrape: "true"
      statefulstack.dev/stack: etcd
  endpoints:
  - port: etcd-metrics
  - port: tls-probe
    params:
      module:
      - certificate
      target:
      - etcd.production.svc.cluster.local:2379
    path: /probe
  jobLabel: statefulstack.dev/stack
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: etcd
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
    statefulstack.dev/secure: "true"
spec:
  groups:
  - name: production/etcd
    rules:
    - labels:
        namespace: production
        severity: critical
        stack: etcd
      annotations:
        description: "The service is unavailable to its clients. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/etcd: No pod of {{ $labels.statefulset }}{{ $labels.deployment }} is ready."
      alert: EtcdDown
      expr: |-
        kube_statefulset_status_replicas_ready{namespace="production",statefulset=~"etcd"} == 0
        and kube_statefulset_replicas{namespace="production",statefulset=~"etcd"} > 0
      for: 5m
    - labels:
        namespace: production
        severity: warning
        stack: etcd
      annotations:
        description: "One more failure can stop writes or lose data. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/etcd: Some pods of {{ $labels.statefulset }}{{ $labels.deployment }} are not ready."
      alert: EtcdMembersMissing
      expr: |-
        ((kube_statefulset_status_replicas_ready{namespace="production",statefulset=~"etcd"} > 0)
        < kube_statefulset_replicas{namespace="production",statefulset=~"etcd"})
        unless on () (time() - kube_pod_created{namespace="production",pod=~"etcd-[0-9]+"} < 15 * 60)
      for: 5m
    - labels:
        namespace: production
        severity: warning
        stack: etcd
      annotations:
        description: "Other alerts cannot fire. Check the Prometheus targets, and that .scrapedFrom(...) names the Prometheus namespace. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/etcd: Prometheus cannot scrape a pod or kube-state-metrics."
      alert: EtcdMetricsMissing
      expr: |-
        probe_success{namespace="production",service=~"etcd-headless|etcd-tls-probe"} == 0
        or absent(up{namespace="production",service="etcd-headless"})
        or absent(up{namespace="production",service="etcd-tls-probe"})
        or up{namespace="production",service=~"etcd-headless|etcd-tls-probe"} == 0
        or absent(kube_statefulset_replicas{namespace="production",statefulset=~"etcd"})
      for: 15m
    - labels:
        namespace: production
        severity: warning
        stack: etcd
      annotations:
        description: "Writes fail when the disk is full. Delete data, or increase .storage(...): statefulstack plan prints the steps. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/etcd: The PVC {{ $labels.persistentvolumeclaim }} has less than 10% free space, or will be full within a day."
      alert: EtcdDiskFullSoon
      expr: |-
        kubelet_volume_stats_available_bytes{namespace="production",persistentvolumeclaim=~"data-etcd-[0-9]+"}
        / kubelet_volume_stats_capacity_bytes{namespace="production",persistentvolumeclaim=~"data-etcd-[0-9]+"} < 0.1
        or kubelet_volume_stats_available_bytes{namespace="production",persistentvolumeclaim=~"data-etcd-[0-9]+"}
        / kubelet_volume_stats_capacity_bytes{namespace="production",persistentvolumeclaim=~"data-etcd-[0-9]+"} < 0.4
        and predict_linear(kubelet_volume_stats_available_bytes{namespace="production",persistentvolumeclaim=~"data-etcd-[0-9]+"}[6h], 86400) < 0
      for: 30m
    - labels:
        namespace: production
        severity: warning
        stack: etcd
      annotations:
        description: "Node drains and node upgrades are blocked until all pods are ready. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/etcd: The PodDisruptionBudget {{ $labels.poddisruptionbudget }} blocks all evictions."
      alert: EtcdDrainsBlocked
      expr: |-
        (kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="production",poddisruptionbudget=~"etcd"} == 0
        and kube_poddisruptionbudget_status_expected_pods{namespace="production",poddisruptionbudget=~"etcd"} > 0)
        unless on () (time() - kube_pod_created{namespace="production",pod=~"etcd-[0-9]+"} < 15 * 60)
      for: 60m
    - labels:
        namespace: production
        severity: warning
        stack: etcd
      annotations:
        description: "Clients will reject it. Renew the certificate in its Secret, for example with statefulstack secrets --renew. If the Secret is already up to date, restart the pods. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/etcd: A server's TLS certificate expires in less than 30 days."
      alert: EtcdCertificateEndsSoon
      expr: min by (namespace) (min_over_time(probe_ssl_earliest_cert_expiry{namespace="production",service=~"etcd-headless|etcd-tls-probe"}[15m])) - time() < 30 * 86400
      for: 15m
    - labels:
        namespace: production
        severity: critical
        stack: etcd
      annotations:
        description: "Its clients can neither read nor write. A majority of the members must be running and reach each other. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/etcd: {{ $labels.pod }} has no leader."
      alert: EtcdNoLeader
      expr: etcd_server_has_leader{namespace="production",service=~"etcd-headless|etcd-tls-probe"} == 0
      for: 2m
    - labels:
        namespace: production
        severity: warning
        stack: etcd
      annotations:
        description: "Writes wait during each election. Look for slow disks, a slow network, or too little CPU. To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/etcd: The leader has changed more than three times in ten minutes."
      alert: EtcdLeaderChangesOften
      expr: |-
        (max(increase(etcd_server_leader_changes_seen_total{namespace="production",service=~"etcd-headless|etcd-tls-probe"}[10m])) > 3)
        unless on () (time() - kube_pod_created{namespace="production",pod=~"etcd-[0-9]+"} < 15 * 60)
      for: 1m
    - labels:
        namespace: production
        severity: warning
        stack: etcd
      annotations:
        description: "At the quota, etcd raises the NOSPACE alarm and rejects all writes. Delete keys and run etcdctl defrag, or raise .quota(...). To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/etcd: The database of {{ $labels.pod }} uses more than 80% of its quota."
      alert: EtcdQuotaNearlyUsed
      expr: etcd_mvcc_db_total_size_in_bytes{namespace="production",service=~"etcd-headless|etcd-tls-probe"} / etcd_server_quota_backend_bytes{namespace="production",service=~"etcd-headless|etcd-tls-probe"} > 0.8
      for: 10m
    - labels:
        namespace: production
        severity: warning
        stack: etcd
      annotations:
        description: "At the limit, it is OOM-killed. Write smaller values, or raise .memory(...). To diagnose: statefulstack doctor -n production --ask-servers"
        summary: "production/etcd: {{ $labels.pod }} uses more than 90% of its memory."
      alert: EtcdMemoryNearlyUsed
      expr: max by (pod) (container_memory_rss{namespace="production",pod=~"etcd-[0-9]+"}) > 0.9 * 1073741824
      for: 2m
