# shellcheck shell=dash disable=SC2034,SC2154
# A Job logs how much it has copied. The commands show the last such line, and wait for as long as it changes.

sum() { awk '{ total += $1 } END { printf "%.0f\n", total }'; }

# Prints the bytes that the running restic and pgBackRest processes of this container have read.
read_by_tools() {
  local pid
  for pid in $(pidof restic pgbackrest); do sed -n 's/^rchar: //p' "/proc/$pid/io" 2>/dev/null || true; done | sum
}

# note_progress NAME BYTES: for what a member copies.
note_progress() { echo "$2" >"$tmp/copied.new.$1" && mv "$tmp/copied.new.$1" "$tmp/copied-$1"; }

report_progress() {
  local copied dumped line said=''
  set +e
  while sleep 5 && kill -0 $$ 2>/dev/null; do
    copied=$(($({ read_by_tools && cat "$tmp"/copied-* 2>/dev/null; } | sum) >> 20))
    dumped=$(($(du -sk "${dump:-$tmp}"/backup-* 2>/dev/null | sum) >> 10))
    if [ "$copied" -gt 0 ]; then line="$copied MiB copied"; elif [ "$dumped" -gt 0 ]; then line="$dumped MiB dumped"; else continue; fi
    [ "$line" = "$said" ] || say "progress: $line"
    said=$line
  done
}
