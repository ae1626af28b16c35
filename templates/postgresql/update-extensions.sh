# Updates the extensions of all databases, except the one in SKIPPED, and continues after a failure. Each statement has its own session,
# because TimescaleDB's update must be the first one. plan prints this script as one line, so commands end with semicolons.
set -o pipefail;
export PGDATABASE PGOPTIONS="$PGOPTIONS -c search_path=pg_catalog -c role=none -c default_transaction_read_only=off";
psql -XAt0c "SELECT datname FROM pg_database WHERE datallowconn" | {
  status=0;
  while IFS= read -rd "" PGDATABASE; do
    psql -XAt0c "SELECT format(CASE WHEN name ~ '^(@{recreated})$'
        THEN 'DROP EXTENSION %1\$I; CREATE EXTENSION %1\$I SCHEMA %2\$s' ELSE 'ALTER EXTENSION %I UPDATE' END, name, extnamespace::regnamespace)
      FROM pg_extension e JOIN pg_available_extensions ON name = extname
      WHERE extversion <> default_version AND name <> '${SKIPPED-}' ORDER BY e.oid" |
      xargs -0rn1 psql -Xqbc || { status=1; echo "in the database $PGDATABASE" >&2; };
  done;
  [ "$status" = 0 ];
} && echo updated
