# Alive: the server answers, and does not follow another primary than the one that two Sentinels name.
# A restart repairs the latter, which Sentinel overlooks for replicas that it has not heard of.
. @{folder}lib.sh
info=$(ask 127.0.0.1 6379 info replication | tr -d '\r')
case $info in *role:*) ;; *) exec sh @{folder}responds.sh 6379 ;; esac
follows=$(echo "$info" | field master_host)
! is_named_primary "${follows:-$SELF}" || exit 0
find_primary 2 || exit 0
[ "${follows:-$SELF}" = "$primary" ]
