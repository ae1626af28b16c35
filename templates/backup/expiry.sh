# shellcheck shell=dash disable=SC2034,SC2154
# Which backups stay, and the deletion of the others.

days_from_now() { date -u -d "@$(($(date +%s) + $1 * 24 * 3600))" +%Y-%m-%dT%H:%M:%SZ; }

# A backup from before a risky change does not expire until then.
end_of_hold() { days_from_now 14; }

# Holds the last backup of another version of the servers, or of an unknown one: Argo CD and Flux take none before an upgrade.
hold_older_version() {
  local last
  last=$(backups_of "$history" | awk -v version="$version" '{ ref = $3; differs = $10 "" != version "" } END { if (differs) print ref }')
  [ -z "$last" ] || mark "$last" "until=$(end_of_hold)"
}

# Runs after $ref has passed its test, and deletes only older backups. The last backup before the data halved stays for good, so
# that a cluster which lost its data cannot push out the backups that have it. A time within $keep_days needs the backup before it.
expire() {
  local all action old verified
  all=$(backups_of "$history")
  verified=$(verified_refs "$all" | xargs)
  echo "$all" | awk -v keep="$keep" -v since="$(days_from_now "-$keep_days")" -v tested="$time" -v now="$(now)" -v verified=" $verified " '
    { time[NR] = $1; ref[NR] = $3; size[NR] = $4; kept[NR] = $6; held[NR] = ($9 != "-" && $9 > now) || index(verified, " " $3 " ") }
    END {
      for (i = 1; i <= NR - keep; i++) {
        if (time[i] >= tested || kept[i] != "no" || time[i + 1] > since) continue
        if (size[i + 1] * 2 < size[i] + 0) print "keep", ref[i], time[i]
        else if (!held[i]) print "expire", ref[i], time[i]
      }
    }' >"$tmp/expiry"
  while read -r action old at; do
    if [ "$action" = keep ]; then
      say "the data has halved after the backup of $at, which therefore never expires"
      mark "$old" kept=yes
    else
      say "the backup of $at expires"
      forget "backup,history=$history,ref=$old"
    fi </dev/null
  done <"$tmp/expiry"
  delete_unused
}

# This also removes what unfinished backups have left. The ref BASE_NAME is a differential backup, which needs the data of BASE.
delete_unused() {
  local needed unused
  needed=$(backups_of "$history" | cut -d' ' -f3 | sed 'p; s/_.*//')
  echo "$needed" | grep -xF "$ref" >/dev/null || fail 'the tested backup is not in the catalog, so no data is deleted'
  unused=$(stored_refs)
  unused=$(echo "$unused" | awk -v tested="$ref" '$1 "" < tested ""' | { grep -vxF "$needed" || true; } | sort -r)
  # shellcheck disable=SC2086
  [ -z "$unused" ] || discard $unused
  after_expiry
  locked prune >/dev/null
}
