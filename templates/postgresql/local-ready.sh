# shellcheck shell=sh
# The health check in Compose. BusyBox, which runs the other HTTP probes, cannot talk TLS to Patroni.
status=$(curl -skf --noproxy '*' "$1/primary") || exit 1
# Patroni starts a member as a replica, which keeps the former value of a lowered limit such as max_connections.
case $status in *'"pending_restart": true'*)
  patronictl restart --pending --force "$PATRONI_SCOPE"
  exit 1
  ;;
esac
