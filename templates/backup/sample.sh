# shellcheck shell=dash disable=SC2034,SC2154
# The restore test of a backup with parts, which may be too large for one run. The system defines test_part NAME, and $part_plural.
# A snapshot with the tag "verified" has the line PART REF for each part: the last backup in which it has passed, or a dash.

last_verified() {
  local found
  found=$(tags_of "verified,history=$1")
  [ -z "$found" ] || catalog --no-lock dump --tag "verified,history=$1" latest /verified 2>"$tmp/restic.$$" ||
    fail "cannot read from $location what has been tested: $(tail -n 1 "$tmp/restic.$$")"
}

# test_sample FILE: tests the parts that it lists, the longest untested first. It starts none after $test_seconds, except the first.
test_sample() {
  local end=$(($(date +%s) + test_seconds)) part count=0
  last_verified "$history" >"$tmp/former"
  awk -v former="$tmp/former" 'FILENAME == former { ref[$1] = $2; next } $1 != "" { print ($1 in ref ? ref[$1] : "-"), $1 }' \
    "$tmp/former" "$1" | sort >"$tmp/order"
  while read -r _ part; do
    [ "$count" = 0 ] || [ "$(date +%s)" -lt "$end" ] || break
    test_part "$part" </dev/null
    count=$((count + 1))
    say "progress: $count of $(wc -l <"$tmp/order") $part_plural tested"
  done <"$tmp/order"
  mkdir -p "$tmp/sample"
  awk -v count="$count" -v ref="$ref" '{ print $2, (NR <= count ? ref : $1) }' "$tmp/order" >"$tmp/sample/verified"
  upload "$tmp/sample" verified "verified,history=$history"
  locked forget --tag "verified,history=$history" --group-by '' --keep-last 1 >/dev/null
  mark "$ref" "sample=$(awk -v ref="$ref" '$2 == ref { passed++ } END { print passed + 0 "/" NR }' "$tmp/sample/verified")"
}

# A part that has been in no sample may have passed in a test of a whole backup, which has no such tag.
verified_refs() {
  cut -d' ' -f2 "$tmp/sample/verified" | sort -u
  ! grep -q ' -$' "$tmp/sample/verified" || echo "$1" | awk '$5 ~ /^passed/ && $13 == "-" { ref = $3 } END { print ref }'
}

# Prints "verified HISTORY REF COUNT PLURAL EXAMPLES" for the parts that have last passed in each backup.
list_details() {
  for history in $(echo "$1" | cut -d' ' -f2 | sort -u); do
    last_verified "$history" | awk -v history="$history" -v plural="$part_plural" '
      ++count[$2] <= 3 { names[$2] = names[$2] (count[$2] > 1 ? "," : "") $1 }
      END { for (ref in count) print "verified", history, ref, count[ref], plural, names[ref] }' | sort
  done
}
