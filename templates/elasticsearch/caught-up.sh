# Succeeds if the cluster has recovered all shard copies that it can. It may stay yellow or red.
# shellcheck disable=SC2154 # shards.sh sets state and missing.
. "${BASH_SOURCE[0]%/*}/shards.sh"

# Whether no data node started over 30 s before this one. This holds for at least one node, so a cold start leaves clients an endpoint.
is_among_oldest() {
  local uptime='stats/jvm?filter_path=_nodes.failed,nodes.*.jvm.uptime_in_millis' own
  get "_nodes/_local/$uptime" && own=$(numbers uptime_in_millis) &&
    get "_nodes/data:true/$uptime" && [[ $(numbers failed) == 0 ]] &&
    (($(numbers uptime_in_millis | sort -n | tail -n 1) - own < 30000))
}

# One large shard can take longer than the timeout of apply, and may grow on another node's volume.
files_left() {
  local all copied left=0
  get '_cat/recovery?active_only&bytes=kb&h=bytes,bytes_recovered' || return
  while read -r all copied; do
    [[ "$all $copied" =~ ^[0-9]+\ [0-9]+$ ]] && left=$((left + all - copied))
  done <<<"$answer"
  ((left == 0)) || echo ", and $left KiB of the running recoveries to copy"
}

read_shards
# Both states must last: a node that has just started can reject a valid password.
polls=1
while [[ $state == idle || $state == rejected ]] && ((polls < 3)); do
  former=$state
  sleep 5
  read_shards
  [[ $state == "$former" ]] && polls=$((polls + 1)) || polls=1
done
case $state in
  complete | idle) exit 0 ;;
  rejected)
    echo 'readiness: this pod has no valid password of elastic, so it does not wait for the shards' >>/proc/1/fd/1
    exit 0
    ;;
  # The security index may be lost, and its recovery needs the Service.
  locked-out) exit @{alone} ;;
  recovering)
    echo "$missing of the cluster's shard copies to recover$(files_left)"
    is_among_oldest && exit @{alone}
    ;;
  no-master) echo 'it has not discovered a master' ;;
  *) echo 'it does not answer the health request' ;;
esac
exit 1
