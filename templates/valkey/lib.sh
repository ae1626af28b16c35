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

# find_primary N: sets $primary and $replicas as the Sentinel with the newest configuration sees them.
# Fails if fewer than N Sentinels answer.
find_primary() {
  answers=0 newest=-1
  for sentinel in $sentinels; do
    reply=$(ask "$sentinel" 26379 sentinel master @{name}) || continue
    epoch=$(echo "$reply" | field config-epoch)
    [ -n "$epoch" ] || continue
    answers=$((answers + 1))
    [ "$epoch" -gt "$newest" ] || continue
    newest=$epoch
    primary=$(echo "$reply" | field ip)
    replicas=$(echo "$reply" | field num-slaves)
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

# The kubelet updates the file when the number of servers changes.
servers() { cat @{members}; }

# Exists from the start of an empty server until it is the primary or has copied one.
marker=/data/empty

# is_empty HOST: whether its bootstrap gate answers. A stale DNS record may lead to that of another pod.
is_empty() { ask "$1" @{gate-port} config get dbfilename | grep -qxF "empty-${1%%.*}"; }
