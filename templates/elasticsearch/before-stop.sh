# Runs before the member is told to stop, while it still serves: waits until its shards have complete copies elsewhere.
# shellcheck disable=SC2154 # shards.sh sets state.
. "${BASH_SOURCE[0]%/*}/shards.sh"

end=$((SECONDS + @{limit})) idle=0 failures=0
while ((SECONDS < end)); do
  read_shards
  case $state in
    recovering) idle=0 failures=0 ;;
    idle) idle=$((idle + 1)) failures=0 ;;
    # A node that supplies recoveries can be slow.
    no-answer) idle=0 failures=$((failures + 1)) ;;
    # An election takes seconds. Without a quorum, nothing recovers.
    no-master) idle=0 failures=$((failures + 2)) ;;
    *) break ;;
  esac
  ((idle < 3 && failures < 6)) || break
  sleep 5
done
