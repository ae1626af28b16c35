#!/usr/bin/env bash
# Prints the path of a jar with the main classes of an earlier commit, for ApiCompatibilityTest:
#
#   baseline.sh COMMIT CLASS_PATH
#
# The jar is compiled once, against the libraries in CLASS_PATH, and kept in the user's cache.
set -euo pipefail
[ $# -eq 2 ] || { echo 'usage: baseline.sh COMMIT CLASS_PATH' >&2; exit 2; }
cd "$(dirname "$0")/../.."
bin=${JAVA_HOME:+$JAVA_HOME/bin/}
cache=${XDG_CACHE_HOME:-$HOME/.cache}/statefulstack
jar=$cache/baseline-$1.jar

if [ ! -f "$jar" ]; then
  mkdir -p "$cache"
  # Beside the jar, so that the rename is atomic and builds can run in parallel.
  work=$(mktemp -d "$jar.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  git archive "$1" pom.xml src/main templates | tar -x -C "$work"
  (
    cd "$work"
    # 0.3.0 generates its class Texts.
    if [ -f src/main/build/MakeSources.java ]; then
      "${bin}java" src/main/build/MakeSources.java src/main/java/Texts.java ./statefulstack.jsh templates src/main/texts
    fi
    release=$(sed -n 's#.*<maven.compiler.release>\(.*\)</.*#\1#p' pom.xml)
    find src/main/java -name '*.java' >sources
    "${bin}javac" -J-XX:TieredStopAtLevel=1 --release "$release" -encoding UTF-8 -proc:none -nowarn -cp "$2" -d classes @sources
    "${bin}jar" --create --file baseline.jar -C classes .
  ) >&2
  mv "$work/baseline.jar" "$jar"
fi
echo "$jar"
