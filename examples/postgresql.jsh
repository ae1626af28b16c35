// A PostgreSQL primary and two replicas, with synchronous replication. They need a Secret:
//   kubectl -n production create secret generic shop \
//     --from-literal=replication-password="$(openssl rand -hex 16)" --from-literal=password="$(openssl rand -hex 16)"
//   mvn -q compile exec:java -Dexec.args="run examples/postgresql.jsh"

emit(StatefulStack.postgresql("shop").namespace("production").replicas(3).synchronousReplication());

// "run" ignores /exit. Without it, plain jshell would wait for more input.
/exit
