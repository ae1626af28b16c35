# shellcheck shell=dash
# etcd's bootstrap gate: gate.sh ETCD FLAG... It has the port, the marker and the log lines of gate/gate.sh, but runs in a copy of
# BusyBox, because the image has no shell.
#
# A member with a write-ahead log starts at once. An empty one bootstraps only if all others answer that they are empty. It answers
# "empty" itself until its cluster has had a leader, because etcd refuses to join a cluster that has never had one.
busybox=@{busybox} marker=@{volume}/@{marker} wal=@{volume}/data/member/wal only_joins=@{only-joins}
gate_port=@{gate-port} ready=http://127.0.0.1:@{metrics-port}/readyz

has_log() { "$busybox" ls "$wal"/*.wal >/dev/null 2>&1; }
get() { "$busybox" timeout 3 "$busybox" wget -q -Y off -O - "$1" 2>/dev/null; }

say() {
  [ "$1" = "${said-}" ] || echo "bootstrap gate: $1"
  said=$1
}

# state_of POD HOST PORT: prints empty, data or unknown. A server listens for peers even without a quorum.
state_of() {
  case $(get "http://$2:$gate_port/state") in
    "empty $1") echo empty ;;
    # The gate of another pod, behind a stale DNS record.
    empty*) echo unknown ;;
    *) if "$busybox" nc -z -w 3 "$2" "$3" 2>/dev/null; then echo data; else echo unknown; fi ;;
  esac
}

# Sorts the other members into $data and $unknown, and sets $has_majority if most members have data.
survey() {
  local member name address count=0 holders=0
  data='' unknown=''
  for member in $(echo "$cluster" | "$busybox" tr , ' '); do
    name=${member%%=*} address=${member##*/} count=$((count + 1))
    [ "$name" != "$POD_NAME" ] || continue
    case $(state_of "$name" "${address%:*}" "${address##*:}") in
      data) data=${data:+$data, }$name holders=$((holders + 1)) ;;
      unknown) unknown=${unknown:+$unknown, }$name ;;
    esac
  done
  has_majority=$((2 * holders > count))
}

# An empty member votes for any candidate, so it waits for a member that may have newer data than those that answer.
may_start() {
  survey
  if [ "$has_majority" = 1 ] || [ -e "$marker/start" ]; then
    return
  elif [ -n "$unknown" ]; then
    [ -n "${said-}" ] || say "if a member is gone for good, this skips the wait, and can lose its data: touch $marker/start"
    say "this volume is empty; waiting for $unknown; has data: ${data:-none}"
  elif [ -z "$data" ] && [ -e "$only_joins" ]; then
    say '@{all-empty}'
  else
    return 0
  fi
  return 1
}

[ ! -d "$marker" ] && has_log && exec "$@"

cluster='' is_fixed=''
for flag; do
  case $flag in
    --initial-cluster=*) cluster=${flag#*=} ;;
    --initial-cluster-state=*) is_fixed=yes ;;
  esac
done

# The first process of a container gets no signal that it does not handle.
trap 'exit 143' TERM INT
"$busybox" mkdir -p "$marker" && echo "empty $POD_NAME" >"$marker/state" || exit
"$busybox" httpd -f -p "$gate_port" -h "$marker" &
listener=$!

if ! has_log; then
  until may_start; do
    "$busybox" sleep 1 &
    wait $!
  done
  "$busybox" rm -f "$marker/start"
  if [ -n "$data$is_fixed" ]; then say 'starting the server: join'; else say 'starting the server: bootstrap'; fi
  # The default is "new".
  [ -z "$data" ] || [ -n "$is_fixed" ] || set -- "$@" --initial-cluster-state=existing
fi
{
  until get "$ready" >/dev/null; do "$busybox" sleep 1; done
  "$busybox" rm -r "$marker"
  kill "$listener"
  say 'this member has joined'
} &
exec "$@"
