# shellcheck shell=dash
# The arguments request the health. Listing the shards involves all nodes, so it is left to clusters that mixed versions may keep yellow.
health=$("$@") || exit
case $health in
  *'"yellow"'*'"relocating_shards":0,"initializing_shards":0,'*)
    if [ "$("$@" '@{url}/_cat/nodes?h=version' | sed 's/.*}//; s/ //g' | sort -u | wc -l)" -gt 1 ]; then
      exec "$@" '@{url}/_cat/nodes?h=name,version,node.role' '@{url}/_cat/shards?h=index,shard,prirep,state,node'
    fi
    ;;
esac
printf '%s\n' "$health"
