# After a write error, Cassandra stops gossip and CQL and keeps running. Restart it once the volume has room. After a
# flush of the memtables, the next start does not need the commit log, which a full volume can tear.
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

is_up() {
  timeout 3 bash -c ": >/dev/tcp/$1/9042" 2>/dev/null
}

restart_after_write_error() {
  while kill -0 "$server" 2>/dev/null && sleep 10; do
    if [ -e "$torn" ] && is_up "$POD_IP"; then rm -f "$torn" || true; fi
    grep -Eqs '^Stopping (gossiper|native transport)' "$errors" || continue
    # An empty file usually fits on a full volume, and the pod may be replaced before there is room.
    touch "$torn" || true
    read -r blocks size < <(stat -f -c '%a %S' @{data}) || continue
    # Four segments of the commit log.
    [ $((blocks * size >> 20)) -ge 128 ] || continue
    echo "The server stopped after a write error, and the volume has room: restarting"
    # Writes wait forever for a commit log that has stopped, and so can the flush and the shutdown.
    timeout 120 nodetool flush || echo "The flush has failed: the next start replays the commit log"
    kill "$server"
    sleep 60
    kill -KILL "$server" 2>/dev/null
    break
  done
}

# supervise SERVER...: runs it as a child, because nothing inside a container can kill the first process.
supervise() {
  "$@" &
  server=$!
  trap 'kill "$server" || true' TERM
  restart_after_write_error &
  # A signal ends a wait too.
  while kill -0 "$server" 2>/dev/null; do wait "$server" || true; done
  wait "$server"
}
