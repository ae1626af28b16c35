# shellcheck shell=sh disable=SC2154
# promote.sh POD [lossless]: asks one Sentinel to replace this unavailable primary. Repeat it while it prints "waiting".
# With "lossless", every other server must be empty or a candidate, because the one that is missing may have the newest writes.
. @{folder}lib.sh

waiting() { echo "waiting: $1" && exit 1; }

find_primary 1 || waiting "no Sentinel answers"
# Failovers by several Sentinels at once promote several replicas.
! $is_failing_over || waiting "a failover is in progress"
[ "${primary%%.*}" = "$1" ] || { echo "the primary is ${primary%%.*}" && exit 0; }

# A Sentinel chooses only among the replicas that it reaches, so take the one that reaches the most.
margin=0 most=-1
for sentinel in $sentinels; do
  reply=$(ask "$sentinel" 26379 sentinel master @{name})
  [ "$(echo "$reply" | field ip)" = "$primary" ] || continue
  case $reply in *s_down*) margin=$((margin + 1)) ;; *) margin=$((margin - 1)) && continue ;; esac
  view=$(replicas_of "$sentinel")
  reached=$(echo "$view" | grep -c ' slave$')
  [ "$reached" -le "$most" ] || most=$reached chosen=$sentinel chosen_view=$view
done
[ "$margin" -gt 0 ] || { echo "the Sentinels reach $1, so nothing was promoted" && exit 1; }

renewed=''
for server in $(servers); do
  [ "$server" != "$primary" ] || continue
  info=$(ask "$server" 6379 info)
  if [ "${2:-}" = lossless ] && ! is_empty "$server"; then
    [ "$(echo "$info" | field loading)" = 0 ] || waiting "${server%%.*} has not loaded its data"
    ! echo "$chosen_view" | grep "^$server " | grep -qv ' slave$' || waiting "Sentinel does not reach ${server%%.*}"
  fi
  # On request, Valkey 9.1 skips every replica that has had no primary for 50 seconds, and may promote a staler one that has restarted.
  silence=$(echo "$info" | field master_link_down_since_seconds)
  if [ "${silence:-0}" -gt 40 ] && renew_candidate "$server" "$primary"; then
    renewed=${server%%.*}
  fi
done
[ -z "$renewed" ] || waiting "Sentinel must see $renewed as a candidate again"

waiting "Sentinel has answered $(ask "$chosen" 26379 sentinel failover @{name})"
