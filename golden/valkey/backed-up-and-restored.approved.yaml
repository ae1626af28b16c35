apiVersion: v1
kind: ConfigMap
metadata:
  name: cache-config-programs-cd1513505a
  namespace: production
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: valkey
    statefulstack.dev/content: programs
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/base-name: cache-config-programs
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production
data:
  etc.valkey.alive.sh: |
    # Alive: the server answers, and does not follow another primary than the one that two Sentinels name.
    # A restart repairs the latter, which Sentinel overlooks for replicas that it has not heard of.
    . /etc/valkey/lib.sh
    info=$(ask 127.0.0.1 6379 info replication | tr -d '\r')
    case $info in *role:*) ;; *) exec sh /etc/valkey/responds.sh 6379 ;; esac
    follows=$(echo "$info" | field master_host)
    ! is_named_primary "${follows:-$SELF}" || exit 0
    find_primary 2 || exit 0
    [ "${follows:-$SELF}" = "$primary" ]
  etc.valkey.aof.sh: |
    # aof.sh SERVER...: runs the server, and keeps a full disk from damaging its append-only files.
    # After a short write the server truncates the file, and later writes on at the old offset. That leaves a run of zero bytes between
    # two commands, which stops the next start. No command is lost.
    trap 'exit 143' TERM

    # remove_hole FILE: fails if the first damage is no such run, or there is none.
    remove_hole() {
      valid=$(valkey-check-aof "$1" 2>/dev/null | sed -n 's/.*ok_up_to=\([0-9]*\),.*diff=[1-9].*/\1/p')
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

    here() { timeout 2 valkey-cli "$@" 2>/dev/null | tr -d '\r'; }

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
  etc.valkey.before-stop.sh: |
    # Runs before a pod stops: a primary hands over first, so that no acknowledged write is lost. It gives up after 30 seconds.
    . /etc/valkey/lib.sh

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
  etc.valkey.gate.sh: |
    # gate.sh PID: tells the other servers that this one is empty, until the server with that PID is the primary or has copied one.
    # The answer comes from a second server on a port of its own, because the image may have no other program that listens.
    . /etc/valkey/lib.sh
    . /etc/valkey/settings.sh

    valkey-server - <<END &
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
  etc.valkey.lib.sh: |
    # For the other scripts. $SELF is this pod's name in DNS, and the password is in REDISCLI_AUTH, where valkey-cli reads it.
    sentinels='cache-sentinel-0.cache-sentinel-headless.production.svc.cluster.local cache-sentinel-1.cache-sentinel-headless.production.svc.cluster.local cache-sentinel-2.cache-sentinel-headless.production.svc.cluster.local'

    # ask HOST PORT COMMAND...: the answer, or a failure after two seconds.
    ask() {
      host=$1 port=$2
      shift 2
      timeout 2 valkey-cli -h "$host" -p "$port" "$@" 2>/dev/null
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
  etc.valkey.promote.sh: |
    # shellcheck shell=sh disable=SC2154
    # promote.sh POD [lossless]: asks one Sentinel to replace this unavailable primary. Repeat it while it prints "waiting".
    # With "lossless", every other server must be empty or a candidate, because the one that is missing may have the newest writes.
    . /etc/valkey/lib.sh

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
  etc.valkey.ready.sh: |
    # shellcheck shell=sh
    # Succeeds if the server has caught up: it has loaded its data, and is the primary or has the primary's writes.
    . /etc/valkey/lib.sh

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
  etc.valkey.report.sh: |
    # shellcheck shell=sh
    # report.sh PID: while the replica with that PID waits for its primary, repeats that in the log. doctor reads only the last minute.
    . /etc/valkey/lib.sh

    while sleep 30 && kill -0 "$1" 2>/dev/null; do
      if ask 127.0.0.1 6379 info replication | grep -q '^master_link_status:down' && find_primary 1; then
        case ${flags:?} in *s_down*) echo "waiting for the primary ${primary:?}" ;; esac
      fi
    done
  etc.valkey.responds.sh: |
    # shellcheck shell=sh
    # responds.sh PORT: succeeds if the local server handles connections. One that loads, runs a script or has reached maxclients does.
    # At maxclients, it closes the connection, with TLS even without a reply. The CLI then fails, or dies of SIGPIPE (141).
    reply=$(timeout 8 valkey-cli -h 127.0.0.1 -p "$1" ping 2>&1)
    case $? in 0 | 1 | 141) ;; *) echo "${reply:-no reply within 8 s}" && exit 1 ;; esac
    case $reply in *refused* | *ertificate*) echo "$reply" && exit 1 ;; esac
  etc.valkey.start.sh: |
    # Starts the server in the role that two Sentinels know. A pod never decides its role alone: that is how two primaries come about.
    # An empty server becomes the primary only after all others have answered that they are empty: it would delete their data.
    set -eu
    . /etc/valkey/lib.sh
    . /etc/valkey/settings.sh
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
      ! $is_durable || [ "$primary" != "$SELF" ] || sh /etc/valkey/promote.sh "${SELF%%.*}" lossless >/dev/null || true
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
      successor=$(sh /etc/valkey/successor.sh /data/*/*.aof) || return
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

    # A primary from older manifests has upstream's limits, which cut off this replica's resync under writes.
    # Its maxmemory is 60% of its memory, so a fifth of that is the share that the current manifests give to the buffer.
    prepare_old_primary() {
      ask "$primary" 6379 config get client-output-buffer-limit | grep -qE '(slave|replica) 268435456 67108864 60' || return 0
      limit=$(ask "$primary" 6379 info memory | field maxmemory)
      limit=$((${limit:-0} / 5))
      ask "$primary" 6379 config set client-output-buffer-limit "replica $((limit > 268435456 ? limit : 268435456)) 0 0" >/dev/null || true
      # Its hook lets it ping after the handover, which forces a full resync: see before-stop.sh. Sentinel's messages keep the links alive.
      ask "$primary" 6379 config set repl-ping-replica-period 1000000 >/dev/null || true
      # It has no room for a fork that copies all pages. One that waits for neither the network nor compression ends much sooner.
      ! $has_disk || ask "$primary" 6379 config set repl-diskless-sync no rdbcompression no >/dev/null || true
    }

    may_start=may_start_with_data waited=0 priority='' yield_until=''
    if [ -e "$marker" ] || ! $has_disk || ! { exists /data/*/*.manifest || exists /data/*.rdb; }; then
      may_start=may_start_empty
      touch "$marker"
      sh /etc/valkey/gate.sh $$ &
    fi
    until sleep 1 && find_primary 2 && $may_start; do :; done

    echo "the primary is $primary"
    [ "$primary" = "$SELF" ] || ! $raises_buffer || prepare_old_primary
    [ "$primary" = "$SELF" ] || set -- --replicaof "$primary" 6379
    [ -z "$priority" ] || set -- "$@" --replica-priority "$priority"
    if $is_durable; then
      sh /etc/valkey/report.sh $$ &
    else
      sh /etc/valkey/candidate.sh $$ &
    fi
    set -- valkey-server /etc/valkey/valkey.conf --replica-announce-ip "$SELF" "$@" -
    ! $has_disk || set -- sh /etc/valkey/aof.sh "$@"
    exec "$@" <<END
    requirepass '$REDISCLI_AUTH'
    masterauth '$REDISCLI_AUTH'
    END
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cache-config-fae6db3e40
  namespace: production
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: valkey
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: cache-config
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production
data:
  etc.valkey.settings.sh: |
    is_durable='true'
    has_disk='true'
    raises_buffer='true'
    replica_priority='100'
  etc.valkey.valkey.conf: |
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
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cache-members
  namespace: production
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: valkey
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production
data:
  hosts: |
    cache-0.cache-headless.production.svc.cluster.local
    cache-1.cache-headless.production.svc.cluster.local
    cache-2.cache-headless.production.svc.cluster.local
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cache-sentinel-config-programs-5b38c247ec
  namespace: production
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: valkey
    statefulstack.dev/content: programs
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/base-name: cache-sentinel-config-programs
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production
data:
  etc.valkey.alive.sh: |
    # Alive: the Sentinel answers, or DNS does not. Sentinel blocks while it resolves names, and a restart does not help.
    sh /etc/valkey/responds.sh 26379 || ! timeout 3 getent hosts "${SELF#*.}" >/dev/null
  etc.valkey.lib.sh: |
    # For the other scripts. $SELF is this pod's name in DNS, and the password is in REDISCLI_AUTH, where valkey-cli reads it.
    sentinels='cache-sentinel-0.cache-sentinel-headless.production.svc.cluster.local cache-sentinel-1.cache-sentinel-headless.production.svc.cluster.local cache-sentinel-2.cache-sentinel-headless.production.svc.cluster.local'

    # ask HOST PORT COMMAND...: the answer, or a failure after two seconds.
    ask() {
      host=$1 port=$2
      shift 2
      timeout 2 valkey-cli -h "$host" -p "$port" "$@" 2>/dev/null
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
  etc.valkey.promote.sh: |
    # shellcheck shell=sh disable=SC2154
    # promote.sh POD [lossless]: asks one Sentinel to replace this unavailable primary. Repeat it while it prints "waiting".
    # With "lossless", every other server must be empty or a candidate, because the one that is missing may have the newest writes.
    . /etc/valkey/lib.sh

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
  etc.valkey.responds.sh: |
    # shellcheck shell=sh
    # responds.sh PORT: succeeds if the local server handles connections. One that loads, runs a script or has reached maxclients does.
    # At maxclients, it closes the connection, with TLS even without a reply. The CLI then fails, or dies of SIGPIPE (141).
    reply=$(timeout 8 valkey-cli -h 127.0.0.1 -p "$1" ping 2>&1)
    case $? in 0 | 1 | 141) ;; *) echo "${reply:-no reply within 8 s}" && exit 1 ;; esac
    case $reply in *refused* | *ertificate*) echo "$reply" && exit 1 ;; esac
  etc.valkey.sentinel.sh: |
    # Starts a Sentinel. It writes what it learns into its own configuration file, so that file is on the volume.
    set -eu
    . /etc/valkey/lib.sh
    . /etc/valkey/settings.sh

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

    exec valkey-server $file --sentinel - <<END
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
  name: cache-sentinel-config-f8fc0baf4f
  namespace: production
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: valkey
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: cache-sentinel-config
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production
data:
  etc.valkey.settings.sh: |
    is_durable='true'
    maxclients='10649'
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cache-backup-programs
  namespace: production
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: valkey
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production
data:
  agent.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # The agent runs beside a server whose backup needs its files. Its port serves no data: a signed request starts one of the
    # functions agent_NAME of system.sh, and the same request again returns the result.
    agent_port=24681

    # Runs once a minute.
    tick() { :; }

    # bounded MEBIBYTES COMMAND...: in the agent, the command gets the container's memory less this much. It then fails by itself, where
    # an OOM kill could end the whole container, and so make the server's pod unready.
    bounded() (
      if [ -n "${agent_memory-}" ]; then
        # shellcheck disable=SC3045
        ulimit -d $(((agent_memory > 2 * $1 ? agent_memory - $1 : agent_memory / 2) * 1024))
      fi
      shift
      exec "$@"
    )

    # check_memory LOG: fails if a bounded command has reached its limit.
    check_memory() {
      [ -z "${agent_memory-}" ] || ! grep -qE 'out of memory|cannot allocate memory|unable to (re)?allocate' "$1" ||
        fail "the backup needs more than the agent's ${agent_memory}Mi: raise that with .helperResources(\"backup-agent\", cpu, memory)"
    }

    sign() { printf '%s %s' "$(cat "$agent_key_file")" "$1" | sha256sum | cut -c1-64; }

    # The kubelet updates each pod's settings at its own time. An agent with the old ones would write to the old location, and the Job
    # would list that backup in the new one. So the ID of a request ends with this digest of the Job's location.
    location_digest() (store_settings && echo "$endpoint $root$bucket/$path" | sha256sum | cut -c1-12)

    # ask HOST NAME [ARGUMENT]: prints the output of agent_NAME. It polls, because proxies close idle connections.
    ask() {
      local request answer failures=0 refusals=0
      request=$(cat /proc/sys/kernel/random/uuid)
      [ "${used-}" != store ] || request=$request--$(location_digest)
      request=$request.$2.${3-}
      while :; do
        if answer=$(timeout 20 wget -q -Y off -O - "http://$1:$agent_port/cgi-bin/agent?$(sign "$request").$request" 2>&1); then
          failures=0
          case $answer in
            done*) echo "$answer" | sed 1d && return ;;
            running*) note_progress "$1" "${answer#running}" ;;
            elsewhere)
              refusals=$((refusals + 1))
              [ "$refusals" != 1 ] || say "waiting for ${1%%.*} to get this Job's location"
              [ "$refusals" -lt 600 ] || fail "${1%%.*} does not back up to $location: apply all manifests, and back up again"
              ;;
            *) fail "${1%%.*}: $(echo "$answer" | tail -n 1 | sed 's/^error: //')" ;;
          esac
        else
          failures=$((failures + 1))
          [ "$failures" -lt 3 ] || fail "the backup agent of ${1%%.*} does not answer: $answer"
        fi
        sleep 1
      done
    }

    command_agent() {
      rm -rf "$tmp/requests"
      mkdir -p "$tmp/requests" "$tmp/www/cgi-bin"
      printf '#!%s sh\nexec %s sh %s request\n' "$busybox" "$busybox" "$0" >"$tmp/www/cgi-bin/agent"
      chmod +x "$tmp/www/cgi-bin/agent"
      # The pod is not ready while this container is down, so nothing may end it.
      set +e
      while :; do
        httpd -f -p "$agent_port" -h "$tmp/www"
        sleep 5
      done &
      while sleep 60; do
        "$busybox" sh "$0" tick &
        find "$tmp/requests" -maxdepth 1 -name '*.status' -mmin +60 | while read -r old; do rm -f "${old%.status}".*; done
      done
    }

    command_tick() {
      agent_memory=$(memory_limit)
      tick
    }

    command_request() {
      local request="${QUERY_STRING#*.}" result
      printf 'Content-Type: text/plain\r\n\r\n'
      if [ "${QUERY_STRING%%.*}" != "$(sign "$request")" ] || ! echo "$request" | grep -qxE '[0-9a-f-]+\.[a-z_]+\.[A-Za-z0-9-]*'; then
        printf 'failed\nthe request has a wrong signature: the pods have different passphrases\n'
        return
      fi
      result=$tmp/requests/${request%%.*}
      if [ ! -e "$result.out" ]; then
        case ${request%%.*} in
          *--"$(location_digest)") ;;
          *--*) echo elsewhere && return ;;
        esac
        request=${request#*.}
        : >"$result.out"
        # shellcheck disable=SC2016
        setsid "$busybox" sh -c '"$0" sh "$1" run "$2" "$3" >"$4.out" 2>"$4.err"; echo $? >"$4.new"; mv "$4.new" "$4.status"' \
          "$busybox" "$0" "${request%%.*}" "${request#*.}" "$result" >/dev/null 2>&1 </dev/null &
        sleep 1
      fi
      if [ ! -e "$result.status" ]; then
        echo "running $(read_by_tools)"
      elif [ "$(cat "$result.status")" = 0 ]; then
        echo 'done'
        cat "$result.out"
      else
        echo failed
        tail -n 1 "$result.err"
      fi
    }

    command_run() {
      agent_memory=$(memory_limit)
      "agent_$1" "$2"
    }
  backup.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154,SC3040
    # backup.sh COMMAND: backs up, tests, lists or restores one stack. It runs in the system's image, with copies of BusyBox and restic.
    #
    # system.sh replaces the functions below that its system needs. Each backup has a directory of files, which "take" fills and
    # "unpack" reads, and a ref, which names the data that is stored elsewhere.
    set -eu -o pipefail
    here=${0%/*} busybox=/opt/statefulstack/backup/shell/busybox tmp=/opt/statefulstack/backup/tmp only_joins=/opt/statefulstack/backup/tmp/only-joins
    # Where the data volume is mounted, or the restore test's scratch volume.
    volume=$tmp
    if [ ! -e "$tmp/bin/installed" ]; then
      "$busybox" mkdir -p "$tmp/bin"
      "$busybox" --install -s "$tmp/bin"
      : >"$tmp/bin/installed"
    fi
    export IMAGE_PATH="${IMAGE_PATH:-$PATH}" TMPDIR="$tmp"
    PATH=$tmp/bin:/opt/statefulstack/backup/restic:$IMAGE_PATH

    say() { echo "$*" >&2; }
    now() { date -u +%Y-%m-%dT%H:%M:%SZ; }
    bytes_of() { stat -c %s "$1"; }

    # doctor shows the last line of a failed container. A URL in a tool's message may have the signature of Azure's SAS token.
    fail() {
      say "error: $(echo "$*" | tr '\n' ' ' | sed 's/sig=[^&" ]*/sig=.../g' | cut -c1-900)"
      exit 1
    }

    # For what no retry repairs. apply stops waiting for a Job that keeps exiting with this code.
    misconfigured() { (fail "$@") || exit 78; }

    # Prints the container's memory limit in MiB; nothing if it has none.
    memory_limit() {
      { cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null || true; } |
        awk '/^[0-9]+$/ && length($1) < 15 && !found++ { print int($1 / 1048576) }'
    }

    # account_in FILE: prints the UID of the ServiceAccount that a token is for.
    account_in() {
      local claims
      claims=$(cut -d. -f2 "$1" | tr _- /+)
      while [ $((${#claims} % 4)) != 0 ]; do claims=$claims=; done
      echo "$claims" | base64 -d | sed -n 's/.*"serviceaccount":{[^}]*"uid":"\([0-9a-f-]*\)".*/\1/p'
    }

    # native COMMAND...: for the image's scripts, which expect its tools instead of BusyBox's.
    native() { env PATH="$IMAGE_PATH" "$@"; }

    # await WHAT COMMAND...: repeats the command for half an hour.
    await() {
      local what="$1" end=$(($(date +%s) + 1800)) said=''
      shift
      until "$@" >"$tmp/await.$$" 2>&1; do
        [ "$(date +%s)" -lt "$end" ] || fail "gave up waiting for $what: $(tail -n 1 "$tmp/await.$$")"
        [ -n "$said" ] || say "waiting for $what"
        said=yes
        sleep 3
      done
      rm -f "$tmp/await.$$"
    }

    # start_server COMMAND...: runs a server on restored data, in the background.
    start_server() {
      env PATH="$IMAGE_PATH" "$@" >"$staging/server.log" 2>&1 &
      server=$!
    }

    # await_server COMMAND...: until it succeeds. A large recovery takes hours, so only the server's exit ends the wait.
    await_server() {
      until "$@" >/dev/null 2>&1; do
        kill -0 "$server" 2>/dev/null ||
          fail "the server does not start on the restored data: $(server_errors <"$staging/server.log")"
        sleep 1
      done
    }

    stop_server() {
      kill -KILL "$server"
      wait "$server" 2>/dev/null || true
    }

    # ---- what a system replaces

    server_errors() { tail -n 5; }
    # Succeeds when the servers can be backed up.
    is_ready() { :; }
    # Fails unless the system can use the pod's workload identity.
    check_identity() { :; }
    # Clusters of the same name in different Kubernetes clusters must not expire each other's backups. The CA bundle outlives a
    # namespace, and the ServiceAccount outlives a change of that bundle, which on OpenShift also has the ingress certificate.
    current_history() {
      local known=''
      [ -z "$account" ] || known=$(tags_of "backup,account=$account" | sed -n '$s/.*history=\([^,]*\).*/\1/p') || exit
      if [ -n "$known" ]; then echo "$known"; else printf %s "${KUBERNETES_CA-}" | sha256sum | cut -c1-8; fi
    }
    # Fails if the image cannot read the chosen backup.
    check_version() { :; }
    # take DIRECTORY: sets $size, and perhaps $ref. It may set $more_tags, with a comma before each.
    take() { :; }
    # unpack DIRECTORY TARGET: turns the chosen backup into a member's data.
    unpack() { :; }
    # check TARGET: fails unless a server can use the data.
    check() { :; }
    test_backup() {
      unpack "$staging/backup" "$staging/data"
      check "$staging/data"
    }
    has_data() { [ -e "$data" ]; }
    install_data() { mv -T "$1" "$data"; }
    # Prints the refs of the current history that have data, and deletes that of some.
    stored_refs() { tags_of "history=$history" | tr ',' '\n' | sed -n 's/^ref=//p' | sort -u; }
    discard() { for unused_ref; do forget "history=$history,ref=$unused_ref"; done; }
    after_expiry() { :; }
    # These get the lines of backups_of. They choose the backup for a restore to the end, print the refs that must not expire, and add
    # to the list.
    choose_base() { :; }
    verified_refs() { :; }
    list_details() { :; }

    # state_of HOST: prints "empty", "data" or nothing. $server_port is open while a server runs, also without a quorum.
    state_of() {
      if printf 'GET /state HTTP/1.0\r\n\r\n' | timeout 3 nc "$1" 24680 | grep -E "^empty ${1%%.*}( |\$)" >/dev/null; then
        echo empty
      elif nc -z -w 3 "$1" "$server_port"; then
        echo data
      fi
    }

    a_peer_has_data() {
      local host
      for host in $members; do
        [ "${host%%.*}" = "$POD_NAME" ] || [ "$(state_of "$host" 2>/dev/null)" != data ] || return 0
      done
      return 1
    }

    # The data appears in one rename, so a killed restore starts over.
    restore_member() {
      # The kubelet updates the settings of a pod, but not its mounts.
      (source_settings && [ -e "$passphrase_file" ]) ||
        fail "this pod is older than .$restore_option: delete all pods of the stack, and the new ones restore the backup"
      restores_here || { join_only && return; }
      open_source
      unpack "$staging/backup" "$staging/data"
      sync
      install_data "$staging/data"
      say "the backup of $time is restored"
    }

    # The first member restores when all others have answered that they are empty, and they replicate from it. Until then, their
    # bootstrap gates keep them from starting.
    restores_here() {
      local first="${members%% *}" host unknown said=''
      [ "${first%%.*}" = "$POD_NAME" ] || return 1
      while :; do
        unknown=''
        for host in ${members#"$first"}; do
          case $(state_of "$host" 2>/dev/null) in
            data) return 1 ;;
            empty) ;;
            *) unknown="$unknown ${host%%.*}" ;;
          esac
        done
        [ -n "$unknown" ] || return 0
        [ "$unknown" = "$said" ] || say "waiting for$unknown to answer whether they have data"
        said=$unknown
        sleep 2
      done
    }

    # ---- commands

    command_backup() {
      use store
      create_or_await_catalog
      await 'the servers' is_ready
      history=$(current_history)
      local existing=''
      [ "${1-}" != first ] || existing=$(backups_of "$history")
      if [ -n "$existing" ]; then
        say 'the cluster already has a backup'
        return
      fi
      ref=$(date -u +%Y%m%d-%H%M%S)
      local files="${dump:-$tmp}/backup-$ref"
      mkdir "$files"
      more_tags=''
      take "$files"
      echo "$ref $size $more_tags" | grep -qxE '[0-9FD_-]+ [0-9]+ (,.*)?' || fail "the servers have not reported the backup's name and size"
      echo "$ref" >"$files/ref"
      # The time is rounded up, so that a backup never has data from after its time.
      sleep 1
      time=$(now)
      local tags="backup,format=$format,system=$system,time=$time,history=$history,ref=$ref,size=$size,version=$version"
      # apply names its Job so, and Kubernetes may cut the name.
      if hostname | grep -E -e '-before-c[hange-]*[a-z0-9]{5}$' >/dev/null; then tags=$tags,until=$(end_of_hold); fi
      hold_older_version
      upload "$files" "$system" "$tags${account:+,account=$account}$more_tags"
      rm -r "$files"
      say "the backup of $time is complete: $size bytes"
    }

    # fetch_backup [FILE]: leaves the chosen backup's files, or only one, in $staging/backup.
    # shellcheck disable=SC2120
    fetch_backup() {
      staging=$volume/restoring
      rm -rf "$staging"
      mkdir -p "$staging"
      download "backup,history=$history,ref=$ref" "$staging/backup" "$@"
    }

    choose_source() {
      local all
      use source
      open_catalog
      choose "$wanted_time" "$wanted_history"
      if [ -z "$wanted_time" ]; then
        all=$(backups_of "$history")
        choose_base "$all"
      fi
      check_version
    }

    # shellcheck disable=SC2120
    open_source() {
      choose_source
      say "restoring the backup of $time from $location"
      [ "${last_test%@*}" != failed ] || say "warning: this backup failed its restore test at ${last_test#*@}"
      fetch_backup "$@"
    }

    command_test() {
      use store
      open_catalog
      await 'the servers' is_ready
      history=$(current_history)
      choose '' "$history"
      check_version
      say "testing the backup of $time"
      # Not "if": the shell would ignore errors in all functions below it.
      set +e
      (
        set -e
        fetch_backup
        test_backup
      ) 2>&1 | tee "$tmp/test.log" >&2
      local status=$?
      set -e
      rm -rf "$volume/restoring"
      if [ "$status" != 0 ]; then
        mark "$ref" "test=failed@$(now)"
        fail "the backup of $time failed its restore test: $(tail -n 1 "$tmp/test.log" | sed 's/^error: //')"
      fi
      mark "$ref" "test=passed@$(now)"
      say "the backup of $time passed its restore test"
      expire
    }

    list_catalog() {
      local all=''
      echo "location $location $restore_option"
      [ -z "$has_catalog" ] || all=$(backups_of '')
      [ -n "$all" ] || return 0
      echo "$all" | sed 's/^/backup /'
      list_details "$all"
    }

    command_list() {
      use store
      open_catalog optional
      list_catalog
    }

    # Lists the source of the restore, and names the backup that it would start from. It changes nothing.
    command_preview() {
      choose_source
      echo "chosen $time $history"
      list_catalog
    }

    # The others may lose their data before this member has copied it. The file then keeps its bootstrap gate from starting a new cluster.
    join_only() {
      : >"$only_joins"
      say 'this member gets its data from the others: nothing is restored'
    }

    # Fails unless the store is known to have no backup of this stack. The kubelet repeats the check, with the current settings.
    check_no_backups() {
      local all=''
      say 'this volume is empty, and no other member answers with data: looking for backups'
      (store_settings && [ -e "$passphrase_file" ] && [ -e "${key_file:-/}" ] && [ -e "$ca_file" ] ||
        fail "the Secret $secret or the store's CA lacks a key: run statefulstack requirements") || exit
      use store
      open_catalog optional
      [ -z "$has_catalog" ] || all=$(backups_of '')
      [ -z "$all" ] || fail "this stack would start empty, but $location has its backups, up to $(echo "$all" | sed -n '$s/ .*//p')." \
        "If a member with data is down, start it. Otherwise, add the .$restore_option call that statefulstack backups prints," \
        'or .startsEmpty() to start without that data'
    }

    # Runs before each start of a member. One that has data never asks the store.
    command_restore() {
      rm -f "$only_joins"
      if has_data; then
        say 'this member has data: nothing is restored'
      elif [ -n "$has_source" ]; then
        restore_member
      elif [ -n "$starts_empty" ]; then
        say 'this stack may start empty'
      elif a_peer_has_data; then
        join_only
      else
        check_no_backups
      fi
      rm -rf "$volume/restoring"
    }

    . "$here/catalog.sh"
    . "$here/expiry.sh"
    . "$here/progress.sh"
    . "$here/agent.sh"
    . "$here/settings.sh"
    . "$here/system.sh"
    account=''
    [ ! -e /etc/statefulstack/account/token ] || account=$(account_in /etc/statefulstack/account/token)
    # The first process of a container gets no signal that it does not handle, and a shell handles none while a command runs.
    trap 'exit 143' TERM INT
    case $1 in backup | test) report_progress & ;; esac
    name=command_$1
    shift
    "$name" "$@" &
    wait $!
  catalog.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # The catalog is a restic repository. Each complete backup is a snapshot with the tag "backup", whose other tags describe it.
    # Exit codes: restic/restic doc/075_scripting.rst.
    format=1

    # use store|source: selects where this stack backs up to, or what it restores from. The file of each kind of store defines:
    #   connect_restic      sets $repositories, the URL that has restic's repositories, and exports the credentials
    #   connect_pgbackrest  exports pgBackRest's options for this kind
    #   check_bucket        fails if "init" could create a missing bucket
    #   $no_bucket_error and $denied_error, which match restic's messages, $no_bucket_fix, and optionally $identity_hint
    use() {
      "$1_settings"
      used=$1 location=$root$bucket/$path identity_hint=''
      . "$here/$kind.sh"
      [ -n "$key_file" ] || check_identity
      connect_restic
      export RESTIC_REPOSITORY="$repositories/catalog" RESTIC_PASSWORD_FILE="$passphrase_file" RESTIC_CACERT="$ca_file"
    }

    # A cache could outgrow its volume, and the kubelet would then evict the server.
    # restic starts a worker with its own buffers for each core of the Kubernetes node.
    catalog() { bounded 0 env GOGC=30 GOMAXPROCS=2 restic --no-cache --quiet "$@"; }

    # A killed run leaves its lock, which "unlock" removes once it is 30 minutes old.
    locked() {
      local status
      while :; do
        status=0
        catalog --retry-lock=30s "$@" 2>"$tmp/restic.$$" || status=$?
        [ "$status" = 11 ] || break
        say 'waiting for the lock of the catalog'
        catalog unlock 2>"$tmp/restic.$$" || fail "cannot unlock $location: $(tail -n 1 "$tmp/restic.$$")"
      done
      [ "$status" = 0 ] || check_memory "$tmp/restic.$$"
      [ "$status" = 0 ] || fail "restic $1 failed in $location: $(tail -n 3 "$tmp/restic.$$")"
    }

    # explain MESSAGE: fails with the cause of restic's error.
    explain() {
      if echo "$1" | grep -E "$no_bucket_error" >/dev/null; then
        misconfigured "$no_bucket_fix"
      elif echo "$1" | grep -F x509: >/dev/null; then
        misconfigured "the certificate of $endpoint is not trusted: name its CA with .ca(secret, key). $(echo "$1" | head -n 1)"
      elif echo "$1" | grep -E "$denied_error" >/dev/null; then
        [ -n "$key_file" ] || misconfigured "$endpoint denies access to $location: check the permissions of the workload identity$identity_hint"
        misconfigured "$endpoint denies access to $location: check the keys in the Secret $secret, and their permissions"
      fi
      fail "cannot reach $location at $endpoint: $(echo "${1:-no answer in 45 seconds}" | head -n 1)"
    }

    # open_catalog [create|optional]
    open_catalog() {
      local status=0 said
      has_catalog=yes
      # Without a region, restic asks S3 for the bucket's, and so learns whether it exists: "init" would create a misspelt one.
      said=$(env -u AWS_DEFAULT_REGION GOMAXPROCS=2 timeout 45 restic --no-cache --no-lock cat config 2>&1 >/dev/null) || status=$?
      case $status in
        0) ;;
        10)
          ! echo "$said" | grep -E "$no_bucket_error" >/dev/null || explain "$said"
          check_bucket
          case ${1-} in
            create) said=$(catalog init 2>&1) || explain "$said" ;;
            optional) has_catalog='' ;;
            *) fail "there is no backup in $location: check the URL, the namespace and the name" ;;
          esac
          ;;
        12) misconfigured "the passphrase in the Secret $secret does not decrypt $location: put in the one that these backups were taken with" ;;
        *) explain "$said" ;;
      esac
    }

    # Opens the stack's catalog for a backup. "restic init" takes no lock, and two at once can leave a repository that never opens. So
    # only the first backup's Job creates the catalog, and the other Jobs wait for it. Each change of the store has its own such Job,
    # but all of them read this ConfigMap.
    create_or_await_catalog() {
      if [ -n "${CREATES_CATALOG-}" ]; then
        [ "$CREATES_CATALOG" = "$store_digest" ] || fail 'this Job is for other settings of the store: apply all manifests'
        open_catalog create
        return
      fi
      local end=$(($(date +%s) + 600)) is_waiting=''
      while open_catalog optional; [ -z "$has_catalog" ]; do
        [ "$(date +%s)" -lt "$end" ] ||
          fail "$location has no catalog, which only the stack's first-backup Job creates: delete that Job, and apply the manifests again"
        [ -n "$is_waiting" ] || say 'waiting for the first-backup Job to create the catalog'
        is_waiting=yes
        sleep 5
      done
    }

    # upload DIRECTORY HOST TAGS. restic compares with the last snapshot of the same host.
    upload() { (cd "$1" && locked backup --host "$2" --group-by host --ignore-ctime --tag "$3" .); }

    # download TAGS DIRECTORY [FILE]. restic verifies the checksum of all that it reads.
    download() {
      catalog --no-lock restore latest --tag "$1" --target "$2" --exclude-xattr '*' ${3:+--include "/$3"} >/dev/null 2>"$tmp/restic.$$" ||
        fail "cannot read the backup from $location: $(head -n 2 "$tmp/restic.$$")"
    }

    forget() { locked forget --tag "$1" --unsafe-allow-remove-all >/dev/null; }

    # tags_of TAGS: a line for each snapshot that has them, with all its tags.
    tags_of() {
      local json
      json=$(catalog --no-lock snapshots --json --tag "$1" 2>"$tmp/snapshots.$$") || fail "cannot list $location: $(tail -n 1 "$tmp/snapshots.$$")"
      # restic only warns about a snapshot that it cannot read, and its data would then look unused.
      ! grep -E 'Ignoring|could not load' "$tmp/snapshots.$$" >"$tmp/unread.$$" ||
        fail "a backup in $location cannot be read, so run restic check: $(head -n 1 "$tmp/unread.$$")"
      echo "$json" | { grep -o '"tags":\[[^]]*' || true; } | sed 's/^"tags":\[//; s/"//g'
    }

    # backups_of HISTORY: prints TIME HISTORY REF SIZE TEST KEPT SYSTEM FORMAT UNTIL VERSION ORIGIN DAMAGE SAMPLE, the oldest first. An
    # empty history means all.
    backups_of() {
      tags_of "backup${1:+,history=$1}" | awk -F, '{
          split("", tag); tag["test"] = "none"; tag["kept"] = "no"; tag["until"] = "-"; tag["version"] = "-"; tag["origin"] = "-"
          tag["damage"] = "-"; tag["sample"] = "-"
          for (i = 1; i <= NF; i++) { at = index($i, "="); tag[substr($i, 1, at - 1)] = substr($i, at + 1) }
          if (!seen[tag["history"], tag["ref"]]++)
            print tag["time"], tag["history"], tag["ref"], tag["size"], tag["test"], tag["kept"], tag["system"], tag["format"],
              tag["until"], tag["version"], tag["origin"], tag["damage"], tag["sample"]
        }' | sort
    }

    # mark REF KEY=VALUE: replaces a tag of a backup.
    mark() {
      local filter="backup,history=$history,ref=$1" others
      others=$(tags_of "$filter" | sed -n 1p | tr ',' '\n' | grep -v "^${2%%=*}=" | tr '\n' ',')
      locked tag --tag "$filter" --set "$others$2" >/dev/null
    }

    # choose TIME HISTORY: sets $time, $history, $ref, $last_test and $its_format to the newest backup up to that time. Both may be empty.
    choose() {
      local all chosen rivals its_system limit="${1:-9999}"
      # A later backup would change the choice, and members could restore different ones.
      [ -z "$1" ] || [ "$(printf '%s\n' "$1" "$(now)" | sort | sed -n 1p)" = "$1" ] || fail "$1 is in the future; the time is in UTC"
      all=$(backups_of "$2")
      [ -n "$all" ] || fail "there is no backup${2:+ of the history $2} in $location: run statefulstack backups"
      chosen=$(echo "$all" | awk -v limit="$limit" '$1 "" <= limit ""' | tail -n 1)
      [ -n "$chosen" ] || fail "$location has no backup from before $1; the oldest is of ${all%% *}"
      read -r time history ref _ last_test _ its_system its_format _ <<END
    $chosen
    END
      [ "$its_system" = "$system" ] || fail "$location has backups of $its_system, and this is $system"
      [ "$its_format" -le "$format" ] || fail "the backup of $time has the format $its_format: upgrade statefulstack"
      # Two clusters wrote here in the same period.
      rivals=$(echo "$all" | awk -v limit="$limit" -v own="$history" '
        { if (!($2 in first)) first[$2] = $1; last[$2] = $1 }
        END { for (name in first) if (name "" != own "" && first[name] "" <= limit "" && last[name] > first[own]) printf " %s", name }')
      [ -z "$rivals" ] || fail "several clusters have backups of that time in $location: add .history(name) with one of $history$rivals"
    }
  expiry.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # Which backups stay, and the deletion of the others.

    days_from_now() { date -u -d "@$(($(date +%s) + $1 * 24 * 3600))" +%Y-%m-%dT%H:%M:%SZ; }

    # A backup from before a risky change does not expire until then.
    end_of_hold() { days_from_now 14; }

    # Holds the last backup of another version of the servers, or of an unknown one: Argo CD and Flux take none before an upgrade.
    hold_older_version() {
      local last
      last=$(backups_of "$history" | awk -v version="$version" '{ ref = $3; differs = $10 "" != version "" } END { if (differs) print ref }')
      [ -z "$last" ] || mark "$last" "until=$(end_of_hold)"
    }

    # Runs after $ref has passed its test, and deletes only older backups. The last backup before the data halved stays for good, so
    # that a cluster which lost its data cannot push out the backups that have it. A time within $keep_days needs the backup before it.
    expire() {
      local all action old verified
      all=$(backups_of "$history")
      verified=$(verified_refs "$all" | xargs)
      echo "$all" | awk -v keep="$keep" -v since="$(days_from_now "-$keep_days")" -v tested="$time" -v now="$(now)" -v verified=" $verified " '
        { time[NR] = $1; ref[NR] = $3; size[NR] = $4; kept[NR] = $6; held[NR] = ($9 != "-" && $9 > now) || index(verified, " " $3 " ") }
        END {
          for (i = 1; i <= NR - keep; i++) {
            if (time[i] >= tested || kept[i] != "no" || time[i + 1] > since) continue
            if (size[i + 1] * 2 < size[i] + 0) print "keep", ref[i], time[i]
            else if (!held[i]) print "expire", ref[i], time[i]
          }
        }' >"$tmp/expiry"
      while read -r action old at; do
        if [ "$action" = keep ]; then
          say "the data has halved after the backup of $at, which therefore never expires"
          mark "$old" kept=yes
        else
          say "the backup of $at expires"
          forget "backup,history=$history,ref=$old"
        fi </dev/null
      done <"$tmp/expiry"
      delete_unused
    }

    # This also removes what unfinished backups have left. The ref BASE_NAME is a differential backup, which needs the data of BASE.
    delete_unused() {
      local needed unused
      needed=$(backups_of "$history" | cut -d' ' -f3 | sed 'p; s/_.*//')
      echo "$needed" | grep -xF "$ref" >/dev/null || fail 'the tested backup is not in the catalog, so no data is deleted'
      unused=$(stored_refs)
      unused=$(echo "$unused" | awk -v tested="$ref" '$1 "" < tested ""' | { grep -vxF "$needed" || true; } | sort -r)
      # shellcheck disable=SC2086
      [ -z "$unused" ] || discard $unused
      after_expiry
      locked prune >/dev/null
    }
  progress.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # A Job logs how much it has copied. The commands show the last such line, and wait for as long as it changes.

    sum() { awk '{ total += $1 } END { printf "%.0f\n", total }'; }

    # Prints the bytes that the running restic and pgBackRest processes of this container have read.
    read_by_tools() {
      local pid
      for pid in $(pidof restic pgbackrest); do sed -n 's/^rchar: //p' "/proc/$pid/io" 2>/dev/null || true; done | sum
    }

    # note_progress NAME BYTES: for what a member copies.
    note_progress() { echo "$2" >"$tmp/copied.new.$1" && mv "$tmp/copied.new.$1" "$tmp/copied-$1"; }

    report_progress() {
      local copied dumped line said=''
      set +e
      while sleep 5 && kill -0 $$ 2>/dev/null; do
        copied=$(($({ read_by_tools && cat "$tmp"/copied-* 2>/dev/null; } | sum) >> 20))
        dumped=$(($(du -sk "${dump:-$tmp}"/backup-* 2>/dev/null | sum) >> 10))
        if [ "$copied" -gt 0 ]; then line="$copied MiB copied"; elif [ "$dumped" -gt 0 ]; then line="$dumped MiB dumped"; else continue; fi
        [ "$line" = "$said" ] || say "progress: $line"
        said=$line
      done
    }
  s3.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # Amazon S3, and the stores that have its API. catalog.sh describes what a store defines.
    no_bucket_error='bucket does not exist' denied_error='Access Denied|[Aa]ccess [Kk]ey|signature'
    no_bucket_fix="there is no bucket $bucket at $endpoint: create it, or correct the URL of Backup.toS3"

    is_amazon() { echo "$endpoint" | grep -E '\.amazonaws\.com(\.cn)?(:[0-9]+)?$' >/dev/null; }

    connect_restic() {
      repositories=s3:$endpoint/$bucket/$path
      export AWS_DEFAULT_REGION="$region"
      if [ -n "$key_file" ]; then
        AWS_ACCESS_KEY_ID=$(cat "$key_file")
        AWS_SECRET_ACCESS_KEY=$(cat "$secret_key_file")
        export AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
      else
        unset AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
        # Without one, the clients would take the role of the Kubernetes node.
        [ -n "${AWS_WEB_IDENTITY_TOKEN_FILE-}${AWS_CONTAINER_CREDENTIALS_FULL_URI-}" ] ||
          fail 'the pod has no workload identity: bind a role to the ServiceAccount of .serviceAccount(name), and restart the pod'
        # It selects the regional STS endpoint. Opt-in regions reject the tokens of the global one.
        ! is_amazon || export AWS_REGION="${AWS_REGION:-$region}"
      fi
    }

    connect_pgbackrest() {
      export PGBACKREST_REPO1_S3_ENDPOINT="${endpoint#https://}" PGBACKREST_REPO1_S3_BUCKET="$bucket"
      export PGBACKREST_REPO1_S3_REGION="$region" PGBACKREST_REPO1_S3_URI_STYLE="$uri_style"
      if [ -n "$key_file" ]; then
        export PGBACKREST_REPO1_S3_KEY="$AWS_ACCESS_KEY_ID" PGBACKREST_REPO1_S3_KEY_SECRET="$AWS_SECRET_ACCESS_KEY"
      elif [ -n "${AWS_WEB_IDENTITY_TOKEN_FILE-}" ]; then
        export PGBACKREST_REPO1_S3_KEY_TYPE=web-id
        # The option is new in 2.59.
        if [ -n "${AWS_REGION-}" ] && pgbackrest help backup repo-s3-sts-host >/dev/null 2>&1; then
          export PGBACKREST_REPO1_S3_STS_HOST="sts.$AWS_REGION.amazonaws.com"
          [ "${AWS_REGION#cn-}" = "$AWS_REGION" ] || PGBACKREST_REPO1_S3_STS_HOST=$PGBACKREST_REPO1_S3_STS_HOST.cn
        fi
      else
        export PGBACKREST_REPO1_S3_KEY_TYPE=pod-id
      fi
    }

    # restic reads the region from Amazon's host names, and then takes a missing bucket for a missing catalog. A request without a
    # signature tells them apart: a private bucket denies it. restic's REST backend sends one, and verifies the certificate.
    check_bucket() {
      local status=0 said url="$endpoint/$bucket"
      is_amazon || return 0
      [ "$uri_style" = path ] || url=${endpoint%%//*}//$bucket.${endpoint#*//}
      said=$(RESTIC_REPOSITORY="rest:$url/$path/catalog/" timeout 45 restic --no-cache --no-lock cat config 2>&1 >/dev/null) || status=$?
      case $status:$said in
        10:*) misconfigured "$no_bucket_fix" ;;
        *'HTTP response (4'*) ;;
        *) fail "cannot tell whether the bucket $bucket exists, because $url does not answer: $(echo "$said" | head -n 1)" ;;
      esac
    }
  system.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # A backup is an RDB file, from a replica if one is in sync. The first server restores it.
    volume=/data program=valkey

    cli() {
      local host="$1"
      shift
      "$program-cli" -h "$host" "$@"
    }

    is_ready() {
      local host info
      from=''
      for host in $members; do
        info=$(timeout 5 "$program-cli" -h "$host" info replication 2>&1) || continue
        case $info in
          *master_link_status:up*) from=$host && return ;;
          *role:master*) from=$host ;;
        esac
      done
      [ -n "$from" ] || { echo "no server is the primary or in sync with it: $info" && return 1; }
    }

    take() {
      cli "$from" --rdb "$1/dump.rdb" >"$tmp/log" 2>&1 || fail "${from%%.*} sent no RDB file: $(tail -n 1 "$tmp/log")"
      "$program-check-rdb" "$1/dump.rdb" >"$tmp/log" || fail "the RDB file of ${from%%.*} is damaged: $(tail -n 3 "$tmp/log")"
      size=$(bytes_of "$1/dump.rdb")
    }

    # With appendonly yes, a server ignores dump.rdb and starts empty. So the file becomes the base of an append-only file.
    unpack() {
      if $append_only; then
        mkdir "$2"
        mv "$1/dump.rdb" "$2/$file.1.base.rdb"
        echo "file $file.1.base.rdb seq 1 type b" >"$2/$file.manifest"
      else
        mv "$1/dump.rdb" "$2"
      fi
    }

    has_loaded() { env -u REDISCLI_AUTH "$program-cli" -s "$tmp/socket" info persistence | tr -d '\r' | grep -x loading:0; }

    check() {
      local expected loaded rdb="$1"
      if $append_only; then
        rdb=$1/$file.1.base.rdb
        set -- --appendonly yes --appenddirname data --appendfilename "$file"
      else
        set -- --dbfilename data
      fi
      expected=$("$program-check-rdb" "$rdb" | sed -n 's/^\[info\] \([0-9]*\) keys read.*/\1/p') || fail 'the RDB file is damaged'
      start_server "$program-server" "$here/test.conf" --port 0 --unixsocket "$tmp/socket" --dir "$staging" --save '' "$@"
      await_server has_loaded
      loaded=$(env -u REDISCLI_AUTH "$program-cli" -s "$tmp/socket" info persistence | tr -d '\r' |
        awk -F: '/^rdb_last_load_keys_(loaded|expired):/ { keys += $2 } END { print keys + 0 }')
      stop_server
      [ "$loaded" = "$expected" ] || fail "the server has loaded $loaded of $expected keys"
      say "the server has loaded $loaded keys"
    }

    has_data() { [ -n "$(find /data -maxdepth 2 ! -path '/data/restoring/*' \( -name '*.manifest' -o -name '*.rdb' \) 2>/dev/null)" ]; }

    install_data() {
      # The bootstrap gate's marker, in case the pod has started empty before.
      rm -f /data/empty
      mv -T "$1" "$data"
    }

    state_of() (
      server=$1
      . /etc/valkey/lib.sh
      if is_empty "$server"; then echo empty; elif ask "$server" 6379 ping >/dev/null; then echo data; fi
    )
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cache-backup-e3b0c44298
  namespace: production
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: valkey
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: cache-backup
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production
data:
  settings.sh: |
    append_only='true'
    file='appendonly.aof'
    data='/data/appendonlydir'
    system='valkey'
    restore_option='restoredFrom'
    members='cache-0.cache-headless.production.svc.cluster.local cache-1.cache-headless.production.svc.cluster.local cache-2.cache-headless.production.svc.cluster.local'
    dump='/opt/statefulstack/backup/dump'
    has_source='yes'
    agent_key_file='/etc/statefulstack/backup-store/passphrase/passphrase'
    keep='14'
    keep_days='0'
    is_differential=''
    test_seconds='14400'
    version='9.1'
    starts_empty=''
    store_digest='d6c0b0b2b5f1'
    store_settings() {
      kind='s3'
      endpoint='https://s3.example.com'
      root='s3://'
      bucket='backups'
      path='eu1/production/cache'
      secret='s3-keys'
      passphrase_file='/etc/statefulstack/backup-store/passphrase/passphrase'
      ca_file='/etc/statefulstack/backup-store/ca/ca.crt'
      key_file='/etc/statefulstack/backup-store/access-key-id/access-key-id'
      secret_key_file='/etc/statefulstack/backup-store/secret-access-key/secret-access-key'
      region='us-east-1'
      uri_style='path'
    }
    wanted_time='2026-12-26T07:44:13Z'
    wanted_history=''
    source_settings() {
      kind='s3'
      endpoint='https://s3.example.com'
      root='s3://'
      bucket='backups'
      path='eu1/production/old'
      secret='s3-keys'
      passphrase_file='/etc/statefulstack/restore-source/passphrase/passphrase'
      ca_file='/etc/statefulstack/restore-source/ca/ca.crt'
      key_file='/etc/statefulstack/restore-source/access-key-id/access-key-id'
      secret_key_file='/etc/statefulstack/restore-source/secret-access-key/secret-access-key'
      region='us-east-1'
      uri_style='path'
    }
  test.conf: ""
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
    app.kubernetes.io/name: valkey
  annotations:
    statefulstack.dev/calls: |
      format=1
      .backup(Backup.toS3("s3://backups/eu1", "s3-keys"))
      .backup(...ca("s3-ca", "ca.crt"))
      .backup(...endpoint("https://s3.example.com"))
      .restoredFrom(Backup.toS3("s3://backups/eu1", "s3-keys").of("production", "old"))
      .restoredFrom(...at("2026-12-26T07:44:13Z"))
      .restoredFrom(...ca("s3-ca", "ca.crt"))
      .restoredFrom(...endpoint("https://s3.example.com"))
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production name=cache-headless
spec:
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: valkey
  ports:
  - name: valkey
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
    app.kubernetes.io/name: valkey
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production name=cache-sentinel-headless
spec:
  selector:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: valkey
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
    app.kubernetes.io/name: valkey
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production name=cache-sentinel
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: valkey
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
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1.4"
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production name=cache domain=cluster.local container=cache image=valkey volume=data backup=s3://backups/eu1/production/cache endpoint=https://s3.example.com
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: valkey
  template:
    metadata:
      labels:
        app.kubernetes.io/component: server
        app.kubernetes.io/instance: cache
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: valkey
      annotations:
        statefulstack.dev/config-checksum: e97c92c0d82ce5c08d2992269a3c834323ffd2ad1face60afed93b5ab6b1fdb6
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-backup-shell
        image: busybox:1.37.0-musl
        command:
        - cp
        - "-f"
        - /bin/busybox
        - /copy
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            memory: 2Gi
        volumeMounts:
        - name: backup-shell
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: copy-backup-restic
        image: restic/restic:0.18.1
        command:
        - cp
        - "-f"
        - /usr/bin/restic
        - /copy
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            memory: 2Gi
        volumeMounts:
        - name: backup-restic
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: restore
        image: valkey/valkey:9.1.4
        command:
        - /opt/statefulstack/backup/shell/busybox
        - sh
        - /etc/statefulstack/backup/backup.sh
        - restore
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
            ephemeral-storage: 328Mi
            memory: 2Gi
        volumeMounts:
        - name: data
          mountPath: /data
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: config
          readOnly: true
          mountPath: /etc/valkey/valkey.conf
          subPath: etc.valkey.valkey.conf
        - name: config
          readOnly: true
          mountPath: /etc/valkey/responds.sh
          subPath: etc.valkey.responds.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/aof.sh
          subPath: etc.valkey.aof.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/promote.sh
          subPath: etc.valkey.promote.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/lib.sh
          subPath: etc.valkey.lib.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/start.sh
          subPath: etc.valkey.start.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/settings.sh
          subPath: etc.valkey.settings.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/gate.sh
          subPath: etc.valkey.gate.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/ready.sh
          subPath: etc.valkey.ready.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/alive.sh
          subPath: etc.valkey.alive.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/before-stop.sh
          subPath: etc.valkey.before-stop.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/report.sh
          subPath: etc.valkey.report.sh
        - name: members
          readOnly: true
          mountPath: /etc/statefulstack/members
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: restore-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/passphrase
        - name: restore-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/access-key-id
        - name: restore-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/secret-access-key
        - name: restore-ca
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/ca
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: cache
        image: valkey/valkey:9.1.4
        command:
        - sh
        - /etc/valkey/start.sh
        ports:
        - name: valkey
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
            ephemeral-storage: 328Mi
            memory: 2Gi
        volumeMounts:
        - name: data
          mountPath: /data
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: config
          readOnly: true
          mountPath: /etc/valkey/valkey.conf
          subPath: etc.valkey.valkey.conf
        - name: config
          readOnly: true
          mountPath: /etc/valkey/responds.sh
          subPath: etc.valkey.responds.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/aof.sh
          subPath: etc.valkey.aof.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/promote.sh
          subPath: etc.valkey.promote.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/lib.sh
          subPath: etc.valkey.lib.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/start.sh
          subPath: etc.valkey.start.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/settings.sh
          subPath: etc.valkey.settings.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/gate.sh
          subPath: etc.valkey.gate.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/ready.sh
          subPath: etc.valkey.ready.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/alive.sh
          subPath: etc.valkey.alive.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/before-stop.sh
          subPath: etc.valkey.before-stop.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/report.sh
          subPath: etc.valkey.report.sh
        - name: members
          readOnly: true
          mountPath: /etc/statefulstack/members
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: restore-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/passphrase
        - name: restore-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/access-key-id
        - name: restore-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/secret-access-key
        - name: restore-ca
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/ca
        livenessProbe:
          exec:
            command:
            - sh
            - /etc/valkey/alive.sh
          failureThreshold: 3
          periodSeconds: 30
          timeoutSeconds: 15
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - |
              sh /etc/valkey/responds.sh 6379 || exit 1
              # Each container gets a new /dev, so an older marker is from before a restart.
              [ /dev/shm/caught-up -nt /dev ] && exit
              lag=$(sh /etc/valkey/ready.sh 2>&1)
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
              - /etc/valkey/before-stop.sh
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
            - /etc/valkey/responds.sh
            - "6379"
          failureThreshold: 17280
          periodSeconds: 5
          timeoutSeconds: 15
      volumes:
      - name: backup-tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: backup-shell
        emptyDir:
          sizeLimit: 8Mi
      - name: backup-restic
        emptyDir:
          sizeLimit: 64Mi
      - name: config
        projected:
          sources:
          - configMap:
              name: cache-config-fae6db3e40
          - configMap:
              name: cache-config-programs-cd1513505a
      - name: members
        configMap:
          name: cache-members
      - name: backup-scripts
        projected:
          sources:
          - configMap:
              name: cache-backup-e3b0c44298
          - configMap:
              name: cache-backup-programs
      - name: restore-passphrase
        secret:
          items:
          - key: passphrase
            path: passphrase
          secretName: s3-keys
      - name: restore-access-key-id
        secret:
          items:
          - key: access-key-id
            path: access-key-id
          secretName: s3-keys
      - name: restore-secret-access-key
        secret:
          items:
          - key: secret-access-key
            path: secret-access-key
          secretName: s3-keys
      - name: restore-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: s3-ca
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: server
                  app.kubernetes.io/instance: cache
                  app.kubernetes.io/name: valkey
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: server
                  app.kubernetes.io/instance: cache
                  app.kubernetes.io/name: valkey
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
            app.kubernetes.io/name: valkey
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
    app.kubernetes.io/name: valkey
    app.kubernetes.io/version: "9.1.4"
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production name=cache-sentinel domain=cluster.local container=cache-sentinel image=valkey volume=data backup=s3://backups/eu1/production/cache endpoint=https://s3.example.com
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: sentinel
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: valkey
  template:
    metadata:
      labels:
        app.kubernetes.io/component: sentinel
        app.kubernetes.io/instance: cache
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: valkey
      annotations:
        statefulstack.dev/config-checksum: "869a574d96a55c23d8beb2be302c0c4916c703ebea436bda9bd475da05a3367a"
    spec:
      terminationGracePeriodSeconds: 10
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: cache-sentinel
        image: valkey/valkey:9.1.4
        command:
        - sh
        - /etc/valkey/sentinel.sh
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
          mountPath: /etc/valkey/promote.sh
          subPath: etc.valkey.promote.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/lib.sh
          subPath: etc.valkey.lib.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/sentinel.sh
          subPath: etc.valkey.sentinel.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/settings.sh
          subPath: etc.valkey.settings.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/responds.sh
          subPath: etc.valkey.responds.sh
        - name: config
          readOnly: true
          mountPath: /etc/valkey/alive.sh
          subPath: etc.valkey.alive.sh
        - name: members
          readOnly: true
          mountPath: /etc/statefulstack/members
        livenessProbe:
          exec:
            command:
            - sh
            - /etc/valkey/alive.sh
          failureThreshold: 3
          periodSeconds: 60
          timeoutSeconds: 15
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - . /etc/valkey/lib.sh; [ "$(ask 127.0.0.1 26379 ping)" = PONG ]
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
              name: cache-sentinel-config-f8fc0baf4f
          - configMap:
              name: cache-sentinel-config-programs-5b38c247ec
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
                  app.kubernetes.io/name: valkey
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: sentinel
                  app.kubernetes.io/instance: cache
                  app.kubernetes.io/name: valkey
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
            app.kubernetes.io/name: valkey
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
apiVersion: batch/v1
kind: Job
metadata:
  name: cache-first-backup-60bc0ae7
  namespace: production
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: valkey
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production domain=cluster.local container=first-backup image=valkey backup=s3://backups/eu1/production/cache endpoint=https://s3.example.com
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: cache
        app.kubernetes.io/name: valkey-first-backup
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-backup-shell
        image: busybox:1.37.0-musl
        command:
        - cp
        - "-f"
        - /bin/busybox
        - /copy
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 100m
            memory: 512Mi
        volumeMounts:
        - name: backup-shell
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: copy-backup-restic
        image: restic/restic:0.18.1
        command:
        - cp
        - "-f"
        - /usr/bin/restic
        - /copy
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 100m
            memory: 512Mi
        volumeMounts:
        - name: backup-restic
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: first-backup
        image: valkey/valkey:9.1.4
        command:
        - /opt/statefulstack/backup/shell/busybox
        - sh
        - /etc/statefulstack/backup/backup.sh
        args:
        - backup
        - first
        env:
        - name: REDISCLI_AUTH
          valueFrom:
            secretKeyRef:
              name: cache
              key: password
        - name: KUBERNETES_CA
          valueFrom:
            configMapKeyRef:
              name: kube-root-ca.crt
              key: ca.crt
              optional: true
        - name: CREATES_CATALOG
          value: d6c0b0b2b5f1
        - name: RESTORE_FROM
          value: production/old time=2026-12-26T07:44:13Z first-ordinal=0
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 100m
            ephemeral-storage: 2376Mi
            memory: 512Mi
        volumeMounts:
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: dump
          mountPath: /opt/statefulstack/backup/dump
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: backup-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/passphrase
        - name: backup-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/access-key-id
        - name: backup-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/secret-access-key
        - name: backup-ca
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/ca
        - name: account
          readOnly: true
          mountPath: /etc/statefulstack/account
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      volumes:
      - name: backup-tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: dump
        emptyDir:
          sizeLimit: 2Gi
      - name: backup-shell
        emptyDir:
          sizeLimit: 8Mi
      - name: backup-restic
        emptyDir:
          sizeLimit: 64Mi
      - name: backup-scripts
        projected:
          sources:
          - configMap:
              name: cache-backup-e3b0c44298
          - configMap:
              name: cache-backup-programs
      - name: backup-passphrase
        secret:
          items:
          - key: passphrase
            path: passphrase
          secretName: s3-keys
      - name: backup-access-key-id
        secret:
          items:
          - key: access-key-id
            path: access-key-id
          secretName: s3-keys
      - name: backup-secret-access-key
        secret:
          items:
          - key: secret-access-key
            path: secret-access-key
          secretName: s3-keys
      - name: backup-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: s3-ca
      - name: account
        projected:
          sources:
          - serviceAccountToken:
              audience: statefulstack-backup-history
              path: token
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
  name: cache-backup
  namespace: production
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: valkey
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production domain=cluster.local container=backup image=valkey backup=s3://backups/eu1/production/cache endpoint=https://s3.example.com
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: cache
            app.kubernetes.io/name: valkey-backup
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          initContainers:
          - name: copy-backup-shell
            image: busybox:1.37.0-musl
            command:
            - cp
            - "-f"
            - /bin/busybox
            - /copy
            resources:
              limits:
                memory: 2Gi
              requests:
                cpu: 100m
                memory: 512Mi
            volumeMounts:
            - name: backup-shell
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          - name: copy-backup-restic
            image: restic/restic:0.18.1
            command:
            - cp
            - "-f"
            - /usr/bin/restic
            - /copy
            resources:
              limits:
                memory: 2Gi
              requests:
                cpu: 100m
                memory: 512Mi
            volumeMounts:
            - name: backup-restic
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          containers:
          - name: backup
            image: valkey/valkey:9.1.4
            command:
            - /opt/statefulstack/backup/shell/busybox
            - sh
            - /etc/statefulstack/backup/backup.sh
            args:
            - backup
            env:
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  name: cache
                  key: password
            - name: KUBERNETES_CA
              valueFrom:
                configMapKeyRef:
                  name: kube-root-ca.crt
                  key: ca.crt
                  optional: true
            resources:
              limits:
                memory: 2Gi
              requests:
                cpu: 100m
                ephemeral-storage: 2376Mi
                memory: 512Mi
            volumeMounts:
            - name: backup-tmp
              mountPath: /opt/statefulstack/backup/tmp
            - name: dump
              mountPath: /opt/statefulstack/backup/dump
            - name: backup-shell
              readOnly: true
              mountPath: /opt/statefulstack/backup/shell
            - name: backup-restic
              readOnly: true
              mountPath: /opt/statefulstack/backup/restic
            - name: backup-scripts
              readOnly: true
              mountPath: /etc/statefulstack/backup
            - name: backup-passphrase
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/passphrase
            - name: backup-access-key-id
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/access-key-id
            - name: backup-secret-access-key
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/secret-access-key
            - name: backup-ca
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/ca
            - name: account
              readOnly: true
              mountPath: /etc/statefulstack/account
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          volumes:
          - name: backup-tmp
            emptyDir:
              sizeLimit: 256Mi
          - name: dump
            emptyDir:
              sizeLimit: 2Gi
          - name: backup-shell
            emptyDir:
              sizeLimit: 8Mi
          - name: backup-restic
            emptyDir:
              sizeLimit: 64Mi
          - name: backup-scripts
            projected:
              sources:
              - configMap:
                  name: cache-backup-e3b0c44298
              - configMap:
                  name: cache-backup-programs
          - name: backup-passphrase
            secret:
              items:
              - key: passphrase
                path: passphrase
              secretName: s3-keys
          - name: backup-access-key-id
            secret:
              items:
              - key: access-key-id
                path: access-key-id
              secretName: s3-keys
          - name: backup-secret-access-key
            secret:
              items:
              - key: secret-access-key
                path: secret-access-key
              secretName: s3-keys
          - name: backup-ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: s3-ca
          - name: account
            projected:
              sources:
              - serviceAccountToken:
                  audience: statefulstack-backup-history
                  path: token
          securityContext:
            fsGroup: 999
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 999
            runAsNonRoot: true
            runAsUser: 999
            seccompProfile:
              type: RuntimeDefault
      activeDeadlineSeconds: 82800
  schedule: 28 2 * * *
  timeZone: Etc/UTC
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: cache-restore-test
  namespace: production
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: valkey
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production domain=cluster.local container=restore-test image=valkey backup=s3://backups/eu1/production/cache endpoint=https://s3.example.com
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: cache
            app.kubernetes.io/name: valkey-restore-test
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          initContainers:
          - name: copy-backup-shell
            image: busybox:1.37.0-musl
            command:
            - cp
            - "-f"
            - /bin/busybox
            - /copy
            resources:
              limits:
                memory: 2Gi
              requests:
                cpu: 100m
                memory: 2Gi
            volumeMounts:
            - name: backup-shell
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          - name: copy-backup-restic
            image: restic/restic:0.18.1
            command:
            - cp
            - "-f"
            - /usr/bin/restic
            - /copy
            resources:
              limits:
                memory: 2Gi
              requests:
                cpu: 100m
                memory: 2Gi
            volumeMounts:
            - name: backup-restic
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          containers:
          - name: restore-test
            image: valkey/valkey:9.1.4
            command:
            - /opt/statefulstack/backup/shell/busybox
            - sh
            - /etc/statefulstack/backup/backup.sh
            args:
            - test
            env:
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  name: cache
                  key: password
            - name: KUBERNETES_CA
              valueFrom:
                configMapKeyRef:
                  name: kube-root-ca.crt
                  key: ca.crt
                  optional: true
            resources:
              limits:
                memory: 2Gi
              requests:
                cpu: 100m
                ephemeral-storage: 328Mi
                memory: 2Gi
            volumeMounts:
            - name: data
              mountPath: /data
            - name: backup-tmp
              mountPath: /opt/statefulstack/backup/tmp
            - name: backup-shell
              readOnly: true
              mountPath: /opt/statefulstack/backup/shell
            - name: backup-restic
              readOnly: true
              mountPath: /opt/statefulstack/backup/restic
            - name: backup-scripts
              readOnly: true
              mountPath: /etc/statefulstack/backup
            - name: backup-passphrase
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/passphrase
            - name: backup-access-key-id
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/access-key-id
            - name: backup-secret-access-key
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/secret-access-key
            - name: backup-ca
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/ca
            - name: account
              readOnly: true
              mountPath: /etc/statefulstack/account
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          volumes:
          - name: backup-tmp
            emptyDir:
              sizeLimit: 256Mi
          - name: backup-shell
            emptyDir:
              sizeLimit: 8Mi
          - name: backup-restic
            emptyDir:
              sizeLimit: 64Mi
          - name: backup-scripts
            projected:
              sources:
              - configMap:
                  name: cache-backup-e3b0c44298
              - configMap:
                  name: cache-backup-programs
          - name: backup-passphrase
            secret:
              items:
              - key: passphrase
                path: passphrase
              secretName: s3-keys
          - name: backup-access-key-id
            secret:
              items:
              - key: access-key-id
                path: access-key-id
              secretName: s3-keys
          - name: backup-secret-access-key
            secret:
              items:
              - key: secret-access-key
                path: secret-access-key
              secretName: s3-keys
          - name: backup-ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: s3-ca
          - name: account
            projected:
              sources:
              - serviceAccountToken:
                  audience: statefulstack-backup-history
                  path: token
          - name: data
            ephemeral:
              volumeClaimTemplate:
                spec:
                  resources:
                    requests:
                      storage: 10Gi
                  accessModes:
                  - ReadWriteOnce
          securityContext:
            fsGroup: 999
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 999
            runAsNonRoot: true
            runAsUser: 999
            seccompProfile:
              type: RuntimeDefault
      ttlSecondsAfterFinished: 259200
      activeDeadlineSeconds: 82800
  schedule: 58 11 * * *
  successfulJobsHistoryLimit: 0
  timeZone: Etc/UTC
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
    app.kubernetes.io/name: valkey
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: valkey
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
    app.kubernetes.io/name: valkey
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production clients=namespace
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 6379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: cache
          app.kubernetes.io/name: valkey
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
          app.kubernetes.io/name: valkey
  - ports:
    - protocol: TCP
      port: 6379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: cache
          app.kubernetes.io/name: valkey-first-backup
  - ports:
    - protocol: TCP
      port: 6379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: cache
          app.kubernetes.io/name: valkey-backup
  - ports:
    - protocol: TCP
      port: 6379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: cache
          app.kubernetes.io/name: valkey-restore-test
  podSelector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: valkey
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
    app.kubernetes.io/name: valkey
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: sentinel
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: valkey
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
    app.kubernetes.io/name: valkey
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production clients=namespace
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 26379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: cache
          app.kubernetes.io/name: valkey
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
  podSelector:
    matchLabels:
      app.kubernetes.io/component: sentinel
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: valkey
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cache.jobs
  namespace: production
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: valkey
  annotations:
    statefulstack.dev/description: format=1 stack=cache system=valkey namespace=production
spec:
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - valkey-first-backup
      - valkey-backup
      - valkey-restore-test
    matchLabels:
      app.kubernetes.io/instance: cache
  policyTypes:
  - Ingress
