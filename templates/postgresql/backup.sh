# shellcheck shell=dash disable=SC2034,SC2154
# pgBackRest stores the backups and the WAL. Each history is a stanza: the system identifier, or the name that a restore has
# written into the data directory. So a restored copy never archives into the stanza of its source.
volume=@{volume} data=@{volume}/data spool=$tmp/spool
processes=${PGBACKREST_PROCESS_MAX:-$processes}
# pgBackRest's session is idle while it copies the files.
PGOPTIONS=$(@{no-timeouts})
export PGUSER=postgres PGOPTIONS

configure_backrest() {
  # The default image sets the first two for its own use.
  export PGBACKREST_STANZA="$history" PGBACKREST_CONFIG=/dev/null
  export PGBACKREST_LOG_LEVEL_FILE=off PGBACKREST_LOCK_PATH="$tmp/pgbackrest" PGBACKREST_IO_TIMEOUT=30
  # A restore clears this directory, and only the image's own user may open the default one.
  export PGBACKREST_SPOOL_PATH="$spool"
  export PGBACKREST_REPO1_TYPE="$kind" PGBACKREST_REPO1_STORAGE_CA_FILE="$ca_file"
  export PGBACKREST_REPO1_PATH="/$path/pgbackrest" PGBACKREST_REPO1_CIPHER_TYPE=aes-256-cbc PGBACKREST_REPO1_CIPHER_PASS
  PGBACKREST_REPO1_CIPHER_PASS=$(cat "$passphrase_file")
  connect_pgbackrest
}

# The main process grows with the number of files. Its workers do not.
backrest() {
  configure_backrest
  bounded $((processes * @{worker-memory})) pgbackrest "$@"
}

# fail_with LOG: makes pgBackRest's error the last line.
fail_with() {
  check_memory "$1"
  fail "pgBackRest: $(sed -n '/ERROR/,$p' "$1" | head -n 2)"
}

checked() {
  backrest "$@" >"$tmp/pgbackrest.$$" 2>&1 || fail_with "$tmp/pgbackrest.$$"
  rm "$tmp/pgbackrest.$$"
}

# despite_checksums COMMAND: prints the option that it needs from 2.60 on. Source: pgBackRest's release notes.
# Even the help fails without the configuration file that the image names.
despite_checksums() { ! PGBACKREST_CONFIG=/dev/null pgbackrest help "$1" checksum-page-error >/dev/null 2>&1 || echo --no-checksum-page-error; }

# damaged_files REF: prints the files in which that backup has found invalid page checksums.
damaged_files() { backrest info --set="$1" | sed -n 's/^ *error list: //p' | cut -c1-200; }

sql() { psql -XAtq -h @{socket} -v ON_ERROR_STOP=1 -c 'SET synchronous_commit = local' -c "$1" postgres; }
control() { LC_ALL=C pg_controldata "$1" | sed -n "s/^$2: *//p"; }
own_history() { cat "$data/backup-history" 2>/dev/null || control "$data" 'Database system identifier'; }
is_primary() { [ "$(sql 'SELECT pg_is_in_recovery()' 2>/dev/null)" = f ]; }

create_stanza() {
  local marker
  marker=$tmp/stanza-$(echo "$endpoint $location $history" | sha256sum | cut -c1-16)
  [ ! -e "$marker" ] || return 0
  checked --pg1-path="$data" --pg1-socket-path=@{socket} stanza-create
  : >"$marker"
}

. "$here/archive.sh"

# ---- in the agent

agent_history() { ! is_primary || own_history; }

# A differential backup has the changes since the last full one. After a failed restore test, that one may be damaged.
backup_type() {
  local base failed
  base=$(stored_refs | sed -n '/F$/p' | tail -n 1)
  failed=$(backups_of "$history" | awk -v base="$base" '$5 ~ /^failed/ && index($3, base) == 1')
  # A label begins with its time. The margin of half a day keeps daily backups from drifting to an eighth day.
  if [ -z "$failed" ] && is_at_most "$(date -d "@$(($(date +%s) - 156 * 3600))" +%Y%m%d-%H%M%S)" "$base"; then echo diff; else echo full; fi
}

# Prints the ref, the size, and more tags.
agent_backup() {
  local type=full damaged tags=''
  exec 9>"$tmp/backup.lock"
  flock 9
  use store
  history=$(own_history)
  create_stanza
  [ -z "$is_differential" ] || type=$(backup_type)
  checked --pg1-path="$data" --pg1-socket-path=@{socket} --type="$type" --start-fast --compress-type=zst --repo1-bundle \
    ${is_differential:+--repo1-block} --process-max="$processes" --no-expire-auto --repo1-retention-full=9999999 \
    --archive-timeout=3600 backup
  ref=$(stored_refs | tail -n 1)
  damaged=$(damaged_files "$ref")
  [ -z "$damaged" ] || tags=,damage=checksums,test=failed@$(now)
  [ ! -e "$data/backup-origin" ] || tags=$tags,origin=$(cat "$data/backup-origin")
  echo "$ref $(sql 'SELECT sum(pg_database_size(oid)) FROM pg_database') $tags"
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
  read -r ref size more_tags <<END
$answer
END
  case $more_tags in *damage=*) say "warning: the backup has found page checksum errors in ${primary%%.*}" ;; esac
}

stored_refs() { backrest info | sed -nE 's/^ *(full|diff) backup: //p'; }

# A later backup has passed its test, so errors in an older one need not stop the expiry.
# shellcheck disable=SC2046
expire_with() { checked $(despite_checksums expire) --repo1-retention-full=9999999 "$@" expire; }
discard() { for unused_ref; do expire_with --set="$unused_ref"; done; }

# A backup that never expires keeps only the WAL that makes it consistent.
after_expiry() {
  local newest oldest
  oldest=$(backups_of "$history" | awk '$6 == "no" && !found++ { print $3 }')
  newest=$(stored_refs | awk -v oldest="$oldest" '$1 "" >= oldest ""' | wc -l)
  # This type counts the full backups too.
  expire_with --repo1-retention-archive-type=diff --repo1-retention-archive="$newest"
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
list_details() {
  local end
  for history in $(echo "$1" | cut -d' ' -f2 | sort -u); do
    choose_base "$1"
    if end=$(archive_end "$ref"); then echo "archive $history $time $end"; fi
    list_gaps "$1" || true
  done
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
  local store="$1" target="$2" damaged ignore='' memory
  shift 2
  damaged=$(damaged_files "$ref")
  if [ -n "$damaged" ]; then
    [ "$store" = source ] ||
      fail "the backup has page checksum errors in $damaged. The member that it was taken from is damaged: rebuild that with statefulstack replace"
    [ -n "${ignores_checksums-}" ] ||
      fail "the backup of $time has page checksum errors in $damaged: restore an earlier one, or add .ignoreChecksumErrors() to the source"
    say "warning: restoring despite page checksum errors in $damaged"
    ignore=yes
  fi
  memory=$(memory_limit)
  mkdir "$target"
  chmod 700 "$target"
  checked --pg1-path="$target" --set="$ref" --process-max="$processes" ${ignore:+$(despite_checksums restore)} "$@" \
    --recovery-option="restore_command=$busybox sh $0 fetch $store $history %f %p" restore
  echo 'local all all trust' >"$staging/hba"
  sed -E '/^(restore_command|recovery_target|# Recovery settings)/d' "$target/postgresql.auto.conf" >"$staging/auto.conf"
  start_server postgres -D "$target" -c config_file="$here/recovery.conf" -c hba_file="$staging/hba" -c ident_file=/dev/null \
    -c listen_addresses= -c unix_socket_directories="$tmp" -c port=5432 -c ssl=off -c archive_mode=off -c hot_standby=off \
    -c shared_buffers="$((${memory:-256} / 8))MB" ${ignore:+-c ignore_checksum_failure=on} \
    -c huge_pages=off -c max_worker_processes=0 -c max_logical_replication_workers=0 -c autovacuum=off \
    -c synchronous_standby_names= -c logging_collector=off -c wal_level="$(control "$target" 'wal_level setting')" \
    -c max_replication_slots=1000 -c max_prepared_transactions="$(control "$target" 'max_prepared_xacts setting')" \
    -c max_locks_per_transaction="$(control "$target" 'max_locks_per_xact setting')" \
    -c track_commit_timestamp="$(control "$target" 'track_commit_timestamp setting')"
  await_server pg_isready -q -h "$tmp" -p 5432
  pkill -KILL -f archive-get: || true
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
  pg_amcheck -h "$tmp" -p 5432 --jobs="$processes" --all --install-missing --heapallindexed >"$tmp/log" 2>&1 ||
    fail "pg_amcheck has found damage: $(head -n 2 "$tmp/log")"
  kill -QUIT "$server"
  wait "$server" || true
}

has_data() { [ -n "$(ls -A "$data" 2>/dev/null)" ]; }
state_of() { python3 "$here/member_state.py" "@{scheme}://$1:8008/patroni" "${1%%.*}" @{members-ca}; }
