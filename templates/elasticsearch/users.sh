# shellcheck shell=bash
# Creates a role and a user for each line of the file "roles", and disables its own users that are no longer declared.
# A line has the directory of the login's Secret, then its role as JSON. Credentials reach curl through pipes only.
set -euo pipefail

# The key in a user's metadata that names its login. Users without it were created by somebody else.
mark=statefulstack_login

basic() { printf %s "$1:$2" | base64 -w0; }
administrator=$(basic elastic "$(<"@{admin-password}")")

# request CREDENTIALS METHOD PATH [BODY]: sets $status and $answer, once the cluster can answer.
request() {
  local said='' body=()
  (($# < 4)) || body=(-H 'Content-Type: application/json' --data-binary @-)
  while :; do
    answer=$(printf %s "${4-}" | curl -sS -m 60 --connect-timeout 5 --cacert "@{ca}" -w '%{http_code}' -X "$2" \
      -H @<(echo "Authorization: Basic $1") "${body[@]}" "@{url}/_security/$3" 2>&1) || answer=${answer%[0-9][0-9][0-9]}000
    status=${answer: -3} answer=${answer%???}
    [[ $status =~ ^(000|429|5..)$ ]] || return 0
    [[ $status == "$said" ]] || echo "waiting for Elasticsearch: $answer"
    said=$status
    sleep 3
  done
}

# call METHOD PATH [BODY]: a request of the administrator. Only what it reads may be missing, and only a role may be rejected.
call() {
  for _ in {1..20}; do
    request "$administrator" "$@"
    # A node also answers so while it cannot read the security index.
    [[ $status == 401 ]] || break
    sleep 3
  done
  if [[ $status == 401 ]]; then
    echo "Elasticsearch rejects the password of elastic. Set the one in its Secret: elasticsearch-reset-password --interactive --username elastic" >&2
    exit 1
  elif [[ $status != 2?? && "$1 $status" != 'GET 404' && "$1 $status $2" != 'PUT 40'[03]' role/'* ]]; then
    echo "$1 /_security/$2 failed with status $status: $answer" >&2
    exit 1
  fi
}

# conflict DIFFERENCE FIX: reports what only a person can resolve.
conflict() {
  echo "error: $1; fix: $2" | tee -a /dev/termination-log
  failed=1
}

# json TEXT: as a string of JSON.
json() {
  local LC_ALL=C character i
  printf '"'
  for ((i = 0; i < ${#1}; i++)); do
    character=${1:i:1}
    case $character in
      [[:cntrl:]] | \" | \\) printf '\\u%04x' "'$character" ;;
      *) printf %s "$character" ;;
    esac
  done
  printf '"'
}

# reconcile: changes only what differs in $user, so roles and details that somebody added stay.
reconcile() {
  local roles='"roles":\[(("([^"\]|\\.)*",?)*)\]' metadata="\"metadata\":{\"$mark\":\"$login\"}"
  call GET "user/$user"
  local found=$answer
  if [[ $status == 404 ]]; then
    call PUT "user/$user" "{\"password\":$(json "$password"),\"roles\":[\"$role\"],$metadata}"
    echo "created the user $user"
    return
  elif [[ $found != *"\"$mark\":\"$login\""* ]]; then
    conflict "the user $user exists, but was not created for this login" "delete the user, or rename the login"
    return
  fi
  [[ $found =~ $roles ]]
  local held=${BASH_REMATCH[1]}
  if [[ ,$held, != *,\""$role"\",* ]]; then
    call PUT "user/$user" "{\"roles\":[${held:+$held,}\"$role\"],$metadata}"
    echo "gave the user $user its role"
  fi
  if [[ $found == *'"enabled":false}}' ]]; then
    call PUT "user/$user/_enable"
    echo "enabled the user $user"
  fi
  request "$(basic "$user" "$password")" GET _authenticate
  if [[ $status == 401 ]]; then
    call PUT "user/$user/_password" "{\"password\":$(json "$password")}"
    echo "set the password of the user $user"
  fi
}

# users SECRET: prints the name of each user, and the file with its password. During a rotation, a login has two.
users() {
  if [[ $1 != "@{logins}"/* ]]; then
    echo "${1##*/} $1/password"
    return
  fi
  echo "$(head -n 1 "$1/username") $1/password"
  [[ ! -e $1/spare-username ]] || echo "$(head -n 1 "$1/spare-username") $1/spare-password"
}

declare -A declared
while read -r secret _; do
  while read -r user _; do declared[$user]=1; done < <(users "$secret")
done <"@{roles}"

# First, so that a faulty login cannot keep a removed one enabled.
call GET "user?filter_path=*.metadata.$mark,*.enabled"
enabled='"([a-z0-9.-]+)":\{"metadata":\{"'$mark'":"([a-z0-9-]+)"\},"enabled":true'
mapfile -t users < <(printf '%s\n' "$answer" | grep -oE "$enabled")
for entry in "${users[@]}"; do
  [[ $entry =~ $enabled ]]
  user=${BASH_REMATCH[1]}
  if [[ -z ${declared[$user]-} ]]; then
    call PUT "user/$user/_disable"
    echo "disabled the user $user; its indices stay"
  fi
done

failed=0
while read -r secret privileges; do
  login=${secret##*/}
  role=statefulstack.$login
  call PUT "role/$role" "$privileges"
  if [[ $status != 2?? ]]; then
    reason=${answer#*'"reason":"'}
    conflict "Elasticsearch rejects the role of $login, so it is unchanged: ${reason:0:200}" "correct its Grant.permission"
  fi
  while read -r user file; do
    password=''
    # Byte for byte, as a client gets it in a variable.
    [[ ! -e $file ]] || IFS= read -rd '' password <"$file" || true
    if ((${#password} < 6)); then
      conflict "the key '${file##*/}' in the Secret of $login needs at least 6 characters" "put a longer value into the Secret"
    else
      reconcile
    fi
  done < <(users "$secret")
done <"@{roles}"
exit $failed
