#!/usr/bin/env bash
# until.sh COMMAND [TEXT...]: runs the command until it ends, or has printed all the texts. Refused clients often retry forever.
log=$(mktemp)
timeout 360 bash -c "$1" >"$log" 2>&1 &
program=$!
shift

has_all() {
  local text
  for text; do grep -qF -- "$text" "$log" || return 1; done
}

if [ $# -gt 0 ]; then
  while kill -0 "$program" 2>/dev/null && ! has_all "$@"; do sleep 1; done
  kill -KILL -- "-$program" 2>/dev/null
fi
wait "$program"
status=$?
cat "$log"
exit "$status"
