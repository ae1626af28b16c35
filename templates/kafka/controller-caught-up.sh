# Succeeds if this controller follows the metadata log: its copy grows, but by little more than the leader's idle records.
log=${KAFKA_METADATA_LOG_DIR:-$KAFKA_LOG_DIRS}/__cluster_metadata-0 idle=${KAFKA_METADATA_MAX_IDLE_INTERVAL_MS:-500}
size() {
  local bytes sum=0
  for bytes in $(stat -c %s "$log"/*.log 2>/dev/null); do sum=$((sum + bytes)); done
  echo "$sum"
}

before=$(size)
sleep 2
growth=$(($(size) - before))
((growth > 0 && growth < 65536)) && exit
# Without frequent idle records, a log that is complete does not grow.
((growth == 0 && (idle == 0 || idle > 2000))) && [[ $(<"$log/quorum-state") == *'"leaderId":'[0-9]* ]] && exit

echo 'it has not reached the end of the metadata log'
voters=0 up=0
for voter in ${KAFKA_CONTROLLER_QUORUM_VOTERS//,/ }; do
  address=${voter#*@} voters=$((voters + 1))
  # Its own DNS record may still have the former pod's address.
  [[ $address == "$POD_NAME".* ]] || timeout 5 bash -c ": <>/dev/tcp/${address%:*}/${address##*:}" 2>/dev/null && ((++up))
done
# Without a majority, there is no leader to follow.
((up * 2 > voters)) || exit @{alone}
exit 1
