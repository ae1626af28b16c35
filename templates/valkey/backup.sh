# shellcheck shell=dash disable=SC2034,SC2154
# A backup is an RDB file, from a replica if one is in sync. The first server restores it.
volume=/data program=@{program}

cli() {
  local host="$1"
  shift
  "$program-cli"@{tls} -h "$host" "$@"
}

is_ready() {
  local host info
  from=''
  for host in $members; do
    info=$(timeout 5 "$program-cli"@{tls} -h "$host" info replication 2>&1) || continue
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
  . @{library}
  if is_empty "$server"; then echo empty; elif ask "$server" 6379 ping >/dev/null; then echo data; fi
)
