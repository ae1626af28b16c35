# OpenSearch of Maven Central, without plugins.
# Source of the layout: opensearch-project/opensearch-build docker/release/dockerfiles/opensearch.al2023.dockerfile.
# shellcheck disable=SC2154
maven opensearch-2.19
debian server "$shared_suite" curl
scripts server opensearch
jars server opensearch-2.19 usr/share/opensearch/lib
owned 1000:1000 755 server/usr/share/opensearch{,/config,/data,/logs}
image "opensearchproject/opensearch:$(jar_version opensearch-2.19 opensearch)" '"User":"1000","Env":["PATH='"$path"'"],
  "WorkingDir":"/usr/share/opensearch","Entrypoint":["./opensearch-docker-entrypoint.sh"],"Cmd":["opensearch"]' java server
