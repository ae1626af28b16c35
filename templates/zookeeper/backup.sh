# shellcheck shell=dash disable=SC2034,SC2154
# A backup is the leader's newest snapshots with the transaction logs that follow them. The first server restores it.
# The AdminServer could send a snapshot, but gives it to any made-up login. Source: apache/zookeeper zookeeperAdmin.md, file management.
volume=/data server_port=2181 data=${ZOO_DATA_DIR:-/data}/version-2 logs=${ZOO_DATA_LOG_DIR:-/data/log}/version-2

# An unread line end would reset the connection, and nc could drop the answer.
four_letters() { printf %s "$2" | timeout 10 nc 127.0.0.1 "$1"; }
status_of() { four_letters "$1" srvr | sed -n "s/^$2: //p"; }
# With the Prometheus metrics provider, the value is a Java double, such as 44.0 or 1.2E7.
data_size() { four_letters "$1" mntr | awk '$1 == "zk_approximate_data_size" { printf "%.0f", $2 }'; }

agent_mode() { status_of @{port} Mode; }

is_ready() {
  for leader in $members; do
    case $(ask "$leader" mode) in leader | standalone) return ;; esac
  done
  echo 'no server is the leader'
  return 1
}

# by_zxid DIRECTORY PREFIX: prints "ZXID FILE", the oldest first.
by_zxid() {
  local file zxid
  for file in "$1/$2".*; do
    zxid=${file##*/"$2".}
    [ ! -e "$file" ] || echo "$((0x${zxid%%.*})) $file"
  done | sort -n
}

# Two snapshots, because the newest may be half written. ZooKeeper skips such a file, and a torn end of the last log.
agent_upload() {
  local out="$volume/backup-out" zxid oldest
  exec 9>"$tmp/upload.lock"
  flock 9
  use store
  trap 'rm -rf "$volume/backup-out"' EXIT
  rm -rf "$out"
  mkdir -p "$out/data/version-2" "$out/log/version-2"
  zxid=$(status_of @{port} Zxid)
  [ -n "$zxid" ] || fail 'the server has no quorum'
  by_zxid "$data" snapshot | tail -n 2 >"$tmp/snapshots"
  read -r oldest _ <"$tmp/snapshots" || fail "there is no snapshot in $data"
  while read -r _ file; do ln "$file" "$out/data/version-2/"; done <"$tmp/snapshots"
  by_zxid "$logs" log | awk -v oldest="$oldest" '$1 <= oldest + 0 { n = 0 } { files[++n] = $2 } END { for (i = 1; i <= n; i++) print files[i] }' |
    while read -r file; do ln "$file" "$out/log/version-2/"; done
  upload "$out" leader "part=leader,history=${1#*--},ref=${1%--*}"
  echo "$zxid $(data_size @{port})"
}

take() {
  local answer
  answer=$(ask "$leader" upload "$ref--$history")
  echo "${answer% *}" >"$1/zxid"
  size=${answer#* }
}

unpack() { download "part=leader,history=$history,ref=$ref" "$2"; }

is_serving() { [ -n "$(status_of 2181 Mode)" ]; }

check() {
  local wanted found
  mkdir "$staging/conf"
  cp /conf/* "$staging/conf" 2>/dev/null || true
  printf '%s\n' "dataDir=$1/data" "dataLogDir=$1/log" clientPort=2181 clientPortAddress=127.0.0.1 admin.enableServer=false \
    >"$staging/conf/zoo.cfg"
  start_server ZOOCFGDIR="$staging/conf" ZOO_LOG_DIR="$staging" ZK_SERVER_HEAP="$test_heap" JMXDISABLE=true zkServer.sh start-foreground
  await_server is_serving
  wanted=$(cat "$staging/backup/zxid")
  found=$(status_of 2181 Zxid)
  say "the server has loaded $(status_of 2181 'Node count') znodes"
  stop_server
  # A new leader's zxid ends in zeros, and belongs to no transaction.
  [ $((wanted & 0xffffffff)) = 0 ] || [ $((found)) -ge $((wanted)) ] ||
    fail "the backup ends at the zxid $found, and the leader had $wanted"
}

# The snapshots come last, because they tell that the server has data.
install_data() {
  rm -rf "$logs"
  mkdir -p "${logs%/*}"
  mv -T "$1/log/version-2" "$logs"
  sync
  mv -T "$1/data/version-2" "$data"
}
