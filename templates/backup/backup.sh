# shellcheck shell=dash disable=SC2034,SC2154,SC3040
# backup.sh COMMAND: backs up, tests, lists or restores one stack. It runs in the system's image, with copies of BusyBox and restic.
#
# system.sh replaces the functions below that its system needs. Each backup has a directory of files, which "take" fills and
# "unpack" reads, and a ref, which names the data that is stored elsewhere.
set -eu -o pipefail
here=${0%/*} busybox=@{busybox} tmp=@{tmp} only_joins=@{only-joins}
# Where the data volume is mounted, or the restore test's scratch volume.
volume=$tmp
if [ ! -e "$tmp/bin/installed" ]; then
  "$busybox" mkdir -p "$tmp/bin"
  "$busybox" --install -s "$tmp/bin"
  : >"$tmp/bin/installed"
fi
export IMAGE_PATH="${IMAGE_PATH:-$PATH}" TMPDIR="$tmp"
PATH=$tmp/bin:@{restic}:$IMAGE_PATH

say() { echo "$*" >&2; }
now() { date -u +%Y-%m-%dT%H:%M:%SZ; }
bytes_of() { stat -c %s "$1"; }

# doctor shows the last line of a failed container. A URL in a tool's message may have the signature of Azure's SAS token.
fail() {
  say "error: $(echo "$*" | tr '\n' ' ' | sed 's/sig=[^&" ]*/sig=.../g' | cut -c1-900)"
  exit 1
}

# For what no retry repairs. apply stops waiting for a Job that keeps exiting with this code.
misconfigured() { (fail "$@") || exit @{misconfigured}; }

# Prints the container's memory limit in MiB; nothing if it has none.
memory_limit() {
  { cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null || true; } |
    awk '/^[0-9]+$/ && length($1) < 15 && !found++ { print int($1 / 1048576) }'
}

# account_in FILE: prints the UID of the ServiceAccount that a token is for.
account_in() {
  local claims
  claims=$(cut -d. -f2 "$1" | tr _- /+)
  while [ $((${#claims} % 4)) != 0 ]; do claims=$claims=; done
  echo "$claims" | base64 -d | sed -n 's/.*"serviceaccount":{[^}]*"uid":"\([0-9a-f-]*\)".*/\1/p'
}

# native COMMAND...: for the image's scripts, which expect its tools instead of BusyBox's.
native() { env PATH="$IMAGE_PATH" "$@"; }

# await WHAT COMMAND...: repeats the command for half an hour.
await() {
  local what="$1" end=$(($(date +%s) + 1800)) said=''
  shift
  until "$@" >"$tmp/await.$$" 2>&1; do
    [ "$(date +%s)" -lt "$end" ] || fail "gave up waiting for $what: $(tail -n 1 "$tmp/await.$$")"
    [ -n "$said" ] || say "waiting for $what"
    said=yes
    sleep 3
  done
  rm -f "$tmp/await.$$"
}

# start_server COMMAND...: runs a server on restored data, in the background.
start_server() {
  env PATH="$IMAGE_PATH" "$@" >"$staging/server.log" 2>&1 &
  server=$!
}

# await_server COMMAND...: until it succeeds. A large recovery takes hours, so only the server's exit ends the wait.
await_server() {
  until "$@" >/dev/null 2>&1; do
    kill -0 "$server" 2>/dev/null ||
      fail "the server does not start on the restored data: $(server_errors <"$staging/server.log")"
    sleep 1
  done
}

stop_server() {
  kill -KILL "$server"
  wait "$server" 2>/dev/null || true
}

# ---- what a system replaces

server_errors() { tail -n 5; }
# Succeeds when the servers can be backed up.
is_ready() { :; }
# Fails unless the system can use the pod's workload identity.
check_identity() { :; }
# Clusters of the same name in different Kubernetes clusters must not expire each other's backups. The CA bundle outlives a
# namespace, and the ServiceAccount outlives a change of that bundle, which on OpenShift also has the ingress certificate.
current_history() {
  local known=''
  [ -z "$account" ] || known=$(tags_of "backup,account=$account" | sed -n '$s/.*history=\([^,]*\).*/\1/p') || exit
  if [ -n "$known" ]; then echo "$known"; else printf %s "${KUBERNETES_CA-}" | sha256sum | cut -c1-8; fi
}
# Fails if the image cannot read the chosen backup.
check_version() { :; }
# take DIRECTORY: sets $size, and perhaps $ref. It may set $more_tags, with a comma before each.
take() { :; }
# unpack DIRECTORY TARGET: turns the chosen backup into a member's data.
unpack() { :; }
# check TARGET: fails unless a server can use the data.
check() { :; }
test_backup() {
  unpack "$staging/backup" "$staging/data"
  check "$staging/data"
}
has_data() { [ -e "$data" ]; }
install_data() { mv -T "$1" "$data"; }
# Prints the refs of the current history that have data, and deletes that of some.
stored_refs() { tags_of "history=$history" | tr ',' '\n' | sed -n 's/^ref=//p' | sort -u; }
discard() { for unused_ref; do forget "history=$history,ref=$unused_ref"; done; }
after_expiry() { :; }
# These get the lines of backups_of. They choose the backup for a restore to the end, print the refs that must not expire, and add
# to the list.
choose_base() { :; }
verified_refs() { :; }
list_details() { :; }

# state_of HOST: prints "empty", "data" or nothing. $server_port is open while a server runs, also without a quorum.
state_of() {
  if printf 'GET /state HTTP/1.0\r\n\r\n' | timeout 3 nc "$1" @{gate-port} | grep -E "^empty ${1%%.*}( |\$)" >/dev/null; then
    echo empty
  elif nc -z -w 3 "$1" "$server_port"; then
    echo data
  fi
}

a_peer_has_data() {
  local host
  for host in $members; do
    [ "${host%%.*}" = "$POD_NAME" ] || [ "$(state_of "$host" 2>/dev/null)" != data ] || return 0
  done
  return 1
}

# The data appears in one rename, so a killed restore starts over.
restore_member() {
  # The kubelet updates the settings of a pod, but not its mounts.
  (source_settings && [ -e "$passphrase_file" ]) ||
    fail "this pod is older than .$restore_option: delete all pods of the stack, and the new ones restore the backup"
  restores_here || { join_only && return; }
  open_source
  unpack "$staging/backup" "$staging/data"
  sync
  install_data "$staging/data"
  say "the backup of $time is restored"
}

# The first member restores when all others have answered that they are empty, and they replicate from it. Until then, their
# bootstrap gates keep them from starting.
restores_here() {
  local first="${members%% *}" host unknown said=''
  [ "${first%%.*}" = "$POD_NAME" ] || return 1
  while :; do
    unknown=''
    for host in ${members#"$first"}; do
      case $(state_of "$host" 2>/dev/null) in
        data) return 1 ;;
        empty) ;;
        *) unknown="$unknown ${host%%.*}" ;;
      esac
    done
    [ -n "$unknown" ] || return 0
    [ "$unknown" = "$said" ] || say "waiting for$unknown to answer whether they have data"
    said=$unknown
    sleep 2
  done
}

# ---- commands

command_backup() {
  use store
  create_or_await_catalog
  await 'the servers' is_ready
  history=$(current_history)
  local existing=''
  [ "${1-}" != first ] || existing=$(backups_of "$history")
  if [ -n "$existing" ]; then
    say 'the cluster already has a backup'
    return
  fi
  ref=$(date -u +%Y%m%d-%H%M%S)
  local files="${dump:-$tmp}/backup-$ref"
  mkdir "$files"
  more_tags=''
  take "$files"
  echo "$ref $size $more_tags" | grep -qxE '[0-9FD_-]+ [0-9]+ (,.*)?' || fail "the servers have not reported the backup's name and size"
  echo "$ref" >"$files/ref"
  # The time is rounded up, so that a backup never has data from after its time.
  sleep 1
  time=$(now)
  local tags="backup,format=$format,system=$system,time=$time,history=$history,ref=$ref,size=$size,version=$version"
  # apply names its Job so, and Kubernetes may cut the name.
  if hostname | grep -E -e '-before-c[hange-]*[a-z0-9]{5}$' >/dev/null; then tags=$tags,until=$(end_of_hold); fi
  hold_older_version
  upload "$files" "$system" "$tags${account:+,account=$account}$more_tags"
  rm -r "$files"
  say "the backup of $time is complete: $size bytes"
}

# fetch_backup [FILE]: leaves the chosen backup's files, or only one, in $staging/backup.
# shellcheck disable=SC2120
fetch_backup() {
  staging=$volume/restoring
  rm -rf "$staging"
  mkdir -p "$staging"
  download "backup,history=$history,ref=$ref" "$staging/backup" "$@"
}

choose_source() {
  local all
  use source
  open_catalog
  choose "$wanted_time" "$wanted_history"
  if [ -z "$wanted_time" ]; then
    all=$(backups_of "$history")
    choose_base "$all"
  fi
  check_version
}

# shellcheck disable=SC2120
open_source() {
  choose_source
  say "restoring the backup of $time from $location"
  [ "${last_test%@*}" != failed ] || say "warning: this backup failed its restore test at ${last_test#*@}"
  fetch_backup "$@"
}

command_test() {
  use store
  open_catalog
  await 'the servers' is_ready
  history=$(current_history)
  choose '' "$history"
  check_version
  say "testing the backup of $time"
  # Not "if": the shell would ignore errors in all functions below it.
  set +e
  (
    set -e
    fetch_backup
    test_backup
  ) 2>&1 | tee "$tmp/test.log" >&2
  local status=$?
  set -e
  rm -rf "$volume/restoring"
  if [ "$status" != 0 ]; then
    mark "$ref" "test=failed@$(now)"
    fail "the backup of $time failed its restore test: $(tail -n 1 "$tmp/test.log" | sed 's/^error: //')"
  fi
  mark "$ref" "test=passed@$(now)"
  say "the backup of $time passed its restore test"
  expire
}

list_catalog() {
  local all=''
  echo "location $location $restore_option"
  [ -z "$has_catalog" ] || all=$(backups_of '')
  [ -n "$all" ] || return 0
  echo "$all" | sed 's/^/backup /'
  list_details "$all"
}

command_list() {
  use store
  open_catalog optional
  list_catalog
}

# Lists the source of the restore, and names the backup that it would start from. It changes nothing.
command_preview() {
  choose_source
  echo "chosen $time $history"
  list_catalog
}

# The others may lose their data before this member has copied it. The file then keeps its bootstrap gate from starting a new cluster.
join_only() {
  : >"$only_joins"
  say 'this member gets its data from the others: nothing is restored'
}

# Fails unless the store is known to have no backup of this stack. The kubelet repeats the check, with the current settings.
check_no_backups() {
  local all=''
  say 'this volume is empty, and no other member answers with data: looking for backups'
  (store_settings && [ -e "$passphrase_file" ] && [ -e "${key_file:-/}" ] && [ -e "$ca_file" ] ||
    fail "the Secret $secret or the store's CA lacks a key: run statefulstack requirements") || exit
  use store
  open_catalog optional
  [ -z "$has_catalog" ] || all=$(backups_of '')
  [ -z "$all" ] || fail "@{would-start-empty}, but $location has its backups, up to $(echo "$all" | sed -n '$s/ .*//p')." \
    "If a member with data is down, start it. Otherwise, add the .$restore_option call that statefulstack backups prints," \
    'or .startsEmpty() to start without that data'
}

# Runs before each start of a member. One that has data never asks the store.
command_restore() {
  rm -f "$only_joins"
  if has_data; then
    say 'this member has data: nothing is restored'
  elif [ -n "$has_source" ]; then
    restore_member
  elif [ -n "$starts_empty" ]; then
    say 'this stack may start empty'
  elif a_peer_has_data; then
    join_only
  else
    check_no_backups
  fi
  rm -rf "$volume/restoring"
}

. "$here/catalog.sh"
. "$here/expiry.sh"
. "$here/progress.sh"
. "$here/agent.sh"
. "$here/settings.sh"
. "$here/system.sh"
account=''
[ ! -e @{token} ] || account=$(account_in @{token})
# The first process of a container gets no signal that it does not handle, and a shell handles none while a command runs.
trap 'exit 143' TERM INT
case $1 in backup | test) report_progress & ;; esac
name=command_$1
shift
"$name" "$@" &
wait $!
