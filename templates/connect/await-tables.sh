# shellcheck shell=sh
# Repeats the Job, which is in the arguments, while a captured table is missing. Then it idles.
rm -f /tmp/done
while :; do
  { "$@" 2>&1; echo $? >/tmp/code; } | tee /tmp/log
  [ "$(cat /tmp/code)" = 0 ] || exit 1
  grep -q '^error: .*@{missing}' /tmp/log || break
done
touch /tmp/done
exec sleep infinity
