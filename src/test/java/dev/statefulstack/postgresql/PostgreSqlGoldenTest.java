package dev.statefulstack.postgresql;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.AnyStack;
import java.util.LinkedHashMap;
import java.util.Map;

public class PostgreSqlGoldenTest implements Golden.Cases {
    @Override
    public String system() {
        return "postgresql";
    }

    @Override
    public Map<String, ? extends AnyStack> cases() {
        PostgreSqlStack shop = StatefulStack.postgresql("shop").namespace("production");
        Map<String, AnyStack> stacks = new LinkedHashMap<>();
        stacks.put("three-members", shop);
        stacks.put(
                "every-option",
                shop.memory("8Gi")
                        .storage("100Gi", "fast-ssd")
                        .adminPassword("shop-admin", "superuser")
                        .replicationPassword("shop-admin", "replication")
                        .database("orders", "orders", "orders-db", "password")
                        .config("max_connections", "200")
                        .config("log_min_duration_statement", "500ms")
                        .hba("host orders reports all reject")
                        .synchronousReplication()
                        .tls("shop-tls")
                        .certificateFrom(Issuer.named("company-ca")));
        stacks.put(
                "leader-in-etcd",
                shop.leaderIn(StatefulStack.etcd("etcd").namespace("production").clientView()));
        stacks.put(
                "release-taken-over",
                StatefulStack.postgresql("shop-postgresql")
                        .namespace("production")
                        .image("timescale/timescaledb-ha:pg17.10-ts2.28.2-oss")
                        .takesOver(BitnamiRelease.named("shop")));
        stacks.put(
                "secure",
                shop.secure()
                        .login("orders")
                        .login("mailer", Grant.read("orders"))
                        .clientsFrom("shop")
                        .monitoring(Prometheus.operator()));
        Backup store = Backup.toS3("s3://backups/eu1", "s3-keys")
                .endpoint("https://s3.example.com")
                .ca("s3-ca", "ca.crt");
        stacks.put(
                "backed-up-and-restored",
                StatefulStack.postgresql("shop")
                        .namespace("production")
                        .backup(store)
                        .restoredFrom(store.of("production", "old").at("2026-12-26T07:44:13Z")));
        stacks.put(
                "pooler-extensions-external",
                shop.secure()
                        .login("orders")
                        .clientsFrom("shop")
                        .extension("orders", "vector")
                        .extension("orders", "pg_cron")
                        .pooler()
                        .poolerConfig("default_pool_size", "20")
                        .external("db.example.com", "203.0.113.0/24", "2001:db8::/32")
                        .monitoring(Prometheus.operator()));
        return stacks;
    }
}
