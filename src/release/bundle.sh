#!/usr/bin/env bash
# Builds and signs a release, and packs it as target/central-bundle.zip for an upload to the Central Portal. It publishes nothing.
# Usage: src/release/bundle.sh -Drelease.url=URL -Drelease.developer=NAME -Drelease.email=ADDRESS [MAVEN OPTION]...
set -euo pipefail
cd "$(dirname "$0")/../.."

rm -rf target/release target/central-bundle.zip
mvn -Prelease deploy "$@" -DaltDeploymentRepository="release::file://$PWD/target/release"
# A bundle has only the files of the version. Source: central.sonatype.org/publish/publish-portal-upload.
find target/release -name 'maven-metadata.xml*' -delete
jar --create --no-manifest --no-compress --file target/central-bundle.zip -C target/release dev
