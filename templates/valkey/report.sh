# shellcheck shell=sh
# report.sh PID: while the replica with that PID waits for its primary, repeats that in the log. doctor reads only the last minute.
. @{folder}lib.sh

while sleep 30 && kill -0 "$1" 2>/dev/null; do
  if ask 127.0.0.1 6379 info replication | grep -q '^master_link_status:down' && find_primary 1; then
    case ${flags:?} in *s_down*) echo "waiting for the primary ${primary:?}" ;; esac
  fi
done
