#!/usr/bin/env bash
# Runs the tiers release and extended, and records their results. See --help, and "The runner" in src/doc/contributing/run-tests.md.
set -euo pipefail
cd "$(dirname "$0")/../.."
if ! python3 -c 'import sys; sys.exit(sys.version_info < (3, 15))'; then
  echo "tests.sh needs Python 3.15 or newer as python3 on the PATH, but found: $(python3 --version 2>&1)" >&2
  exit 2
fi
exec python3 -B -u src/release/runner/main.py "$@"
