# candidate.sh PID: keeps the replica with that PID a candidate for promotion while its primary waits with an empty volume.
. @{folder}lib.sh

while sleep 30 && kill -0 "$1" 2>/dev/null; do
  info=$(ask 127.0.0.1 6379 info replication)
  case $info in *master_link_down_since_seconds*) ;; *) continue ;; esac
  down=$(echo "$info" | field master_link_down_since_seconds)
  follows=$(echo "$info" | field master_host)
  if [ "${down:-0}" -gt 50 ] && [ ! -e "${marker:?}" ] && is_empty "$follows"; then
    renew_candidate 127.0.0.1 "$follows"
  fi
done
