# Creates and changes the topics, users, ACLs and quotas of the file "declared". It never deletes a topic.
# Each call of a tool starts a JVM, so it lists each kind once, and calls a tool only for what differs.
# The last message of the topic @{ledger} lists what it has set. It removes nothing else.
set -fu
export LC_ALL=C KAFKA_HEAP_OPTS=-Xmx256m KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1'
servers="@{servers}" ledger="@{ledger}" authorizer="@{authorizer}" client=/tmp/client.properties
default_factor="@{factor}"
readonly AGAIN=75
printf '%s\nmax.request.size=16777216\n' "$CLIENT_CONFIG" >$client

# Sets $output. Arguments: the tool, its option for the client's properties, its other arguments.
run() { output=$("@{prefix}${1}@{suffix}" --bootstrap-server "$servers" "$2" $client "${@:3}" 2>&1); }

again() {
  echo "waiting for the brokers: ${output:0:600}"
  exit $AGAIN
}

list() { run "$1" --command-config "${@:2}" || again; }

# Notes a difference that stays. Arguments: error or warning, the difference, its fix.
report() { differences+=("$1: ${2//$'\n'/ }; fix: $3"); }

# Arguments: a description, the tool, its arguments. A change that Kafka rejects does not hold up the others.
change() {
  if run "$2" --command-config "${@:3}"; then
    echo "$1"
  elif [[ $output =~ Invalid(Configuration|Topic|Request)Exception|PolicyViolation|IllegalArgument|ConfigException ]]; then
    output=$(grep -m 1 -F "${BASH_REMATCH[0]}" <<<"$output")
    report error "Kafka rejected this change: $1: ${output:0:400}" "correct its declaration"
    failed=1
    return 1
  else
    again
  fi
}

# ---- what exists

read_topics() {
  local line topic pair pairs key
  list topics --describe
  while IFS= read -r line; do
    [[ $line =~ ^Topic:\ ([^[:space:]]+).*PartitionCount:\ ([0-9]+).*Configs:\ ?([^[:space:]]*) ]] || continue
    topic=${BASH_REMATCH[1]} pairs=${BASH_REMATCH[3]} key=
    partitions[$topic]=${BASH_REMATCH[2]}
    # A comma separates the settings, and also the items of a value.
    for pair in ${pairs//,/ }; do
      if [[ $pair == *=* ]]; then
        key=${pair%%=*}
        actual["config|$topic|$key"]=${pair#*=}
      else
        actual["config|$topic|$key"]+=,$pair
      fi
    done
  done < <(grep '^Topic:' <<<"$output")
  count_replicas
}

# A topic's heading has only the factor of its first partition. Replicas that are still being added do not count.
count_replicas() {
  local topic rest replicas adding count
  while read -r _ topic rest; do
    replicas=${rest#*Replicas: } adding=
    [[ $rest != *'Adding Replicas: '[0-9]* ]] || adding=,${rest#*Adding Replicas: }
    replicas=${replicas%%[^0-9,]*} adding=${adding%%[^0-9,]*}
    replicas=${replicas//[0-9]/} adding=${adding//[0-9]/}
    count=$((${#replicas} + 1 - ${#adding}))
    ((count > ${fewest[$topic]:-$count})) || fewest[$topic]=$count
    ((count < ${most[$topic]:-0})) || most[$topic]=$count
  done < <(grep -F "Partition: " <<<"$output")
}

read_ledger() {
  local item items end
  [[ ${partitions[$ledger]:-} ]] || return 0
  list get-offsets --topic "$ledger"
  [[ $output =~ $ledger:0:([0-9]+) ]] || again
  end=${BASH_REMATCH[1]}
  ((end > 0)) || return 0
  run console-consumer --consumer.config --topic "$ledger" --partition 0 --offset $((end - 1)) --max-messages 1 --timeout-ms 60000
  [[ $output == *'Processed a total of 1 '* ]] || again
  read -ra items < <(grep '^managed ' <<<"$output")
  for item in "${items[@]}"; do
    [[ $item =~ ^[a-z]+(\|[A-Za-z0-9_.*][A-Za-z0-9_.-]*)+$ ]] && managed[$item]=1
  done
}

# The argument is users or clients. The answer for users includes their SCRAM credentials.
read_entities() {
  local line name pairs pair
  list configs --describe --entity-type "$1"
  [[ $output != *'Error retrieving'* ]] || again
  while IFS= read -r line; do
    if [[ $line =~ ^SCRAM\ credential\ .*\ \'(.+)\'\ are\ .*SCRAM-SHA-512 ]]; then
      actual["user|${BASH_REMATCH[1]}"]=1
    elif [[ $line =~ ^Quota\ configs\ for\ (the\ default\ [a-z-]+|[a-z-]+\ \'([^\']+)\')\ are\ (.*) ]]; then
      name=${BASH_REMATCH[2]:-*} pairs=${BASH_REMATCH[3]}
      for pair in ${pairs//,/ }; do
        actual["quota|$1|$name|${pair%%=*}"]=$(printf %.0f "${pair#*=}")
      done
    fi
  done <<<"$output"
}

read_acls() {
  local line pattern='' resource=''
  list acls --list
  while IFS= read -r line; do
    if [[ $line =~ resourceType=([A-Z_]+),\ name=(.*),\ patternType=([A-Z]+) ]]; then
      resource="${BASH_REMATCH[1]}|${BASH_REMATCH[2]}" pattern=${BASH_REMATCH[3]}
    elif [[ $line =~ principal=User:([^,]+),\ host=\*,\ operation=([A-Z]+),\ permissionType=ALLOW ]]; then
      actual["acl|${BASH_REMATCH[1]}|$pattern|${BASH_REMATCH[2]}|$resource"]=1
    fi
  done <<<"$output"
}

# ---- what is declared

# Arguments: a user, the file with its password. Kafka cannot compare a password, so the ledger has a keyed hash of it.
want_user() {
  local hash
  if [[ ! -s $2 ]]; then
    echo "this Job has no password for the user $1; a newer Job creates it" >&2
    exit 1
  fi
  if [[ $(<"$2") == *[^[:print:]]* || $(wc -l <"$2") -gt 0 ]]; then
    echo "the password of the user $1 must be printable ASCII, without a line break at its end; change its Secret" >&2
    exit 1
  fi
  hash=$({ echo "$1" && cat "$2" && cat "@{key}"; } | sha256sum)
  wanted["user|$1"]=1 wanted["password|$1|${hash:0:32}"]=$2
}

read_logins() {
  local login user type
  [[ ! -e "@{admin}" ]] || want_user admin "@{admin}"
  while read -r login; do
    user=$(cat "@{secrets}/$login/username" 2>/dev/null) || user=$login
    want_user "$user" "@{secrets}/$login/password"
    users[$login]=$user
    # During a rotation, a login has two users.
    if user=$(cat "@{secrets}/$login/spare-username" 2>/dev/null); then
      want_user "$user" "@{secrets}/$login/spare-password"
      users[$login]+=" $user"
    fi
  done <"@{logins}"
  [[ $authorizer == true ]] || return 0
  for login in "${!users[@]}"; do
    for user in ${users[$login]}; do
      for type in TOPIC GROUP TRANSACTIONAL_ID; do
        wanted["acl|$user|LITERAL|ALL|$type|$login"]=1 wanted["acl|$user|PREFIXED|ALL|$type|$login."]=1
      done
    done
  done
}

read_declared() {
  local kind a b c d name
  while read -r kind a b c d; do
    case $kind in
      topic) topics+=("$a") shapes[$a]="$b $c" ;;
      config) wanted["config|$a|$b"]=$c ;;
      grant) for name in ${users[$a]:-}; do wanted["acl|$name|LITERAL|$b|TOPIC|$c"]=1; done ;;
      quota)
        [[ $a == users && $b != '*' ]] && b=${users[$b]:-$b}
        for name in $b; do wanted["quota|$a|$name|$c"]=$d; done
        ;;
    esac
  done <<<"$declared"
}

# ---- changes

# Sorts each difference into the call that resolves it: the items of one topic, quota entity or ACL operation go together.
compare() {
  local item kind a b c d e value
  for item in "${!wanted[@]}"; do
    IFS='|' read -r kind a b c d e <<<"$item"
    value=${wanted[$item]}
    [[ $kind == password && ${managed[$item]:-} && ${actual["user|$a"]:-} ]] && continue
    # The description of a topic includes what it inherits from the brokers, so a new setting is always written.
    [[ ${actual[$item]:-} == "$value" && ($kind != config || ${managed[$item]:-}) ]] && continue
    case $kind in
      config) set_configs[$a]+=" $b=$value" ;;
      quota) set_quotas["$a $b"]+=,$c=$value ;;
      acl) add_acls["$a $b $c"]+=" ${ACL_OPTIONS[$d]} $e" ;;
      password) passwords[$a]=$value ;;
    esac
  done
  for item in "${!managed[@]}"; do
    [[ ! ${wanted[$item]:-} && ${actual[$item]:-} ]] || continue
    IFS='|' read -r kind a b c d e <<<"$item"
    case $kind in
      # A topic that is no longer declared keeps its settings: the default retention could delete its records.
      config) [[ ! ${shapes[$a]:-} ]] || unset_configs[$a]+=,$b ;;
      quota) unset_quotas["$a $b"]+=,$c ;;
      acl) remove_acls["$a $b $c"]+=" ${ACL_OPTIONS[$d]} $e" ;;
      user) removed_users+=("$a") ;;
    esac
  done
}

write_ledger() {
  local text
  text=$(printf '%s\n' "$@" | sort -u | tr '\n' ' ')
  [[ $text != "$(printf '%s\n' "${!managed[@]}" | sort -u | tr '\n' ' ')" ]] || return 0
  if [[ ! ${partitions[$ledger]:-} ]]; then
    change "created the topic $ledger" topics --create --topic "$ledger" --partitions 1 \
      --config cleanup.policy=delete --config retention.ms=-1 --config retention.bytes=-1 --config compression.type=producer || finish
    partitions[$ledger]=1
  fi
  run console-producer --producer.config --topic "$ledger" --sync --request-required-acks all --compression-codec gzip \
    <<<"managed $text" || again
  managed=()
  for text in "$@"; do managed[$text]=1; done
}

# Arguments: a topic that exists, its declared factor if it has one. Only a reassignment changes a factor, and that needs a throttle.
check_factor() {
  local low=${fewest[$1]} high=${most[$1]} factor=${2:-$default_factor}
  local has="the topic $1 has replication factor" fix="statefulstack rebalance {stack} --factor $1=$factor"
  ((low == high)) || has="a partition of $has"
  if [[ ! $2 ]]; then
    ((low >= factor)) || report warning "$has $low instead of the default $factor" "$fix"
  elif ((low < factor)); then
    report error "$has $low instead of $factor" "$fix"
  elif ((high > factor)); then
    report warning "$has $high instead of $factor" "declare $high, or remove replicas: $fix"
  fi
}

change_topic() {
  local had=${partitions[$1]:-} count factor pair options=() settings=''
  read -r count factor <<<"${shapes[$1]}"
  if [[ ! $had ]]; then
    [[ ! $factor ]] || options=(--replication-factor "$factor")
    for pair in ${set_configs[$1]:-}; do options+=(--config "$pair"); done
    change "created the topic $1" topics --create --topic "$1" --partitions "$count" "${options[@]}"
    return
  fi
  if ((had < count)); then
    # Here the tool takes a regular expression.
    change "raised the topic $1 to $count partitions" topics --alter --topic "${1//./[.]}" --partitions "$count"
  elif ((had > count)); then
    report warning "the topic $1 has $had partitions instead of $count" "declare $had, because Kafka cannot remove partitions"
  fi
  check_factor "$1" "$factor"
  for pair in ${set_configs[$1]:-}; do settings+=",${pair%%=*}=[${pair#*=}]"; done
  alter "changed the settings of the topic $1" "$settings" "${unset_configs[$1]:-}" --entity-type topics --entity-name "$1"
}

# Arguments: a description, what to set and what to delete with a comma before each item, the entity.
alter() {
  local options=()
  [[ ! $2 ]] || options+=(--add-config "${2#,}")
  [[ ! $3 ]] || options+=(--delete-config "${3#,}")
  [[ ! $2$3 ]] || change "$1" configs --alter "${@:4}" "${options[@]}"
}

# The argument is the type and the name of an entity.
change_quotas() {
  local entity=(--entity-name "${1#* }")
  [[ ${1#* } != '*' ]] || entity=(--entity-default)
  alter "changed the quotas of $1" "${set_quotas[$1]:-}" "${unset_quotas[$1]:-}" --entity-type "${1% *}" "${entity[@]}"
}

# Arguments: added or removed; the user, the pattern type and the operation; the options that name the resources.
change_acls() {
  local user pattern operation resources action=(--add)
  read -r user pattern operation <<<"$2"
  read -ra resources <<<"$3"
  [[ $1 == added ]] || action=(--remove --force)
  change "$1 the ACLs of $user: $operation on$3" acls "${action[@]}" --allow-principal "User:$user" \
    --resource-pattern-type "$pattern" --operation "$operation" "${resources[@]}"
}

set_password() {
  local password
  password=$(<"$2")
  # The file is a pipe, so the password is neither on a disk nor among the arguments. In properties, a backslash is doubled.
  change "set the password of $1" configs --alter --entity-type users --entity-name "$1" \
    --add-config-file <(printf 'SCRAM-SHA-512=password=%s\n' "${password//\\/\\\\}")
}

finish() {
  if ((${#differences[@]})); then
    printf '%s\n' "${differences[@]}" | tee /dev/termination-log || exit 1
  else
    echo "topics, users, ACLs and quotas are as declared"
  fi
  exit "$failed"
}

reconcile() (
  declare -A ACL_OPTIONS=([TOPIC]=--topic [GROUP]=--group [TRANSACTIONAL_ID]=--transactional-id)
  declare -A partitions=() fewest=() most=() shapes=() users=() actual=() managed=() wanted=() passwords=()
  declare -A set_configs=() unset_configs=() set_quotas=() unset_quotas=() add_acls=() remove_acls=()
  topics=() removed_users=() claims=() differences=() failed=0 number=0
  read_topics
  read_ledger
  declared=$(<"@{declared}")
  all="$declared ${!managed[*]}"
  [[ ! -e "@{admin}" && ! -s "@{logins}" && ! $all =~ quota.users|user\| ]] || read_entities users
  [[ ! $all =~ quota.clients ]] || read_entities clients
  [[ $authorizer != true ]] || read_acls
  read_logins
  read_declared
  compare

  # The ledger gets new items first, so that an interrupted run leaves nothing that a later run cannot remove.
  for item in "${!wanted[@]}"; do [[ $item == password\|* ]] || claims+=("$item"); done
  for item in "${!managed[@]}"; do
    user=${item#password|}
    [[ $item == password\|* && ${passwords[${user%|*}]:-} ]] || claims+=("$item")
  done
  write_ledger "${claims[@]}"
  for key in "${!remove_acls[@]}"; do change_acls removed "$key" "${remove_acls[$key]}" || kept=1; done
  for user in "${removed_users[@]}"; do
    alter "disabled the user $user" '' ,SCRAM-SHA-512 --entity-type users --entity-name "$user" || kept=1
  done
  # Topics come before users, or an application could create a declared topic with other settings.
  for topic in "${topics[@]}"; do
    echo "progress: topic $((++number)) of ${#topics[@]}"
    change_topic "$topic" || [[ ! ${unset_configs[$topic]:-} ]] || kept=1
  done
  echo "progress: quotas, ACLs and users"
  for key in "${!set_quotas[@]}"; do change_quotas "$key" || kept=1; done
  for key in "${!unset_quotas[@]}"; do [[ ${set_quotas[$key]:-} ]] || change_quotas "$key" || kept=1; done
  for key in "${!add_acls[@]}"; do change_acls added "$key" "${add_acls[$key]}"; done
  for user in "${!passwords[@]}"; do set_password "$user" "${passwords[$user]}" || kept=1; done
  [[ ${kept:-} ]] || write_ledger "${!wanted[@]}"
  finish
)

is_up() {
  local server
  for server in ${servers//,/ }; do
    timeout 5 bash -c "exec 3<>/dev/tcp/${server%:*}/${server##*:}" 2>/dev/null && return
  done
  return 1
}

while :; do
  is_up || echo "waiting for a broker of $servers"
  until is_up; do sleep 3; done
  reconcile </dev/null
  status=$?
  ((status == AGAIN)) || break
  sleep 10
done
exit "$status"
