#!/usr/bin/env bash
# The first process of the cluster's own namespaces: inside.sh FOLDER PACKAGES. All programs are its children and end with it.
#
# The network has no way out: the API server, the nodes and the pods see each other and nothing else.
set -euo pipefail
folder=$1 packages=$2
here=$(dirname "$(realpath "$0")")
cd "$folder"
. "$here/groups.sh"
if ! has_version_1 && [ -z "${HAS_GROUP:-}" ]; then
  place=/sys/fs/cgroup$(sed 's/^0:://; s#/holder$##' /proc/self/cgroup)
  mkdir "$place/nodes"
  hand_down "$place"
  echo 0 >"$place/nodes/cgroup.procs"
  HAS_GROUP=yes exec unshare --cgroup bash "$0" "$@"
fi
mkdir -p logs etc

mount --make-rprivate /
if has_version_1; then
  sets=$(trees | cut -d' ' -f1)
  mount -t tmpfs -o mode=755 groups /sys/fs/cgroup
  for set in $sets; do
    mkdir -p "/sys/fs/cgroup/${set#name=}"
    case $set in name=*) options=none,$set ;; *) options=$set ;; esac
    mount -t cgroup -o "$options" cgroup "/sys/fs/cgroup/${set#name=}"
  done
else
  umount --lazy /sys/fs/cgroup
  mount -t cgroup2 cgroup2 /sys/fs/cgroup
  mkdir /sys/fs/cgroup/programs
  echo 0 >/sys/fs/cgroup/programs/cgroup.procs
  hand_down /sys/fs/cgroup
fi
mount -t tmpfs -o mode=755 run /run
mkdir -p /run/netns /run/lock
# Otherwise "ip netns add" makes it a mount point, which hides the mounts of running pods. containerd could then never remove them.
mount --bind /run/netns /run/netns
# Places that kubelets and network plugins write to whatever they are told.
for place in /var/lib/kubelet /var/lib/cni /var/log/containers; do
  if [ ! -d "$place" ]; then
    # Above it is the machine's own folder.
    upper=$(dirname "$place") name=$(basename "$place")
    [ -e "/run/above$upper" ] || {
      mkdir -p "/run/above$upper"/{new,work}
      mount -t overlay overlay -o "lowerdir=$upper,upperdir=/run/above$upper/new,workdir=/run/above$upper/work" "$upper"
    }
    mkdir "$upper/$name"
  fi
  mount -t tmpfs -o mode=755 "$(basename "$place")" "$place"
done
. "$here/network.sh"
start_routing
export PATH=$folder/bin:$packages/usr/sbin:$packages/usr/bin:$packages/sbin:$packages/bin:$PATH
for libraries in "$packages"/usr/lib/*-linux-gnu; do
  export LD_LIBRARY_PATH=$libraries
  if [ -d "$libraries/xtables" ]; then export XTABLES_LIBDIR=$libraries/xtables; fi
done
for plugins in "$packages/usr/lib/cni" /usr/lib/cni /opt/cni/bin; do [ ! -x "$plugins/ptp" ] || break; done

# server NAME COMMAND...; each has a session of its own, so that the kernel shares the processor fairly among them. Some end with their
# standard input, so it never ends.
mkfifo open
exec 9<>open
declare -A started
server() {
  local name=$1
  shift
  # With one thread, Go spends no time on looking for work.
  GOGC=400 GOMAXPROCS=1 setsid "$@" >>"logs/$name.log" 2>&1 <&9 &
  started[$name]=$!
}

# wait_until COMMAND...: until it succeeds. If a server has ended, that will never be.
wait_until() {
  local name
  until "$@" >/dev/null 2>&1; do
    for name in "${!started[@]}"; do
      kill -0 "${started[$name]}" 2>/dev/null || { echo "$name has ended:"; tail -n 20 "logs/$name.log"; exit 1; }
    done
    sleep 1
  done
}

# The kubelet wants these values of the kernel, which are the whole machine's: it sees them, and nothing is changed.
settle() {
  echo "$2" >"etc/$(basename "$1")"
  mount --bind "etc/$(basename "$1")" "/proc/sys/$1"
}
settle vm/overcommit_memory 1
settle vm/panic_on_oom 0
settle kernel/panic 10
settle kernel/panic_on_oops 1
dns=$(add_host 53 | cut -d, -f1)
echo "nameserver $dns" >etc/resolv.conf

. "$here/control.sh"
for node in 0 1 2; do
  . "$here/node.sh"
  # One after the other: all kubelets take the same socket for device plugins, and one ends if another does so at the same moment.
  wait_until kubectl wait --for=condition=Ready --timeout=20s "node/node-$node"
done

# kube-proxy ends when its node gets an address, so it comes last.
cat >etc/proxy.yaml <<END
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clientConnection: {kubeconfig: $folder/kubeconfig}
mode: nftables
clusterCIDR: $(in_families 10.244.0.0/16 fd00:244::/32)
hostnameOverride: node-0
# It serves all nodes.
nodePortAddresses: [$(in_families 0.0.0.0/0 '"::/0"')]
conntrack: {maxPerCore: 0, min: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s}
END
server proxy cluster proxy --config=etc/proxy.yaml
server policies cluster policies
wait_until grep -q . /proc/net/netfilter/nfnetlink_queue
add_rules
touch ready
wait
