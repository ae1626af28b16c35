# shellcheck shell=sh
# Reads a login's secrets from the named pipe $0, and runs the arguments.
set -e
login_tries=0 login_file='' login_received=''
until [ -p "$0" ] || [ $((login_tries += 1)) -gt 300 ]; do sleep 0.2; done
[ ! -p "$0" ] || eval "$(timeout 60 cat "$0")"
# Without them, the client would use the container's own credentials.
if [ "$login_received" != yes ]; then
  echo 'the login has not reached the pod, so nothing was run. Try again' >&2
  exit 1
fi
if [ -n "$login_file" ]; then
  # The file loses its name before it gets its content, so it ends with the client.
  (umask 077 && : >"$0.file")
  exec @{descriptor}>"$0.file"
  rm "$0.file"
  printf %s "$login_file" >&@{descriptor}
fi
exec "$@"
