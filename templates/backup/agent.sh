# shellcheck shell=dash disable=SC2034,SC2154
# The agent runs beside a server whose backup needs its files. Its port serves no data: a signed request starts one of the
# functions agent_NAME of system.sh, and the same request again returns the result.
agent_port=@{port}

# Runs once a minute.
tick() { :; }

# bounded MEBIBYTES COMMAND...: in the agent, the command gets the container's memory less this much. It then fails by itself, where
# an OOM kill could end the whole container, and so make the server's pod unready.
bounded() (
  if [ -n "${agent_memory-}" ]; then
    # shellcheck disable=SC3045
    ulimit -d $(((agent_memory > 2 * $1 ? agent_memory - $1 : agent_memory / 2) * 1024))
  fi
  shift
  exec "$@"
)

# check_memory LOG: fails if a bounded command has reached its limit.
check_memory() {
  [ -z "${agent_memory-}" ] || ! grep -qE 'out of memory|cannot allocate memory|unable to (re)?allocate' "$1" ||
    fail "the backup needs more than the agent's ${agent_memory}Mi: raise that with .helperResources(\"backup-agent\", cpu, memory)"
}

sign() { printf '%s %s' "$(cat "$agent_key_file")" "$1" | sha256sum | cut -c1-64; }

# The kubelet updates each pod's settings at its own time. An agent with the old ones would write to the old location, and the Job
# would list that backup in the new one. So the ID of a request ends with this digest of the Job's location.
location_digest() (store_settings && echo "$endpoint $root$bucket/$path" | sha256sum | cut -c1-12)

# ask HOST NAME [ARGUMENT]: prints the output of agent_NAME. It polls, because proxies close idle connections.
ask() {
  local request answer failures=0 refusals=0
  request=$(cat /proc/sys/kernel/random/uuid)
  [ "${used-}" != store ] || request=$request--$(location_digest)
  request=$request.$2.${3-}
  while :; do
    if answer=$(timeout 20 wget -q -Y off -O - "http://$1:$agent_port/cgi-bin/agent?$(sign "$request").$request" 2>&1); then
      failures=0
      case $answer in
        done*) echo "$answer" | sed 1d && return ;;
        running*) note_progress "$1" "${answer#running}" ;;
        elsewhere)
          refusals=$((refusals + 1))
          [ "$refusals" != 1 ] || say "waiting for ${1%%.*} to get this Job's location"
          [ "$refusals" -lt 600 ] || fail "${1%%.*} does not back up to $location: apply all manifests, and back up again"
          ;;
        *) fail "${1%%.*}: $(echo "$answer" | tail -n 1 | sed 's/^error: //')" ;;
      esac
    else
      failures=$((failures + 1))
      [ "$failures" -lt 3 ] || fail "the backup agent of ${1%%.*} does not answer: $answer"
    fi
    sleep 1
  done
}

command_agent() {
  rm -rf "$tmp/requests"
  mkdir -p "$tmp/requests" "$tmp/www/cgi-bin"
  printf '#!%s sh\nexec %s sh %s request\n' "$busybox" "$busybox" "$0" >"$tmp/www/cgi-bin/agent"
  chmod +x "$tmp/www/cgi-bin/agent"
  # The pod is not ready while this container is down, so nothing may end it.
  set +e
  while :; do
    httpd -f -p "$agent_port" -h "$tmp/www"
    sleep 5
  done &
  while sleep 60; do
    "$busybox" sh "$0" tick &
    find "$tmp/requests" -maxdepth 1 -name '*.status' -mmin +60 | while read -r old; do rm -f "${old%.status}".*; done
  done
}

command_tick() {
  agent_memory=$(memory_limit)
  tick
}

command_request() {
  local request="${QUERY_STRING#*.}" result
  printf 'Content-Type: text/plain\r\n\r\n'
  if [ "${QUERY_STRING%%.*}" != "$(sign "$request")" ] || ! echo "$request" | grep -qxE '[0-9a-f-]+\.[a-z_]+\.[A-Za-z0-9-]*'; then
    printf 'failed\nthe request has a wrong signature: the pods have different passphrases\n'
    return
  fi
  result=$tmp/requests/${request%%.*}
  if [ ! -e "$result.out" ]; then
    case ${request%%.*} in
      *--"$(location_digest)") ;;
      *--*) echo elsewhere && return ;;
    esac
    request=${request#*.}
    : >"$result.out"
    # shellcheck disable=SC2016
    setsid "$busybox" sh -c '"$0" sh "$1" run "$2" "$3" >"$4.out" 2>"$4.err"; echo $? >"$4.new"; mv "$4.new" "$4.status"' \
      "$busybox" "$0" "${request%%.*}" "${request#*.}" "$result" >/dev/null 2>&1 </dev/null &
    sleep 1
  fi
  if [ ! -e "$result.status" ]; then
    echo "running $(read_by_tools)"
  elif [ "$(cat "$result.status")" = 0 ]; then
    echo 'done'
    cat "$result.out"
  else
    echo failed
    tail -n 1 "$result.err"
  fi
}

command_run() {
  agent_memory=$(memory_limit)
  "agent_$1" "$2"
}
