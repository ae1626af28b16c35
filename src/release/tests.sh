#!/usr/bin/env bash
# Runs the release tests, and records their results. See --help, and "Release tests" in src/doc/contributing/run-tests.md.
set -euo pipefail
cd "$(dirname "$0")/../.."
exec python3 -B -u src/release/runner/main.py "$@"
