# Another C library or ICU can sort text differently. This rebuilds the indexes of the databases that were made with one.
set -eo pipefail
[ "${1:-}" = at-primary ] || exec sh /etc/patroni/primary.sh bash "$0" at-primary
psql -XAt0 -c 'SELECT datname FROM pg_database WHERE datallowconn' | while IFS= read -r -d '' name; do
  PGDATABASE=$name psql -Xq -v ON_ERROR_STOP=1 <<'SQL'
-- The owner of the database may have functions with the same names.
SET search_path = pg_catalog;
CREATE TEMP VIEW stale AS
  SELECT format('ALTER DATABASE %I REFRESH COLLATION VERSION', datname) FROM pg_database
    WHERE datname = current_database() AND datcollversion <> pg_database_collation_actual_version(oid)
  UNION ALL
  SELECT format('ALTER COLLATION %s REFRESH VERSION', oid::regcollation) FROM pg_collation
    WHERE CASE WHEN oid IN (SELECT refobjid FROM pg_depend WHERE refclassid = 'pg_collation'::regclass)
      THEN collversion <> pg_collation_actual_version(oid) END;
SELECT format('REINDEX DATABASE %I', current_database()) WHERE EXISTS (TABLE stale) \gexec
TABLE stale \gexec
SQL
done
