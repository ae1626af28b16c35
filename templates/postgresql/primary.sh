# Runs psql, pg_dump or another client as postgres at the primary, from any member. The server's timeouts do not apply.
set -e
export PGOPTIONS="$(@{no-timeouts})${PGOPTIONS-}"
if [ "$(psql -XAtc 'SELECT pg_is_in_recovery()' 2>/dev/null)" != f ]; then
  PGHOST=$(patronictl dsn --role primary | sed -n 's/^host=\([^ ]*\).*/\1/p')
  PGPASSWORD=$(cat /etc/patroni/password-0/*)
  export PGHOST="${PGHOST:?no member is the primary}" PGPASSWORD@{verification}
fi
exec "$@"
