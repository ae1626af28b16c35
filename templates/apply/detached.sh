# shellcheck shell=sh
# start|poll|forget ID [PROGRAM...]: runs a program that outlives the connection. The last line is its state.
mode=$1 files=/tmp/statefulstack-$2
[ -w /tmp ] || files=/dev/shm/statefulstack-$2
shift 2
report() {
  tail -n 200 "$files.log" 2>/dev/null
  printf '\ndetached: %s\n' "$1"
  exit 0
}
{ command -v flock && command -v setsid && touch "$files.lock"; } >/dev/null 2>&1 || report unsupported
# The program inherits the lock, so it never runs twice at once.
exec 9>>"$files.lock"
flock -n 9 || report running
code='' expiry=0
[ ! -s "$files.exit" ] || read -r code expiry <"$files.exit"
if [ "$mode" = forget ]; then
  rm -f "$files.exit" "$files.log" "$files.lock"
elif [ "$mode" = start ] && { [ "$code" != 0 ] || [ "$(date +%s)" -gt "$expiry" ]; }; then
  rm -f "$files.exit" "$files.log"
  # A success that nobody has collected counts for an hour, plus the time that it took.
  # shellcheck disable=SC2016
  setsid sh -c 'begin=$(date +%s); "$@"; code=$?; echo "$code $((2 * $(date +%s) - begin + 3600))" >"$0"' \
    "$files.exit" "$@" </dev/null >"$files.log" 2>&1 &
  report running
fi
report "${code:-lost}"
