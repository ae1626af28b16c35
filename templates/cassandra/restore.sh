# Restores this node's part of a backup. Without a restore, it fails if the ring would start empty beside its backups.
# The gate's file "waiting" lets the probes pass meanwhile.
if [ ! -e @{data}/data/system ]; then
  mkdir -p @{data}/@{gate}
  touch @{data}/@{gate}/waiting
  trap 'exit 143' TERM
  @{restore} &
  wait $!
  trap - TERM
  rm @{data}/@{gate}/waiting
  rmdir @{data}/@{gate} 2>/dev/null || true
fi
if [ -e @{data}/restored-tokens ]; then
  export JVM_EXTRA_OPTS
  printf -v JVM_EXTRA_OPTS %s "${JVM_EXTRA_OPTS-} -Dcassandra.auto_bootstrap=false -Dcassandra.initial_token=$(cat @{data}/restored-tokens)"
fi
