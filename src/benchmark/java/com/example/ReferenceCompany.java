package com.example;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.Environment;
import java.util.ArrayList;
import java.util.List;

/** Six environments, each with five servers and 13 applications. {@code peers.py} gives Helm a chart for each of these stacks. */
final class ReferenceCompany {
    private ReferenceCompany() {}

    static List<Environment> environments(List<String> newTopics) {
        List<Environment> all = new ArrayList<>();
        for (String region : List.of("eu", "us")) {
            all.add(environment("dev", region, newTopics).development());
            all.add(environment("staging", region, newTopics));
            all.add(environment("production", region, newTopics));
        }
        return all;
    }

    private static Environment environment(String stage, String region, List<String> newTopics) {
        var events = StatefulStack.kafka("events").namespace("data").version("4.4.0").replicas(3)
                .storage("200Gi").memory("8Gi").consumerLag()
                .topic("orders", 12).topic("payments", 12).topic("cart.abandoned", 3)
                .topic("catalog", 6).topicConfig("catalog", "cleanup.policy", "compact").topic("pricing", 6)
                .topic("inventory", 6).topic("shipping", 6).topic("returns", 3).topic("reviews", 6);
        for (String topic : newTopics) {
            events = events.topic(topic, 3);
        }
        var ordersDb = StatefulStack.postgresql("orders-db").namespace("data").version("18").synchronousReplication()
                .config("max_connections", "300").storage("100Gi").memory("8Gi");
        var catalogDb = StatefulStack.postgresql("catalog-db").namespace("data").version("18").storage("50Gi").memory("4Gi");
        var cache = StatefulStack.valkey("cache").namespace("data");
        var nats = StatefulStack.of("nats").namespace("data").image("nats:2.11.6-alpine").user(1000).majority()
                .clientsFrom("fulfilment").clientsFrom("growth")
                .port("client", 4222).port("cluster", 6222, Port.Role.PEER).port("monitor", 8222, Port.Role.PROBE)
                .data("/data").storage("20Gi").readiness(Probe.http("monitor", "/healthz?js-server-only=true"))
                .arg("--jetstream").arg("--store_dir=/data").arg("--http_port=8222").arg("--server_name=$(POD_NAME)")
                .arg("--cluster_name=nats").arg("--cluster=nats://0.0.0.0:6222")
                .arg("--routes=", Peers.all("nats://{host}:{port:cluster}"));

        String name = stage + "-" + region;
        return Environment.of(name, events, ordersDb, catalogDb, cache, nats,
                        service("checkout", "cart").uses(cache).uses(events),
                        service("checkout", "orders").uses(ordersDb).uses(events, Grant.read("payments")),
                        service("checkout", "payments").uses(ordersDb).uses(events, Grant.read("orders")),
                        service("catalog", "catalog").uses(catalogDb).uses(cache).uses(events),
                        service("catalog", "search").uses(events, Grant.read("catalog")),
                        service("catalog", "pricing").uses(catalogDb).uses(events),
                        service("fulfilment", "inventory").uses(ordersDb).uses(events, Grant.read("orders")),
                        service("fulfilment", "shipping").uses(ordersDb).uses(events, Grant.read("orders"))
                                .env("NATS_URL", nats.clientView()),
                        service("fulfilment", "returns").uses(ordersDb).uses(events),
                        service("growth", "mailer").uses(events, Grant.read("orders"), Grant.read("cart.abandoned"))
                                .env("NATS_URL", nats.clientView()),
                        service("growth", "reviews").uses(catalogDb).uses(events, Grant.read("orders")),
                        service("growth", "loyalty").uses(catalogDb).uses(events, Grant.read("payments")),
                        application("growth", "analytics").uses(ordersDb, Grant.read("orders"))
                                .uses(catalogDb, Grant.read("catalog")))
                .context(name).secure().label("cost-centre", "4711")
                .backup(Backup.toS3("s3://acme-backups/" + name, "s3-keys").region(region.equals("eu") ? "eu-central-1" : "us-east-1"))
                .monitoring(Prometheus.operator("release", "kube-prometheus-stack").scrapedFrom("monitoring"));
    }

    private static ApplicationStack service(String team, String name) {
        return application(team, name).springBoot();
    }

    private static ApplicationStack application(String team, String name) {
        return StatefulStack.deployment(name).namespace(team).image("registry.example.com/" + name + ":1.0.0")
                .label("team", team).port("http", 8080).clientsFrom("ingress");
    }
}
