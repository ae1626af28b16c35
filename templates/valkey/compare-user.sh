# shellcheck shell=sh
# Prints the rules that a user has, and those that a restart would give it. Arguments: the login's directory, the user, the CLI.
# The server rewrites rules, so the declared ones are read back from a temporary user, which is disabled.
set -eu
secret=$1 user=$2 probe=statefulstack:declared
shift 2
file=/etc/valkey/users
[ -e "$file" ] || file=/etc/redis/users
line=$(grep "^$secret " "$file")
printf '%s\n' "ACL DELUSER $probe" "ACL SETUSER $probe ${line#* } off resetpass" "ACL LIST" "ACL DELUSER $probe" "PING listed" | "$@" |
  sed "s/ #[0-9a-f]*//g; s/^user $probe /declared /; s/^user $user /actual /; /^user /d"
