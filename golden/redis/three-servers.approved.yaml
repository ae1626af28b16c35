apiVersion: v1
kind: ConfigMap
metadata:
  name: cache-config-programs-ac170c019d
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
  etc.redis.alive.sh: |
    # Alive: the server answers, and does not follow another primary than the one that two Sentinels name.
    # A restart repairs the latter, which Sentinel overlooks for replicas that it has not heard of.
    . /etc/redis/lib.sh
    info=$(ask 127.0.0.1 6379 info replication | tr -d '\r')
    case $info in *role:*) ;; *) exec sh /etc/redis/responds.sh 6379 ;; esac
    follows=$(echo "$info" | field master_host)
    ! is_named_primary "${follows:-$SELF}" || exit 0
    find_primary 2 || exit 0
    [ "${follows:-$SELF}" = "$primary" ]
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
  etc.redis.before-stop.sh: |
    # Runs before a pod stops: a primary hands over first, so that no acknowledged write is lost. It gives up after 30 seconds.
    . /etc/redis/lib.sh

    here() { ask 127.0.0.1 6379 "$@"; }

    # pause MILLISECONDS: writers wait, readers go on. A pause ends by itself, in case this script is killed.
    pause() { here client pause "$1" write >/dev/null; }

    # caught_up SENTINEL: whether every replica that this Sentinel may choose has all data, and stays. There must be one.
    caught_up() {
      info=$(here info replication | tr -d '\r')
      offset=$(echo "$info" | field master_repl_offset)
      replicas_of "$1" | {
        found=1
        while read -r name flags; do
          [ "$flags" = slave ] || continue # Sentinel does not choose one that is down
          echo "$info" | grep -q "^slave[0-9].*ip=$name,.*offset=$offset," || exit 1
          [ "$(ask "$name" 6379 info replication </dev/null | field slave_priority)" != 0 ] || exit 1
          found=0
        done
        exit $found
      }
    }

    # hand_over SENTINEL: sets $new.
    hand_over() {
      for _ in 1 2 3 4 5 6; do # replicas report their offset once a second
        caught_up "$1" && break
        sleep 0.2
      done
      pause 6000 && caught_up "$1" || return
      # A request without an answer may have arrived too. Writers wait as long as the failover can still succeed.
      ask "$1" 26379 sentinel failover cache >/dev/null
      timeout=$(($(date +%s) + 4))
      while pause 6000 && [ "$(date +%s)" -lt $timeout ]; do
        state=$(ask "$1" 26379 sentinel master cache | field flags)
        new=$(ask "$1" 26379 sentinel get-master-addr-by-name cache | head -n 1)
        [ "${new:-$SELF}" = "$SELF" ] || return 0
        case $state in *failover_in_progress*) timeout=$(($(date +%s) + 4)) ;; ?*) break ;; esac
        sleep 0.2
      done
      return 1
    }

    # is_needed: whether this server has the data while a replica is in a full resync. A backup has no port.
    is_needed() {
      info=$(here info replication)
      if [ "$(echo "$info" | field master_link_status)" = up ]; then
        info=$(ask "$(echo "$info" | field master_host)" 6379 info replication)
      fi
      echo "$info" | grep '^slave[0-9]' | grep -vF -e "ip=$SELF," -e ',port=0,' | grep -qv 'state=online,offset=[1-9]'
    }

    end=$(($(date +%s) + 30))
    # A replica stays ready in a later resync, so Kubernetes does not wait for it.
    while [ "$(date +%s)" -lt $((end - 10)) ] && is_needed; do sleep 1; done
    # In a scale-down, the primary may be stopping too. It skips a replica with this priority. One that it has chosen already hands over.
    if here info replication | grep -q '^master_link_status:up'; then
      here config set replica-priority 0 >/dev/null
      while sleep 0.9 && [ "$(date +%s)" -lt $end ] && find_primary 1 && $is_failing_over; do :; done
    fi
    while [ "$(date +%s)" -lt $end ]; do
      for sentinel in $sentinels; do
        here info replication | grep -q '^connected_slaves:[1-9]' || exit 0 # a replica, or alone
        # A paused primary still pings. A ping after the promotion would put the other replicas ahead, and force their full resync.
        here config set repl-ping-replica-period 1000000 >/dev/null
        pause 6000
        if hand_over "$sentinel"; then
          pause 30000
          # The other replicas follow at once: Sentinel can need half a minute for a pod that has a new address.
          for replica in $(echo "$info" | sed -n 's/^slave[0-9]*:ip=\([^,]*\),.*/\1/p'); do
            [ "$replica" = "$new" ] || ask "$replica" 6379 replicaof "$new" 6379
          done
          exit 0 # Writers still wait: the server stops now and closes their connections.
        fi
        here client unpause >/dev/null
        sleep 1
      done
    done
  etc.redis.gate.sh: |
    # gate.sh PID: tells the other servers that this one is empty, until the server with that PID is the primary or has copied one.
    # The answer comes from a second server on a port of its own, because the image may have no other program that listens.
    . /etc/redis/lib.sh
    . /etc/redis/settings.sh

    redis-server - <<END &
    port 24680
    requirepass '$REDISCLI_AUTH'
    dir /data
    dbfilename empty-${SELF%%.*}
    save ""
    loglevel warning
    END
    gate=$!

    while kill -0 "$1" 2>/dev/null; do
      if ask 127.0.0.1 6379 info replication | grep -qE '^(role:master|master_link_status:up)' &&
        ask 127.0.0.1 6379 config set replica-priority "${replica_priority:?}" >/dev/null; then
        rm -f "${marker:?}"
        echo "bootstrap gate: this member has joined"
        break
      fi
      sleep 0.5
    done
    kill "$gate"
    wait
  etc.redis.lib.sh: |
    # For the other scripts. $SELF is this pod's name in DNS, and the password is in REDISCLI_AUTH, where redis-cli reads it.
    sentinels='cache-sentinel-0.cache-sentinel-headless.production.svc.cluster.local cache-sentinel-1.cache-sentinel-headless.production.svc.cluster.local cache-sentinel-2.cache-sentinel-headless.production.svc.cluster.local'

    # ask HOST PORT COMMAND...: the answer, or a failure after two seconds.
    ask() {
      host=$1 port=$2
      shift 2
      timeout 2 redis-cli -h "$host" -p "$port" "$@" 2>/dev/null
    }

    # field NAME: the line after NAME, or what follows "NAME:".
    field() { tr -d '\r' | sed -n "/^$1\$/{n;p;}; s/^$1://p"; }

    # find_primary N: sets $primary and its $flags as the Sentinel with the newest configuration sees them.
    # Fails if fewer than N Sentinels answer. While $is_failing_over, a Sentinel can still name the former primary.
    find_primary() {
      answers=0 newest=-1 is_failing_over=false
      for sentinel in $sentinels; do
        reply=$(ask "$sentinel" 26379 sentinel master cache) || continue
        epoch=$(echo "$reply" | field config-epoch)
        [ -n "$epoch" ] || continue
        answers=$((answers + 1))
        case $reply in *failover_in_progress*) is_failing_over=true ;; esac
        [ "$epoch" -gt "$newest" ] || continue
        newest=$epoch
        primary=$(echo "$reply" | field ip)
        flags=$(echo "$reply" | field flags)
      done
      [ "$answers" -ge "$1" ]
    }

    # is_named_primary HOST: whether the first Sentinel that answers names it. Each call costs a process and a TLS handshake.
    is_named_primary() {
      for sentinel in $sentinels; do
        reply=$(ask "$sentinel" 26379 sentinel master cache) || continue
        [ "$(echo "$reply" | field ip)" = "$1" ]
        return
      done
      return 1
    }

    # replicas_of SENTINEL: a line with the name and the flags of each replica. One that Sentinel reaches has only the flag "slave".
    replicas_of() { ask "$1" 26379 sentinel replicas cache | sed -n '/^ip$/{n;h;}; /^flags$/{n;H;g;s/\n/ /p;}'; }

    # renew_candidate HOST PRIMARY: Sentinel skips a replica that lost its primary 50 seconds before Sentinel did, as it has when the
    # Sentinel is new. This resets the time, and keeps the data.
    renew_candidate() {
      [ "$(ask "$1" 6379 info replication | field master_host)" = "$2" ] &&
        printf 'multi\nreplicaof no one\nreplicaof %s 6379\nexec\n' "$2" | ask "$1" 6379 >/dev/null
    }

    # The kubelet updates the file when the number of servers changes.
    servers() { cat /etc/statefulstack/members/hosts; }

    # Exists from the start of an empty server until it is the primary or has copied one.
    marker=/data/empty

    # is_empty HOST: whether its bootstrap gate answers. A stale DNS record may lead to that of another pod.
    is_empty() { ask "$1" 24680 config get dbfilename | grep -qxF "empty-${1%%.*}"; }
  etc.redis.promote.sh: |
    # shellcheck shell=sh disable=SC2154
    # promote.sh POD [lossless]: asks one Sentinel to replace this unavailable primary. Repeat it while it prints "waiting".
    # With "lossless", every other server must be empty or a candidate, because the one that is missing may have the newest writes.
    . /etc/redis/lib.sh

    waiting() { echo "waiting: $1" && exit 1; }

    find_primary 1 || waiting "no Sentinel answers"
    # Failovers by several Sentinels at once promote several replicas.
    ! $is_failing_over || waiting "a failover is in progress"
    [ "${primary%%.*}" = "$1" ] || { echo "the primary is ${primary%%.*}" && exit 0; }

    # A Sentinel chooses only among the replicas that it reaches, so take the one that reaches the most.
    margin=0 most=-1
    for sentinel in $sentinels; do
      reply=$(ask "$sentinel" 26379 sentinel master cache)
      [ "$(echo "$reply" | field ip)" = "$primary" ] || continue
      case $reply in *s_down*) margin=$((margin + 1)) ;; *) margin=$((margin - 1)) && continue ;; esac
      view=$(replicas_of "$sentinel")
      reached=$(echo "$view" | grep -c ' slave$')
      [ "$reached" -le "$most" ] || most=$reached chosen=$sentinel chosen_view=$view
    done
    [ "$margin" -gt 0 ] || { echo "the Sentinels reach $1, so nothing was promoted" && exit 1; }

    renewed=''
    for server in $(servers); do
      [ "$server" != "$primary" ] || continue
      info=$(ask "$server" 6379 info)
      if [ "${2:-}" = lossless ] && ! is_empty "$server"; then
        [ "$(echo "$info" | field loading)" = 0 ] || waiting "${server%%.*} has not loaded its data"
        ! echo "$chosen_view" | grep "^$server " | grep -qv ' slave$' || waiting "Sentinel does not reach ${server%%.*}"
      fi
      # On request, Valkey 9.1 skips every replica that has had no primary for 50 seconds, and may promote a staler one that has restarted.
      silence=$(echo "$info" | field master_link_down_since_seconds)
      if [ "${silence:-0}" -gt 40 ] && renew_candidate "$server" "$primary"; then
        renewed=${server%%.*}
      fi
    done
    [ -z "$renewed" ] || waiting "Sentinel must see $renewed as a candidate again"

    waiting "Sentinel has answered $(ask "$chosen" 26379 sentinel failover cache)"
  etc.redis.ready.sh: |
    # shellcheck shell=sh
    # Succeeds if the server has caught up: it has loaded its data, and is the primary or has the primary's writes.
    . /etc/redis/lib.sh

    own() { echo "$info" | field "$1"; }
    fail() { echo "$1" && exit 1; }

    # behind BYTES REASON
    behind() { fail "$(($1 > 0 ? $1 / 1048576 + 1 : 1)) MiB or less to go: $2"; }

    info=$(ask 127.0.0.1 6379 info)
    role=$(own role)
    [ -n "$role" ] || fail "the server does not answer INFO"

    # A replica loads its own files, receives a copy, and loads that. The copy's size is unknown, so maxmemory stands for it.
    copy=$(own maxmemory)
    is_syncing=$(own master_sync_in_progress)
    if [ "$(own loading)" != 0 ]; then
      left=$(($(own loading_total_bytes) - $(own loading_loaded_bytes)))
      [ "$is_syncing" != 0 ] || left=$((left + 2 * copy))
      behind "$left" "it is loading its data"
    fi
    [ "$role" != master ] || exit 0
    [ "$is_syncing" = 0 ] || behind $((2 * copy - $(own master_sync_read_bytes))) "it is syncing from the primary"
    [ "$(own master_link_status)" = up ] || fail "it has no link to the primary $(own master_host)"

    # The writes during the sync follow it. The primary answers first, so that newer writes do not count as lag.
    reply=$(ask "$(own master_host)" "$(own master_port)" info replication)
    case $reply in *NOAUTH* | *WRONGPASS*) echo "the primary rejects the password, so the lag is unknown" && exit 0 ;; esac
    written=$(echo "$reply" | field master_repl_offset)
    applied=$(ask 127.0.0.1 6379 info replication | field slave_repl_offset)
    if [ -z "$written" ] || [ -z "$applied" ]; then
      fail "its lag behind the primary $(own master_host) is unknown"
    fi
    [ $((written - applied)) -le 1048576 ] || behind $((written - applied)) "it is applying the primary's writes"

    # Until the rewrite after a full resync has finished, its files have the former data. As the primary, it would restart with that.
    case "$(own aof_rewrite_in_progress)$(own aof_rewrite_scheduled)" in *1*) fail "it is writing its append-only file" ;; esac
  etc.redis.report.sh: |
    # shellcheck shell=sh
    # report.sh PID: while the replica with that PID waits for its primary, repeats that in the log. doctor reads only the last minute.
    . /etc/redis/lib.sh

    while sleep 30 && kill -0 "$1" 2>/dev/null; do
      if ask 127.0.0.1 6379 info replication | grep -q '^master_link_status:down' && find_primary 1; then
        case ${flags:?} in *s_down*) echo "waiting for the primary ${primary:?}" ;; esac
      fi
    done
  etc.redis.responds.sh: |
    # shellcheck shell=sh
    # responds.sh PORT: succeeds if the local server handles connections. One that loads, runs a script or has reached maxclients does.
    # At maxclients, it closes the connection, with TLS even without a reply. The CLI then fails, or dies of SIGPIPE (141).
    reply=$(timeout 8 redis-cli -h 127.0.0.1 -p "$1" ping 2>&1)
    case $? in 0 | 1 | 141) ;; *) echo "${reply:-no reply within 8 s}" && exit 1 ;; esac
    case $reply in *refused* | *ertificate*) echo "$reply" && exit 1 ;; esac
  etc.redis.start.sh: |
    # Starts the server in the role that two Sentinels know. A pod never decides its role alone: that is how two primaries come about.
    # An empty server becomes the primary only after all others have answered that they are empty: it would delete their data.
    set -eu
    . /etc/redis/lib.sh
    . /etc/redis/settings.sh
    # The first process of a container gets no signal that it does not handle.
    trap 'exit 143' TERM
    said=''

    exists() { [ -e "$1" ]; }

    # survey: sorts the other servers that are not empty into $data and $unknown.
    survey() {
      data='' unknown=''
      for server in $(servers); do
        if [ "$server" = "$SELF" ] || is_empty "$server"; then
          continue
        elif ask "$server" 6379 ping >/dev/null; then
          data="${data:+$data, }${server%%.*}"
        elif $has_disk; then
          unknown="${unknown:+$unknown, }${server%%.*}"
        fi
      done
    }

    # The Sentinels of a durable stack wait for the primary, so one that has lost its files asks them for a failover.
    step_down() {
      ! $is_durable || [ "$primary" != "$SELF" ] || sh /etc/redis/promote.sh "${SELF%%.*}" lossless >/dev/null || true
    }

    may_start_empty() {
      if [ "$primary" != "$SELF" ] && [ "$(ask "$primary" 6379 info replication | field role)" = master ]; then
        # Sentinel never promotes a replica with this priority. gate.sh resets it after the copy.
        priority=0
        return
      fi
      survey
      if { [ -z "$data$unknown" ] && [ ! -e /opt/statefulstack/backup/tmp/only-joins ]; } || [ -e /data/bootstrap ]; then
        # If the primary was scaled away, Sentinel needs a replica to promote.
        if [ "$primary" = "$SELF" ] || [ -e /data/bootstrap ] || ! servers | grep -qxF "$primary"; then
          rm -f /data/bootstrap
          return
        fi
      fi
      [ -z "$data" ] || step_down
      line="this volume is empty; waiting for ${unknown:-a primary}; has data: ${data:-none}"
      [ -n "$data$unknown" ] || [ ! -e /opt/statefulstack/backup/tmp/only-joins ] || line='this volume is empty, and so are all others; waiting for a restore. Delete this pod, so that it reads the backup store again'
      [ "$line" != "$said" ] || return 1
      if [ -n "$unknown" ] && [ -z "$data" ] && [ "$primary" = "$SELF" ]; then
        echo "bootstrap gate: if a server is gone for good, this skips the wait, and can lose its data: touch /data/bootstrap"
      fi
      echo "bootstrap gate: $line"
      said=$line
      return 1
    }

    # As the primary, this server would load its files and resync every replica before it accepts writes. Sentinel promotes a replica
    # five seconds after the crash. The wait covers a second election.
    yields() {
      successor=$(sh /etc/redis/successor.sh /data/*/*.aof) || return
      if [ -z "$yield_until" ]; then
        echo "waiting for a failover, because $successor is in sync"
        yield_until=$(($(date +%s) + 40))
      fi
      [ "$(date +%s)" -lt "$yield_until" ]
    }

    may_start_with_data() {
      if [ "$primary" != "$SELF" ]; then
        # After a stop of all pods, the primary has the newest data. Let it come first, but do not wait forever.
        waited=$((waited + 1))
        ask "$primary" 6379 ping >/dev/null || is_empty "$primary" || [ "$waited" -gt 60 ]
      elif exists /data/*/*.manifest; then
        # Only these files have every acknowledged write, unless this pod was killed while it handed over.
        if $is_durable; then ! $is_failing_over; else ! yields; fi
      else
        # A snapshot is older than what a running replica has, so that one must take over.
        survey
        [ -z "$data" ] || { step_down && return 1; }
      fi
    }

    may_start=may_start_with_data waited=0 priority='' yield_until=''
    if [ -e "$marker" ] || ! $has_disk || ! { exists /data/*/*.manifest || exists /data/*.rdb; }; then
      may_start=may_start_empty
      touch "$marker"
      sh /etc/redis/gate.sh $$ &
    fi
    until sleep 1 && find_primary 2 && $may_start; do :; done

    echo "the primary is $primary"
    [ "$primary" = "$SELF" ] || set -- --replicaof "$primary" 6379
    [ -z "$priority" ] || set -- "$@" --replica-priority "$priority"
    if $is_durable; then
      sh /etc/redis/report.sh $$ &
    else
      sh /etc/redis/candidate.sh $$ &
    fi
    set -- redis-server /etc/redis/redis.conf --replica-announce-ip "$SELF" "$@" -
    ! $has_disk || set -- sh /etc/redis/aof.sh "$@"
    exec "$@" <<END
    requirepass '$REDISCLI_AUTH'
    masterauth '$REDISCLI_AUTH'
    END
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cache-config-31e3d58d33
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
    client-output-buffer-limit replica 268435456 0 0
    repl-backlog-size 16777216
    shutdown-on-sigterm force
    repl-diskless-sync-delay 0
    min-replicas-to-write 1
    min-replicas-max-lag 5
  etc.redis.settings.sh: |
    is_durable='true'
    has_disk='true'
    replica_priority='100'
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cache-members
  namespace: production
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: redis
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=redis namespace=production
data:
  hosts: |
    cache-0.cache-headless.production.svc.cluster.local
    cache-1.cache-headless.production.svc.cluster.local
    cache-2.cache-headless.production.svc.cluster.local
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cache-sentinel-config-programs-ba3e3ba30e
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
    statefulstack.dev/base-name: cache-sentinel-config-programs
    statefulstack.dev/description: format=1 stack=cache system=redis namespace=production
data:
  etc.redis.alive.sh: |
    # Alive: the Sentinel answers, or DNS does not. Sentinel blocks while it resolves names, and a restart does not help.
    sh /etc/redis/responds.sh 26379 || ! timeout 3 getent hosts "${SELF#*.}" >/dev/null
  etc.redis.lib.sh: |
    # For the other scripts. $SELF is this pod's name in DNS, and the password is in REDISCLI_AUTH, where redis-cli reads it.
    sentinels='cache-sentinel-0.cache-sentinel-headless.production.svc.cluster.local cache-sentinel-1.cache-sentinel-headless.production.svc.cluster.local cache-sentinel-2.cache-sentinel-headless.production.svc.cluster.local'

    # ask HOST PORT COMMAND...: the answer, or a failure after two seconds.
    ask() {
      host=$1 port=$2
      shift 2
      timeout 2 redis-cli -h "$host" -p "$port" "$@" 2>/dev/null
    }

    # field NAME: the line after NAME, or what follows "NAME:".
    field() { tr -d '\r' | sed -n "/^$1\$/{n;p;}; s/^$1://p"; }

    # find_primary N: sets $primary and its $flags as the Sentinel with the newest configuration sees them.
    # Fails if fewer than N Sentinels answer. While $is_failing_over, a Sentinel can still name the former primary.
    find_primary() {
      answers=0 newest=-1 is_failing_over=false
      for sentinel in $sentinels; do
        reply=$(ask "$sentinel" 26379 sentinel master cache) || continue
        epoch=$(echo "$reply" | field config-epoch)
        [ -n "$epoch" ] || continue
        answers=$((answers + 1))
        case $reply in *failover_in_progress*) is_failing_over=true ;; esac
        [ "$epoch" -gt "$newest" ] || continue
        newest=$epoch
        primary=$(echo "$reply" | field ip)
        flags=$(echo "$reply" | field flags)
      done
      [ "$answers" -ge "$1" ]
    }

    # is_named_primary HOST: whether the first Sentinel that answers names it. Each call costs a process and a TLS handshake.
    is_named_primary() {
      for sentinel in $sentinels; do
        reply=$(ask "$sentinel" 26379 sentinel master cache) || continue
        [ "$(echo "$reply" | field ip)" = "$1" ]
        return
      done
      return 1
    }

    # replicas_of SENTINEL: a line with the name and the flags of each replica. One that Sentinel reaches has only the flag "slave".
    replicas_of() { ask "$1" 26379 sentinel replicas cache | sed -n '/^ip$/{n;h;}; /^flags$/{n;H;g;s/\n/ /p;}'; }

    # renew_candidate HOST PRIMARY: Sentinel skips a replica that lost its primary 50 seconds before Sentinel did, as it has when the
    # Sentinel is new. This resets the time, and keeps the data.
    renew_candidate() {
      [ "$(ask "$1" 6379 info replication | field master_host)" = "$2" ] &&
        printf 'multi\nreplicaof no one\nreplicaof %s 6379\nexec\n' "$2" | ask "$1" 6379 >/dev/null
    }

    # The kubelet updates the file when the number of servers changes.
    servers() { cat /etc/statefulstack/members/hosts; }

    # Exists from the start of an empty server until it is the primary or has copied one.
    marker=/data/empty

    # is_empty HOST: whether its bootstrap gate answers. A stale DNS record may lead to that of another pod.
    is_empty() { ask "$1" 24680 config get dbfilename | grep -qxF "empty-${1%%.*}"; }
  etc.redis.promote.sh: |
    # shellcheck shell=sh disable=SC2154
    # promote.sh POD [lossless]: asks one Sentinel to replace this unavailable primary. Repeat it while it prints "waiting".
    # With "lossless", every other server must be empty or a candidate, because the one that is missing may have the newest writes.
    . /etc/redis/lib.sh

    waiting() { echo "waiting: $1" && exit 1; }

    find_primary 1 || waiting "no Sentinel answers"
    # Failovers by several Sentinels at once promote several replicas.
    ! $is_failing_over || waiting "a failover is in progress"
    [ "${primary%%.*}" = "$1" ] || { echo "the primary is ${primary%%.*}" && exit 0; }

    # A Sentinel chooses only among the replicas that it reaches, so take the one that reaches the most.
    margin=0 most=-1
    for sentinel in $sentinels; do
      reply=$(ask "$sentinel" 26379 sentinel master cache)
      [ "$(echo "$reply" | field ip)" = "$primary" ] || continue
      case $reply in *s_down*) margin=$((margin + 1)) ;; *) margin=$((margin - 1)) && continue ;; esac
      view=$(replicas_of "$sentinel")
      reached=$(echo "$view" | grep -c ' slave$')
      [ "$reached" -le "$most" ] || most=$reached chosen=$sentinel chosen_view=$view
    done
    [ "$margin" -gt 0 ] || { echo "the Sentinels reach $1, so nothing was promoted" && exit 1; }

    renewed=''
    for server in $(servers); do
      [ "$server" != "$primary" ] || continue
      info=$(ask "$server" 6379 info)
      if [ "${2:-}" = lossless ] && ! is_empty "$server"; then
        [ "$(echo "$info" | field loading)" = 0 ] || waiting "${server%%.*} has not loaded its data"
        ! echo "$chosen_view" | grep "^$server " | grep -qv ' slave$' || waiting "Sentinel does not reach ${server%%.*}"
      fi
      # On request, Valkey 9.1 skips every replica that has had no primary for 50 seconds, and may promote a staler one that has restarted.
      silence=$(echo "$info" | field master_link_down_since_seconds)
      if [ "${silence:-0}" -gt 40 ] && renew_candidate "$server" "$primary"; then
        renewed=${server%%.*}
      fi
    done
    [ -z "$renewed" ] || waiting "Sentinel must see $renewed as a candidate again"

    waiting "Sentinel has answered $(ask "$chosen" 26379 sentinel failover cache)"
  etc.redis.responds.sh: |
    # shellcheck shell=sh
    # responds.sh PORT: succeeds if the local server handles connections. One that loads, runs a script or has reached maxclients does.
    # At maxclients, it closes the connection, with TLS even without a reply. The CLI then fails, or dies of SIGPIPE (141).
    reply=$(timeout 8 redis-cli -h 127.0.0.1 -p "$1" ping 2>&1)
    case $? in 0 | 1 | 141) ;; *) echo "${reply:-no reply within 8 s}" && exit 1 ;; esac
    case $reply in *refused* | *ertificate*) echo "$reply" && exit 1 ;; esac
  etc.redis.sentinel.sh: |
    # Starts a Sentinel. It writes what it learns into its own configuration file, so that file is on the volume.
    set -eu
    . /etc/redis/lib.sh
    . /etc/redis/settings.sh

    # Three Sentinels never reach a quorum of four, so they promote a replica only on request. That quorum is in a file of its own,
    # because older manifests would keep it after a rollback. They then find no file, and ask the other Sentinels.
    if $is_durable; then
      quorum=4 file=/data/durable.conf
      [ ! -s /data/sentinel.conf ] || mv /data/sentinel.conf $file
    else
      quorum=2 file=/data/sentinel.conf
      [ -s $file ] || [ ! -s /data/durable.conf ] || mv /data/durable.conf $file
    fi
    if [ ! -s $file ]; then
      # The first start, or the volume is lost: ask the other Sentinels, then the servers.
      find_primary 1 || for server in $(servers); do
        info=$(ask "$server" 6379 info replication) || continue
        [ "$(echo "$info" | field role)" != master ] || { primary=$server && break; }
        primary=${primary:-$(echo "$info" | field master_host)}
      done
      primary=${primary:-cache-0.cache-headless.production.svc.cluster.local}
      {
        echo "sentinel monitor cache $primary 6379 $quorum"
        # Sentinel learns of replicas only from the primary, and one that has lost its disk does not start.
        servers | grep -vxF "$primary" | sed 's/.*/sentinel known-replica cache & 6379/'
      } >$file.new
      mv $file.new $file
    fi
    # Sentinel also wrote the old password, ports and quorum into it.
    sed -i -e '/^sentinel /!d' -e "/^sentinel monitor /s/[0-9]*\$/$quorum/" $file

    exec redis-server $file --sentinel - <<END
    port 26379
    dir /data
    maxclients $maxclients
    sentinel resolve-hostnames yes
    sentinel announce-hostnames yes
    requirepass '$REDISCLI_AUTH'
    sentinel sentinel-pass $REDISCLI_AUTH
    sentinel auth-pass cache $REDISCLI_AUTH
    sentinel announce-ip $SELF
    sentinel down-after-milliseconds cache 5000
    sentinel failover-timeout cache 10000
    END
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cache-sentinel-config-f94303742b
  namespace: production
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: redis
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: cache-sentinel-config
    statefulstack.dev/description: format=1 stack=cache system=redis namespace=production
data:
  etc.redis.settings.sh: |
    is_durable='true'
    maxclients='10649'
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
  name: cache-sentinel-headless
  namespace: production
  labels:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: redis
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=redis namespace=production name=cache-sentinel-headless
spec:
  selector:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: redis
  ports:
  - name: sentinel
    protocol: TCP
    port: 26379
    targetPort: 26379
    appProtocol: tcp
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: cache-sentinel
  namespace: production
  labels:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: redis
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=redis namespace=production name=cache-sentinel
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: redis
  ports:
  - name: sentinel
    protocol: TCP
    port: 26379
    targetPort: 26379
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
  replicas: 3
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
        statefulstack.dev/config-checksum: f298bc954a599d09b2fda14e5c6e60293d214397c0424a6f86118622bf7f03d1
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: cache
        image: redis:8.2.11
        command:
        - sh
        - /etc/redis/start.sh
        ports:
        - name: redis
          protocol: TCP
          containerPort: 6379
        - name: bootstrap-gate
          protocol: TCP
          containerPort: 24680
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
        - name: SELF
          value: $(POD_NAME).cache-headless.production.svc.cluster.local
        - name: RES_OPTIONS
          value: timeout:1 attempts:2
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
          mountPath: /etc/redis/promote.sh
          subPath: etc.redis.promote.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/lib.sh
          subPath: etc.redis.lib.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/start.sh
          subPath: etc.redis.start.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/settings.sh
          subPath: etc.redis.settings.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/gate.sh
          subPath: etc.redis.gate.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/ready.sh
          subPath: etc.redis.ready.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/alive.sh
          subPath: etc.redis.alive.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/before-stop.sh
          subPath: etc.redis.before-stop.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/report.sh
          subPath: etc.redis.report.sh
        - name: members
          readOnly: true
          mountPath: /etc/statefulstack/members
        livenessProbe:
          exec:
            command:
            - sh
            - /etc/redis/alive.sh
          failureThreshold: 3
          periodSeconds: 30
          timeoutSeconds: 15
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - |
              sh /etc/redis/responds.sh 6379 || exit 1
              # Each container gets a new /dev, so an older marker is from before a restart.
              [ /dev/shm/caught-up -nt /dev ] && exit
              lag=$(sh /etc/redis/ready.sh 2>&1)
              case $? in
                0) echo "$lag" >/dev/shm/caught-up ;;
                75) ;;
                *) echo "has not caught up: $lag" | tee /dev/shm/catching-up && exit 1 ;;
              esac
          failureThreshold: 2
          periodSeconds: 10
          timeoutSeconds: 15
        lifecycle:
          preStop:
            exec:
              command:
              - sh
              - /etc/redis/before-stop.sh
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
            - /etc/redis/responds.sh
            - "6379"
          failureThreshold: 17280
          periodSeconds: 5
          timeoutSeconds: 15
      volumes:
      - name: config
        projected:
          sources:
          - configMap:
              name: cache-config-31e3d58d33
          - configMap:
              name: cache-config-programs-ac170c019d
      - name: members
        configMap:
          name: cache-members
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: server
                  app.kubernetes.io/instance: cache
                  app.kubernetes.io/name: redis
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: server
                  app.kubernetes.io/instance: cache
                  app.kubernetes.io/name: redis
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
            app.kubernetes.io/component: server
            app.kubernetes.io/instance: cache
            app.kubernetes.io/name: redis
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
  serviceName: cache-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 20
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache-sentinel
  namespace: production
  labels:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: redis
    app.kubernetes.io/version: "8.2.11"
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=redis namespace=production name=cache-sentinel domain=cluster.local container=cache-sentinel image=redis volume=data
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: sentinel
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: redis
  template:
    metadata:
      labels:
        app.kubernetes.io/component: sentinel
        app.kubernetes.io/instance: cache
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: redis
      annotations:
        statefulstack.dev/config-checksum: "7fcbd6d448a67f23f324746a4f4c35e36d4ef8255d0d94059e647b94b33c8b4d"
    spec:
      terminationGracePeriodSeconds: 10
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: cache-sentinel
        image: redis:8.2.11
        command:
        - sh
        - /etc/redis/sentinel.sh
        ports:
        - name: sentinel
          protocol: TCP
          containerPort: 26379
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
        - name: SELF
          value: $(POD_NAME).cache-sentinel-headless.production.svc.cluster.local
        - name: RES_OPTIONS
          value: timeout:1 attempts:2
        resources:
          limits:
            memory: 128Mi
          requests:
            cpu: 100m
            memory: 128Mi
        volumeMounts:
        - name: data
          mountPath: /data
        - name: config
          readOnly: true
          mountPath: /etc/redis/promote.sh
          subPath: etc.redis.promote.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/lib.sh
          subPath: etc.redis.lib.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/sentinel.sh
          subPath: etc.redis.sentinel.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/settings.sh
          subPath: etc.redis.settings.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/responds.sh
          subPath: etc.redis.responds.sh
        - name: config
          readOnly: true
          mountPath: /etc/redis/alive.sh
          subPath: etc.redis.alive.sh
        - name: members
          readOnly: true
          mountPath: /etc/statefulstack/members
        livenessProbe:
          exec:
            command:
            - sh
            - /etc/redis/alive.sh
          failureThreshold: 3
          periodSeconds: 60
          timeoutSeconds: 15
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - . /etc/redis/lib.sh; [ "$(ask 127.0.0.1 26379 ping)" = PONG ]
          failureThreshold: 2
          periodSeconds: 30
          timeoutSeconds: 5
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      volumes:
      - name: config
        projected:
          sources:
          - configMap:
              name: cache-sentinel-config-f94303742b
          - configMap:
              name: cache-sentinel-config-programs-ba3e3ba30e
      - name: members
        configMap:
          name: cache-members
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: sentinel
                  app.kubernetes.io/instance: cache
                  app.kubernetes.io/name: redis
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: sentinel
                  app.kubernetes.io/instance: cache
                  app.kubernetes.io/name: redis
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
            app.kubernetes.io/component: sentinel
            app.kubernetes.io/instance: cache
            app.kubernetes.io/name: redis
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
          storage: 1Gi
      accessModes:
      - ReadWriteOnce
  serviceName: cache-sentinel-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 20
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
---
apiVersion: policy/v1
kind: PodDisruptionBudget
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
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: redis
  maxUnavailable: 1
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
  - ports:
    - protocol: TCP
      port: 24680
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
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cache-sentinel
  namespace: production
  labels:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: redis
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=redis namespace=production
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: sentinel
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: redis
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cache-sentinel
  namespace: production
  labels:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: redis
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=redis namespace=production clients=namespace
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 26379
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
      app.kubernetes.io/component: sentinel
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: redis
  policyTypes:
  - Ingress
