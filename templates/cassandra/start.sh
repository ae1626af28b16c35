# Starts the server. A node with a new disk copies its data from the others, also if it had another disk before.
# The caller sets members (the datacenter's headless Service), new (the marker of a new disk) and system (the system keyspace).
[ -e "$system" ] || touch "$new"

is_up() {
  timeout 3 bash -c ": >/dev/tcp/$1/9042" 2>/dev/null
}

pods() {
  getent ahosts "$members" | sed -n 's/ .*STREAM.*//p'
}

# Finds the address that this pod had with its lost disk: that of the only node that is down. It is sure if no other pod is missing,
# the rack has a node for this pod, and nobody has removed one. Else the node could be that of another pod, which will be back.
find_former() {
  local center='' state address rest nodes=0 rack=0 down=()
  while read -r state address rest; do
    case $state$center in
      Datacenter:*) center=$address ;;
      [UD]N"$CASSANDRA_DC")
        nodes=$((nodes + 1))
        [ "${rest##* }" != "$CASSANDRA_RACK" ] || rack=$((rack + 1))
        [ "$state" = UN ] || down+=("$address in ${rest##* }")
        ;;
    esac
  done < <(nodetool status 2>&1)
  if [ "${#down[@]}" -gt 0 ]; then
    echo "This disk is new, and nodes are down: ${down[*]}"
  elif [ "$nodes" -gt 0 ]; then
    former=none
  fi
  if [ "${#down[@]}" = 1 ] && [ "${down[0]##* }" = "$CASSANDRA_RACK" ] && [ "$nodes" = "$(pods | wc -l)" ] &&
    [ "$rack" -gt "${POD_NAME##*-}" ] && ! nodetool gossipinfo | grep -Eq 'STATUS.*:(removed|LEFT),'; then
    former=${down[0]%% *}
    echo "Starts again, to take the place of $former"
    echo "$former" >"$new"
    kill "$server"
  fi
}

if [ -e "$new" ]; then
  former=$(cat "$new")
  # For one start only: if it fails, the next one looks again.
  : >"$new"
  server=$BASHPID
  # The gate's peer has data, and may still be starting.
  peer=${BOOTSTRAP_GATE_PEER-}
  for other in ${CASSANDRA_SEEDS//,/ } $(pods); do
    if [[ $other != "$POD_NAME".* && $other != "$POD_IP" ]] && is_up "$other"; then
      peer=$other
      break
    fi
  done
  if [ -n "$peer" ]; then
    # A node that is one of its own seeds copies nothing.
    printf -v CASSANDRA_SEEDS %s "$peer"
    if [ -n "$former" ]; then
      export JVM_EXTRA_OPTS
      printf -v JVM_EXTRA_OPTS %s "${JVM_EXTRA_OPTS-} -Dcassandra.replace_address_first_boot=$former"
    fi
  fi
  {
    until is_up "$POD_IP"; do
      sleep 5
      [ -n "$former" ] || find_former
    done
    rm "$new"
  } &
else
  # Only a seed starts while all other nodes are down, and the seeds may have lost their disks.
  printf -v CASSANDRA_SEEDS %s "$CASSANDRA_SEEDS,$POD_IP"
fi
