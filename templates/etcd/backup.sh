# shellcheck shell=dash disable=SC2034,SC2154
# A backup is one member's snapshot. Every member restores it. Source: etcd-io/website op-guide/recovery.
volume=/var/lib/etcd data=/var/lib/etcd/data
scheme=@{scheme} peer_scheme=@{peer-scheme} peer_port=@{peer-port} server_port=@{peer-port}
export ETCDCTL_ENDPOINTS ETCDCTL_DIAL_TIMEOUT=10s ETCDCTL_COMMAND_TIMEOUT=10s
ETCDCTL_ENDPOINTS=$(for host in $members; do [ "${host%%.*}" = "${POD_NAME-}" ] || echo "$scheme://$host:2379"; done | tr '\n' ',')
ETCDCTL_ENDPOINTS=${ETCDCTL_ENDPOINTS%,}

# A linearizable read proves that the member has all committed writes.
is_current() { ETCDCTL_ENDPOINTS=$1 etcdctl get statefulstack --count-only --write-out=fields; }
is_ready() { is_current "$ETCDCTL_ENDPOINTS"; }

take() {
  local host
  for host in $members; do
    if is_current "$scheme://$host:2379" >/dev/null 2>&1; then
      ETCDCTL_ENDPOINTS=$scheme://$host:2379 env -u ETCDCTL_COMMAND_TIMEOUT etcdctl snapshot save "$1/etcd.db" >"$tmp/log" 2>&1 ||
        fail "etcdctl snapshot save failed: $(tail -n 1 "$tmp/log")"
      size=$(bytes_of "$1/etcd.db")
      # The snapshot has the users, and only this password can change them.
      [ -z "${ETCDCTL_PASSWORD-}" ] || printf %s "$ETCDCTL_PASSWORD" >"$1/root-password"
      return
    fi
  done
  fail 'no member of etcd has a quorum'
}

# Members that restored different backups get different tokens, and so cannot form a cluster. The higher revision makes clients
# drop their caches. "snapshot restore" verifies the checksum; "snapshot status" does not.
restore_as() {
  etcdutl snapshot restore "$1/etcd.db" --data-dir="$2" --name="$3" --initial-advertise-peer-urls="$4" --initial-cluster="$5" \
    --initial-cluster-token="restored-$history-$ref" --bump-revision=1000000000 --mark-compacted >"$tmp/log" 2>&1 ||
    fail "etcdutl snapshot restore failed: $(grep -m 1 '^Error' "$tmp/log" || tail -n 1 "$tmp/log")"
}

unpack() {
  local host cluster='' own=''
  for host in $members; do
    cluster=$cluster${host%%.*}=$peer_scheme://$host:$peer_port,
    [ "${host%%.*}" != "$POD_NAME" ] || own=$peer_scheme://$host:$peer_port
  done
  restore_as "$1" "$2" "$POD_NAME" "$own" "${cluster%,}"
}

test_backup() {
  local peer=http://127.0.0.1:2380 client=http://127.0.0.1:2379
  restore_as "$staging/backup" "$staging/data" test "$peer" "test=$peer"
  start_server etcd --name=test --data-dir="$staging/data" --listen-peer-urls="$peer" --initial-advertise-peer-urls="$peer" \
    --listen-client-urls="$client" --advertise-client-urls="$client" --quota-backend-bytes=-1
  await_server wget -q -Y off -O /dev/null "$client/health?exclude=NOSPACE"
  stop_server
}

anonymous() { env -u ETCDCTL_USER -u ETCDCTL_PASSWORD "$@"; }

# is_waiting HOST: succeeds if that member is reachable, and has not started or waits for its first quorum. It then refuses
# connections, or accepts them and stays silent. An error of DNS, TLS or the network says nothing about it.
is_waiting() {
  local said
  if ! said=$(nc -vvz -w 5 "$1" 2379 2>&1); then
    case $said in *'Connection refused'*) return 0 ;; *) return 1 ;; esac
  fi
  ! said=$(ETCDCTL_ENDPOINTS=$scheme://$1:2379 anonymous etcdctl endpoint status 2>&1) || return 1
  case $said in
    *'connection error'*) return 1 ;;
    *'deadline exceeded'*) ;;
    *) return 1 ;;
  esac
}

# Prints the other members that may serve clients.
may_serve() {
  local host
  for host in $members; do
    [ "${host%%.*}" = "$POD_NAME" ] || is_waiting "$host" || printf ' %s' "${host%%.*}"
  done
}

# A restored member has its name in the member list from the start, and a client URL once it has run. So a member with that URL
# has lost its volume, and one without a name was added later.
restores_here() {
  local list unknown serializable=''
  [ -n "$ETCDCTL_ENDPOINTS" ] || return 0
  ! etcdctl member list --help 2>&1 | grep -e --consistency >/dev/null || serializable=--consistency=s
  until list=$(anonymous etcdctl member list $serializable 2>&1); do
    case $list in
      *'user name is empty'* | *'permission denied'*) ;;
      *)
        unknown=$(may_serve)
        [ -n "$unknown" ] || return 0
        say "waiting for$unknown to answer whether the cluster runs"
        sleep 2
        continue
        ;;
    esac
    list=$(etcdctl member list $serializable 2>&1) && break
    case $list in
      # The restore Job has not replaced the backup's password yet.
      *'authentication failed'* | *'user name is empty'*) return 0 ;;
    esac
    say 'waiting for the running members to have a quorum'
    sleep 5
  done
  echo "$list" | grep -E ", $POD_NAME, [^,]*, , " >/dev/null
}

has_answered() {
  answer=$(is_ready 2>&1) && answer=''
  case $answer in
    '' | *'authentication failed'* | *'user name is empty'*) ;;
    *) echo "$answer" && return 1 ;;
  esac
}

# Gives root the password of this stack. The stack's reconcile Job then sets those of the logins.
command_finish() {
  local new="${ETCDCTL_PASSWORD-}"
  await etcd has_answered
  if [ -n "$answer" ]; then
    volume=$tmp
    open_source root-password
    [ -e "$staging/backup/root-password" ] || fail 'the restored etcd requires a password that the backup does not have'
    ETCDCTL_USER=root ETCDCTL_PASSWORD=$(cat "$staging/backup/root-password")
    export ETCDCTL_USER ETCDCTL_PASSWORD
    if [ -n "$new" ]; then echo "$new" | etcdctl user passwd root --interactive=false; else etcdctl auth disable; fi
  fi
  say 'etcd accepts the credentials of this stack'
}
