# Control groups for the cluster, below that of the process which starts it. For cluster.sh to read.

# Version 1: each set of controllers has a tree of its own, and a process has a place in each.
trees() {
  sed -nE 's/^[0-9]+:([^:]+):(.*)$/\1 \2/p' /proc/self/cgroup
}

has_version_1() {
  [ -n "$(trees)" ]
}

# tree SET: its place in the file system.
tree() {
  awk -v set="$1" '{ for (i = 1; $i != "-"; i++); n = split($(i + 3), options, ","); m = split(set, wanted, ","); found = 0
    for (j in wanted) for (k in options) found += wanted[j] == options[k]
    if ($(i + 1) == "cgroup" && found == m) { print $5; exit } }' /proc/self/mountinfo
}

group=statefulstack-$$

own_groups() {
  local set path place
  while read -r set path; do
    place=$(tree "$set")
    [ -z "$place" ] || echo "$place${path%/}/$group"
  done < <(trees)
}

# enter_group COMMAND...: becomes the command in groups of its own.
enter_group() {
  if has_version_1; then
    local place
    for place in $(own_groups); do
      mkdir "$place"
      if [ -e "$place/cpuset.cpus" ]; then
        cat "$place/../cpuset.cpus" >"$place/cpuset.cpus"
        cat "$place/../cpuset.mems" >"$place/cpuset.mems"
      fi
      # Else all its programs together get as much of a busy processor as one thread beside them.
      if [ -e "$place/cpu.shares" ]; then echo 4096 >"$place/cpu.shares"; fi
      echo "$BASHPID" >"$place/cgroup.procs"
    done
    exec "$@"
  fi
  # Version 2: only systemd may give a group away. This process stays in a part of it, because a group with processes has no groups below
  # it that could limit anything.
  exec systemd-run --quiet --scope --property=Delegate=yes --unit="$group" \
    bash -c 'place=/sys/fs/cgroup$(sed s/^0::// /proc/self/cgroup); mkdir "$place/holder"; echo 0 >"$place/holder/cgroup.procs"; exec "$@"' holder "$@"
}

# Version 2: the groups below may use all controllers that this one has.
hand_down() {
  local controller
  for controller in $(cat "$1/cgroup.controllers"); do echo "+$controller" >"$1/cgroup.subtree_control"; done
}

# Also the groups of clusters whose holder was killed. The kernel needs a moment until all processes are gone.
leave_group() {
  local own place try
  if ! has_version_1; then return; fi
  for own in $(own_groups); do
    for place in "${own%-*}"-*; do
      if [ "$place" != "$own" ] && kill -0 "${place##*-}" 2>/dev/null; then continue; fi
      for try in {1..100}; do
        find "$place" -depth -type d -exec rmdir {} + 2>/dev/null || true
        [ -d "$place" ] || break
        sleep 0.1
      done
    done
  done
}
