# shellcheck shell=dash disable=SC2034,SC2154
# The WAL archive: how files get there and back, and its gaps. pgBackRest's workers copy several files ahead of PostgreSQL's calls.

# This file exists from a gap until a backup has closed it. It has the newest WAL file to drop. PostgreSQL ignores it in this
# directory, which status and the exporter can list.
gap=$data/pg_wal/archive_status/gap.open

is_at_most() { awk -v one="$1" -v other="$2" 'BEGIN { exit one "" > other "" }'; }

# ---- in the server

# Succeeds if less than 15% of the volume is free, within bounds, and the WAL that waits takes more than that. The reserve is above
# max_wal_size, because only a checkpoint frees a dropped file.
is_short_of_space() {
  stat -f -c '%a %b %S' "$volume" | awk -v files="$1" '{
      free = $1 * $3 / 1048576; reserve = $2 * $3 / 1048576 * 0.15
      exit !(free < (reserve < 128 ? 128 : reserve > 32768 ? 32768 : reserve) && files > 4 && files * 16 > free)
    }'
}

# is_dropped FILE. No WAL between a gap and the next backup can be replayed, so all that waits goes at once. pgBackRest's own limit
# would ignore the free space, and not tell the agent.
is_dropped() {
  local last
  if [ -e "$gap" ] && is_at_most "$1" "$(cat "$gap")"; then return; fi
  set -- "${gap%/*}"/*.ready
  is_short_of_space $# || return
  for last; do :; done
  basename "$last" .ready >"$gap"
  # Its workers would still upload those files.
  pkill -f archive-push: || true
  say "dropping $# WAL files that wait for the backup store, because the volume is nearly full. A new backup will close the gap"
}

# PostgreSQL keeps each WAL file until this succeeds. pgBackRest requires its name in archive_command.
# Source: pgbackrest/pgbackrest src/command/archive/push/push.c.
command_pgbackrest_push() {
  local status
  history=$(own_history)
  # Most files of a backlog are already uploaded, and starting pgBackRest for each would take a part of their time.
  [ ! -e "$spool/archive/$history/out/${1##*/}.ok" ] || return 0
  # The code 82 is a timeout. The workers continue meanwhile, and the volume fills.
  for _ in $(seq 60); do
    if is_dropped "${1##*/}"; then return; fi
    use store
    create_stanza
    status=0
    backrest --pg1-path="$data" --compress-type=zst --archive-async --process-max="$archivers" --archive-timeout=5 \
      archive-push "$1" >"$tmp/push.log" 2>&1 || status=$?
    [ "$status" = 82 ] || break
  done
  [ "$status" = 0 ] || fail_with "$tmp/push.log"
}

# ---- in a restore

# PostgreSQL takes an exit code up to 125 for the end of the archive, and would start without the remaining commits. pgBackRest
# exits with 1 at the end, and with a higher code after an error.
command_fetch() {
  local status=0
  # On the volume, a fetched file is renamed instead of copied.
  history=$2 spool=$volume/restoring/spool
  trap 'exit 255' EXIT
  use "$1"
  configure_backrest
  trap - EXIT
  pgbackrest --pg1-path="$PWD" --archive-async --process-max="$archivers" --archive-get-queue-max="$((archivers * 64))MiB" \
    --archive-timeout=900 archive-get "$3" "$4" || status=$?
  [ "$status" -le 1 ] || status=255
  exit "$status"
}

# ---- in the Jobs

# replay START...: prints how far the archive reaches from each of these WAL files, as TIME VERSION GAP. archive_end.py explains them.
replay() {
  configure_backrest
  backrest repo-ls --recurse --output=json "archive/$history" | tr '}' '\n' | python3 "$here/archive_end.py" "$@"
}

# archive_end REF: the same from a backup.
archive_end() {
  local start
  start=$(backrest info --set="$1" | sed -n 's#.*wal start/stop: \([0-9A-F]*\) .*#\1#p')
  [ -n "$start" ] || fail "pgBackRest has no backup $1 in $location"
  replay "$start"
}

# list_gaps BACKUPS: prints "gap HISTORY FROM UNTIL" for the times between two backups of $history that cannot be restored.
list_gaps() {
  local starts ends
  starts=$({ backrest info && echo "$1"; } | awk -v history="$history" '
    / backup: / { label = $3 }
    /wal start\/stop: [0-9A-F]/ { start[label] = $3 }
    $2 "" == history "" && $3 in start { print $1, start[$3] }')
  [ -n "$starts" ] || return 0
  # shellcheck disable=SC2046
  ends=$(replay $(echo "$starts" | cut -d' ' -f2)) || return
  # The first eight digits of a WAL file's name are its timeline.
  printf '%s\n' "$starts" "$ends" | awk -v history="$history" '
    NF == 2 { time[++count] = $1; start[count] = $2; next }
    ++i < count && $3 != "-" && substr($3, 9) "" < substr(start[i + 1], 9) "" {
      from = $1 > time[i] ? $1 : time[i]
      if (from < time[i + 1]) print "gap", history, from, time[i + 1]
    }'
}

# ---- in the agent

is_archived() { [ "$(sql "SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready' AND name <= '$1.ready'")" = 0 ]; }

# The test recovers up to this restore point, which proves that the archive has no gap.
agent_mark() {
  local file
  file=$(sql "SELECT pg_walfile_name(pg_create_restore_point('$1'))")
  sql 'SELECT pg_switch_wal()' >/dev/null
  await 'the WAL to be archived' is_archived "$file"
}

# A recovery to a time needs a commit after that time. Dropped files and a primary that died leave gaps, which only a backup closes.
tick() {
  local state
  [ ! -d "${gap%/*}" ] || find "${gap%/*}" -name 'gap-*.closed' -mtime +6 -delete
  if ! is_primary; then
    # Whoever is promoted checks the archive.
    [ ! -e "$gap" ] || [ "$(sql 'SELECT pg_is_in_recovery()' 2>/dev/null)" != t ] || rm -f "$volume/archive-checked" "$gap"
    return
  fi
  sql 'SELECT pg_current_xact_id()' >/dev/null
  # A backup that began before the last drop would wait an hour for its WAL, and hold up the one that closes the gap.
  # shellcheck disable=SC3013
  [ ! "$gap" -nt "$tmp/backup.lock" ] || pkill -f '^pgbackrest .* backup$' || true
  exec 8>"$tmp/tick.lock"
  flock -n 8 || return 0
  state="$(own_history) $(sql 'SELECT substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)')"
  if [ -e "$gap" ] || [ "$state" != "$(cat "$volume/archive-checked" 2>/dev/null)" ]; then close_gap "$state"; fi
}

close_gap() {
  local dropped end
  dropped=$(cat "$gap" 2>/dev/null) || dropped=''
  use store
  history=${1% *}
  agent_mark statefulstack-check
  # After a switchover, the new primary takes the backup. One that runs already may close the gap too.
  is_primary && flock -n "$tmp/backup.lock" true || return 0
  ref=$(backups_of "$history" | tail -n 1 | cut -d' ' -f3)
  # The first backup is the Job's.
  [ -n "$ref" ] || return 0
  end=$(archive_end "$ref")
  if [ "${end##* }" != - ]; then
    : >>"$gap"
    say "the WAL archive has a gap after ${end##* }: taking a backup"
    command_backup
  fi
  if [ -e "$gap" ]; then
    # More has been dropped meanwhile.
    [ "$(cat "$gap")" = "$dropped" ] || return 0
    mv "$gap" "${gap%.open}-$(date +%s).closed"
  fi
  echo "$1" >"$volume/archive-checked"
}
