package programs;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.stack.AnyStack;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

public class OperationStacks {
    public Map<String, ? extends AnyStack> cases() {
        Map<String, AnyStack> stacks = new LinkedHashMap<>();
        var db = StatefulStack.postgresql("db").namespace("shop").secure().login("orders");
        var kafka = StatefulStack.kafka("kafka").namespace("shop").secure();
        var rabbit = StatefulStack.rabbitmq("rabbit").namespace("shop").secure();
        var store = Backup.toS3("s3://company-backups/eu1", "s3-keys").region("eu-central-1");

        stacks.put("extensions", db.extension("orders", "vector").extension("postgres", "pg_stat_statements"));
        stacks.put("pooler", db.pooler().poolerConfig("default_pool_size", "20"));
        stacks.put(
                "pooled-client",
                StatefulStack.deployment("orders").namespace("shop").image("registry.example.com/orders:1.4.2")
                        .env("JDBC_URL", db.pooler().clientView().pooled().jdbcUrl("orders")));
        stacks.put("external-db", db.external("db.example.com", "203.0.113.0/24"));
        stacks.put("external-rabbit", rabbit.external("mq.example.com", "203.0.113.0/24", "198.51.100.7/32"));
        stacks.put("gateway", kafka.external(ExternalAccess.gateway("broker-{id}.kafka.example.com", "gateways", "edge")));
        stacks.put("gateway-port", kafka.external(ExternalAccess.gateway("broker-{id}.kafka.example.com", "gateways", "edge", 9094)));
        stacks.put("links", rabbit.definitionsAndLinksRestoredFrom(store.of("production", "old").at("2026-12-26T07:44:13Z")));
        stacks.put("stopped-db", db.backup(store).stopped());
        stacks.put("stopped-kafka", kafka.stopped());
        stacks.put("stopped-rabbit", rabbit.stopped());
        stacks.put("stopped-valkey", StatefulStack.valkey("cache").namespace("shop").stopped());
        stacks.put("stopped-cassandra", StatefulStack.cassandra("cassandra").namespace("shop").stopped());
        stacks.put("stopped-search", StatefulStack.elasticsearch("search").namespace("shop").secure().stopped());
        stacks.put("stopped-zookeeper", StatefulStack.zookeeper("zookeeper").namespace("shop").stopped());
        stacks.put("stopped-etcd", StatefulStack.etcd("etcd").namespace("shop").stopped());
        return stacks;
    }

    public static List<Snapshot> whole(Snapshot manifests) {
        return List.of(manifests.withWholeStacks(), manifests.withWholeStacks(file -> file.endsWith("db.yaml")));
    }
}
