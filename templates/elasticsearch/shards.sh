# What the readiness probe and the preStop hook ask the local node.
# shellcheck disable=SC2034 # They read state and missing.

# get PATH: sets answer. After a failure, it sets state to down, rejected, locked-out, no-master or no-answer.
get() {
  # A pipe keeps the password out of the arguments.
  answer=$(curl -sk -m 20 --noproxy '*' -w ' %{http_code}' "@{url}/$1" -H @<(
    [[ -z $ELASTIC_PASSWORD ]] || echo "Authorization: Basic $(printf elastic:%s "$ELASTIC_PASSWORD" | base64 -w0)"
  ))
  case "$? $answer" in
    '0 '*' 200') return 0 ;;
    '7 '*) state=down ;;
    *' 40'[13]) state=rejected ;;
    *'index [.security-'*'] is unavailable'*) state=locked-out ;;
    *master_not_discovered_exception*) state=no-master ;;
    *) state=no-answer ;;
  esac
  return 1
}

# numbers KEY: prints each value of that key in the answer.
numbers() { grep -oE "\"$1\":[0-9]+" <<<"$answer" | cut -d: -f2; }
restores() { grep -o '"SNAPSHOT"' <<<"$1" | wc -l; }

# Sets missing to the number of shard copies that have not started, and state to complete, recovering, idle, or a failure of get.
# Copies on all nodes count: after the allocation delay, other nodes rebuild those of a node that restarts.
read_shards() {
  local initializing unassigned busy pending
  get '_cluster/health?master_timeout=5s' || return
  initializing=$(numbers initializing_shards) unassigned=$(numbers unassigned_shards)
  busy=$((initializing + $(numbers relocating_shards)))
  pending=$(($(numbers delayed_unassigned_shards) + $(numbers number_of_in_flight_fetch)))
  if ((initializing > 0)); then
    # A shard that is restored from a snapshot, as in the restore test, depends on no other node.
    get '_cluster/state/routing_nodes?master_timeout=5s&filter_path=routing_nodes.**.recovery_source.type' || return
    [[ $answer =~ \"unassigned\":[^]]* ]]
    local queued=${BASH_REMATCH[0]}
    unassigned=$((unassigned - $(restores "$queued")))
    initializing=$((initializing - $(restores "$answer") + $(restores "$queued")))
  fi
  missing=$((initializing + unassigned))
  if ((initializing == 0 && unassigned == 0)); then
    state=complete
  elif ((busy + pending > 0)); then
    # An unassigned copy may wait for the recovery slot that any other recovery holds.
    state=recovering
  else
    # Either no node can take the copies, or the master is between two steps. Only further polls can tell.
    state=idle
  fi
}
