# shellcheck shell=dash disable=SC2034,SC2154
# pgBackRest stores full backups and the WAL. Each history is a stanza: the system identifier, or the name that a restore has
# written into the data directory. So a restored copy never archives into the stanza of its source.
volume=@{volume} data=@{volume}/data
# pgBackRest's session is idle while it copies the files.
PGOPTIONS=$(@{no-timeouts})
export PGUSER=postgres PGOPTIONS

backrest() {
  # The default image sets these two for its own use.
  unset PGBACKREST_STANZA
  export PGBACKREST_CONFIG=/dev/null PGBACKREST_LOG_LEVEL_FILE=off PGBACKREST_LOCK_PATH="$tmp/pgbackrest" PGBACKREST_IO_TIMEOUT=30
  # A restore clears this directory, and only the image's own user may open the default one.
  export PGBACKREST_SPOOL_PATH="$tmp/spool"
  export PGBACKREST_REPO1_TYPE=s3 PGBACKREST_REPO1_S3_ENDPOINT="${endpoint#https://}" PGBACKREST_REPO1_S3_BUCKET="$bucket"
  export PGBACKREST_REPO1_S3_REGION="$region" PGBACKREST_REPO1_S3_URI_STYLE="$uri_style" PGBACKREST_REPO1_STORAGE_CA_FILE="$ca_file"
  export PGBACKREST_REPO1_PATH="/$path/pgbackrest" PGBACKREST_REPO1_CIPHER_TYPE=aes-256-cbc PGBACKREST_REPO1_CIPHER_PASS
  PGBACKREST_REPO1_CIPHER_PASS=$(cat "$passphrase_file")
  if [ -n "$key_file" ]; then
    export PGBACKREST_REPO1_S3_KEY="$AWS_ACCESS_KEY_ID" PGBACKREST_REPO1_S3_KEY_SECRET="$AWS_SECRET_ACCESS_KEY"
  elif [ -n "${AWS_WEB_IDENTITY_TOKEN_FILE-}" ]; then
    export PGBACKREST_REPO1_S3_KEY_TYPE=web-id
    # The option is new in 2.59.
    if [ -n "${AWS_REGION-}" ] && pgbackrest help backup repo-s3-sts-host >/dev/null 2>&1; then
      export PGBACKREST_REPO1_S3_STS_HOST="sts.$AWS_REGION.amazonaws.com"
      [ "${AWS_REGION#cn-}" = "$AWS_REGION" ] || PGBACKREST_REPO1_S3_STS_HOST=$PGBACKREST_REPO1_S3_STS_HOST.cn
    fi
  else
    export PGBACKREST_REPO1_S3_KEY_TYPE=pod-id
  fi
  pgbackrest --stanza="$history" "$@"
}

# checked ARGUMENT...: pgBackRest, with its error as the last line.
checked() {
  backrest "$@" >"$tmp/pgbackrest.$$" 2>&1 || fail "pgBackRest: $(sed -n '/ERROR/,$p' "$tmp/pgbackrest.$$" | head -n 2)"
  rm "$tmp/pgbackrest.$$"
}

sql() { psql -XAtq -h @{socket} -v ON_ERROR_STOP=1 -c 'SET synchronous_commit = local' -c "$1" postgres; }
control() { LC_ALL=C pg_controldata "$1" | sed -n "s/^$2: *//p"; }
own_history() { cat "$data/backup-history" 2>/dev/null || control "$data" 'Database system identifier'; }
is_primary() { [ "$(sql 'SELECT pg_is_in_recovery()' 2>/dev/null)" = f ]; }

# ---- in the server

# PostgreSQL keeps each WAL file until this succeeds. Past the limit, files are dropped instead of filling the volume. pgBackRest's
# own limit would not tell the agent. It requires its name in archive_command.
command_pgbackrest_push() {
  local waiting
  waiting=$(find "$data/pg_wal/archive_status" -name '*.ready' | wc -l)
  if [ $((waiting * 16)) -gt @{most-waiting} ]; then
    touch "$volume/archive-gap"
    say "dropping ${1##*/}: $waiting WAL files wait for the backup store. A new backup follows when it is back"
    return
  fi
  use store
  history=$(own_history)
  create_stanza
  checked --pg1-path="$data" --compress-type=zst --archive-timeout=10 archive-push "$1"
}

create_stanza() {
  local marker
  marker=$tmp/stanza-$(echo "$endpoint $location $history" | sha256sum | cut -c1-16)
  [ ! -e "$marker" ] || return 0
  checked --pg1-path="$data" --pg1-socket-path=@{socket} stanza-create
  : >"$marker"
}

# ---- in the agent

agent_history() { ! is_primary || own_history; }

agent_backup() {
  exec 9>"$tmp/backup.lock"
  flock 9
  use store
  history=$(own_history)
  create_stanza
  checked --pg1-path="$data" --pg1-socket-path=@{socket} --type=full --start-fast --compress-type=zst --repo1-bundle --no-expire-auto \
    --repo1-retention-full=9999999 --archive-timeout=600 backup
  origin=$(cat "$data/backup-origin" 2>/dev/null) || origin=''
  echo "$(stored_refs | tail -n 1) $(sql 'SELECT sum(pg_database_size(oid)) FROM pg_database')${origin:+ $origin}"
}

is_archived() { [ "$(sql "SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready' AND name <= '$1.ready'")" = 0 ]; }

# The test recovers up to this restore point, which proves that the archive has no gap.
agent_mark() {
  local file
  file=$(sql "SELECT pg_walfile_name(pg_create_restore_point('$1'))")
  sql 'SELECT pg_switch_wal()' >/dev/null
  await 'the WAL to be archived' is_archived "$file"
}

# archive_end REF: prints how far the archive reaches from that backup, as TIME VERSION GAP. archive_end.py explains them.
archive_end() {
  local start
  start=$(backrest info --set="$1" | sed -n 's#.*wal start/stop: \([0-9A-F]*\) .*#\1#p')
  [ -n "$start" ] || fail "pgBackRest has no backup $1 in $location"
  backrest repo-ls --recurse --output=json "archive/$history" | tr '}' '\n' | python3 "$here/archive_end.py" "$start"
}

# A recovery to a time needs a commit after that time. Dropped files and a primary that died leave gaps, which only a backup closes.
tick() {
  local state end
  is_primary || return 0
  sql 'SELECT pg_current_xact_id()' >/dev/null
  exec 8>"$tmp/tick.lock"
  flock -n 8 || return 0
  state="$(own_history) $(sql 'SELECT substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)')"
  [ -e "$volume/archive-gap" ] || [ "$state" != "$(cat "$volume/archive-checked" 2>/dev/null)" ] || return 0
  use store
  history=${state% *}
  agent_mark statefulstack-check
  ref=$(backups_of "$history" | tail -n 1 | cut -d' ' -f3)
  # The first backup is the Job's.
  [ -n "$ref" ] || return 0
  rm -f "$volume/archive-gap" "$volume/archive-checked"
  end=$(archive_end "$ref")
  if [ "${end##* }" != - ]; then
    say "the WAL archive has a gap after ${end##* }: taking a backup"
    command_backup
  fi
  echo "$state" >"$volume/archive-checked"
}

# ---- in the Jobs

is_ready() {
  for primary in $members; do
    primary_history=$(ask "$primary" history) && [ -n "$primary_history" ] && return
  done
  echo 'no member is the primary'
  return 1
}

current_history() { echo "$primary_history"; }

take() {
  local answer
  answer=$(ask "$primary" backup)
  read -r ref size origin <<END
$answer
END
}

stored_refs() { backrest info | sed -n 's/^ *full backup: //p'; }
discard() { checked --repo1-retention-full=9999999 --set="$1" expire; }

# A backup that never expires keeps only the WAL that makes it consistent.
after_expiry() {
  local newest oldest
  oldest=$(backups_of "$history" | awk '$6 == "no" && !found++ { print $3 }')
  newest=$(stored_refs | awk -v oldest="$oldest" '$1 "" >= oldest ""' | wc -l)
  checked --repo1-retention-full=9999999 --repo1-retention-archive="$newest" expire
}

# ---- restore

# choose_base BACKUPS: sets $time, $ref and $last_test for a restore of $history to its end. Any backup without a later gap leads to
# the same data, so one that has failed its test is skipped if possible.
choose_base() {
  local base usable end
  base=$(echo "$1" | awk -v history="$history" '$2 "" == history ""' | tail -n 1)
  usable=$(echo "$1" | awk -v history="$history" '$2 "" == history "" && $5 !~ /^failed/' | tail -n 1)
  if [ "${usable:-$base}" != "$base" ] && end=$(archive_end "$(echo "$usable" | cut -d' ' -f3)") && [ "${end##* }" = - ]; then
    base=$usable
  fi
  read -r time _ ref _ last_test _ <<END
$base
END
}

# An archive that cannot be read gets no line, and so hides no other history.
list_archives() {
  local end
  for history in $(echo "$1" | cut -d' ' -f2 | sort -u); do
    choose_base "$1"
    if end=$(archive_end "$ref"); then echo "archive $history $time $end"; fi
  done
}

# PostgreSQL takes an exit code up to 125 for the end of the archive, and would start without the remaining commits. pgBackRest
# exits with 1 at the end, and with a higher code after an error.
command_fetch() {
  local status=0
  use "$1" || exit 255
  history=$2
  backrest --pg1-path="$PWD" archive-get "$3" "$4" || status=$?
  [ "$status" -le 1 ] || status=255
  exit "$status"
}

# Otherwise the restore test would mark a good backup as failed.
check_version() {
  local was is
  was=$(backrest info --set="$ref" | sed -n 's#.*wal archive min/max (\([0-9]*\)).*#\1#p') || was=''
  is=$(postgres --version | sed -E 's/^[^0-9]*([0-9]+).*/\1/')
  [ "${was:-$is}" = "$is" ] || fail "the backup of $time is of PostgreSQL $was, and the image has $is: set .image to a tag of $was"
}

server_errors() { grep -E 'FATAL|PANIC|ERROR' | grep -v 'the database system is' | tail -n 3 || true; }

# recover store|source TARGET OPTION...: leaves a server running on the recovered data. It has none of the source's settings, which
# name its archive and its certificates, and runs no background workers, which could reach other servers.
recover() {
  local store="$1" target="$2"
  shift 2
  mkdir "$target"
  chmod 700 "$target"
  checked --pg1-path="$target" --set="$ref" "$@" \
    --recovery-option="restore_command=$busybox sh $0 fetch $store $history %f %p" restore
  echo 'local all all trust' >"$staging/hba"
  sed -E '/^(restore_command|recovery_target|# Recovery settings)/d' "$target/postgresql.auto.conf" >"$staging/auto.conf"
  start_server postgres -D "$target" -c config_file="$here/recovery.conf" -c hba_file="$staging/hba" -c ident_file=/dev/null \
    -c listen_addresses= -c unix_socket_directories="$tmp" -c port=5432 -c ssl=off -c archive_mode=off -c hot_standby=off \
    -c shared_buffers=32MB -c huge_pages=off -c max_worker_processes=0 -c max_logical_replication_workers=0 -c autovacuum=off \
    -c synchronous_standby_names= -c logging_collector=off -c wal_level="$(control "$target" 'wal_level setting')" \
    -c max_replication_slots=1000 -c max_prepared_transactions="$(control "$target" 'max_prepared_xacts setting')" \
    -c max_locks_per_transaction="$(control "$target" 'max_locks_per_xact setting')" \
    -c track_commit_timestamp="$(control "$target" 'track_commit_timestamp setting')"
  await_server pg_isready -q -h "$tmp" -p 5432
  grep -E 'recovery stopping|last completed transaction' "$staging/server.log" >&2 || true
}

# Removes the source's passwords before any client can connect. The primary and the reconcile Job set those of this stack.
disable_logins() {
  PGOPTIONS="$PGOPTIONS -c default_transaction_read_only=off -c role=none -c search_path=pg_catalog" \
    psql -Xq -h "$tmp" -p 5432 -v ON_ERROR_STOP=1 postgres >"$tmp/log" 2>&1 <<'END' || fail "cannot disable the source's logins: $(cat "$tmp/log")"
SELECT format('ALTER ROLE %I PASSWORD NULL', rolname) FROM pg_roles WHERE rolname IN ('postgres', 'standby') \gexec
SELECT format('ALTER ROLE %I NOLOGIN PASSWORD NULL', rolname) FROM pg_roles
  WHERE rolcanlogin AND shobj_description(oid, 'pg_authid') = '@{mark}' \gexec
END
}

unpack() {
  local end="$wanted_time"
  if [ -z "$wanted_time" ]; then
    # PostgreSQL would take a gap for the end of the archive.
    end=$(archive_end "$ref")
    [ "${end##* }" = - ] ||
      fail "the WAL archive has a gap after ${end##* }, so its end cannot be reached: restore .at(time), as statefulstack backups prints it"
    recover source "$2"
  elif [ "$wanted_time" = "$time" ]; then
    recover source "$2" --type=immediate --target-action=promote
  else
    recover source "$2" --type=time --target="$(echo "$wanted_time" | sed 's/T/ /; s/Z/+00/')" --target-action=promote
  fi
  disable_logins
  kill -INT "$server"
  wait "$server"
  cp "$staging/auto.conf" "$2/postgresql.auto.conf"
  rm -f "$2/patroni.dynamic.json"
  echo "$(date -u +%Y%m%d%H%M%S)-$(cut -c1-8 /proc/sys/kernel/random/uuid)" >"$2/backup-history"
  echo "$history@${end%% *}" >"$2/backup-origin"
}

test_backup() {
  local point
  point=statefulstack-test-$(date +%s)
  ask "$primary" mark "$point" >/dev/null
  recover store "$staging/data" --type=name --target="$point" --target-action=promote
  pg_amcheck -h "$tmp" -p 5432 --all --install-missing --heapallindexed >"$tmp/log" 2>&1 ||
    fail "pg_amcheck has found damage: $(head -n 2 "$tmp/log")"
  kill -QUIT "$server"
  wait "$server" || true
}

has_data() { [ -n "$(ls -A "$data" 2>/dev/null)" ]; }
state_of() { python3 "$here/member_state.py" "@{scheme}://$1:8008/patroni" "${1%%.*}" @{members-ca}; }
