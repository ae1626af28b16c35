# Confluent's layout and start scripts around Apache's jars, because Maven Central has none of Confluent's. The tags are those of the
# golden files: 7.6.0 contains Kafka 3.9, and 8.2.0 contains 4.4.
# Source: confluentinc/kafka-images kafka/Dockerfile.ubi8 of v7.9.0, and kafka/Dockerfile.ubi9 of v8.2.0.
# shellcheck disable=SC2154 # images.sh sets "here" and "path", and kafka/layers.sh "temurin".
. "$here/images/kafka/layers.sh"
for module in kafka-3.9 kafka-4.4; do
  scripts $module cp-kafka
  kafka $module $module /usr/share/java/kafka /usr/bin/kafka-% /etc/kafka /var/log/kafka
  cp $module/etc/kafka/*log4j* $module/etc/confluent/docker
  # As in Red Hat's UBI.
  ln -s bash $module/usr/bin/sh
  mkdir -p $module/{home/appuser,var/lib/kafka/data,var/log/confluent,etc/kafka/secrets}
  owned 1000:1000 755 $module/{home/appuser,etc/confluent/docker}
  owned 1000:0 775 $module/{var/lib/kafka{,/data},var/log/{kafka,confluent},etc/kafka{,/secrets}}
  owned 1000:0 664 $module/etc/kafka/*log4j*
done
settings='"User":"appuser","WorkingDir":"/home/appuser","Cmd":["/etc/confluent/docker/run"]'
variables='"COMPONENT=kafka","CLUSTER_ID=","KAFKA_ADVERTISED_LISTENERS="'

# Its Java has no file server, so the bootstrap gate uses Python.
debian python "$shared_suite" python3
without python 'perl*'
image confluentinc/cp-kafka:7.6.0 "$settings"',"Env":["PATH='"$path"'","LANG=C.UTF-8","KAFKA_ZOOKEEPER_CONNECT=",'"$variables]" \
  java python kafka-3.9

java_layers 21
image confluentinc/cp-kafka:8.2.0 "$settings"',"Env":['"$temurin,$variables]" jre-21 kafka-4.4
