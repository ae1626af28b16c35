#!/usr/bin/env bash
# scanners.sh COMMAND...: runs a command with checkov and Trivy on its PATH, and without a network. Needs root and micromamba.
set -euo pipefail
checkov=3.4.20
trivy=0.70.0 # conda-forge has no newer build
tools=${XDG_CACHE_HOME:-$HOME/.cache}/statefulstack/scanners-$checkov-$trivy

mkdir -p "$tools"
{
  flock 9
  if [ ! -f "$tools/installed" ]; then
    micromamba create --yes --quiet --prefix "$tools/trivy" --channel conda-forge "trivy=$trivy"
    python3 -m venv "$tools/checkov"
    "$tools/checkov/bin/pip" install --quiet --disable-pip-version-check --no-compile "checkov==$checkov"
    touch "$tools/installed"
  fi
} 9> "$tools/lock" >&2

export PATH=$tools/checkov/bin:$tools/trivy/bin:$PATH TRIVY_CACHE_DIR=$PWD/trivy-cache
export CKV_SKIP_PACKAGE_UPDATE_CHECK=true AWS_EC2_METADATA_DISABLED=true CHECKOV_PARALLELIZATION_TYPE=none
exec unshare --net "$@"
