// Three Kafka nodes for production.
//   mvn -q compile exec:java -Dexec.args="run examples/kafka.jsh"

emit(
    StatefulStack.kafka("kafka")
        .namespace("production")
        .replicas(3)
);

// "run" ignores /exit. Without it, plain jshell would wait for more input.
/exit
