#!/usr/bin/env bash
# An application restores its own dump, which has an extension of the administrator.
set -euo pipefail
export PGUSER=$DB_USERNAME PGPASSWORD=$DB_PASSWORD
dump=$(mktemp)

restore() {
  local said
  if said=$(pg_restore --single-transaction "${@:2}" --dbname="$DB_DIRECT_URL" "$dump" 2>&1); then
    said=$(psql -XAt "$DB_DIRECT_URL" -c "SELECT 'ok' FROM items WHERE embedding = '[1,2]'")
  fi
  echo "RESULT $1: $said"
}

psql -Xq "$DB_DIRECT_URL" -c "CREATE TABLE items AS SELECT '[1,2]'::vector AS embedding"
pg_dump --format=custom --file="$dump" "$DB_DIRECT_URL"
restore clean --no-comments --clean --if-exists
psql -Xq "$DB_DIRECT_URL" -c 'DROP TABLE items'
restore comments
restore 'no comments' --no-comments
