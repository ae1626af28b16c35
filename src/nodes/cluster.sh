#!/usr/bin/env bash
# A Kubernetes cluster of three nodes that run containers, on this machine. Its network has no way out, and nothing of the machine changes.
#
#   cluster.sh start           returns when the nodes are ready
#   cluster.sh run COMMAND...  runs a command where kubectl and the pods' addresses work
#   cluster.sh images NAME...  gives the nodes the images of these scripts in images/, and prints their names
#   cluster.sh stop            ends it, and deletes its disks
#
# The tests take these:
#
#   cluster.sh missing         says in one line why it cannot run here; nothing where it can
#   cluster.sh prepare [MAVEN REPOSITORY "offline true"]
#                              makes the programs and jars that are not there yet, where it can run
#   cluster.sh jars            makes only the jars of the servers and clients
#   cluster.sh hold [PROCESS]  starts it, and ends it with that process
#   cluster.sh runs            ends with 0 if it does
#
# NODES_FOLDER names another folder than target/nodes, for a second cluster. NODES_FAMILY is ipv4 (the default), ipv6 or dual.
set -euo pipefail
here=$(dirname "$(realpath "$0")")
checkout=$(realpath "$here/../..")
folder=$(realpath -m "${NODES_FOLDER:-$checkout/target/nodes}")
packages=${XDG_CACHE_HOME:-$HOME/.cache}/statefulstack/nodes-$(uname -m)

missing() {
  local program said
  if [ "$(uname -s)" != Linux ]; then echo 'it needs Linux'; return; fi
  if [ "$(id -u)" != 0 ]; then echo 'it needs root: nodes mount disks and set up networks'; return; fi
  for program in apt-get curl dpkg-deb flock ip nsenter openssl setpriv unshare java; do
    command -v "$program" >/dev/null || { echo "$program is not installed"; return; }
  done
  command -v go >/dev/null || { echo "Go is not installed, which builds Kubernetes' programs"; return; }
  . "$here/groups.sh"
  if ! has_version_1 && ! [ -d /run/systemd/system ]; then echo 'control groups of version 2 come from systemd, which does not run'; return; fi
  said=$(unshare --mount --net --pid --uts --ipc --cgroup --fork --kill-child --mount-proc bash -c '
    mount -t tmpfs probe /mnt && mkdir /mnt/{a,b,c} &&
    ip link add name probe0 type bridge && mount -t overlay overlay -o lowerdir=/mnt/a:/mnt/b /mnt/c' 2>&1) ||
    echo "this machine allows no namespaces and mounts: ${said##*$'\n'}"
}

# The programs of a node that this machine lacks, from its own Debian, unpacked and not installed.
unpack() {
  local work package
  if [ -d "$packages" ]; then return; fi
  mkdir -p "$(dirname "$packages")"
  work=$(mktemp -d "$packages.XXXXXX")
  mkdir -p "$work"/{lists,archives}/partial "$work/files"
  local apt=(apt-get -qq -o "Dir::State::Lists=$work/lists" -o "Dir::Cache=$work" -o Debug::NoLocking=1 -o APT::Sandbox::User=root)
  "${apt[@]}" update
  "${apt[@]}" install --download-only --no-install-recommends -y containerd runc containernetworking-plugins nftables >/dev/null
  for package in "$work"/archives/*.deb; do
    [ ! -e "$package" ] || dpkg-deb --fsys-tarfile "$package" | tar -x -C "$work/files" --no-same-owner --exclude='./usr/share'
  done
  mv -T "$work/files" "$packages" || [ -d "$packages" ]
  rm -rf "$work"
}

prepare() {
  local why
  why=$(missing)
  if [ -n "$why" ]; then echo "tests on real nodes are left out: $why"; return; fi
  jars "$@"
  bash "$checkout/src/kube/programs.sh" build cluster kubectl
  unpack
}

jars() {
  local maven=(mvn)
  if [ $# -gt 0 ]; then maven=("$1/bin/mvn" "-Dmaven.repo.local=$2"); fi
  if [ "${3:-}" = 'offline true' ]; then maven+=(--offline); fi
  # Only tests outside CI need these modules, so their images build them.
  local left_out='!cassandra-4.1,!elasticsearch-8.19-secure,!kafka-4.3,!load,!opensearch-2.19,!zookeeper-3.8,!zookeeper-3.9.4'
  "${maven[@]}" -q --batch-mode -f "$checkout/src/nodes/servers/pom.xml" -pl "$left_out" process-classes
}

# They are made outside of the cluster, where packages can be downloaded.
images() {
  local name
  for name; do
    bash "$here/images.sh" make "$name"
    # Tests that share a cluster must not load at once.
    (PATH=$packages/usr/bin:$PATH run flock "$folder/images.lock" bash "$here/images.sh" load "$name" "$folder" node-{0,1,2})
  done
}

runs() {
  [ -e "$folder/holder" ] && kill -0 "$(cat "$folder/holder")" 2>/dev/null
}

# The kernel ends all of a process namespace with its first process, so nothing outlives this one.
hold() {
  if runs; then echo 'it runs already; src/nodes/cluster.sh stop ends it' >&2; exit 1; fi
  if [ -n "$(ls -A "$folder" 2>/dev/null)" ] && [ ! -e "$folder/holder" ]; then
    echo "$folder has files that are not a cluster's; name an empty folder in NODES_FOLDER" >&2
    exit 1
  fi
  bash "$here/images.sh" make client >/dev/null
  rm -rf "$folder"
  mkdir -p "$folder/bin"
  ln -s "$(bash "$checkout/src/kube/programs.sh" path cluster)" "$folder/bin/cluster"
  printf '#!/bin/sh\nGOGC=400 GOMAXPROCS=1 exec "%s" "$@"\n' "$(bash "$checkout/src/kube/programs.sh" path kubectl)" >"$folder/bin/kubectl"
  chmod +x "$folder/bin/kubectl"
  echo $$ >"$folder/holder"
  . "$here/groups.sh"
  local rooms=(--mount --net --pid --uts --ipc)
  if has_version_1; then rooms+=(--cgroup); fi
  enter_group setpriv --pdeathsig KILL unshare "${rooms[@]}" --fork --kill-child --mount-proc \
    bash "$here/inside.sh" "$folder" "$packages" >"$folder/log" 2>&1 </dev/null &
  local child=$!
  echo "$child" >"$folder/outside"
  tail --pid="${1:-$child}" -f /dev/null >/dev/null 2>&1 </dev/null &
  local watch=$!
  # Whatever comes first: the cluster's end, the other process' end, or a signal.
  trap : TERM INT HUP
  wait -n "$child" "$watch" || true
  kill -KILL "$child" "$watch" 2>/dev/null || true
  wait || true
  leave_group
  # The logs stay; disks can take gigabytes.
  rm -rf "$folder"/{ready,disks,etcd-data,node-?/{containerd,kubelet}}
}

start() {
  local why
  why=$(missing)
  if [ -n "$why" ]; then echo "no cluster: $why" >&2; exit 1; fi
  if runs; then echo 'it runs already' >&2; exit 1; fi
  prepare
  rm -f "$folder/ready"
  setsid bash "$0" hold >"$folder.log" 2>&1 </dev/null &
  wait_ready $!
  run kubectl get nodes
}

wait_ready() {
  until [ -e "$folder/ready" ]; do
    kill -0 "$1" 2>/dev/null || { tail -n 20 "$folder.log" "$folder/log" "$folder"/logs/* >&2; exit 1; }
    sleep 0.5
  done
}

run() {
  if ! runs; then echo 'no cluster runs; src/nodes/cluster.sh start starts one' >&2; exit 1; fi
  local outside
  outside=$(cat "$folder/outside")
  exec nsenter --target "$(xargs <"/proc/$outside/task/$outside/children")" --mount --net --pid --uts --ipc --cgroup --wd="$PWD" \
    env "PATH=$folder/bin:$PATH" "KUBECONFIG=$folder/kubeconfig" KUBERC=off "KUBECACHEDIR=$folder/cache" "$@"
}

stop() {
  if ! runs; then echo 'no cluster runs' >&2; exit 1; fi
  local holder
  holder=$(cat "$folder/holder")
  kill "$holder"
  timeout 60 tail --pid="$holder" -f /dev/null
  rm -rf "$folder"
}

# In braces, so that the file may change while a cluster runs.
{
  command=${1:-}
  case $command in
    missing | prepare | jars | hold | start | images | run | runs | stop)
      shift
      "$command" "$@"
      ;;
    *)
      sed -n '2,/^set /{/^set /d; s/^# \{0,1\}//p}' "$0" >&2
      exit 2
      ;;
  esac
  exit
}
