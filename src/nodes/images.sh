#!/usr/bin/env bash
# Makes images without a registry, and gives them to containerd:
#
#   images.sh make NAME                    runs images/NAME.sh, unless nothing that it read has changed; prints the names of its images
#   images.sh load NAME FOLDER SOCKET...   imports them. FOLDER notes the layers that these sockets have already
#
# A script in images/ runs in an empty folder, with the functions of layers.sh.
set -euo pipefail
shopt -s inherit_errexit
umask 022
here=$(dirname "$(realpath "$0")")
checkout=$(realpath "$here/../..")
# In the layout of OCI: blobs/sha256 for all, and a folder with an index for each script.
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
  mkdir -p "$made/work"
  cd "$made/work"
  . "$here/layers.sh"
  reads "$script" "$here/layers.sh"
  . "$script"
  echo '{"imageLayoutVersion":"1.0.0"}' >"$made/oci-layout"
  rm -rf "$made/work"
  echo "{\"schemaVersion\":2,\"manifests\":[$(paste -sd, "$made/manifests")]}" >"$made/index.json"
}

load() {
  local loaded=$1/loaded socket blobs
  shift
  touch "$loaded"
  mapfile -t blobs < <(sort -u "$made/blobs" | grep -vxFf "$loaded")
  [ ${#blobs[@]} -gt 0 ] || return 0
  for socket; do
    tar -c -b 1 -C "$made" oci-layout index.json -C "$store" "${blobs[@]}" | ctr -a "$socket" -n k8s.io images import - >/dev/null
  done
  cat "$made/blobs" >>"$loaded"
}

# Several clusters may want the same image at once.
mkdir -p "$store/blobs/sha256"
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
