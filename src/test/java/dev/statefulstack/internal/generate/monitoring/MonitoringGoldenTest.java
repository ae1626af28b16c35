package dev.statefulstack.internal.generate.monitoring;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.kube.Field;
import dev.statefulstack.kube.Manifests;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.StackBase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Each case is called after its system: CI starts the servers of the files that have changed. */
public class MonitoringGoldenTest implements Golden.Cases {
    static final Prometheus PROMETHEUS =
            Prometheus.operator("release", "kube-prometheus-stack").scrapedFrom("monitoring");

    @Override
    public String system() {
        return "monitoring";
    }

    @Override
    public Map<String, ? extends AnyStack> cases() {
        Map<String, AnyStack> stacks = new LinkedHashMap<>();
        for (StackBase<?> stack : systems()) {
            stacks.put(stack.name(), stack.monitoring(PROMETHEUS));
        }
        stacks.put(
                "rabbitmq-without-operator",
                StatefulStack.rabbitmq("queue")
                        .namespace("production")
                        .replicas(1)
                        .tls("queue-tls")
                        .monitoring(Prometheus.withoutOperator()
                                .scrapedFrom("observability")
                                .alertLabel("team", "data")
                                .withoutAlert("DiskFullSoon")
                                .withoutDashboard()));
        return stacks;
    }

    /** One stack of each, without monitoring. */
    public static List<StackBase<?>> systems() {
        return List.of(
                StatefulStack.kafka("kafka").namespace("production"),
                StatefulStack.cassandra("cassandra").namespace("production"),
                StatefulStack.elasticsearch("elasticsearch")
                        .namespace("production")
                        .tls("search-tls")
                        .adminPassword("search", "password"),
                StatefulStack.zookeeper("zookeeper").namespace("production"),
                StatefulStack.etcd("etcd").namespace("production"),
                StatefulStack.rabbitmq("rabbitmq").namespace("production"),
                StatefulStack.valkey("valkey").namespace("production"),
                StatefulStack.postgresql("postgresql").namespace("production").tls("postgresql-tls"));
    }

    public static List<Field> alerts(AnyStack stack) {
        return Manifests.read(stack.yaml())
                .all("PrometheusRule")
                .getFirst()
                .get("spec", "groups")
                .items()
                .getFirst()
                .get("rules")
                .items();
    }
}
