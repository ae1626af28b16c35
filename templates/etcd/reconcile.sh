# shellcheck shell=sh
# Enables authentication, and makes etcd's users and roles match the declared logins. It changes only what differs, because a new
# password ends the user's sessions. The image has no other programs than etcdctl and a copy of BusyBox.
set -euf
busybox=@{busybox}
state=@{state}
secrets=@{secrets}
# A login's role holds its permissions, and marks its user as one of ours.
mark=statefulstack:
tab=$(printf '\t')
input=

fail() {
  echo "$*" >&2
  exit 1
}

# conflict DIFFERENCE FIX reports what only a person can resolve.
conflict() {
  echo "error: $1; fix: $2" >/dev/termination-log
  fail "error: $1; fix: $2"
}

# Runs etcdctl with $input on its standard input until etcd answers, and leaves the answer in $out. Fails if etcd refuses.
ask() {
  until out=$(printf '%s\n' "$input" | "$busybox" timeout 30 etcdctl "$@" 2>&1); do
    case $out in
      *'authentication failed'* | *'permission denied'* | *'already exists'* | *'not found'* | *'not granted'* | *'no password user'*)
        return 1
        ;;
    esac
    [ $((${waits:=0} % 15)) != 0 ] || echo "waiting for etcd: $out"
    waits=$((waits + 1))
    "$busybox" sleep 1
  done
}

# Makes a change, which an earlier try or another Job may have made.
change() {
  if ask "$@"; then
    echo "etcdctl $*"
  else
    case $out in
      *'already exists'* | *'not granted'*) ;;
      *) fail "etcdctl $*: $out" ;;
    esac
  fi
}

# etcdctl reads a password up to the first space.
check_password() {
  case $2 in
    '' | *[[:space:]]*) conflict "the password of $1 is empty, or has a space or a line break" "remove it from the value in the Secret" ;;
  esac
}

# set_password USER PASSWORD creates the user if necessary.
set_password() {
  input=$2
  if ask user add "$1" --interactive=false; then
    echo "etcdctl user add $1"
  else
    change user passwd "$1" --interactive=false
  fi
  input=
}

has_role() {
  ask user get "$1" || return 1
  case "${out##*Roles:} " in
    *" $2 "*) ;;
    *) return 1 ;;
  esac
}

# Comes first, because anybody who reaches a new cluster has all permissions until then.
enable_authentication() {
  check_password root "$ETCDCTL_PASSWORD"
  ask auth status ||
    conflict "etcd rejects the password of root" "restore the former value of its Secret, or store the new one with etcdctl user passwd root"
  case $out in
    *'Status: true'*) return ;;
  esac
  set_password root "$ETCDCTL_PASSWORD"
  change user grant-role root root
  change auth enable
}

# Sets $current to the role's prefixes, as words such as read:/orders/ and write:/orders/.
read_permissions() {
  current=' '
  while IFS= read -r line; do
    case $line in
      'KV Read:') section='read' ;;
      'KV Write:') section='write' ;;
      "${tab}[/"*' (prefix /'*'/)')
        line=${line##* (prefix }
        current="$current$section:${line%)} "
        ;;
    esac
  done <<END
$out
END
}

has_word() {
  case $1 in
    *" $2 "*) ;;
    *) return 1 ;;
  esac
}

# set_permissions ROLE TYPE:PREFIX...
set_permissions() {
  role=$1
  shift
  ask role get "$role" || change role add "$role"
  read_permissions
  declared=' '
  for permission; do
    prefix=${permission#*:}
    declared="$declared$prefix "
    type=
    ! has_word "$current" "read:$prefix" || type='read'
    ! has_word "$current" "write:$prefix" || type=${type}write
    [ "$type:$prefix" = "$permission" ] || change role grant-permission "$role" --prefix "${permission%%:*}" "$prefix"
  done
  for permission in $current; do
    has_word "$declared" "${permission#*:}" || change role revoke-permission "$role" --prefix "${permission#*:}"
  done
}

accepts() (
  export ETCDCTL_USER="$1" ETCDCTL_PASSWORD="$2"
  ask user get "$1"
)

# set_peer_urls SCHEME PORT. The member list decides how members reach each other, whatever their flags say.
set_peer_urls() {
  ask member list || fail "$out"
  while IFS=', ' read -r id _ _ url _; do
    host=${url#*://}
    case $url in
      "$1"://*) ;;
      http*) change member update "$id" --peer-urls="$1://${host%:*}:$2" ;;
    esac
  done <<END
$out
END
}

# The phases of secure() create the users, and leave authentication off for the clients that have none yet.
if [ -e "$state/phase" ]; then
  read -r scheme port <"$state/phase"
  set_peer_urls "$scheme" "$port"
else
  enable_authentication
fi

users=' '
while read -r login permissions; do
  [ -d "$secrets/$login" ] || fail "the login $login was declared after this Job; a newer Job creates it"
  # shellcheck disable=SC2086 # one word for each permission
  set_permissions "$mark$login" $permissions
  # During a rotation, a login has two users.
  for keys in "$secrets/$login/" "$secrets/$login/spare-"; do
    [ -e "${keys}username" ] || continue
    IFS= read -r user <"${keys}username" || true
    # The dot keeps a final line break, which applications would send too.
    password=$("$busybox" cat "${keys}password" && echo .)
    password=${password%.}
    check_password "$login" "$password"
    accepts "$user" "$password" || set_password "$user" "$password"
    has_role "$user" "$mark$login" || change user grant-role "$user" "$mark$login"
    users="$users$user "
  done
done <"$state/permissions"

# etcd cannot disable a user, so it gets a password that nobody knows. The mark goes last, so that the next run completes an interrupted one.
ask user list || fail "$out"
for user in $out; do
  if [ "$user" != root ] && ! has_word "$users" "$user" && has_role "$user" "$mark${user%%.*}"; then
    read -r random </proc/sys/kernel/random/uuid
    set_password "$user" "$random"
    change user revoke-role "$user" "$mark${user%%.*}"
  fi
done
echo "the logins are up to date"
