# shellcheck shell=bash
# Starts a worker. The image's own entrypoint starts only a broker.
set -euo pipefail
trap exit TERM
here=${0%/*} members='@{members}' stores='@{stores}'

# The REST server reads no PEM files. During a rotation, ca.crt has two certificates, and keytool imports one at a time.
if [ -d "$members" ]; then
  KEYSTORE_PASSWORD=$(openssl rand -hex 16)
  export KEYSTORE_PASSWORD
  rm -f "$stores"/*
  openssl pkcs12 -export -in "$members/tls.crt" -inkey "$members/tls.key" -passout env:KEYSTORE_PASSWORD -out "$stores/key.p12"
  awk -v to="$stores" '/BEGIN CERTIFICATE/ { file = to "/" ++n ".crt" } file { print > file }' "$members/ca.crt"
  for ca in "$stores"/*.crt; do
    keytool -importcert -noprompt -alias "${ca##*/}" -file "$ca" -keystore "$stores/trust.p12" -storepass:env KEYSTORE_PASSWORD
  done
fi

# A worker exits if its login does not exist yet, and the kubelet would wait longer and longer between attempts.
until answer=$(JMX_PORT='' KAFKA_OPTS='@{mitigations}' KAFKA_HEAP_OPTS=-Xmx128m /opt/kafka/bin/kafka-topics.sh --list --topic none \
  --bootstrap-server '@{kafka}' --command-config "$here/worker.properties" 2>&1); do
  echo "waiting for Kafka: $(grep -m 1 'Error while\|Exception' <<<"$answer" || true)"
  sleep 10
done

export KAFKA_LOG4J_OPTS=${KAFKA_LOG4J_OPTS:--Dlog4j2.configurationFile=$here/log4j2.yaml}
exec /opt/kafka/bin/kafka-run-class.sh org.apache.kafka.connect.cli.ConnectDistributed "$here/worker.properties"
