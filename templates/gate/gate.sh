#!/usr/bin/env bash
# The bootstrap gate: gate.sh SERVER... keeps members with empty volumes from forming a new cluster while a member has data.
#
# A member with data starts at once. An empty one answers "empty" on the gate port until its server has joined the cluster.
# So a peer is empty (its gate answers), has data (no gate, and its server port is open), or is unknown.

gate_port=24680 bind='' only_joins=@{only-joins}
# Set by system.sh, which also defines has_data, has_joined and perhaps recover.
# Each group is "ROLE STATEFULSET FIRST-ORDINAL REPLICAS DOMAIN".
volume='' server_port='' votes='' groups=()
recover() { :; }
host_of() { echo "$1$2"; }

# The kubelet updates the file when members are added.
load() {
  local group role name first count domain i
  # shellcheck source=/dev/null
  . "${BASH_SOURCE[0]%/*}/system.sh"
  members=() witnesses=() own_role=member
  for group in "${groups[@]}"; do
    # shellcheck disable=SC2086
    set -- $group
    role=$1 name=$2 first=$3 count=$4 domain=$5
    if [[ $name == "${POD_NAME%-*}" ]]; then
      own_role=$role
      # After "kubectl scale", or before the update has arrived.
      ((${POD_NAME##*-} < first + count)) || count=$((${POD_NAME##*-} - first + 1))
    fi
    for ((i = first; i < first + count; i++)); do
      [[ $name-$i != "$POD_NAME" ]] || continue
      if [[ $role == member ]]; then members+=("$name-$i $domain"); else witnesses+=("$name-$i $domain"); fi
    done
  done
}

say() {
  [[ $1 == "${said-}" ]] || echo "bootstrap gate: $1"
  said=$1
}

# is_open HOST PORT
is_open() { timeout 3 bash -c ": <>/dev/tcp/$1/$2" 2>/dev/null; }

# Serves the file "state" with whatever the image has. Each program exits at once where it is missing or too old.
listen() {
  cd "$marker" || exit
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  # shellcheck disable=SC2016
  case $1 in
    perl) exec perl -MIO::Socket::IP -e '
      $SIG{PIPE} = "IGNORE"; $SIG{CHLD} = "IGNORE"; $port = shift;
      $server ||= IO::Socket::IP->new(LocalHost => $_, LocalPort => $port, V6Only => 0, ReuseAddr => 1, Listen => 128) for @ARGV;
      $server or exit 1;
      while (1) {
        $client = $server->accept or next;
        unless (fork) { close $server; alarm 5; <$client>; <$client>; open F, "state"; print $client <F>; exit }
        close $client;
      }' "$gate_port" "${bind:-::}" "${bind:-0.0.0.0}" ;;
    python-ipv6) exec python3 -m http.server --bind "${bind:-::}" "$gate_port" ;;
    python) exec python3 -m http.server --bind "${bind:-0.0.0.0}" "$gate_port" ;;
    busybox) exec busybox nc -ll -p "$gate_port" -e sh -c 'read -r _; read -r _; cat state' ;;
    *) exec "$1" -Xmx16m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData \
      -m jdk.httpserver -b "${bind:-0.0.0.0}" -p "$gate_port" -o none ;;
  esac
} >/dev/null 2>&1

open_gate() {
  for program in perl python-ipv6 python java "$PWD/jdk/bin/java" busybox; do
    listen "$program" &
    listener=$!
    while kill -0 "$listener" 2>/dev/null; do
      is_open "${bind:-127.0.0.1}" "$gate_port" && return
      sleep 0.2
    done
  done
  return 1
}

# publish waiting|running
publish() { echo "empty $POD_NAME $1 $attempts" >"$marker/next" && mv "$marker/next" "$marker/state" || exit; }

# ask POD DOMAIN: prints "POD HOST data", "POD HOST unknown", or "POD HOST waiting|running ATTEMPTS".
ask() {
  local host reply
  host=$(host_of "$1" "$2")
  # Twice, because a container may start or exit between the two connections.
  for _ in 1 2; do
    # shellcheck disable=SC2016
    reply=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/$1" && echo connected && printf "GET /state HTTP/1.0\r\n\r\n" >&3 &&
      while read -r line <&3; do [[ $line != empty\ * ]] || { echo "$line"; break; }; done; echo closed' "$host" "$gate_port" 2>/dev/null)
    if [[ $reply =~ empty\ $1\ ([a-z]+\ [0-9]+) ]]; then
      echo "$1 $host ${BASH_REMATCH[1]}"
      return
    elif [[ $reply == connected || $reply == *empty* ]] || ! is_open "$host" "$server_port"; then
      # A gate that is slow, or that of another pod behind a stale DNS record, proves nothing.
      echo "$1 $host unknown"
      return
    fi
  done
  echo "$1 $host data"
}

# survey PEER...: sorts them into data, unknown, running, and ahead (running, or next in turn before this member).
survey() {
  local peer name host state tried
  data=() unknown=() running=() ahead=() holders=()
  while read -r name host state tried; do
    case $state in
      data) data+=("$name") holders+=("$host") ;;
      running) running+=("$name") ahead+=("$name") ;;
      # A member whose server has exited goes to the back of the queue.
      waiting) if ((tried < turn)) || { ((tried == turn)) && [[ $name < $POD_NAME ]]; }; then ahead+=("$name"); fi ;;
      *) unknown+=("$name") ;;
    esac
    ((++answers))
  done < <(for peer in "$@"; do ask "${peer% *}" "${peer#* }" & done | sort)
}

# may_start ahead|running: sets BOOTSTRAP_GATE, or else waits_for.
may_start() {
  local majority=1 answers=0
  load
  [[ $votes != true ]] || majority=$(((${#members[@]} + 1) / 2 + 1))
  survey "${members[@]}"
  BOOTSTRAP_GATE='join' BOOTSTRAP_GATE_PEER=${holders[0]-} is_recovery='' waits_for=("${unknown[@]}")
  ((${#data[@]} < majority)) || return 0
  ((${#unknown[@]} == 0 && answers == ${#members[@]})) || return 1
  if ((${#data[@]} > 0)); then
    is_recovery=yes
    # Fewer than a majority of empty members cannot elect one of themselves.
    if [[ $1 == ahead ]]; then waits_for=("${ahead[@]}"); else waits_for=("${running[@]}"); fi
    ((${#waits_for[@]} < majority - 1))
  else
    survey "${witnesses[@]}"
    BOOTSTRAP_GATE=bootstrap waits_for=("${unknown[@]}" "${data[@]}")
    ((${#waits_for[@]} == 0 && answers == ${#members[@]} + ${#witnesses[@]})) && [[ ! -e $only_joins ]]
  fi
}

wait_for_turn() {
  local names with_data hinted=''
  until [[ -e $marker/start ]]; do
    if may_start ahead; then
      # Announces first and looks again, so that two members never take the same turn.
      publish running
      may_start running && return
      publish waiting
    fi
    [[ $hinted ]] || say "if a member is gone for good, this skips the wait, and can lose its data: touch $marker/start"
    hinted=yes names=${waits_for[*]} with_data=${data[*]:-none}
    if [[ ! $names && $BOOTSTRAP_GATE == bootstrap && -e $only_joins ]]; then
      say '@{all-empty}'
    else
      say "this volume is empty; waiting for ${names// /, }; has data: ${with_data// /, }"
    fi
    sleep 1 &
    wait $!
  done
  rm "$marker/start"
  # The override skips the wait for unknown members. It does not skip the protection of a survivor.
  BOOTSTRAP_GATE=override is_recovery=$BOOTSTRAP_GATE_PEER
}

load
marker=$volume/bootstrap-gate
export BOOTSTRAP_GATE=data BOOTSTRAP_GATE_PEER=''
[[ ! -d $marker ]] && has_data && exec "$@"

# The first process of a container gets no signal that it does not handle.
trap 'exit 143' TERM INT
mkdir -p "$marker" || exit
attempts=0 is_recovery=''
[[ ! -s $marker/state ]] || read -r _ _ _ attempts <"$marker/state"
turn=$attempts
publish waiting
if [[ $own_role == member ]] && ((${#members[@]} + ${#witnesses[@]} == 0)); then
  BOOTSTRAP_GATE=bootstrap
  rm -r "$marker"
  exec "$@"
elif ! open_gate; then
  say "disabled: port $gate_port is in use, or the image has none of perl, python3, Java 18 or newer, and BusyBox"
  BOOTSTRAP_GATE=override
  rm -r "$marker"
  exec "$@"
elif [[ $own_role == member ]]; then
  wait_for_turn
else
  BOOTSTRAP_GATE='join'
fi
((++attempts))
publish running
say "starting the server: $BOOTSTRAP_GATE"
if [[ $is_recovery ]]; then
  for peer in "${witnesses[@]}"; do holders+=("$(host_of "${peer% *}" "${peer#* }")"); done
  recover "$@"
fi
{
  until has_joined >/dev/null 2>&1; do
    if ! is_open "${bind:-127.0.0.1}" "$gate_port"; then
      listen "$program" &
      listener=$!
    fi
    sleep 2
  done
  rm -r "$marker"
  kill "$listener"
  say "this member has joined"
} &
exec "$@"
