# amqp runs amqp.erl with the AMQP client library among the server's plugins.
export AMQP_HOST=${RABBITMQ_NODENAME#*@} AMQP_PORT=@{port} AMQP_CA=@{ca}
amqp() {
  ERL_LIBS=${RABBITMQ_HOME:-/opt/rabbitmq}/plugins ERL_CRASH_DUMP_BYTES=0 \
    erl +S 1 +Bd +fnl -noinput -kernel logger_level none -eval "$AMQP_PROGRAM" -extra "$@"
}
export -f amqp
