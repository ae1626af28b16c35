# shellcheck shell=dash disable=SC2210
@{serves} || exit 1
# Each container gets a new /dev, so an older marker is from before a restart.
[ @{marker} -nt /dev ] && exit
lag=$(@{check} 2>&1)
case $? in
  0) echo "$lag" >@{marker} ;;
  @{alone}) ;;
  *) echo "@{prefix}$lag" | tee @{report} && exit 1 ;;
esac
