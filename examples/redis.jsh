// Three Redis servers and three Sentinels, for automatic failover. They need a Secret:
//   kubectl -n production create secret generic cache --from-literal=password="$(openssl rand -hex 16)"
//   mvn -q compile exec:java -Dexec.args="run examples/redis.jsh"

emit(StatefulStack.redis("cache").namespace("production").replicas(3));

// "run" ignores /exit. Without it, plain jshell would wait for more input.
/exit
