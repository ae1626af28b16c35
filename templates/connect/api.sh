# shellcheck shell=bash
# Calls this worker's REST API, and fails unless the status is 2xx. The image has no curl.
set -euo pipefail
export LC_ALL=C
if [[ ! ${1-} =~ ^(GET|PUT|POST|PATCH|DELETE)$ || ! ${2-} =~ ^/[[:graph:]]*$ || $# -gt 3 ]]; then
  echo 'usage: connect-api GET|PUT|POST|PATCH|DELETE /PATH [JSON], such as: connect-api GET /connectors' >&2
  exit 2
fi
host="$POD_NAME.@{domain}" members='@{members}' body=${3-}

send() {
  if [ -d "$members" ]; then
    openssl s_client -quiet -verify_quiet -verify_return_error -connect '127.0.0.1:@{https}' -servername "$host" \
      -CAfile "$members/ca.crt" -cert "$members/tls.crt" -key "$members/tls.key"
  else
    exec 3<>'/dev/tcp/127.0.0.1/@{http}' && cat >&3 && cat <&3
  fi
}

answer=$(printf '%s %s HTTP/1.0\r\nHost: %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s' \
  "$1" "$2" "$host" "${#body}" "$body" | send) || true
# While the worker starts, its web server has only an error page.
if [[ $answer != HTTP/* || $answer == *$'\nContent-Type: text/html'* ]]; then
  echo 'the REST API does not answer' >&2
  exit 1
fi
sed '1,/^\r$/d' <<<"$answer"
[[ $answer == HTTP/1.?\ 2* ]]
