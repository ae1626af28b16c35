# Kafka 4.3 of Maven Central, to upgrade from.
. "${here:?}/images/kafka/apache.sh"
maven kafka-4.3
apache_kafka kafka-4.3
