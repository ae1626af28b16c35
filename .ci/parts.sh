# Runs the parts of .ci/run, which are functions. Each line of the log has the time and its part.

logs=$(mktemp -d)
background=

# A run that passes its time limit is ended without a word, and a part that hangs printed its last line long before.
set -m
(
  sleep $((80 * 60))
  for log in "$logs"/*; do
    echo "NOT PASSED after 80 minutes: ${log##*/}"
    tail -n 12 "$log"
  done
) </dev/null &
set +m
watch=-$!
trap 'kill -- "$watch" $background 2>/dev/null || true; rm -rf "$logs"' EXIT

logged() {
  "$1" 2>&1 | tee "$logs/$1" | while IFS= read -r line; do printf '%(%T)T %s: %s\n' -1 "$1" "$line"; done
  rm "$logs/$1"
}

# meanwhile PART, once: nothing waits for it, and it ends with the run.
meanwhile() {
  set -m # a process group of its own
  logged "$1" </dev/null &
  set +m
  background=-$!
}

# run PART...: runs them side by side, waits for all, and fails if one of them does.
run() {
  local part failed=()
  local -A running
  for part; do
    logged "$part" &
    running[$part]=$!
  done
  for part; do
    wait "${running[$part]}" || failed+=("$part")
  done
  for part in "${failed[@]}"; do
    echo "FAILED: $part"
    cause "$logs/$part"
  done
  [ ${#failed[@]} -eq 0 ]
}

# The other parts go on after a failure, and many readers see only the end of the log. So it has Maven's errors once more, from its list of
# failed tests if there is one, or else the part's last lines. A message of several lines becomes one, and Maven's advice is left out.
cause() {
  awk '/^\[INFO\] Results:/ { n = 0 }
    /^\[[A-Z]+\]/ { open = 0 }
    /^\[ERROR\] +[^ ]/ && !/^\[ERROR\] (See |-> |To see |Re-run |For more |\[Help )/ { errors[++n] = $0; open = 1; next }
    /^assert / { errors[++n] = $0; next } # of a verify.groovy, which the invoker plugin logs as information
    open && NF && length(errors[n]) < 900 { $1 = $1; errors[n] = errors[n] " " $0 }
    { last[NR % 10] = $0 }
    END { for (i = 1; i <= n && i <= 12; i++) print errors[i]; for (i = NR - 9; !n && i <= NR; i++) if (i > 0) print last[i % 10] }' "$1" | cut -c1-900
}
