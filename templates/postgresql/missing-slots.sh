# shellcheck shell=sh
# Fails in a standby that is not known to have a usable copy of each failover slot. It needs no file in the pod.
# It connects as replication does, which works while the superuser's password changes, and when no connection is free.
# Each line is a whole command, because the lines are joined.
usable='SELECT slot_name FROM pg_replication_slots WHERE failover AND NOT temporary AND invalidation_reason IS NULL'
[ "$(psql -XAtc 'SELECT pg_is_in_recovery()')" != f ] || exit 0
unknown() { echo 'its failover slots are unknown' && exit 1; }
primary=$(psql -XAtc 'SHOW primary_conninfo' | grep .) || unknown
wanted=$(psql -XAtwc "$usable" "$primary dbname=postgres replication=database application_name=slots connect_timeout=3") || unknown
copies=$(psql -XAtc "$usable AND synced") || unknown
for slot in $wanted; do echo "$copies" | grep -qx "$slot" || { echo "it has no usable copy of the logical slot $slot" && exit 1; }; done
