# Kafka of Maven Central: the default version, and one to upgrade from.
. "${here:?}/images/kafka/apache.sh"
apache_kafka kafka-4.4 kafka-3.9

# The Jobs compile their program in it.
image eclipse-temurin:21.0.13.1_2-jdk-noble '"Env":['"${temurin:?}"'],"Cmd":["jshell"]' jdk-21
