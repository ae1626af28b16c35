# For the other scripts. $SELF is this pod's name in DNS, and the password is in REDISCLI_AUTH, where @{program}-cli reads it.
sentinels='@{sentinels}'

# ask HOST PORT COMMAND...: the answer, or a failure after two seconds.
ask() {
  host=$1 port=$2
  shift 2
  timeout 2 @{program}-cli@{tls} -h "$host" -p "$port" "$@" 2>/dev/null
}

# field NAME: the line after NAME, or what follows "NAME:".
field() { tr -d '\r' | sed -n "/^$1\$/{n;p;}; s/^$1://p"; }

# find_primary N: sets $primary and its $flags as the Sentinel with the newest configuration sees them.
# Fails if fewer than N Sentinels answer. While $is_failing_over, a Sentinel can still name the former primary.
find_primary() {
  answers=0 newest=-1 is_failing_over=false
  for sentinel in $sentinels; do
    reply=$(ask "$sentinel" 26379 sentinel master @{name}) || continue
    epoch=$(echo "$reply" | field config-epoch)
    [ -n "$epoch" ] || continue
    answers=$((answers + 1))
    case $reply in *failover_in_progress*) is_failing_over=true ;; esac
    [ "$epoch" -gt "$newest" ] || continue
    newest=$epoch
    primary=$(echo "$reply" | field ip)
    flags=$(echo "$reply" | field flags)
  done
  [ "$answers" -ge "$1" ]
}

# is_named_primary HOST: whether the first Sentinel that answers names it. Each call costs a process and a TLS handshake.
is_named_primary() {
  for sentinel in $sentinels; do
    reply=$(ask "$sentinel" 26379 sentinel master @{name}) || continue
    [ "$(echo "$reply" | field ip)" = "$1" ]
    return
  done
  return 1
}

# replicas_of SENTINEL: a line with the name and the flags of each replica. One that Sentinel reaches has only the flag "slave".
replicas_of() { ask "$1" 26379 sentinel replicas @{name} | sed -n '/^ip$/{n;h;}; /^flags$/{n;H;g;s/\n/ /p;}'; }

# renew_candidate HOST PRIMARY: Sentinel skips a replica that lost its primary 50 seconds before Sentinel did, as it has when the
# Sentinel is new. This resets the time, and keeps the data.
renew_candidate() {
  [ "$(ask "$1" 6379 info replication | field master_host)" = "$2" ] &&
    printf 'multi\nreplicaof no one\nreplicaof %s 6379\nexec\n' "$2" | ask "$1" 6379 >/dev/null
}

# The kubelet updates the file when the number of servers changes.
servers() { cat @{members}; }

# Exists from the start of an empty server until it is the primary or has copied one.
marker=/data/empty

# is_empty HOST: whether its bootstrap gate answers. A stale DNS record may lead to that of another pod.
is_empty() { ask "$1" @{gate-port} config get dbfilename | grep -qxF "empty-${1%%.*}"; }
