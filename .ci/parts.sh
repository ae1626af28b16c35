# Runs the parts of .ci/run, which are functions. Each line of the log has the time and its part.

logs=$(mktemp -d)
background=()
trap 'kill -- "${background[@]}" 2>/dev/null || true; rm -rf "$logs"' EXIT

logged() {
  "$1" 2>&1 | tee "$logs/$1" | while IFS= read -r line; do printf '%(%T)T %s: %s\n' -1 "$1" "$line"; done
}

# meanwhile PART: nothing waits for it, and it ends with the run.
meanwhile() {
  set -m # a process group of its own
  logged "$1" </dev/null &
  set +m
  background+=("-$!")
}

# side_by_side PART...: waits for all, and fails if one of them does.
side_by_side() {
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
# failed tests if there is one, or else the part's last lines.
cause() {
  awk '/^\[INFO\] Results:/ { n = 0 } /^\[ERROR\] +[^ ]/ { errors[n++] = $0 } { last[NR % 10] = $0; }
    END { for (i = 0; i < n && i < 10; i++) print errors[i]; for (i = NR - 9; !n && i <= NR; i++) if (i > 0) print last[i % 10] }' "$1" | cut -c1-400
}
