#!/usr/bin/env bash
# Pulls every default image with Docker, and names all that fail. It removes those that were not there before, to save disk space.
set -euo pipefail
images=$("$(dirname "$0")/versions.sh" --images)
[ -n "$images" ] || { echo 'versions.sh --images has listed no image' >&2; exit 1; }

status=0
for image in $images; do
  present=$(docker image ls --quiet "$image")
  if ! docker pull --quiet "$image"; then
    echo "cannot pull $image: correct the tag, or run this again if the registry has failed" >&2
    status=1
  elif [ -z "$present" ]; then
    docker image rm "$image" >/dev/null
  fi
done
exit $status
