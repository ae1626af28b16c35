#!/usr/bin/env bash
# A Docker engine with Compose, in private namespaces. Its network has no way out, and nothing is installed.
#
#   docker.sh with 'NAME...' COMMAND...  starts it with the images of these scripts in images/, runs the command beside it, stops it,
#                                        and exits with the command's code
#   docker.sh missing                    says in one line why it cannot run here; nothing where it can
#
# While "with" runs, other processes can use its engine:
#
#   docker.sh load NAME...               adds the images of more scripts
#   docker.sh run COMMAND...             runs a command where docker and the published ports work
#
# Commands cannot download anything. DOCKER_FOLDER names another folder than target/docker. Only the images outlast a call of "with".
set -euo pipefail
shopt -s inherit_errexit
self=$(realpath "$0")
here=$(dirname "$self")
checkout=$(realpath "$here/../..")
folder=$(realpath -m "${DOCKER_FOLDER:-$checkout/target/docker}")

# The suite sets the engine's version: 26.1.5. Bookworm's is too old for volume.subpath.
suite=trixie
cli_version=29.5.2
compose_version=5.5.1
programs=${XDG_CACHE_HOME:-$HOME/.cache}/statefulstack/docker-$suite-$cli_version-$compose_version-$(uname -m)

. "$here/groups.sh"

missing() {
  local program said
  if [ "$(uname -s)" != Linux ]; then echo 'it needs Linux'; return; fi
  if [ "$(id -u)" != 0 ]; then echo 'it needs root: the engine mounts images and sets up networks'; return; fi
  for program in apt-get dpkg-deb flock ip jq micromamba nsenter openssl setpriv unshare; do
    command -v "$program" >/dev/null || { echo "$program is not installed"; return; }
  done
  if ! has_version_1; then echo 'it needs control groups of version 1'; return; fi
  said=$(unshare --mount --net --pid --uts --ipc --cgroup --fork --kill-child --mount-proc ip link add name probe0 type bridge 2>&1) ||
    echo "this machine allows no namespaces and bridges: ${said##*$'\n'}"
}

# Debian's engine with all that it depends on, and conda-forge's clients.
download() (
  local package
  mkdir -p "$(dirname "$programs")"
  exec 7>"$programs.lock"
  flock 7
  [ ! -e "$programs/complete" ] || exit 0
  rm -rf "$programs"
  mkdir -p "$programs"/{engine/usr/{bin,sbin},bin}
  micromamba create --quiet --yes --prefix "$programs/clients" --channel conda-forge "docker-cli=$cli_version" "docker-compose=$compose_version"
  ln -s "$(find "$programs/clients" -name docker-compose -type f -print -quit)" "$programs/clients/bin/docker" "$programs/bin"
  . "$here/debian.sh"
  use_suite "$suite" "$programs/apt"
  apt-get -qq install --download-only -y docker.io iptables >/dev/null
  for package in "$programs"/apt/archives/*.deb; do dpkg-deb -x "$package" "$programs/engine"; done
  rm -r "$programs/apt"
  # The package's script would choose nftables, which small kernels lack.
  for package in ip{,6}tables{,-save,-restore}; do ln -sf xtables-legacy-multi "$programs/engine/usr/sbin/$package"; done
  touch "$programs/complete"
)

with() {
  local why names
  [ $# -ge 2 ] || usage
  why=$(missing)
  if [ -n "$why" ]; then echo "no Docker engine: $why" >&2; exit 1; fi
  read -ra names <<<"$1"
  download >&2
  mkdir -p "$folder"/{client/cli-plugins,loaded}
  ln -sf "$programs/bin/docker-compose" "$folder/client/cli-plugins"
  # A second call waits for the first.
  exec 9>"$folder/lock"
  flock 9
  trap stop EXIT
  trap 'exit 143' TERM INT HUP
  start 9>&-
  # Every project has services with BusyBox.
  load busybox "${names[@]}" >&2 </dev/null 9>&-
  # In the background, so that a signal need not wait for it.
  run "${@:2}" <&0 9>&- &
  wait $!
}

# The kernel ends all of a process namespace with its first process, and that one with this script.
start() {
  local containers
  enter_group setpriv --pdeathsig KILL unshare --mount --net --pid --uts --ipc --cgroup --fork --kill-child --mount-proc \
    bash "$self" inside >"$folder/log" 2>&1 </dev/null &
  engine=$!
  echo "$engine" >"$folder/pid"
  SECONDS=0
  until grep -qs 'API listen on' "$folder/log" && (run docker version) >/dev/null 2>&1; do
    if ! kill -0 "$engine" 2>/dev/null || [ "$SECONDS" -gt 180 ]; then
      echo "the engine has not started; this is the end of $folder/log:" >&2
      tail "$folder/log" >&2
      exit 1
    fi
    sleep 0.3
  done
  # Old volumes would have other passwords.
  mapfile -t containers < <(run docker ps --all --quiet)
  [ ${#containers[@]} -eq 0 ] || (run docker rm --force "${containers[@]}") >/dev/null
  (run sh -c 'docker network prune --force && docker volume prune --all --force') >/dev/null
}

stop() {
  if [ -n "${engine:-}" ]; then
    kill -KILL "$engine" 2>/dev/null || true
    wait "$engine" 2>/dev/null || true
  fi
  rm -f "$folder/pid"
  leave_group
}

# The first process of the namespaces.
inside() {
  local set
  mount -t tmpfs -o mode=755 run /run
  mount -t sysfs sysfs /sys
  mount -t tmpfs -o mode=755 groups /sys/fs/cgroup
  while read -r set _; do
    mkdir "/sys/fs/cgroup/${set#name=}"
    mount -t cgroup -o "${set/name=/none,name=}" cgroup "/sys/fs/cgroup/${set#name=}"
  done < <(trees)
  # These settings belong to the machine, not to a namespace.
  mount --bind -o ro /proc/sys/kernel /proc/sys/kernel
  # dockerd and containerd write to /etc and /opt.
  for set in etc opt; do
    mkdir -p "/run/above/$set"/{new,work}
    mount -t overlay overlay -o "lowerdir=/$set,upperdir=/run/above/$set/new,workdir=/run/above/$set/work" "/$set"
  done
  rm -f /etc/resolv.conf
  echo 'nameserver 127.0.0.1' >/etc/resolv.conf
  ip link set lo up
  # Only the engine sees the other suite's /usr. Commands keep the machine's Java and tools.
  # shellcheck disable=SC2016 # for the inner shell
  env -i PATH=/usr/sbin:/usr/bin unshare --mount sh -c 'mount --bind "$1/usr" /usr && exec dockerd --data-root "$2"' - \
    "$programs/engine" "$folder/data" &
  wait
}

run() {
  local outside first=
  if [ -e "$folder/pid" ]; then
    outside=$(<"$folder/pid")
    # After a kill, the id may have a new owner.
    if grep -qsaF "$self" "/proc/$outside/cmdline"; then first=$(xargs <"/proc/$outside/task/$outside/children"); fi
  fi
  if [ -z "$first" ]; then echo "no engine runs in $folder; docker.sh with starts one" >&2; exit 1; fi
  exec nsenter --target "$first" --mount --net --pid --uts --ipc --wd="$PWD" \
    env -u DOCKER_CONTEXT "PATH=$programs/bin:$PATH" DOCKER_HOST=unix:///run/docker.sock "DOCKER_CONFIG=$folder/client" "$@"
}

load() {
  local name made state
  [ -d "$checkout/target/servers/clients/classes" ] || bash "$here/cluster.sh" jars
  for name; do
    bash "$here/images.sh" make "$name" >/dev/null
    made=$checkout/target/images/$name
    state=$(cat "$made/index.json" && defaults "$name")
    if [ "$state" = "$(cat "$folder/loaded/$name" 2>/dev/null)" ]; then continue; fi
    import "$made"
    tag_as_defaults "$name"
    echo "$state" >"$folder/loaded/$name"
  done
}

# import FOLDER: its layers only name folders (see layers.sh), so "docker load" needs an archive with their files.
import() {
  local blobs=$1/blobs/sha256 work=$folder/import manifest name note hash hashes
  jq -r '.manifests[] | .digest[7:] + " " + .annotations["io.containerd.image.name"]' "$1/index.json" | while read -r manifest name; do
    mkdir -p "$work"
    hashes=()
    for note in $(jq -r '.layers[].digest[7:]' "$blobs/$manifest"); do
      hash=$(pack "$(tar -xOf "$blobs/$note" .files)" | tee "$work/layer" | openssl dgst -sha256 -r | cut -d' ' -f1)
      mv "$work/layer" "$work/$hash"
      hashes+=("$hash")
    done
    jq '.rootfs.diff_ids = ($ARGS.positional | map("sha256:" + .))' "$blobs/$(jq -r '.config.digest[7:]' "$blobs/$manifest")" \
      --args "${hashes[@]}" >"$work/config.json"
    jq -n --arg name "$name" '[{Config: "config.json", RepoTags: [$name], Layers: $ARGS.positional}]' --args "${hashes[@]}" >"$work/manifest.json"
    tar -C "$work" -c . | (run docker load --quiet)
    rm -r "$work"
  done
}

# pack FOLDER: a cluster may link its files meanwhile. tar takes that for a change, and exits with code 1.
pack() {
  tar -C "$1" --numeric-owner --warning=no-file-changed -c . || [ $? -eq 1 ]
}

# defaults NAME: the system's default images. The build keeps its whole golden files up to date, and they set no image.
defaults() {
  [ ! -d "$checkout/golden/$1" ] || sed -nE 's/^[ -]*image: //p' "$checkout/golden/$1"/*.approved.yaml | sort -u
}

# A test image's tag is the version that is in it, which can be older than the default. It gets the default's tag too.
tag_as_defaults() {
  local built=$checkout/target/images/$1/names default own
  for default in $(defaults "$1"); do
    if grep -qxF "$default" "$built"; then continue; fi
    own=$(grep -m 1 -F "${default%:*}:" "$built") || continue
    (run docker tag "$own" "$default")
  done
}

usage() {
  sed -n '2,/^set /{/^set /d; s/^# \{0,1\}//p}' "$self" >&2
  exit 2
}

case ${1:-} in
  missing | with | inside | load | run) "$@" ;;
  *) usage ;;
esac
