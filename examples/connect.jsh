// The changes of a PostgreSQL table, streamed to Kafka.
//   mvn -q compile exec:java -Dexec.args="run examples/connect.jsh"

var kafka = StatefulStack.kafka("kafka").namespace("shop");
var db = StatefulStack.postgresql("db").namespace("shop").login("orders");
var connect = StatefulStack.kafkaConnect("connect").namespace("shop").uses(kafka).captures(db, "orders", "public.outbox");

emit(Environment.only(kafka, db, connect).secure());

// "run" ignores /exit. Without it, plain jshell would wait for more input.
/exit
