// Kafka with Confluent's image, as in many tutorials: three nodes that form a cluster at the first apply.
//   mvn -q compile exec:java -Dexec.args="run examples/article-kafka.jsh"

emit(
    StatefulStack.kafka("kafka")
        .namespace("production")
        .replicas(3)
        .image("confluentinc/cp-kafka:7.6.0")
);

// "run" ignores /exit. Without it, plain jshell would wait for more input.
/exit
