# Kafka with MirrorMaker, Debezium's plugin where its image has it, and Kafka's example connectors as a plugin. All of Maven Central.
. "${here:?}/images/kafka/apache.sh"
maven kafka-connect
apache_kafka kafka-connect

download_artifact() {
  once "${cache:?}/${1//:/-}" mvn -q --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy "-Dartifact=$1" -DoutputDirectory=.
  downloaded=$cache/${1//:/-}
}

mkdir -p debezium/kafka/connect files/plugin/lib
download_artifact io.debezium:debezium-connector-postgres:3.8.0.Final:tar.gz:plugin
tar --no-same-owner -C debezium/kafka/connect -xf "$downloaded"/*.tar.gz
image quay.io/debezium/connect:3.8.0.Final '"Env":["PATH='"${path:?}"'"]' base debezium

download_artifact org.apache.kafka:connect-file:4.3.1
cp "$downloaded"/*.jar files/plugin/lib
# The plugin needs this class, which a worker of 4.4 lacks. A worker of 4.3 loads its own.
download_artifact org.apache.kafka:kafka-clients:4.3.1
jar -xf "$downloaded"/*.jar org/apache/kafka/common/utils/AppInfoParser.class
jar -cf files/plugin/lib/app-info.jar org
image test/file-plugin:1 '"Env":["PATH='"$path"'"]' base files
