# shellcheck shell=sh
# Writes standard input into the new named pipe $0, for receive.sh.
trap 'rm -f "$0"' EXIT
mkfifo -m 600 "$0" && timeout 60 tee "$0" >/dev/null
