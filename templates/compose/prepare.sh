# shellcheck shell=dash
# Arguments: VOLUME:GROUP:REVISION. A volume with a revision is emptied when its pod changes.
set -eu
cd /volumes
[ -e tools/busybox ] || { cp /bin/busybox tools/new && mv tools/new tools/busybox; }
for each; do
  revision=${each##*:} each=${each%:*}
  group=${each##*:} volume=${each%:*}
  mkdir -p "$volume"
  if [ -n "$revision" ] && [ "$revision" != "$(cat "tools/$volume" 2>/dev/null)" ]; then
    find "$volume" -mindepth 1 -delete
    echo "$revision" >"tools/$volume"
  fi
  if [ -n "$group" ] && [ "$group" != "$(stat -c %g "$volume")" ]; then
    chmod -R g+rwX "$volume"
    chgrp -R "$group" "$volume"
  fi
  chmod 2777 "$volume"
done
