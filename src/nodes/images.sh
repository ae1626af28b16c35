#!/usr/bin/env bash
# Makes images without a registry, and gives them to containerd:
#
#   images.sh make NAME                    runs images/NAME.sh, unless nothing that it read has changed; prints the names of its images
#   images.sh load NAME FOLDER NODE...     gives them to these nodes of the cluster in FOLDER
#
# A script in images/ runs in an empty folder, with the functions of layers.sh.
set -euo pipefail
shopt -s inherit_errexit
umask 022
here=$(dirname "$(realpath "$0")")
checkout=$(realpath "$here/../..")
# A folder for each script, in the layout of OCI.
store=$checkout/target/images
script=$here/images/${2:?usage: images.sh make|load NAME}.sh
made=$store/$2
[ -e "$script" ] || { echo "no images of $2: $script is missing" >&2; exit 2; }

is_current() {
  local inputs
  [ -e "$made/index.json" ] && mapfile -t inputs <"$made/inputs" &&
    [ -z "$(find "${inputs[@]}" -newer "$made/index.json" -print -quit 2>&1)" ]
}

make_images() {
  rm -rf "$made"
  mkdir -p "$made/blobs/sha256"
  # With a new name, because nodes know a layer by the name of its folder.
  cd "$(mktemp -d "$made/layers.XXXXXX")"
  . "$here/layers.sh"
  reads "$script" "$here/layers.sh"
  . "$script"
  echo '{"imageLayoutVersion":"1.0.0"}' >"$made/oci-layout"
  echo "{\"schemaVersion\":2,\"manifests\":[$(paste -sd, "$made/manifests")]}" >"$made/index.json"
}

# containerd imports only notes (see layers.sh), and the files are linked into its snapshots. To pack, hash and unpack them for each node
# would take much processor time, and gigabytes of disk. Nobody changes them: a container writes to a layer of its own.
load() {
  local node note
  for node in "${@:2}"; do
    tar -c -C "$made" oci-layout index.json blobs | ctr -a "/run/$node/containerd.sock" -n k8s.io images import - >/dev/null
    for note in "$1/$node"/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots/*/fs/.files; do
      [ -e "$note" ] || continue
      # Links need one file system.
      cp -al "$(<"$note")/." "${note%/*}" 2>/dev/null || cp -a "$(<"$note")/." "${note%/*}"
      rm "$note"
    done
  done
}

# Several clusters may want the same image at once.
mkdir -p "$store"
exec 8>"$made.lock"
flock 8
case $1 in
  make)
    if ! is_current; then (make_images) >&2; fi
    cat "$made/names"
    ;;
  load) load "${@:3}" ;;
  *) echo "images.sh cannot $1: say make or load" >&2; exit 2 ;;
esac
