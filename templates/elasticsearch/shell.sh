# es PATH [CURL OPTIONS] calls the REST API.
es() {
  local path=${1:?usage: es PATH [CURL OPTIONS]} options=(-sS -H 'Content-Type: application/json')
  shift
  if [ -e @{ca} ]; then options+=(--cacert @{ca}); fi
  # Older versions of curl can fail on an HTTP error only by hiding the response.
  if curl --fail-with-body --version >/dev/null 2>&1; then options+=(--fail-with-body); fi
  # A pipe keeps the password out of the arguments, and leaves standard input to the request.
  curl "${options[@]}" "@{url}/${path#/}" "$@" -H @<(
    [ -z "${ELASTIC_PASSWORD-}" ] || echo "Authorization: Basic $(printf %s:%s @{user} "$ELASTIC_PASSWORD" | base64 -w0)"
  )
}
export -f es
