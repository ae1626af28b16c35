// Three etcd members.
//   mvn -q compile exec:java -Dexec.args="run examples/etcd.jsh"

emit(StatefulStack.etcd("etcd").namespace("production").replicas(3));

// "run" ignores /exit. Without it, plain jshell would wait for more input.
/exit
