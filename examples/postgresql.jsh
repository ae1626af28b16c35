// A PostgreSQL primary and two replicas, with synchronous replication. Create the Secrets and deploy them:
//   statefulstack apply examples/postgresql.jsh
// Or print the manifests:
//   mvn -q compile exec:java -Dexec.args="run examples/postgresql.jsh"

emit(StatefulStack.postgresql("shop").namespace("production").replicas(3));

// "run" ignores /exit. Without it, plain jshell would wait for more input.
/exit
