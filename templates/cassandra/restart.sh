# After a write error, Cassandra stops gossip and CQL and keeps running. Restart it once the volume has room: the shutdown
# flushes the memtables, so the next start does not need the commit log, which a full volume can tear.
errors=@{logs}/storage-errors.log
rm -f "$errors"
server=$BASHPID
while kill -0 "$server" 2>/dev/null && sleep 10; do
  grep -Eqs '^Stopping (gossiper|native transport)' "$errors" || continue
  read -r blocks size < <(stat -f -c '%a %S' @{data}) || continue
  # Four segments of the commit log.
  if [ $((blocks * size >> 20)) -ge 128 ]; then
    echo "The server stopped after a write error, and the volume has room: restarting"
    # A shutdown that hangs skips its own flush.
    timeout 120 nodetool flush || true
    kill "$server"
    break
  fi
done &
