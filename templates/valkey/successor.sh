# shellcheck shell=sh
# successor.sh AOF...: prints a running server that can take over from this restarted primary, or already has. Fails if there is none.
. @{folder}lib.sh

its() { echo "$info" | field "$1"; }

last_write=$(stat -c %Y "$@" | sort -n | tail -n 1)

is_in_sync() {
  [ "$(its master_host) $(its loading) $(its master_sync_in_progress)" = "$SELF 0 0" ] || return
  [ "$(its slave_priority)" != 0 ] || return
  silence=$(its master_link_down_since_seconds)
  silence=${silence:-$(its master_last_io_seconds_ago)}
  # It is -1 if the replica has had no link since its start. One that lost it before the last write lacks data; times are rounded.
  [ "$silence" -ge 0 ] && [ $(($(date +%s) - silence + 2)) -ge "${last_write:-0}" ]
}

for server in $(servers); do
  [ "$server" != "$SELF" ] || continue
  info=$(ask "$server" 6379 info) || continue
  if [ "$(its role)" = master ] || is_in_sync; then
    echo "${server%%.*}"
    exit 0
  fi
done
exit 1
