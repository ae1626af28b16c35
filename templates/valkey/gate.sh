# gate.sh PID: tells the other servers that this one is empty, until the server with that PID is the primary or has copied one.
# The answer comes from a second server on a port of its own, because the image may have no other program that listens.
. @{folder}lib.sh
. @{folder}settings.sh

@{program}-server - <<END &
@{listening}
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
