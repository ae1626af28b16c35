# Elasticsearch of Maven Central, with its security.
# shellcheck disable=SC2154
. "$here/elasticsearch.sh"
elasticsearch_layer elasticsearch-9.5
email_analysis elasticsearch-9.5
# The published image is based on UBI minimal. Without Perl and Python, the bootstrap gate needs the bundled JDK.
without server dash hostname 'perl*'
ln -sfn bash server/usr/bin/sh
elasticsearch_image elasticsearch-9.5
