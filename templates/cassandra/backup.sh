# shellcheck shell=dash disable=SC2034,SC2154
# A backup has a part for each node: its SSTables and its tokens. Without the tokens, a restored ring starts and misses rows.
volume=/var/lib/cassandra data=/var/lib/cassandra/data
# DATACENTER.RACK.ORDINAL of each node.
parts=$node_parts part_plural=nodes
# Each part has a repository of its own, because restic keeps a repository's whole index in memory. Format 1 has them in the catalog.
format=2
. "$here/sample.sh"
# Has the number of nodes, and exists until all of them have joined the restored ring.
pending=$volume/restore-pending

own_part() { echo "$CASSANDRA_DC.$CASSANDRA_RACK.${POD_NAME##*-}"; }
# in_part PART COMMAND...
in_part() (
  RESTIC_REPOSITORY=$repositories/parts/$1
  shift
  "$@"
)
nodes_in() { native nodetool status | grep -cE "^$1 "; }
is_open() { timeout 3 bash -c ": <>/dev/tcp/$1/9042"; }

is_ready() {
  local host
  for host in $members; do is_open "$host" || { echo "${host%%.*} accepts no clients" && return 1; }; done
}

# The keyspace "system" is left out: it has the node's identity and the addresses of its peers.
agent_upload_part() {
  local out="$volume/backup-out" snapshot table
  tag=statefulstack-${1%--*}
  exec 9>"$tmp/upload.lock"
  flock 9
  use store
  [ "$(nodes_in '[UD][JLM]')" = 0 ] || fail 'a node is joining or leaving, so tokens and data would not match'
  in_part "$(own_part)" open_catalog create
  trap 'rm -rf "$volume/backup-out"; native nodetool clearsnapshot -t "$tag" >/dev/null 2>&1' EXIT
  rm -rf "$out"
  mkdir -p "$out/data"
  # The TTL frees the disk if this process is killed.
  native nodetool snapshot -t "$tag" --ttl 1d >&2
  native nodetool info -T | sed -n 's/^Token *: //p' | tr '\n' ',' | sed 's/,$//' >"$out/tokens"
  [ -s "$out/tokens" ] || fail 'the node has no tokens'
  for snapshot in "$data"/*/*/snapshots/"$tag"; do
    table=${snapshot#"$data"/}
    table=${table%/snapshots/*}
    [ "${table%/*}" != system ] || continue
    mkdir -p "$out/data/${table%/*}"
    cp -al "$snapshot" "$out/data/$table"
  done
  in_part "$(own_part)" upload "$out" "$(own_part)" "part=$(own_part),history=${1#*--},ref=${1%--*}"
  echo "$(own_part) $(find "$out" -type f -exec stat -c %s {} + | awk '{ size += $1 } END { printf "%.0f", size }')"
}

take() {
  local host uploads=''
  # Expiry finds the repositories by these tags, also after an unfinished backup, or the removal of a node.
  echo "$ref" >"$1/ref"
  upload "$1" nodes "history=$history,ref=$ref,node=$(echo "$parts" | sed 's/ /,node=/g')"
  for host in $members; do
    ask "$host" upload_part "$ref--$history" >"$tmp/${host%%.*}.part" 2>"$tmp/${host%%.*}.error" &
    uploads="$uploads $!:${host%%.*}"
  done
  for host in $uploads; do
    wait "${host%:*}" || fail "$(sed 's/^error: //' "$tmp/${host#*:}.error")"
  done
  cut -d' ' -f1 "$tmp"/*.part | sort >"$1/parts"
  size=$(awk '{ size += $2 } END { printf "%.0f", size }' "$tmp"/*.part)
  # The backup has the roles, and only this password can change them.
  [ ! -e @{password} ] || cp @{password} "$1/admin-password"
}

# discard_part REF...
discard_part() {
  open_catalog optional
  # shellcheck disable=SC2046
  [ -z "$has_catalog" ] || locked forget $(printf " --tag history=$history,ref=%s" "$@") --unsafe-allow-remove-all >/dev/null
  # A run that was killed may have left this.
  [ -z "$has_catalog" ] || locked prune >/dev/null
}

discard() {
  local nodes part
  nodes=$(for unused_ref; do tags_of "history=$history,ref=$unused_ref"; done | tr , '\n' | sed -n 's/^node=//p' | sort -u)
  for part in $nodes; do in_part "$part" discard_part "$@"; done
  for unused_ref; do forget "history=$history,ref=$unused_ref"; done
}

# The directory "system" tells the start script that this is no new node.
unpack_part() {
  if [ "$its_format" = 1 ]; then
    download "part=$1,history=$history,ref=$ref" "$2"
  else
    in_part "$1" download "part=$1,history=$history,ref=$ref" "$2"
  fi
  mkdir "$2/data/system"
}

unpack() {
  local theirs tokens
  theirs=$(xargs <"$1/parts")
  [ "$theirs" = "$(echo "$parts" | tr ' ' '\n' | sort | xargs)" ] ||
    fail "the backup needs the nodes $theirs (datacenter.rack.ordinal), and the stack has $parts"
  unpack_part "$(own_part)" "$2"
  tokens=$(tr ',' '\n' <"$2/tokens" | grep -c .)
  [ "$tokens" = "$CASSANDRA_NUM_TOKENS" ] || fail "the backup has $tokens tokens for each node: call .numTokens($tokens)"
}

install_data() {
  echo "$parts" | wc -w >"$pending"
  mv "$1/tokens" "$volume/restored-tokens"
  sync
  mv -T "$1/data" "$data"
}

has_data() { [ -n "$(ls -A "$data" 2>/dev/null)" ]; }

tick() {
  if [ -e "$pending" ] && [ "$(nodes_in '[UD]N')" -ge "$(cat "$pending")" ]; then rm "$pending"; fi
}

agent_pending() {
  tick
  [ ! -e "$pending" ] || echo yes
}

a_peer_has_data() { [ -n "$BOOTSTRAP_GATE_PEER" ]; }

# The bootstrap gate has run. If another node has data, this one restores only while that ring still lacks nodes.
restores_here() {
  local answer
  a_peer_has_data || return 0
  until answer=$(ask "$BOOTSTRAP_GATE_PEER" pending); do sleep 5; done
  [ "$answer" = yes ]
}

server_errors() { grep -E 'ERROR|Exception' | head -n 3 || true; }

# Each part starts alone on the loopback address, so it cannot meet the running ring.
test_part() {
  local part="$1"
  find "$volume" -mindepth 1 -maxdepth 1 ! -name restoring ! -name lost+found -exec rm -rf {} +
  unpack_part "$part" "$staging/$part"
  mv -T "$staging/$part/data" "$data"
  start_server CASSANDRA_DC="${part%%.*}" CASSANDRA_RACK=test CASSANDRA_SEEDS=127.0.0.1 CASSANDRA_LISTEN_ADDRESS=127.0.0.1 \
    CASSANDRA_RPC_ADDRESS=127.0.0.1 CASSANDRA_NUM_TOKENS="$(tr ',' '\n' <"$staging/$part/tokens" | grep -c .)" \
    JVM_EXTRA_OPTS="$JVM_EXTRA_OPTS -Dcassandra.auto_bootstrap=false -Dcassandra.initial_token=$(cat "$staging/$part/tokens")" \
    docker-entrypoint.sh cassandra -f
  await_server is_open 127.0.0.1
  native nodetool verify --force >"$tmp/log" 2>&1 || fail "the SSTables of $part are damaged: $(head -n 2 "$tmp/log")"
  # The server starts without an SSTable that it cannot open.
  ! grep -iE '^(ERROR|WARN).*(corrupt|cannot read|missing).*(sstable|component)' "$staging/server.log" >"$tmp/log" || fail "$part: $(head -n 1 "$tmp/log")"
  stop_server
  say "the node $part starts, and its SSTables are intact"
}

test_backup() { test_sample "$staging/backup/parts"; }

# cql PASSWORD-FILE: runs the statements of its standard input as admin.
cql() {
  mkdir -p "$tmp/.cassandra"
  printf '[connection]\nssl = true\n[ssl]\ncertfile = @{ca}\n' >"$tmp/.cassandra/cqlshrc"
  (umask 077 && printf '[PlainTextAuthProvider]\nusername = admin\npassword = %s\n' "$(cat "$1")" >"$tmp/.cassandra/credentials")
  native HOME="$tmp" cqlsh --connect-timeout=30 --request-timeout=60 "${members%% *}"
}

has_answered() {
  answer=$(echo 'SELECT now() FROM system.local;' | cql @{password} 2>&1) && answer=''
  case $answer in
    '' | *'are incorrect'*) ;;
    *) echo "$answer" && return 1 ;;
  esac
}

# Gives admin the password of this stack. The stack's reconcile Job then sets those of the logins.
command_finish() {
  await 'all nodes' is_ready
  await Cassandra has_answered
  if [ -n "$answer" ]; then
    volume=$tmp
    open_source admin-password
    # After a backup without authentication, the reconcile Job creates the role.
    if [ -e "$staging/backup/admin-password" ]; then
      printf "ALTER ROLE admin WITH PASSWORD = '%s';\n" "$(sed "s/'/''/g" @{password})" | cql "$staging/backup/admin-password"
    fi
  fi
  say 'the restore is complete'
}
