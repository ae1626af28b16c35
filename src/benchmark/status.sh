#!/usr/bin/env bash
# Compares statefulstack status with its slowest command in a pod, run alone. It needs a running namespace, and changes nothing.
#
#   src/benchmark/status.sh NAMESPACE [ROUNDS]
#
# Where all servers share a few cores, as in the test cluster, their checks slow each other down. So it prints three rows:
#
#   status     the whole command
#   pods only  its commands in pods, all at once, without statefulstack
#   replayed   the whole command, as if each pod had its own cores. Each kubectl exec still starts and reads its pod from the API
#              server. Then the recorded answer follows, after the rest of the time that it took alone.
set -euo pipefail
namespace=${1:?usage: status.sh NAMESPACE [ROUNDS]} rounds=${2:-5}
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT

cat >"$folder/kubectl" <<END
#!/usr/bin/env bash
[[ \$* == *' exec '* ]] || exec "$(command -v kubectl)" "\$@"
call=$folder/\$(cksum <<<"\$*")
if [ -e "\$call.ms" ]; then
  eval "'$(command -v kubectl)' \$(<"\$call.start")" 2>/dev/null
  sleep "\$(<"\$call.ms")e-3"
  [ ! -s "\$call.err" ] || cat "\$call.err" >&2
  exec cat "\$call.out"
fi
printf '%q ' "\$@" >"\$call.call"
exec "$(command -v kubectl)" "\$@"
END
chmod +x "$folder/kubectl"

status() { statefulstack status -n "$namespace" --timeout 5m; }
replayed() { PATH=$folder:$PATH status; }
# A single call may fail in a healthy pod, as in an image without a shell.
run() { eval "kubectl $(<"$1")" || true; }
pods_only() {
  local call
  for call in "$folder"/*.call; do run "$call" & done
  wait
}

# Prints the median of the rounds in milliseconds.
median() {
  local round begin
  for ((round = 0; round < rounds; round++)); do
    begin=${EPOCHREALTIME/[.,]/}
    "$@" >"$folder/out" 2>"$folder/err" || { cat "$folder"/{out,err} >&2; exit 1; }
    echo $(((${EPOCHREALTIME/[.,]/} - begin) / 1000))
  done | sort -n | sed -n "$((rounds / 2 + 1))p"
}

# This run records the calls.
replayed
slowest=1
for call in "$folder"/*.call; do
  name=${call%.call}
  sed 's/ -c .*/ -c no-such-container -- true/' "$call" >"$name.start"
  start=$(median run "$name.start")
  took=$(median run "$call")
  mv "$folder/out" "$name.out"
  mv "$folder/err" "$name.err"
  echo $((took > start ? took - start : 0)) >"$name.ms"
  slowest=$((took > slowest ? took : slowest))
done

for row in replayed status pods_only; do
  whole=$(median "$row")
  printf '%s %d ms, slowest check %d ms, ratio %d.%02d\n' "${row/_/ }" "$whole" "$slowest" $((whole / slowest)) $((whole * 100 / slowest % 100))
done
