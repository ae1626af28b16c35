# Kafka of Maven Central: the default version, and one to upgrade from.
. "${here:?}/images/kafka/apache.sh"
apache_kafka kafka-4.4 kafka-3.9
