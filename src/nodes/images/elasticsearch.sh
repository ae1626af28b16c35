# Elasticsearch of Maven Central with its security, on a Java of Debian that is new enough. The hook before a stop needs curl.
debian server trixie openjdk-25-jre-headless curl
quick_java server "/usr/lib/jvm/java-25-openjdk-$(dpkg --print-architecture)"
scripts server elasticsearch
jars server elasticsearch-9.5 usr/share/elasticsearch/lib elasticsearch-8.19
chmod 777 server/usr/share/elasticsearch/{config,data,logs}
image "docker.elastic.co/elasticsearch/elasticsearch:$(jar_version elasticsearch-9.5 elasticsearch)" '"User":"1000","Env":["PATH='$path'"],
  "WorkingDir":"/usr/share/elasticsearch","Entrypoint":["/usr/local/bin/docker-entrypoint.sh"],"Cmd":["eswrapper"]' server
