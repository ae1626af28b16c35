# Kafka of Maven Central: the default version, and one to upgrade from.
for module in kafka-4.4 kafka-3.9; do
  scripts $module apache-kafka
  jars $module $module opt/kafka/libs
  # Only Kafka Streams needs it, and it is half of the image.
  rm -f $module/opt/kafka/libs/rocksdbjni-*.jar
  image "apache/kafka:$(jar_version $module kafka_2.13)" '"User":"appuser","Env":["PATH='$path'"],"Cmd":["/etc/kafka/docker/run"]' \
    base java $module
done
