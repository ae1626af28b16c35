var kafka = StatefulStack.kafka("kafka").namespace("shop");
var old = StatefulStack.kafka("old").namespace("shop");
var db = StatefulStack.postgresql("db").namespace("shop").synchronousReplication().login("orders");
KafkaConnectStack connect = StatefulStack.kafkaConnect("connect").namespace("shop").uses(kafka).captures(db, "orders", "public.outbox").mirrors(old);
var mailer = StatefulStack.deployment("mailer").namespace("shop").image("registry.example.com/mailer:1.0.0")
        .uses(kafka, Grant.read(connect.topicOf(db, "orders", "public.outbox")));

emit(Environment.only(kafka, old, db, connect, mailer).secure());
