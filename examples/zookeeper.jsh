// Three ZooKeeper servers.
//   mvn -q compile exec:java -Dexec.args="run examples/zookeeper.jsh"

emit(StatefulStack.zookeeper("zookeeper").namespace("production").replicas(3));

// "run" ignores /exit. Without it, plain jshell would wait for more input.
/exit
