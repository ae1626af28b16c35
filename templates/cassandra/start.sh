# Starts the server. A node with a new disk copies its data from the others, also if it had another disk before.
# The caller sets members (the datacenter's headless Service), new (the marker of a new disk) and system (the system keyspace).
# It sources restart.sh first, for is_up.
[ -e "$system" ] || touch "$new"

pods() {
  getent ahosts "$members" | sed -n 's/ .*STREAM.*//p'
}

# Finds the address that this pod had with its lost disk: that of the only node that is down. It is sure if no other pod is missing,
# the rack has a node for this pod, and nobody has removed one. Else the node could be that of another pod, which will be back.
find_former() {
  local ring center='' state address rest nodes=0 rack=0 down=()
  ring=$(nodetool status 2>&1) || true
  if [[ $ring == *SecurityException* && $held ]]; then
    echo "Starts again, to join without nodetool, which needs a password"
    restart_with none
    return
  fi
  while read -r state address rest; do
    case $state$center in
      Datacenter:*) center=$address ;;
      [UD]N"$CASSANDRA_DC")
        nodes=$((nodes + 1))
        [ "${rest##* }" != "$CASSANDRA_RACK" ] || rack=$((rack + 1))
        [ "$state" = UN ] || down+=("$address in ${rest##* }")
        # It has joined, and stopped before the marker was gone.
        [ "$state $address" != "UN $POD_IP" ] || { former=none && return; }
        ;;
    esac
  done <<<"$ring"
  if [ "${#down[@]}" -gt 0 ]; then
    echo "This disk is new, and nodes are down: ${down[*]}"
  elif [ "$nodes" -gt 0 ]; then
    former=none
  fi
  if [ "${#down[@]}" = 1 ] && [ "${down[0]##* }" = "$CASSANDRA_RACK" ] && [ "$nodes" = "$(pods | wc -l)" ] &&
    [ "$rack" -gt "${POD_NAME##*-}" ] && ! nodetool gossipinfo | grep -Eq 'STATUS.*:(removed|LEFT),'; then
    echo "Starts again, to take the place of ${down[0]%% *}"
    restart_with "${down[0]%% *}"
  fi
}

restart_with() {
  former=$1 held=''
  echo "$former" >"$new"
  kill "$server"
}

# A node that begins to join and then stops blocks QUORUM writes while another is down, because they need its reply too. So it stays
# outside the ring until it knows whether it is new. Options that change the join rule this out, and so does CASSANDRA-18935.
can_hold() {
  [[ ! ${JVM_EXTRA_OPTS-} =~ replace_address|join_ring|auto_bootstrap=false|rangemovement=false && ${CASSANDRA_VERSION-} != 4.1.[0-3] ]]
}

# The server does not exit when this join fails. Source: apache/cassandra service/StorageService.java, joinRing.
join_ring() {
  if ! nodetool join; then
    kill "$server"
    exit
  fi
  # After a streaming error, this fails until "nodetool bootstrap resume" has succeeded.
  until nodetool enablebinary; do sleep 30; done
  held=''
}

if [ -e "$new" ]; then
  former=$(cat "$new") held=''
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
    export JVM_EXTRA_OPTS
    if [ -z "$former" ] && can_hold; then
      held=yes
      printf -v JVM_EXTRA_OPTS %s "${JVM_EXTRA_OPTS-} -Dcassandra.join_ring=false -Dcassandra.start_native_transport=false"
    elif [ "${former:-none}" != none ]; then
      printf -v JVM_EXTRA_OPTS %s "${JVM_EXTRA_OPTS-} -Dcassandra.replace_address_first_boot=$former"
    fi
  fi
  {
    until is_up "$POD_IP"; do
      sleep 5
      [ -n "$former" ] || find_former
      [[ $former != none || ! $held ]] || join_ring
    done
    rm "$new"
  } &
else
  # Only a seed starts while all other nodes are down, and the seeds may have lost their disks.
  printf -v CASSANDRA_SEEDS %s "$CASSANDRA_SEEDS,$POD_IP"
fi
