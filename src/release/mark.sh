#!/usr/bin/env bash
# Replaces the archive in golden/released with a release's golden manifests, which are what its users' clusters run:
#
#   mark.sh COMMIT
set -euo pipefail
[ $# -eq 1 ] || { echo 'usage: mark.sh COMMIT' >&2; exit 2; }
cd "$(dirname "$0")/../.."
commit=$(git rev-parse --verify "$1^{commit}")
archive=golden/released/${commit:0:8}.gz
# Most golden files are differences, so the commit's tests write the complete manifests.
source=$(mktemp -d)
trap 'rm -rf "$source"' EXIT
git archive "$commit" | tar -x -C "$source"
(cd "$source" && mvn --batch-mode --quiet test -Dtest='*GoldenTest' >&2)
files=$(cd "$source/target/golden" && find . -name '*.yaml' | LC_ALL=C sort)
rm -f golden/released/*.gz
for file in $files; do
  name=${file#./}
  echo "=== ${name%.yaml}"
  cat "$source/target/golden/$name"
done | gzip -9n >"$archive"
echo "$archive"
