package dev.statefulstack.stack;

import dev.statefulstack.internal.generate.options.CallText;
import dev.statefulstack.internal.model.NodeConstraints;
import dev.statefulstack.internal.model.NodeLabel;
import dev.statefulstack.internal.model.PrometheusSettings;
import dev.statefulstack.internal.model.backup.BackupSchedule;
import dev.statefulstack.internal.model.backup.BackupSettings;
import dev.statefulstack.internal.model.backup.BackupStore;
import dev.statefulstack.internal.model.backup.RestoreSettings;
import dev.statefulstack.internal.model.backup.StoreOptions;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.plan.Toleration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@linkplain CallText#ofChain calls of arguments} that several systems take. It starts from their values, so that a default
 * or an overridden link has no line.
 */
final class ChainedArguments {
    private final List<String> links = new ArrayList<>();

    private ChainedArguments() {}

    /** Returns the lines of a call with this value; empty if the value is no chain. */
    static List<String> lines(String method, Object value) {
        ChainedArguments chain = new ChainedArguments();
        String factory = chain.read(value instanceof Optional<?> present ? present.orElse(null) : value);
        return factory.isEmpty() ? List.of() : CallText.ofChain(method, factory, chain.links);
    }

    private String read(@Nullable Object value) {
        return switch (value) {
            case BackupSettings backup -> backup(backup);
            case RestoreSettings restore -> restore(restore);
            case PrometheusSettings prometheus -> prometheus(prometheus);
            case NodeConstraints pool -> pool(pool);
            case LoadBalancer balancer -> balancer(balancer);
            case Probe probe -> probe(probe);
            case null, default -> "";
        };
    }

    private void addIf(boolean isCalled, String method, @Nullable Object... arguments) {
        if (isCalled) {
            links.add(CallText.of(method, arguments));
        }
    }

    private void addUnlessNull(String method, @Nullable Object argument) {
        addIf(argument != null, method, argument);
    }

    private String backup(BackupSettings backup) {
        BackupSchedule schedule = backup.schedule();
        addIf(schedule.period() == BackupSchedule.Period.HOUR, "hourly");
        addIf(schedule.period() == BackupSchedule.Period.WEEK, "weekly");
        addIf(schedule.hour() != BackupSchedule.DEFAULT_HOUR, "atHour", schedule.hour());
        addIf(schedule.testPeriod() == BackupSchedule.Period.WEEK, "testWeekly");
        addIf(backup.isDifferential(), "differential");
        addUnlessNull("keep", backup.retention().keep());
        addUnlessNull("keepDays", backup.retention().keepDays());
        return store(backup.store());
    }

    private String restore(RestoreSettings restore) {
        addUnlessNull("at", restore.time());
        addIf(restore.isToTheEnd(), "toTheEnd");
        addUnlessNull("history", restore.history());
        addIf(restore.ignoresChecksums(), "ignoreChecksumErrors");
        return store(restore.store()) + CallText.of(".of", restore.namespace(), restore.name());
    }

    private String store(BackupStore store) {
        StoreOptions options = store.options();
        addUnlessNull("endpoint", options.endpoint());
        addUnlessNull("region", options.region());
        if (options.ca() != null) {
            links.add(CallText.of("ca", options.ca().secret(), options.ca().key()));
        }
        addIf(options.login() == StoreOptions.Login.SAS_TOKEN, "sasToken");
        addIf(options.login() == StoreOptions.Login.WORKLOAD_IDENTITY, "workloadIdentity");
        return CallText.of(store.factory(), options.url(), options.secret());
    }

    private String prometheus(PrometheusSettings prometheus) {
        prometheus.labels().forEach((key, value) -> links.add(CallText.ofSetting("label", key, value)));
        prometheus.alertLabels().forEach((key, value) -> links.add(CallText.ofSetting("alertLabel", key, value)));
        if (!prometheus.namespaces().equals(List.of(PrometheusSettings.DEFAULT_NAMESPACE))) {
            prometheus.namespaces().forEach(namespace -> links.add(CallText.of("scrapedFrom", namespace)));
        }
        prometheus.disabledAlerts().forEach(alert -> links.add(CallText.of("withoutAlert", alert)));
        addIf(!prometheus.hasDashboard(), "withoutDashboard");
        return prometheus.hasOperator() ? "Prometheus.operator()" : "Prometheus.withoutOperator()";
    }

    private String pool(NodeConstraints pool) {
        for (NodeLabel label : pool.labels()) {
            String method = switch (label.match()) {
                case EQUALS -> "nodeSelector";
                case IN -> "nodeSelectorIn";
                case EXISTS -> "nodeSelectorExists";
            };
            links.add(CallText.of(method, joined(label.key(), label.values())));
        }
        for (Toleration each : pool.tolerations()) {
            links.add(
                    each.value() == null
                            ? CallText.of("toleration", each.key(), each.effect())
                            : CallText.of("toleration", each.key(), each.value(), each.effect()));
        }
        return "NodePool.any()";
    }

    private String balancer(LoadBalancer balancer) {
        balancer.annotationsByKey().forEach((key, value) -> links.add(CallText.ofSetting("annotation", key, value)));
        addUnlessNull("loadBalancerClass", balancer.className);
        balancer.ports.forEach(port -> links.add(CallText.of("ports", port)));
        List<String> ranges = balancer.ranges.stream().distinct().sorted().toList();
        return CallText.of("LoadBalancer.of", joined(balancer.host, ranges));
    }

    private String probe(Probe probe) {
        Probe usual = Probe.tcp("");
        addIf(probe.period() != usual.period(), "every", probe.period());
        addIf(probe.timeout() != usual.timeout(), "timeout", probe.timeout());
        addIf(probe.failures() != usual.failures(), "failures", probe.failures());
        return switch (probe.action()) {
            case Probe.Tcp(String port) -> CallText.of("Probe.tcp", port);
            case Probe.Grpc(String port) -> CallText.of("Probe.grpc", port);
            case Probe.Exec(List<String> command) -> CallText.of("Probe.exec", command.toArray());
            case Probe.Http(String port, String path, boolean usesTls) ->
                CallText.of(usesTls ? "Probe.https" : "Probe.http", port, path);
        };
    }

    private static Object[] joined(String first, List<String> rest) {
        List<String> all = new ArrayList<>(rest);
        all.addFirst(first);
        return all.toArray();
    }
}
