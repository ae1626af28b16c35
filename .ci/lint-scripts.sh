#!/usr/bin/env bash
# ShellCheck for shell scripts, Ruff for Python, and mypy for Python that is not a test. .ci/unlinted-scripts lists the exceptions.
set -euo pipefail
cd "$(dirname "$0")/.."

scripts() {
  git ls-files "$1" ':!src/test/compat' | { grep -vxFf .ci/unlinted-scripts || true; }
}

failed=0
mapfile -t shell < <(scripts '*.sh')
for script in "${shell[@]}"; do
  # Templates have no shebang, and get values in place of their marks. Sourced files are checked by themselves.
  dialect=()
  grep -qE '^(#!|# shellcheck shell=)' "$script" || dialect=(--shell=bash)
  sed -E 's/@\{[a-z-]+\}/1/g' "$script" | shellcheck "${dialect[@]}" --exclude=SC1090,SC1091 --format=gcc - |
    sed "s#^-:#$script:#" || failed=1
done

ours=$(<.python-version)
tools=${XDG_CACHE_HOME:-$HOME/.cache}/statefulstack/python-linters-$ours
python3 -m venv "$tools"
"$tools/bin/pip" install --quiet --disable-pip-version-check ruff==0.17.9 mypy==2.5.0

# Prints the oldest Python that runs a script. A program in a server's image has that image's Python.
python_of() {
  case $1 in
    templates/cassandra/*) echo 3.11 ;;           # cassandra:4.1
    templates/*) echo 3.10 ;;                     # timescale/timescaledb-ha
    src/test/resources/frameworks/*) echo 3.13 ;; # Debian 13
    *) echo "$ours" ;;
  esac
}

# ruff SCRIPT ARGUMENT...
ruff() {
  "$tools/bin/ruff" check --no-cache --quiet --target-version "py$(python_of "$1" | tr -d .)" "${@:2}"
}

mapfile -t python < <(scripts '*.py')
for script in "${python[@]}"; do
  ruff "$script" "$script" || failed=1
  [[ $script == src/test/* ]] ||
    "$tools/bin/mypy" --strict --python-version "$(python_of "$script")" --no-error-summary --cache-dir=target/mypy "$script" || failed=1
done

# Even an unlinted template must parse in its image. A mark is a first argument, a part of a string, or an optional piece of code.
mapfile -t unlinted < <(grep -x 'templates/.*\.py' .ci/unlinted-scripts)
for script in "${unlinted[@]}"; do
  sed -E 's/\(@\{[a-z-]+\}/(1/g; s/@\{[a-z-]+\}//g' "$script" | ruff "$script" --ignore ALL --stdin-filename "$script" - || failed=1
done
exit $failed
