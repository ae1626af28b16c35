#!/bin/sh
# Reads the output of "statefulstack images", and prints each image with its digest. An existing digest stays.
set -eu
while read -r image; do
  case $image in
    *@*) echo "$image" ;;
    *)
      digest=$(crane digest "$image")
      echo "$image@$digest"
      ;;
  esac
done
