# Each tool becomes a function that connects like this broker, or as a login. A command with its own address runs as typed.
export @{jvm}
kafka_tool() {
  local name=$1 program=/opt/kafka/bin/$1.sh option=--command-config first=() server=@{server} properties=(@{properties})
  shift
  if [ -n "${LOGIN_JAAS-}" ]; then
    server=$LOGIN_SERVER
    properties=("security.protocol=$LOGIN_PROTOCOL" sasl.mechanism=SCRAM-SHA-512 "sasl.jaas.config=$LOGIN_JAAS")
    # Plaintext has no CA, and a public issuer's is in the JVM's truststore.
    [ ! -s "$LOGIN_CA" ] || properties+=(ssl.truststore.type=PEM "ssl.truststore.location=$LOGIN_CA")
  fi
  [ -z "${NODE_PROPERTIES-}" ] || properties+=("$NODE_PROPERTIES")
  [ -x "$program" ] || program=$(type -P "$name") || {
    echo "this image has no $name" >&2
    return 127
  }
  if [[ ($# == 0 && $name != kafka-broker-api-versions) || " $* " == *' --bootstrap-'* ]]; then
    "$program" "$@"
    return
  fi
  @{uniform} || case $name in
    kafka-console-producer) option=--producer.config ;;
    kafka-console-consumer | kafka-consumer-perf-test) option=--consumer.config ;;
    kafka-leader-election) option=--admin.config ;;
    kafka-streams-application-reset) option=--config-file ;;
    kafka-cluster) option=--config ;;
  esac
  # Only this tool wants its subcommand before the address.
  if [ "$name" = kafka-cluster ]; then first=("$1") && shift; fi
  if [ ${#properties[@]} = 0 ]; then
    "$program" "${first[@]}" --bootstrap-server "$server" "$@"
  else
    "$program" "${first[@]}" --bootstrap-server "$server" "$option" <(printf '%s\n' "${properties[@]}") "$@"
  fi
}
export -f kafka_tool
for tool in acls broker-api-versions client-metrics cluster configs console-consumer console-producer console-share-consumer \
  consumer-groups consumer-perf-test delete-records features get-offsets groups leader-election log-dirs metadata-quorum \
  reassign-partitions share-groups streams-application-reset streams-groups topics transactions; do
  # Confluent's image has the tools without the suffix.
  for name in "kafka-$tool" "kafka-$tool.sh"; do
    eval "$name() { kafka_tool kafka-$tool \"\$@\"; }; export -f $name"
  done
done
[ ! -d /opt/kafka/bin ] || PATH=$PATH:/opt/kafka/bin
