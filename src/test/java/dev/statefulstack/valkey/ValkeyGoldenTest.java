package dev.statefulstack.valkey;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.AnyStack;
import java.util.LinkedHashMap;
import java.util.Map;

public class ValkeyGoldenTest implements Golden.Cases {
    @Override
    public String system() {
        return "valkey";
    }

    @Override
    public Map<String, ? extends AnyStack> cases() {
        Map<String, AnyStack> stacks = new LinkedHashMap<>();
        ValkeyStack cache = StatefulStack.valkey("cache").namespace("production");
        stacks.put("three-servers", cache);
        stacks.put("one-server", cache.replicas(1));
        stacks.put("without-disk", cache.withoutDisk());
        stacks.put("may-lose-writes", cache.mayLoseWrites());
        stacks.put("proxies", cache.proxy("haproxy:3.2"));
        stacks.put("certificate-from-an-issuer", cache.tls("cache-tls").certificateFrom(Issuer.named("company-ca")));
        stacks.put(
                "redis-with-every-option",
                StatefulStack.valkey("sessions")
                        .namespace("platform")
                        .replicas(5)
                        .image("registry.example.com/mirror/redis:7.4.2")
                        .storage("50Gi", "fast-ssd")
                        .memory("8Gi")
                        .adminPassword("sessions-auth", "secret")
                        .tls("sessions-tls")
                        .proxy("haproxy:3.2")
                        .metrics("oliver006/redis_exporter:v1.80.0")
                        .config("maxclients", "2000"));
        stacks.put(
                "secure",
                cache.secure()
                        .login("orders")
                        .login("mailer", Grant.read("orders"))
                        .clientsFrom("shop")
                        .proxy("haproxy:3.2")
                        .monitoring(Prometheus.operator()));
        Backup store = Backup.toS3("s3://backups/eu1", "s3-keys")
                .endpoint("https://s3.example.com")
                .ca("s3-ca", "ca.crt");
        stacks.put(
                "backed-up-and-restored",
                StatefulStack.valkey("cache")
                        .namespace("production")
                        .backup(store)
                        .restoredFrom(store.of("production", "old").at("2026-12-26T07:44:13Z")));
        return stacks;
    }
}
