#!/usr/bin/env bash
# Compares statefulstack status with its slowest command in a pod, run alone. It needs a running namespace, and changes nothing.
#
# Where all servers share a few cores, as in the test cluster, their checks slow each other down. So a second run replays each pod's answer
# after the time that it took alone, as if each check had its own cores.
#
#   src/benchmark/status.sh NAMESPACE [ROUNDS]
set -euo pipefail
namespace=${1:?usage: status.sh NAMESPACE [ROUNDS]} rounds=${2:-5}
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT

cat >"$folder/kubectl" <<END
#!/usr/bin/env bash
call=$folder/\$(cksum <<<"\$*")
if [ -e "\$call.ms" ]; then
  sleep "\$(<"\$call.ms")e-3"
  exec cat "\$call.answer"
fi
printf '%q ' "\$@" >"\$call.call"
exec "$(command -v kubectl)" "\$@"
END
chmod +x "$folder/kubectl"
PATH=$folder:$PATH statefulstack status -n "$namespace" --timeout 5m

# Prints the median of the rounds in milliseconds.
median() {
  local round begin
  for ((round = 0; round < rounds; round++)); do
    begin=${EPOCHREALTIME/[.,]/}
    "$@" >/dev/null 2>&1 || true
    echo $(((${EPOCHREALTIME/[.,]/} - begin) / 1000))
  done | sort -n | sed -n "$((rounds / 2 + 1))p"
}

slowest=1
for call in "$folder"/*.call; do
  grep -q ' exec ' "$call" || continue
  took=$(median eval "kubectl $(<"$call")")
  eval "kubectl $(<"$call")" >"${call%.call}.answer" 2>&1 || true
  echo "$took" >"${call%.call}.ms"
  slowest=$((took > slowest ? took : slowest))
done

report() {
  local whole
  whole=$(median statefulstack status -n "$namespace" --timeout 5m)
  printf '%s %d ms, slowest check %d ms, ratio %d.%02d\n' "$1" "$whole" "$slowest" $((whole / slowest)) $((whole * 100 / slowest % 100))
}

report status
PATH=$folder:$PATH
statefulstack status -n "$namespace" >/dev/null
report replayed
