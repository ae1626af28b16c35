# Elasticsearch 8.19 of Maven Central, with its security, to upgrade from.
. "${here:?}/elasticsearch.sh"
module=elasticsearch-8.19-secure
maven $module
elasticsearch_layer $module
email_analysis $module
elasticsearch_image $module
