# For the scripts in images/ that make Elasticsearch. Source of the layout: elastic/dockerfiles elasticsearch/Dockerfile, 8.19.10 and 9.2.4.
# shellcheck disable=SC2154
reads "$here/elasticsearch.sh"
home=usr/share/elasticsearch

# elasticsearch_layer MODULE: fills the layer "server" with what the published images of all versions have.
elasticsearch_layer() {
  debian server trixie openjdk-25-jre-headless curl netcat-openbsd perl-base tar tini unzip zip
  ln -s nc.openbsd server/usr/bin/nc
  sed -i "s/appuser/elasticsearch/; s#:/home:#:/$home:#" server/etc/{passwd,group}
  scripts server elasticsearch
  jars server "$1" $home/lib elasticsearch-8.19
  # The JDK is bundled, and not on the PATH. Only the stand-ins for the image's scripts know the command for a quick start.
  ln -s "/usr/lib/jvm/java-25-openjdk-$(dpkg --print-architecture)" server/$home/jdk
  quick_java server /$home/jdk
  mv server/usr/local/bin/java server/opt/test/java
  # A package's script would create the trust store. No test needs a public CA, but Java refuses an empty store.
  mkdir -p server/etc/ssl/certs/java
  keytool -importcert -noprompt -storetype JKS -storepass changeit -keystore server/etc/ssl/certs/java/cacerts \
    -file server/usr/share/ca-certificates/mozilla/ISRG_Root_X2.crt 2>/dev/null
  owned 0:0 775 server/$home
  owned 1000:0 775 server/$home/{bin,config,data,logs}
  owned 0:0 664 server/$home/config/*
  without server 'python*'
}

# email_analysis MODULE: adds the analyzer that the security index needs.
email_analysis() {
  # For the oldest Elasticsearch and the oldest Java that it supports, like the classes of src/nodes/servers.
  reads "$here/images/EmailAnalysis.java"
  javac --release 17 -proc:none -d email-analysis -cp "$checkout/target/servers/elasticsearch-8.19/lib/*" "$here/images/EmailAnalysis.java"
  jar --create --file "server/$home/lib/email-analysis-$(jar_version "$1" elasticsearch).jar" -C email-analysis .
  rm -r email-analysis
}

# elasticsearch_image MODULE
elasticsearch_image() {
  image "docker.elastic.co/elasticsearch/elasticsearch:$(jar_version "$1" elasticsearch)" '"User":"1000:0",
    "Env":["PATH='"/$home/bin:$path"'","ELASTIC_CONTAINER=true","SHELL=/bin/bash"],"WorkingDir":"/'$home'",
    "Entrypoint":["/bin/tini","--","/usr/local/bin/docker-entrypoint.sh"],"Cmd":["eswrapper"]' server
}
