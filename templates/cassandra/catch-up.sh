# Fails while gossip reports a pod of this datacenter as down, although it serves clients.
[[ ! -e @{waiting} ]] || exit @{alone}
pods=$(getent ahosts @{members} | sed -n 's/ .*STREAM.*//p')
[[ $pods ]] || { echo "the pods' addresses do not resolve" && exit 1; }
[[ $pods != "$POD_IP" ]] || exit 0
ring=$(timeout 45 nodetool status 2>&1)
[[ $ring != *SecurityException* ]] || { echo "readiness skips gossip: nodetool needs a password" >>/proc/1/fd/1; exit 0; }
[[ $ring == *Status=Up/Down* ]] || { echo "nodetool status does not answer" && exit 1; }
down=0
while read -r state address _; do
  [[ $state == DN ]] || continue
  # Java does not shorten IPv6 addresses.
  read -r address _ < <(getent ahosts "$address")
  grep -qxF "$address" <<<"$pods" && timeout 3 bash -c ": <>/dev/tcp/$address/@{port}" 2>/dev/null && ((++down)) && last=$address
done <<<"$ring"
((down == 0)) || { echo "$down of the running nodes are down in its gossip, such as $last" && exit 1; }
