#!/usr/bin/env bash
# Unpacks the packed command, and prints its directory:
#
#   packed.sh          the archive that "mvn package" has left in target
#   packed.sh COMMIT   that commit's, which is built once and kept in the user's cache
set -euo pipefail
shopt -s inherit_errexit
cd "$(dirname "$0")/../.."

# unpack CHECKOUT DIRECTORY
unpack() {
  local archive=("$1"/target/statefulstack-*-bin.tar.gz) new
  if [ ! -e "${archive[0]}" ]; then echo 'the packed command is missing; run mvn package -DskipTests' >&2 && exit 1; fi
  new=$(mktemp -d "$2.XXXXXX")
  tar -xzf "${archive[0]}" -C "$new" --strip-components=1
  mv -T "$new" "$2"
}

if [ $# -eq 0 ]; then
  # A test that still runs keeps its copy.
  directory=$(mktemp -d "$PWD/target/packed.XXXXXX")
  unpack . "$directory"
else
  directory=${XDG_CACHE_HOME:-$HOME/.cache}/statefulstack/packed-$1
  mkdir -p "${directory%/*}"
  exec 9>"$directory.lock"
  flock 9
  if [ ! -d "$directory" ]; then
    source=$(mktemp -d)
    trap 'rm -rf "$source"' EXIT
    git archive "$1" | tar -x -C "$source"
    # 0.3.0 compiles with -Werror, and later JDKs have more warnings.
    if grep -qF '<maven.compiler.release>17<' "$source/pom.xml"; then
      JAVA_HOME=/usr/lib/jvm/java-17-openjdk-$(dpkg --print-architecture)
      export JAVA_HOME
      if [ ! -x "$JAVA_HOME/bin/javac" ]; then
        echo "commit $1 builds only with JDK 17, but $JAVA_HOME has no javac; run apt-get install openjdk-17-jdk-headless" >&2 && exit 1
      fi
    fi
    (cd "$source" && mvn --batch-mode --quiet package -DskipTests -Dmaven.test.skip=true >&2)
    unpack "$source" "$directory"
  fi
fi
echo "$directory"
