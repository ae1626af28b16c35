package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.ServerBase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** A stack of one system, and named edits of it. Edits whose names have the same prefix before a colon exclude each other. */
public record Edits<S extends ServerBase<S>>(
        S base, Map<String, UnaryOperator<S>> edits, Map<List<Object>, Snapshot> origins) {
    private static final Backup HERE = Backup.toS3("s3://backups/a", "s3").endpoint("https://s3.example.com");
    private static final Backup THERE = Backup.toS3("s3://backups/b", "s3").endpoint("https://s3.example.com");

    public static final Map<String, Edits<?>> SYSTEMS = new TreeMap<>(Map.of(
            "postgresql",
                    of(
                                    StatefulStack.postgresql("db").backup(HERE),
                                    3,
                                    "timescale/timescaledb-ha:pg%s-ts2.32.1-oss",
                                    "17.12",
                                    "18.7")
                            .and("location", stack -> stack.backup(THERE)),
            "kafka",
                    of(
                                    StatefulStack.kafka("db")
                                            .dedicatedControllers(3)
                                            .controllerSize("1", "2Gi", "5Gi")
                                            .topic("orders", 6, 3)
                                            .topic("wide", 6, 4),
                                    5,
                                    "apache/kafka:%s",
                                    "4.3.2",
                                    "4.4.0")
                            .and("factor:up", stack -> stack.topic("orders", 6, 4))
                            .and("factor:down", stack -> stack.topic("wide", 6, 3))
                            .and("factor:minimum", stack -> stack.topic("orders", 6, 2))
                            .and("controllers-shrink", stack -> stack.controllerSize("1", "2Gi", "3Gi")),
            "cassandra",
                    of(
                                    StatefulStack.cassandra("db")
                                            .initialReplicas(3)
                                            .backup(HERE),
                                    5,
                                    "cassandra:%s",
                                    "4.1.12",
                                    "5.0.9")
                            .and("location", stack -> stack.backup(THERE)),
            "elasticsearch",
                    of(
                                    StatefulStack.elasticsearch("db")
                                            .tls("db-tls")
                                            .adminPassword("db-admin", "password")
                                            .bootstrapped()
                                            .allow("backup-not-encrypted", "it is a test")
                                            .backup(HERE),
                                    5,
                                    "docker.elastic.co/elasticsearch/elasticsearch:%s",
                                    "8.19.26",
                                    "9.5.7")
                            .and("location", stack -> stack.backup(THERE)),
            "etcd",
                    of(
                                    StatefulStack.etcd("db").bootstrapped().backup(HERE),
                                    4,
                                    "quay.io/coreos/etcd:v%s",
                                    "3.5.32",
                                    "3.6.17")
                            .and("location", stack -> stack.backup(THERE)),
            "zookeeper",
                    of(StatefulStack.zookeeper("db").backup(HERE), 4, "zookeeper:%s", "3.9.6", "3.9.7")
                            .and("location", stack -> stack.backup(THERE)),
            "rabbitmq", of(StatefulStack.rabbitmq("db"), 4, "rabbitmq:%s-management", "4.2.5", "4.3.8"),
            "valkey",
                    of(StatefulStack.valkey("db").backup(HERE), 3, "valkey/valkey:%s", "8.1.12", "9.1.4")
                            .and("location", stack -> stack.backup(THERE))));

    private static <S extends ServerBase<S>> Edits<S> of(
            S stack, int replicas, String image, String older, String newer) {
        S base = stack.namespace("shop")
                .replicas(replicas)
                .image(image.replace("%s", older))
                .storage("50Gi", "standard");
        return new Edits<S>(base, new LinkedHashMap<>(), new ConcurrentHashMap<>())
                .and("image", each -> each.image(image.replace("%s", newer)))
                .and("size:up", each -> each.replicas(replicas + 1))
                .and("size:down", each -> each.replicas(replicas - 1))
                .and("disk:class", each -> each.storage("50Gi", "fast"))
                .and("disk:grow", each -> each.storage("90Gi", "standard"))
                .and("phase:prepare", each -> each.secure(Phase.PREPARE))
                .and("phase:switch", each -> each.secure(Phase.SWITCH))
                .and("state:stop", each -> each.stopped())
                .and("state:start", each -> each)
                .and("state:stopped", each -> each.stopped());
    }

    private Edits<S> and(String name, UnaryOperator<S> edit) {
        edits.put(name, edit);
        return this;
    }

    /** Returns the plan that makes some edits when others have been made. */
    Change plan(List<String> done, List<String> names) {
        S before = edited(base, done);
        boolean isPrepared = names.contains("phase:switch");
        boolean isStopped = names.contains("state:start") || names.contains("state:stopped");
        S running = isPrepared ? before.secure(Phase.PREPARE) : before;
        Snapshot old = origins.computeIfAbsent(
                List.of(done, isPrepared, isStopped), key -> snapshot(isStopped ? running.stopped() : running));
        return Changes.between(old, snapshot(edited(before, names)));
    }

    /** Returns the stack before and after one edit. */
    public List<S> versions(String name) {
        S before = name.equals("phase:switch")
                ? base.secure(Phase.PREPARE)
                : name.matches("state:(start|stopped)") ? base.stopped() : base;
        return List.of(before, edited(base, List.of(name)));
    }

    private S edited(S stack, List<String> names) {
        S edited = stack;
        for (String name : names) {
            edited = edits.get(name).apply(edited);
        }
        return edited;
    }

    List<List<String>> pairs() {
        List<String> names = List.copyOf(edits.keySet());
        return names.stream()
                .flatMap(first -> names.stream()
                        .skip(names.indexOf(first) + 1L)
                        .filter(second -> !second.split(":", 2)[0].equals(first.split(":", 2)[0]))
                        .map(second -> List.of(first, second)))
                .toList();
    }

    private static Snapshot snapshot(AnyStack stack) {
        return Snapshot.ofFiles("manifests", stack.manifests().files());
    }
}
