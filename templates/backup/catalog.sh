# shellcheck shell=dash disable=SC2034,SC2154
# The catalog is a restic repository. Each complete backup is a snapshot with the tag "backup", whose other tags describe it.
# Exit codes: restic/restic doc/075_scripting.rst.
format=1

# use store|source: selects where this stack backs up to, or what it restores from. The file of each kind of store defines:
#   connect_restic      sets $repositories, the URL that has restic's repositories, and exports the credentials
#   connect_pgbackrest  exports pgBackRest's options for this kind
#   check_bucket        fails if "init" could create a missing bucket
#   $no_bucket_error and $denied_error, which match restic's messages, $no_bucket_fix, and optionally $identity_hint
use() {
  "$1_settings"
  used=$1 location=$root$bucket/$path identity_hint=''
  . "$here/$kind.sh"
  [ -n "$key_file" ] || check_identity
  connect_restic
  export RESTIC_REPOSITORY="$repositories/catalog" RESTIC_PASSWORD_FILE="$passphrase_file" RESTIC_CACERT="$ca_file"
}

# A cache could outgrow its volume, and the kubelet would then evict the server.
# restic starts a worker with its own buffers for each core of the Kubernetes node.
catalog() { bounded 0 env GOGC=30 GOMAXPROCS=2 restic --no-cache --quiet "$@"; }

# A killed run leaves its lock, which "unlock" removes once it is 30 minutes old.
locked() {
  local status
  while :; do
    status=0
    catalog --retry-lock=30s "$@" 2>"$tmp/restic.$$" || status=$?
    [ "$status" = 11 ] || break
    say 'waiting for the lock of the catalog'
    catalog unlock 2>"$tmp/restic.$$" || fail "cannot unlock $location: $(tail -n 1 "$tmp/restic.$$")"
  done
  [ "$status" = 0 ] || check_memory "$tmp/restic.$$"
  [ "$status" = 0 ] || fail "restic $1 failed in $location: $(tail -n 3 "$tmp/restic.$$")"
}

# explain MESSAGE: fails with the cause of restic's error.
explain() {
  if echo "$1" | grep -E "$no_bucket_error" >/dev/null; then
    misconfigured "$no_bucket_fix"
  elif echo "$1" | grep -F x509: >/dev/null; then
    misconfigured "the certificate of $endpoint is not trusted: name its CA with .ca(secret, key). $(echo "$1" | head -n 1)"
  elif echo "$1" | grep -E "$denied_error" >/dev/null; then
    [ -n "$key_file" ] || misconfigured "$endpoint denies access to $location: check the permissions of the workload identity$identity_hint"
    misconfigured "$endpoint denies access to $location: check the keys in the Secret $secret, and their permissions"
  fi
  fail "cannot reach $location at $endpoint: $(echo "${1:-no answer in 45 seconds}" | head -n 1)"
}

# open_catalog [create|optional]
open_catalog() {
  local status=0 said
  has_catalog=yes
  # Without a region, restic asks S3 for the bucket's, and so learns whether it exists: "init" would create a misspelt one.
  said=$(env -u AWS_DEFAULT_REGION GOMAXPROCS=2 timeout 45 restic --no-cache --no-lock cat config 2>&1 >/dev/null) || status=$?
  case $status in
    0) ;;
    10)
      ! echo "$said" | grep -E "$no_bucket_error" >/dev/null || explain "$said"
      check_bucket
      case ${1-} in
        create) said=$(catalog init 2>&1) || explain "$said" ;;
        optional) has_catalog='' ;;
        *) fail "there is no backup in $location: check the URL, the namespace and the name" ;;
      esac
      ;;
    12) misconfigured "the passphrase in the Secret $secret does not decrypt $location: put in the one that these backups were taken with" ;;
    *) explain "$said" ;;
  esac
}

# Opens the stack's catalog for a backup. "restic init" takes no lock, and two at once can leave a repository that never opens. So
# only the first backup's Job creates the catalog, and the other Jobs wait for it. Each change of the store has its own such Job,
# but all of them read this ConfigMap.
create_or_await_catalog() {
  if [ -n "${CREATES_CATALOG-}" ]; then
    [ "$CREATES_CATALOG" = "$store_digest" ] || fail 'this Job is for other settings of the store: apply all manifests'
    open_catalog create
    return
  fi
  local end=$(($(date +%s) + 600)) is_waiting=''
  while open_catalog optional; [ -z "$has_catalog" ]; do
    [ "$(date +%s)" -lt "$end" ] ||
      fail "$location has no catalog, which only the stack's first-backup Job creates: delete that Job, and apply the manifests again"
    [ -n "$is_waiting" ] || say 'waiting for the first-backup Job to create the catalog'
    is_waiting=yes
    sleep 5
  done
}

# upload DIRECTORY HOST TAGS. restic compares with the last snapshot of the same host.
upload() { (cd "$1" && locked backup --host "$2" --group-by host --ignore-ctime --tag "$3" .); }

# download TAGS DIRECTORY [FILE]. restic verifies the checksum of all that it reads.
download() {
  catalog --no-lock restore latest --tag "$1" --target "$2" --exclude-xattr '*' ${3:+--include "/$3"} >/dev/null 2>"$tmp/restic.$$" ||
    fail "cannot read the backup from $location: $(head -n 2 "$tmp/restic.$$")"
}

forget() { locked forget --tag "$1" --unsafe-allow-remove-all >/dev/null; }

# tags_of TAGS: a line for each snapshot that has them, with all its tags.
tags_of() {
  local json
  json=$(catalog --no-lock snapshots --json --tag "$1" 2>"$tmp/snapshots.$$") || fail "cannot list $location: $(tail -n 1 "$tmp/snapshots.$$")"
  # restic only warns about a snapshot that it cannot read, and its data would then look unused.
  ! grep -E 'Ignoring|could not load' "$tmp/snapshots.$$" >"$tmp/unread.$$" ||
    fail "a backup in $location cannot be read, so run restic check: $(head -n 1 "$tmp/unread.$$")"
  echo "$json" | { grep -o '"tags":\[[^]]*' || true; } | sed 's/^"tags":\[//; s/"//g'
}

# backups_of HISTORY: prints TIME HISTORY REF SIZE TEST KEPT SYSTEM FORMAT UNTIL VERSION ORIGIN DAMAGE SAMPLE, the oldest first. An
# empty history means all.
backups_of() {
  tags_of "backup${1:+,history=$1}" | awk -F, '{
      split("", tag); tag["test"] = "none"; tag["kept"] = "no"; tag["until"] = "-"; tag["version"] = "-"; tag["origin"] = "-"
      tag["damage"] = "-"; tag["sample"] = "-"
      for (i = 1; i <= NF; i++) { at = index($i, "="); tag[substr($i, 1, at - 1)] = substr($i, at + 1) }
      if (!seen[tag["history"], tag["ref"]]++)
        print tag["time"], tag["history"], tag["ref"], tag["size"], tag["test"], tag["kept"], tag["system"], tag["format"],
          tag["until"], tag["version"], tag["origin"], tag["damage"], tag["sample"]
    }' | sort
}

# mark REF KEY=VALUE: replaces a tag of a backup.
mark() {
  local filter="backup,history=$history,ref=$1" others
  others=$(tags_of "$filter" | sed -n 1p | tr ',' '\n' | grep -v "^${2%%=*}=" | tr '\n' ',')
  locked tag --tag "$filter" --set "$others$2" >/dev/null
}

# choose TIME HISTORY: sets $time, $history, $ref, $last_test and $its_format to the newest backup up to that time. Both may be empty.
choose() {
  local all chosen rivals its_system limit="${1:-9999}"
  # A later backup would change the choice, and members could restore different ones.
  [ -z "$1" ] || [ "$(printf '%s\n' "$1" "$(now)" | sort | sed -n 1p)" = "$1" ] || fail "$1 is in the future; the time is in UTC"
  all=$(backups_of "$2")
  [ -n "$all" ] || fail "there is no backup${2:+ of the history $2} in $location: run statefulstack backups"
  chosen=$(echo "$all" | awk -v limit="$limit" '$1 "" <= limit ""' | tail -n 1)
  [ -n "$chosen" ] || fail "$location has no backup from before $1; the oldest is of ${all%% *}"
  read -r time history ref _ last_test _ its_system its_format _ <<END
$chosen
END
  [ "$its_system" = "$system" ] || fail "$location has backups of $its_system, and this is $system"
  [ "$its_format" -le "$format" ] || fail "the backup of $time has the format $its_format: upgrade statefulstack"
  # Two clusters wrote here in the same period.
  rivals=$(echo "$all" | awk -v limit="$limit" -v own="$history" '
    { if (!($2 in first)) first[$2] = $1; last[$2] = $1 }
    END { for (name in first) if (name "" != own "" && first[name] "" <= limit "" && last[name] > first[own]) printf " %s", name }')
  [ -z "$rivals" ] || fail "several clusters have backups of that time in $location: add .history(name) with one of $history$rivals"
}
