# Runs before a pod stops: a primary hands over first, so that no acknowledged write is lost. It gives up after 30 seconds.
. @{folder}lib.sh

here() { ask 127.0.0.1 6379 "$@"; }

# pause MILLISECONDS: writers wait, readers go on. A pause ends by itself, in case this script is killed.
pause() { here client pause "$1" write >/dev/null; }

# caught_up SENTINEL: whether every replica that this Sentinel may choose has all data, and stays. There must be one.
caught_up() {
  info=$(here info replication | tr -d '\r')
  offset=$(echo "$info" | field master_repl_offset)
  replicas_of "$1" | {
    found=1
    while read -r name flags; do
      [ "$flags" = slave ] || continue # Sentinel does not choose one that is down
      echo "$info" | grep -q "^slave[0-9].*ip=$name,.*offset=$offset," || exit 1
      [ "$(ask "$name" 6379 info replication </dev/null | field slave_priority)" != 0 ] || exit 1
      found=0
    done
    exit $found
  }
}

# hand_over SENTINEL: sets $new.
hand_over() {
  for _ in 1 2 3 4 5 6; do # replicas report their offset once a second
    caught_up "$1" && break
    sleep 0.2
  done
  pause 6000 && caught_up "$1" || return
  # A request without an answer may have arrived too. Writers wait as long as the failover can still succeed.
  ask "$1" 26379 sentinel failover @{name} >/dev/null
  timeout=$(($(date +%s) + 4))
  while pause 6000 && [ "$(date +%s)" -lt $timeout ]; do
    state=$(ask "$1" 26379 sentinel master @{name} | field flags)
    new=$(ask "$1" 26379 sentinel get-master-addr-by-name @{name} | head -n 1)
    [ "${new:-$SELF}" = "$SELF" ] || return 0
    case $state in *failover_in_progress*) timeout=$(($(date +%s) + 4)) ;; ?*) break ;; esac
    sleep 0.2
  done
  return 1
}

# is_needed: whether this server has the data while a replica is in a full resync. A backup has no port.
is_needed() {
  info=$(here info replication)
  if [ "$(echo "$info" | field master_link_status)" = up ]; then
    info=$(ask "$(echo "$info" | field master_host)" 6379 info replication)
  fi
  echo "$info" | grep '^slave[0-9]' | grep -vF -e "ip=$SELF," -e ',port=0,' | grep -qv 'state=online,offset=[1-9]'
}

end=$(($(date +%s) + 30))
# A replica stays ready in a later resync, so Kubernetes does not wait for it.
while [ "$(date +%s)" -lt $((end - 10)) ] && is_needed; do sleep 1; done
# In a scale-down, the primary may be stopping too. It skips a replica with this priority. One that it has chosen already hands over.
if here info replication | grep -q '^master_link_status:up'; then
  here config set replica-priority 0 >/dev/null
  while sleep 0.9 && [ "$(date +%s)" -lt $end ] && find_primary 1 && $is_failing_over; do :; done
fi
while [ "$(date +%s)" -lt $end ]; do
  for sentinel in $sentinels; do
    here info replication | grep -q '^connected_slaves:[1-9]' || exit 0 # a replica, or alone
    # A paused primary still pings. A ping after the promotion would put the other replicas ahead, and force their full resync.
    here config set repl-ping-replica-period 1000000 >/dev/null
    pause 6000
    if hand_over "$sentinel"; then
      pause 30000
      # The other replicas follow at once: Sentinel can need half a minute for a pod that has a new address.
      for replica in $(echo "$info" | sed -n 's/^slave[0-9]*:ip=\([^,]*\),.*/\1/p'); do
        [ "$replica" = "$new" ] || ask "$replica" 6379 replicaof "$new" 6379
      done
      exit 0 # Writers still wait: the server stops now and closes their connections.
    fi
    here client unpause >/dev/null
    sleep 1
  done
done
