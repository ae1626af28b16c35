# Elasticsearch of Maven Central, which lacks the network module of the default version. The hook before a stop needs curl.
installed server curl
scripts server elasticsearch
jars server elasticsearch-8.19 usr/share/elasticsearch/lib
chmod 777 server/usr/share/elasticsearch/{config,data,logs}
image "docker.elastic.co/elasticsearch/elasticsearch:$(jar_version elasticsearch-8.19 elasticsearch)" '"User":"1000","Env":["PATH='$path'"],
  "WorkingDir":"/usr/share/elasticsearch","Entrypoint":["/usr/local/bin/docker-entrypoint.sh"],"Cmd":["eswrapper"]' base java server
