// Three RabbitMQ nodes. They need a Secret:
//   kubectl -n production create secret generic rabbitmq \
//     --from-literal=erlang-cookie="$(openssl rand -hex 32)" --from-literal=password="$(openssl rand -hex 16)"
//   mvn -q compile exec:java -Dexec.args="run examples/rabbitmq.jsh"

emit(StatefulStack.rabbitmq("rabbitmq").namespace("production").replicas(3));

// "run" ignores /exit. Without it, plain jshell would wait for more input.
/exit
