# Creates the znode of each login, and sets the ACLs of the file "declared". It never deletes a znode.
# The znode @{ledger} lists the ACL entries that it has set. It removes no others, except the clients' default: everything for anyone.
set -fu
export LC_ALL=C
server="@{server}" enforced="@{enforced}" ledger="@{ledger}" admin=x509:CN=admin:cdrwa open=world:anyone:cdrwa
readonly AGAIN=75
# ZooKeeper's CLI without its line editor and its logging, so that it prints only answers.
classes=$(find "$(dirname "$(command -v zkServer.sh)")/../lib" -name '*.jar' |
  grep -vE '/(jline|logback|slf4j-simple)[^/]*$' | tr '\n' :)
# The error about this path ends each answer. Clients cannot guess it, so no name of theirs can end one early.
end=/zookeeper/$(od -An -N16 -tx1 /dev/urandom | tr -d ' ')

again() {
  echo "waiting for the servers: ${answer[*]:0:5}"
  exit $AGAIN
}

# Sends a command to the one JVM, and sets the array $answer.
ask() {
  local line
  answer=()
  printf '%s\ngetAcl %s\n' "$*" "$end" >&"$commands" || again
  while IFS= read -r -t 120 line <&"$answers"; do
    [[ $line != *"$end"* ]] || return 0
    [[ ! $line || $line =~ ^(WATCHER::|WatchedEvent) ]] || answer+=("$line")
  done
  again
}

is_missing() { [[ ${answer[0]:-} == 'Node does not exist'* ]]; }

change() {
  ask "$@"
  [[ ${#answer[@]} == 0 || ${answer[0]} == Created* ]] || is_missing || again
}

# Sets $acl to the sorted entries of a znode, and $new to what they should be. Fails if the znode cannot be changed.
# Arguments: the path, the entries to add, the logins whose other entries to remove.
compare() {
  local i entry entries=() kept=()
  target=$1
  [[ $1 != *[[:space:]]* ]] || { [[ $1 == *\"* ]] && target="'$1'"; } || target="\"$1\""
  [[ $1 != *[[:space:]]* || $1 != *\"* || $1 != *\'* ]] || unsupported "$1" || return
  ask getAcl "$target"
  ! is_missing || return
  [[ ${answer[0]:-} == \'* ]] || again
  for ((i = 0; i < ${#answer[@]}; i += 2)); do
    [[ ${answer[i]}${answer[i + 1]:-} =~ ^\'([a-z0-9]+),\'([^[:space:],\'\"]+):\ ([cdrwa]+)$ ]] || unsupported "$1" || return
    entry=${BASH_REMATCH[1]}:${BASH_REMATCH[2]}:${BASH_REMATCH[3]}
    entries+=("$entry")
    [[ $entry == "$open" || (${BASH_REMATCH[1]} == x509 && " $3 " == *" ${BASH_REMATCH[2]} "*) ]] || kept+=("$entry")
  done
  acl=$(printf '%s\n' "${entries[@]}" | sort -u)
  # shellcheck disable=SC2086 # The entries are words.
  new=$(printf '%s\n' "${kept[@]}" $2 | sort -u)
}

unsupported() {
  echo "error: the ACL of $1 is not set, because ZooKeeper's CLI cannot express its name or one of its entries;" \
    "fix: with another client, remove that entry or move the data to another name" | tee -a /dev/termination-log
  failed=1
  return 1
}

set_acl() {
  compare "$@" && [[ $acl != "$new" ]] && change setAcl "$target" "${new//$'\n'/,}"
}

# A znode does not inherit its parent's ACL, so a change goes to the whole tree. The root is last: it tells whether a run was complete.
reconcile_tree() {
  local path paths own="$admin ${wanted[$1]:-}" logins="CN=admin ${managed[$1]:-}"
  ask getAcl "/$1"
  if is_missing; then
    read -ra paths <<<"$own"
    [[ ! ${wanted[$1]:-} ]] || { change create "/$1" "''" "$(IFS=, && echo "${paths[*]}")" && echo "created /$1"; }
    return
  fi
  compare "/$1" "$own" "$logins" || return
  [[ $acl != "$new" || ${revoked[$1]:-} ]] || return
  ask ls -R "/$1"
  paths=("${answer[@]}")
  for path in "${paths[@]}"; do [[ $path == /* ]] || again; done
  for path in "${paths[@]:1}" "/$1"; do set_acl "$path" "$own" "$logins"; done
  echo "set the ACLs of /$1 and its $((${#paths[@]} - 1)) descendants"
}

# Each argument is ZNODE:LOGIN.
write_ledger() {
  local text
  text=$(printf '%s\n' managed "$@" | sort -u | tr '\n' ,)
  [[ $text == "$recorded" ]] || change set "$ledger" "$text"
  recorded=$text
}

reconcile() (
  declare -A wanted=() managed=() revoked=() pairs=()
  failed=0 claims=()
  : >/dev/termination-log
  # shellcheck disable=SC2086 # It holds several options.
  coproc CLI { exec java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 @{mitigations} $CLIENT_JVMFLAGS -cp "$classes" \
    org.apache.zookeeper.ZooKeeperMain -server "$server" 2>&1; }
  exec {commands}>&"${CLI[1]}" {answers}<&"${CLI[0]}"
  trap 'echo quit 2>/dev/null >&"$commands"; wait' EXIT
  trap '' PIPE
  ask printwatches off
  # A follower may lag behind the leader.
  ask sync /
  [[ ${answer[*]} == *'Sync is OK'* ]] || again
  # During the phases of secure(), ACLs would lock out the clients that have no certificate yet.
  [[ $enforced == true ]] || exit 0

  for path in / /zookeeper /zookeeper/quota; do set_acl $path "$admin world:anyone:r" CN=admin; done
  ask get "$ledger"
  if is_missing; then
    change create "$ledger" managed, "$admin"
    answer=("managed,")
  fi
  recorded=${answer[0]:-}
  [[ $recorded == *managed,* ]] || again

  while read -r znode login permissions; do
    wanted[$znode]+=" x509:CN=$login:$permissions" managed[$znode]+=" CN=$login" pairs[$znode:$login]=1
  done <"@{declared}"
  for pair in ${recorded//,/ }; do
    [[ $pair =~ ^[A-Za-z0-9_][A-Za-z0-9._-]*:[a-z0-9-]+$ && ! ${pairs[$pair]:-} ]] || continue
    managed[${pair%:*}]+=" CN=${pair#*:}" revoked[${pair%:*}]=1 claims+=("$pair")
  done
  # The ledger gets new entries first, so that an interrupted run leaves nothing that a later run cannot remove.
  write_ledger "${claims[@]}" "${!pairs[@]}"
  for znode in "${!managed[@]}"; do reconcile_tree "$znode"; done
  ((failed)) || write_ledger "${!pairs[@]}"
  exit $failed
)

# The Service has no endpoint until a server is in a quorum.
is_up() { timeout 5 bash -c "exec 3<>/dev/tcp/${server%:*}/${server##*:}" 2>/dev/null; }

while :; do
  is_up || echo "waiting for $server"
  until is_up; do sleep 3; done
  reconcile
  status=$?
  ((status == AGAIN)) || break
  sleep 5
done
((status != 0)) || echo "znodes and ACLs are as declared"
exit "$status"
