# shellcheck shell=sh
# Succeeds if the server has caught up: it has loaded its data, and is the primary or has the primary's writes.
. @{folder}lib.sh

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
