# shellcheck shell=dash
# The arguments request the health, and so its JSON begins every answer.
health=$("$@") || exit
case $health in
  *'"yellow"'* | *'"red"'*)
    # The scratch index of the restore test is yellow for hours, and has no data to lose.
    both=$("$@" '@{url}/_cluster/health/*,-@{scratch}*?expand_wildcards=all&master_timeout=5s') || exit
    case ${both#*\}} in *'"cluster_name"'*) health=${both#*\}} ;; esac
    ;;
esac
# Listing the shards involves all nodes, so it is left to clusters that mixed versions may keep yellow.
case $health in
  *'"yellow"'*'"relocating_shards":0,"initializing_shards":0,'*)
    if [ "$("$@" '@{url}/_cat/nodes?h=version' | sed 's/.*}//; s/ //g' | sort -u | wc -l)" -gt 1 ]; then
      both=$("$@" '@{url}/_cat/nodes?h=name,version,node.role' '@{url}/_cat/shards?h=index,shard,prirep,state,node') || exit
      health=$health$(printf '%s\n' "${both#*\}}" | grep -v '^@{scratch} ')
    fi
    ;;
esac
printf '%s\n' "$health"
