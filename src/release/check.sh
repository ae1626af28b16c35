#!/usr/bin/env bash
# Builds the bundle for Maven Central, signed with a key that is made for it, and checks what Central checks:
# every file with its signature, sources, documentation, and a complete pom. It publishes nothing, so the versions of servers may be old.
set -euo pipefail
cd "$(dirname "$0")/../.."

folder=$PWD/target/release-check
rm -rf "$folder"
export GNUPGHOME
GNUPGHOME=$(mktemp -d)
trap 'gpgconf --kill all; rm -rf "$GNUPGHOME"' EXIT
gpg --batch --quiet --passphrase '' --quick-generate-key 'Release check <check@example.com>' default default never

src/release/bundle.sh --batch-mode --quiet -Dmaven.test.skip -DskipTests "$@" \
  -Dversions.skip=true -Drelease.url=https://example.com/statefulstack -Drelease.developer='Release check' -Drelease.email=check@example.com

unzip -q target/central-bundle.zip -d "$folder"
# Its key is temporary, so nobody must upload it.
rm target/central-bundle.zip
cd "$folder"/dev/statefulstack/statefulstack/*/
fail() {
  echo "release: $*" >&2
  exit 1
}
for pattern in '[0-9].jar' -all.jar -sources.jar -javadoc.jar -bin.tar.gz -cyclonedx.json .pom; do
  file=$(compgen -G "*$pattern") || fail "no file ends with $pattern"
  gpg --quiet --verify "$file.asc" "$file" 2> /dev/null || fail "the signature of $file is not right"
  [ -s "$file.md5" ] && [ -s "$file.sha1" ] || fail "$file lacks a checksum"
done
pom=$(ls ./*.pom)
for element in name description url licenses developers scm; do
  grep -q "<$element>" "$pom" || fail "$pom has no <$element>"
done
if grep -n '\${' "$pom"; then
  fail "$pom has properties without values"
fi
for jar in *[0-9].jar *-all.jar; do
  for text in LICENSE sbom/statefulstack.cdx.json; do
    unzip -l "$jar" "META-INF/$text" > /dev/null || fail "$jar has no META-INF/$text"
  done
done
unzip -p ./*-all.jar META-INF/LICENSE.md | grep 'Bouncy Castle' > /dev/null || fail "the jar with all libraries lacks Bouncy Castle's licence"
unzip -p ./*-all.jar META-INF/LICENSE.txt | grep 'QOS.ch' > /dev/null || fail "the jar with all libraries lacks SLF4J's licence"
grep -A 4 '<artifactId>bcpkix' "$pom" | grep '<optional>true' > /dev/null || fail "users of the library would inherit Bouncy Castle"
echo "release: $(ls | grep -cvE '\.(asc|md5|sha1)$') files are complete and signed"
