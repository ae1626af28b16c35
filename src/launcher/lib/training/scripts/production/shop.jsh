// The project that commands.jsh works on. It uses every system, and the options that most projects have.
boolean isChanged = Boolean.getBoolean("training.changed");

var kafka = StatefulStack.kafka("kafka").namespace("data").replicas(3).storage("20Gi").consumerLag()
    .topic("orders", 3).topicConfig("orders", "cleanup.policy", "compact").topic(isChanged ? "returns" : "payments", 3);
var postgresql = StatefulStack.postgresql("postgresql").namespace("data").synchronousReplication()
    .config("max_connections", isChanged ? "300" : "200").storage(isChanged ? "20Gi" : "10Gi");
var valkey = StatefulStack.valkey("valkey").namespace("data").memory(isChanged ? "2Gi" : "1Gi");
var rabbitmq = StatefulStack.rabbitmq("rabbitmq").namespace("data");
var nats = StatefulStack.of("nats").namespace("data").image("nats:2.11.6-alpine").user(1000).majority().clientsFrom("shop")
    .port("client", 4222).port("cluster", 6222, Port.Role.PEER).port("monitor", 8222, Port.Role.PROBE)
    .data("/data").storage("1Gi").readiness(Probe.http("monitor", "/healthz"))
    .arg("--routes=", Peers.all("nats://{host}:{port:cluster}"));
var orders = StatefulStack.deployment("orders").namespace("shop").label("team", "shop").springBoot()
    .image("registry.example.com/orders:" + (isChanged ? "1.1.0" : "1.0.0")).port("http", 8080).clientsFrom("ingress")
    .uses(postgresql).uses(valkey).uses(rabbitmq).uses(kafka, Grant.read("orders")).env("NATS_URL", nats.clientView());

emit(Environment.of("production", kafka, postgresql, valkey, rabbitmq, nats, orders,
        StatefulStack.elasticsearch("elasticsearch").namespace("data"),
        StatefulStack.cassandra("cassandra").namespace("data"),
        StatefulStack.zookeeper("zookeeper").namespace("data"),
        StatefulStack.etcd("etcd").namespace("data"))
    .context("production")
    .secure()
    .backup(Backup.toS3("s3://backups/production", "s3-keys").region("eu-central-1"))
    .monitoring(Prometheus.operator("release", "prometheus").scrapedFrom("monitoring")));
