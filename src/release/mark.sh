#!/usr/bin/env bash
# Replaces the archive in golden/released with a release's approved files, which are what its users' clusters run:
#
#   mark.sh COMMIT
set -euo pipefail
[ $# -eq 1 ] || { echo 'usage: mark.sh COMMIT' >&2; exit 2; }
cd "$(dirname "$0")/../.."
commit=$(git rev-parse --verify "$1^{commit}")
archive=golden/released/${commit:0:8}.gz
rm -f golden/released/*.gz
git ls-tree -r --name-only "$commit" golden | grep '\.approved\.yaml$' | LC_ALL=C sort | while read -r file; do
  name=${file#golden/}
  echo "=== ${name%.approved.yaml}"
  git show "$commit:$file"
done | gzip -9n >"$archive"
echo "$archive"
