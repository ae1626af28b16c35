# shellcheck shell=dash disable=SC2034,SC2154
# The catalog is a restic repository. Each complete backup is a snapshot with the tag "backup", whose other tags describe it.
# Exit codes: restic/restic doc/075_scripting.rst.
format=1

is_amazon() { echo "$endpoint" | grep -E '\.amazonaws\.com(\.cn)?(:[0-9]+)?$' >/dev/null; }

# use store|source: selects where this stack backs up to, or what it restores from.
use() {
  "$1_settings"
  location=s3://$bucket/$path
  export RESTIC_REPOSITORY="s3:$endpoint/$bucket/$path/catalog" RESTIC_PASSWORD_FILE="$passphrase_file" RESTIC_CACERT="$ca_file"
  export AWS_DEFAULT_REGION="$region"
  if [ -n "$key_file" ]; then
    AWS_ACCESS_KEY_ID=$(cat "$key_file")
    AWS_SECRET_ACCESS_KEY=$(cat "$secret_key_file")
    export AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
  else
    unset AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
    # Without one, the clients would take the role of the Kubernetes node.
    check_identity
    # It selects the regional STS endpoint. Opt-in regions reject the tokens of the global one.
    ! is_amazon || export AWS_REGION="${AWS_REGION:-$region}"
  fi
}

# A cache could outgrow its volume, and the kubelet would then evict the server.
# restic starts a worker with its own buffers for each core of the Kubernetes node.
catalog() { GOGC=30 GOMAXPROCS=2 restic --no-cache --quiet "$@"; }

# A killed run leaves its lock, which "unlock" removes once it is 30 minutes old.
locked() {
  local status
  while :; do
    status=0
    catalog --retry-lock=30s "$@" 2>"$tmp/restic.$$" || status=$?
    [ "$status" = 11 ] || break
    say 'waiting for the lock of the catalog'
    catalog unlock
  done
  [ "$status" = 0 ] || fail "restic $1 failed in $location: $(tail -n 3 "$tmp/restic.$$")"
}

no_bucket() { fail "there is no bucket $bucket at $endpoint: create it, or correct the URL of Backup.toS3"; }

# restic reads the region from Amazon's host names, and then takes a missing bucket for a missing catalog. A request without a
# signature tells them apart: a private bucket denies it. restic's REST backend sends one, and verifies the certificate.
check_amazon_bucket() {
  local status=0 said url="$endpoint/$bucket"
  [ "$uri_style" = path ] || url=${endpoint%%//*}//$bucket.${endpoint#*//}
  said=$(RESTIC_REPOSITORY="rest:$url/$path/catalog/" timeout 45 restic --no-cache --no-lock cat config 2>&1 >/dev/null) || status=$?
  case $status:$said in
    10:*) no_bucket ;;
    *'HTTP response (4'*) ;;
    *) fail "cannot tell whether the bucket $bucket exists, because $url does not answer: $(echo "$said" | head -n 1)" ;;
  esac
}

# open_catalog [create|optional]
open_catalog() {
  local status=0 said
  has_catalog=yes
  # Without a region, restic asks for the bucket's, and so learns whether it exists: "init" would create a misspelt one.
  said=$(env -u AWS_DEFAULT_REGION timeout 45 restic --no-cache --no-lock cat config 2>&1 >/dev/null) || status=$?
  case $status:$said in
    0:*) ;;
    *'bucket does not exist'*) no_bucket ;;
    10:*)
      ! is_amazon || check_amazon_bucket
      case ${1-} in
        create) catalog init >/dev/null ;;
        optional) has_catalog='' ;;
        *) fail "there is no backup in $location: check the URL, the namespace and the name" ;;
      esac
      ;;
    12:*) fail "the passphrase in the Secret $secret does not decrypt $location: put in the one that these backups were taken with" ;;
    *x509:*) fail "the certificate of $endpoint is not trusted: name its CA with .ca(secret, key). $(echo "$said" | head -n 1)" ;;
    *'Access Denied'* | *[Aa]ccess\ [Kk]ey* | *signature*)
      fail "$endpoint denies access to $location: check the keys in the Secret $secret, and their permissions"
      ;;
    *) fail "cannot reach $location at $endpoint: $(echo "${said:-no answer in 45 seconds}" | head -n 1)" ;;
  esac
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
  ! grep -E 'Ignoring|could not load' "$tmp/snapshots.$$" >&2 || fail "a backup in $location cannot be read: run restic check"
  echo "$json" | { grep -o '"tags":\[[^]]*' || true; } | sed 's/^"tags":\[//; s/"//g'
}

# backups_of HISTORY: prints TIME HISTORY REF SIZE TEST KEPT SYSTEM FORMAT UNTIL VERSION ORIGIN, the oldest first. An empty history
# means all.
backups_of() {
  tags_of "backup${1:+,history=$1}" | awk -F, '{
      split("", tag); tag["test"] = "none"; tag["kept"] = "no"; tag["until"] = "-"; tag["version"] = "-"; tag["origin"] = "-"
      for (i = 1; i <= NF; i++) { at = index($i, "="); tag[substr($i, 1, at - 1)] = substr($i, at + 1) }
      if (!seen[tag["history"], tag["ref"]]++)
        print tag["time"], tag["history"], tag["ref"], tag["size"], tag["test"], tag["kept"], tag["system"], tag["format"],
          tag["until"], tag["version"], tag["origin"]
    }' | sort
}

# mark REF KEY=VALUE: replaces a tag of a backup.
mark() {
  local filter="backup,history=$history,ref=$1" others
  others=$(tags_of "$filter" | sed -n 1p | tr ',' '\n' | grep -v "^${2%%=*}=" | tr '\n' ',')
  locked tag --tag "$filter" --set "$others$2" >/dev/null
}

# A backup from before a risky change does not expire until then.
end_of_hold() { date -u -d "@$(($(date +%s) + 14 * 24 * 3600))" +%Y-%m-%dT%H:%M:%SZ; }

# Holds the last backup of another version of the servers, or of an unknown one: Argo CD and Flux take none before an upgrade.
hold_older_version() {
  local last
  last=$(backups_of "$history" | awk -v version="$version" '{ ref = $3; differs = $10 "" != version "" } END { if (differs) print ref }')
  [ -z "$last" ] || mark "$last" "until=$(end_of_hold)"
}

# choose TIME HISTORY: sets $time, $history, $ref and $last_test to the newest backup up to that time. Both may be empty.
choose() {
  local all chosen rivals its_system its_format limit="${1:-9999}"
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

# Runs after $ref has passed its test, and deletes only older backups. The last backup before the data halved stays for good, so
# that a cluster which lost its data cannot push out the backups that have it.
expire() {
  local all action old remaining
  all=$(backups_of "$history")
  echo "$all" | awk -v keep="$keep" -v tested="$time" -v now="$(now)" '
    { time[NR] = $1; ref[NR] = $3; size[NR] = $4; kept[NR] = $6; held[NR] = $9 != "-" && $9 > now }
    END {
      for (i = 1; i <= NR - keep; i++) {
        if (time[i] >= tested || kept[i] != "no") continue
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
  # This also removes what unfinished backups have left.
  remaining=$(backups_of "$history" | cut -d' ' -f3)
  echo "$remaining" | grep -xF "$ref" >/dev/null || fail 'the tested backup is not in the catalog, so no data is deleted'
  all=$(stored_refs)
  for old in $(echo "$all" | awk -v tested="$ref" '$1 "" < tested ""' | grep -vxF "$remaining" || true); do
    discard "$old"
  done
  after_expiry
  locked prune >/dev/null
}
