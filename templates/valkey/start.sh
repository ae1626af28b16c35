# Starts the server in the role that two Sentinels know. A pod never decides its role alone: that is how two primaries come about.
# An empty server becomes the primary only after all others have answered that they are empty: it would delete their data.
set -eu
. @{folder}lib.sh
. @{folder}settings.sh
# The first process of a container gets no signal that it does not handle.
trap 'exit 143' TERM
said=''

exists() { [ -e "$1" ]; }

# survey: sorts the other servers that are not empty into $data and $unknown.
survey() {
  data='' unknown=''
  for server in $(servers); do
    if [ "$server" = "$SELF" ] || is_empty "$server"; then
      continue
    elif ask "$server" 6379 ping >/dev/null; then
      data="${data:+$data, }${server%%.*}"
    elif $has_disk; then
      unknown="${unknown:+$unknown, }${server%%.*}"
    fi
  done
}

# The Sentinels of a durable stack wait for the primary, so one that has lost its files asks them for a failover.
step_down() {
  ! $is_durable || [ "$primary" != "$SELF" ] || sh @{folder}promote.sh "${SELF%%.*}" lossless >/dev/null || true
}

may_start_empty() {
  if [ "$primary" != "$SELF" ] && [ "$(ask "$primary" 6379 info replication | field role)" = master ]; then
    # Sentinel never promotes a replica with this priority. gate.sh resets it after the copy.
    priority=0
    return
  fi
  survey
  if { [ -z "$data$unknown" ] && [ ! -e @{only-joins} ]; } || [ -e /data/bootstrap ]; then
    # If the primary was scaled away, Sentinel needs a replica to promote.
    if [ "$primary" = "$SELF" ] || [ -e /data/bootstrap ] || ! servers | grep -qxF "$primary"; then
      rm -f /data/bootstrap
      return
    fi
  fi
  [ -z "$data" ] || step_down
  line="this volume is empty; waiting for ${unknown:-a primary}; has data: ${data:-none}"
  [ -n "$data$unknown" ] || [ ! -e @{only-joins} ] || line='@{all-empty}'
  [ "$line" != "$said" ] || return 1
  if [ -n "$unknown" ] && [ -z "$data" ] && [ "$primary" = "$SELF" ]; then
    echo "bootstrap gate: if a server is gone for good, this skips the wait, and can lose its data: touch /data/bootstrap"
  fi
  echo "bootstrap gate: $line"
  said=$line
  return 1
}

# As the primary, this server would load its files and resync every replica before it accepts writes. Sentinel promotes a replica
# five seconds after the crash. The wait covers a second election.
yields() {
  successor=$(sh @{folder}successor.sh /data/*/*.aof) || return
  if [ -z "$yield_until" ]; then
    echo "waiting for a failover, because $successor is in sync"
    yield_until=$(($(date +%s) + 40))
  fi
  [ "$(date +%s)" -lt "$yield_until" ]
}

may_start_with_data() {
  if [ "$primary" != "$SELF" ]; then
    # After a stop of all pods, the primary has the newest data. Let it come first, but do not wait forever.
    waited=$((waited + 1))
    ask "$primary" 6379 ping >/dev/null || is_empty "$primary" || [ "$waited" -gt 60 ]
  elif exists /data/*/*.manifest; then
    # Only these files have every acknowledged write, unless this pod was killed while it handed over.
    if $is_durable; then ! $is_failing_over; else ! yields; fi
  else
    # A snapshot is older than what a running replica has, so that one must take over.
    survey
    [ -z "$data" ] || { step_down && return 1; }
  fi
}

may_start=may_start_with_data waited=0 priority='' yield_until=''
if [ -e "$marker" ] || ! $has_disk || ! { exists /data/*/*.manifest || exists /data/*.rdb; }; then
  may_start=may_start_empty
  touch "$marker"
  sh @{folder}gate.sh $$ &
fi
until sleep 1 && find_primary 2 && $may_start; do :; done

echo "the primary is $primary"
[ "$primary" = "$SELF" ] || set -- --replicaof "$primary" 6379
[ -z "$priority" ] || set -- "$@" --replica-priority "$priority"
if $is_durable; then
  sh @{folder}report.sh $$ &
else
  sh @{folder}candidate.sh $$ &
fi
set -- @{program}-server @{folder}@{system}.conf --replica-announce-ip "$SELF" "$@" -
! $has_disk || set -- sh @{folder}aof.sh "$@"
exec "$@" <<END
@{users}requirepass '$REDISCLI_AUTH'
masterauth '$REDISCLI_AUTH'
END
