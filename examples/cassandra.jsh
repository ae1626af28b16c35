// A Cassandra cluster of three nodes. Drivers connect to cassandra.production.svc.cluster.local:9042.
//   mvn -q compile exec:java -Dexec.args="run examples/cassandra.jsh"

emit(
    StatefulStack.cassandra("cassandra")
        .namespace("production")
        .replicas(3)
);

// "run" ignores /exit. Without it, plain jshell would wait for more input.
/exit
