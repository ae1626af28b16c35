# After a write error, Cassandra stops gossip and CQL and keeps running. Restart it once the volume has room: the shutdown
# flushes the memtables, so the next start does not need the commit log, which a full volume can tear.
errors=@{logs}/storage-errors.log
torn=@{data}/write-error
rm -f "$errors"
# The torn segment can outlast the shutdown, and would fail every start. Any other start still refuses a damaged commit log.
# Source: apache/cassandra db/commitlog/CommitLogReplayer.java.
if [ -e "$torn" ]; then
  echo "The server stopped after a write error: skipping torn commit log entries. Repair this node once it is ready"
  export JVM_EXTRA_OPTS
  printf -v JVM_EXTRA_OPTS %s "-Dcassandra.commitlog.ignorereplayerrors=true ${JVM_EXTRA_OPTS-}"
fi
server=$BASHPID
while kill -0 "$server" 2>/dev/null && sleep 10; do
  if [ -e "$torn" ] && is_up "$POD_IP"; then rm -f "$torn" || true; fi
  grep -Eqs '^Stopping (gossiper|native transport)' "$errors" || continue
  # An empty file usually fits on a full volume, and the pod may be replaced before there is room.
  touch "$torn" || true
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
