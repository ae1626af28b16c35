# shellcheck shell=bash
# Runs its arguments, which create the logins. Then it prepares the declared captures, and removes all others that it has prepared.
set -euo pipefail
"$@"
here=${0%/*}
PGPASSWORD=$(tr -d '\r\n' <'@{password}')
PGOPTIONS="$(sh "$here/no-timeouts.sh") -c search_path=pg_catalog -c role=none -c default_transaction_read_only=off -c lock_timeout=5s"
export PGPASSWORD PGOPTIONS="$PGOPTIONS -c client_min_messages=error" PGCONNECT_TIMEOUT=5

sql() {
  PGDATABASE=$1 psql -XAtqw -v ON_ERROR_STOP=1 -v mark='a capture of statefulstack' "${@:2}"
}

databases=$(sql postgres -c 'SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate AND datconnlimit <> -2')
while IFS= read -r database; do
  declared=
  while read -r name of role tables; do
    [ "$of" = "$database" ] || continue
    sql "$database" -v name="$name" -v role="$role" -v tables="{$tables}" <"$here/capture.sql"
    declared+=",$name"
  done <"$here/captures"
  # Without its publication, Debezium creates no new slot. The schema goes last, so that the next run finds what is left.
  sql "$database" -v declared="$declared" <<'END'
SELECT format('DROP PUBLICATION IF EXISTS %I', nspname),
  format('SELECT pg_terminate_backend(active_pid, 10000) FROM pg_replication_slots WHERE %s', slot),
  format('SELECT ''dropped the slot '' || slot_name || pg_drop_replication_slot(slot_name)::text FROM pg_replication_slots WHERE %s', slot),
  CASE WHEN to_regclass(format('%I.full_identities', nspname)) IS NOT NULL
    THEN format('DO $$BEGIN PERFORM %1$I.reset_identity(id) FROM unnest(ARRAY(SELECT id FROM %1$I.full_identities)) id; END$$', nspname) END,
  format('DROP SCHEMA %I CASCADE', nspname)
FROM pg_namespace, format('slot_name = %L AND database = current_database()', nspname) slot
WHERE nspowner = 'postgres'::regrole AND obj_description(oid, 'pg_namespace') = :'mark' AND nspname <> ALL (string_to_array(:'declared', ','))
\gexec
END
done <<<"$databases"
echo "the captures are up to date"
