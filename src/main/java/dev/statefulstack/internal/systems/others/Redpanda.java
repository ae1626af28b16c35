package dev.statefulstack.internal.systems.others;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.system.SharedVerdicts;
import dev.statefulstack.internal.systems.spec.Standalone;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import java.util.Objects;

/** Redpanda, with the official image. */
public final class Redpanda extends OtherServerBase {
    /** Feature releases per year: 24.1, 24.2 and 24.3 come before 25.1. */
    private static final int RELEASES_PER_YEAR = 3;

    /** From here on, rpk has {@code cluster brokers}, and an upgrade can stay unfinalized. */
    private static final Version V26_2 = Version.of(26, 2, 0);

    public Redpanda() {
        super("redpanda");
    }

    // Redpanda documentation: configure storage for the data directory.
    @Override
    public Data data() {
        return new Data("/var/lib/redpanda/data", List.of("data_directory"));
    }

    // The admin API.
    @Override
    public List<Integer> ports() {
        return List.of(9644);
    }

    // redpanda-data/redpanda issue 333: a broker without seed servers bootstraps a cluster.
    @Override
    public Standalone standalone() {
        return new Standalone(
                "seed",
                "keep one pod: the manifests name no seed server, so each broker would bootstrap a separate cluster."
                        + " Add --seeds when you scale up");
    }

    record Running(SystemSpec spec) implements PlanAndOps {
        /** The command runs before the apply, so it is that of the old version. Source: Redpanda documentation: decommission brokers in Kubernetes. */
        @Override
        public Fix scaleDown(StatefulSetPair set) {
            Version version = spec.version(set.before());
            String brokers = version == null || version.isAtLeast(V26_2) ? "cluster brokers" : "redpanda admin brokers";
            return withoutVolumes(
                    set,
                    "Run rpk " + brokers + " decommission with the id of %s, and wait until it has no partitions.");
        }

        // Redpanda documentation: upgrade, limitations.
        @Override
        public Fix upgrade(StatefulSetPair set) {
            Version is = Objects.requireNonNull(spec.version(set.after()));
            Version next = next(Objects.requireNonNull(spec.version(set.before())));
            return is.isBeyond(next)
                    ? Fix.of("upgrade to " + next.major() + "." + next.minor()
                            + " first: Redpanda upgrades cannot skip a feature release")
                    : Fix.steps();
        }

        /** Manifests do not show how far an upgrade got. Source: Redpanda documentation: upgrade, limitations. */
        @Override
        public Fix downgrade(StatefulSetPair set) {
            Version was = Objects.requireNonNull(spec.version(set.before()));
            Version is = Objects.requireNonNull(spec.version(set.after()));
            if (was.isBeyond(next(is))) {
                return Fix.of(
                        "keep the version: Redpanda does not support a rollback across more than one feature release");
            }
            return Fix.of(
                    "keep the version, unless the upgrade is unfinished. Redpanda supports a rollback only while a broker"
                            + " still runs " + is.major() + "." + is.minor() + " and the cluster has not restarted"
                            + (was.isAtLeast(V26_2) ? ", or while the finalization of the upgrade is deferred" : "")
                            + ". In that case, allow " + SharedVerdicts.VERSION_REFUSED.id() + " for this change");
        }

        @Override
        public List<FatalMessage> fatalMessages() {
            return List.of(
                    // redpanda-data/redpanda issue 14979.
                    new FatalMessage(
                            "Could not setup Async I/O",
                            "the node's limit for asynchronous I/O requests is too low, and a pod cannot change it. On the node, set"
                                    + " fs.aio-max-nr=1048576 with sysctl, and persist it in /etc/sysctl.d"));
        }

        // Redpanda documentation: rpk cluster health.
        @Override
        public HealthCheck health(Server server) {
            return new HealthCheck(
                            server.text("name"),
                            List.of("rpk", "cluster", "health"),
                            "Healthy:\\s+(true|false)",
                            answer -> answer.matches("(?s).*Healthy:\\s+true.*")
                                    ? ""
                                    : "the cluster is not healthy: a broker does not respond, or a partition has no leader")
                    .unlessToolFails();
        }

        /** The next feature release. */
        private static Version next(Version version) {
            boolean isLast = version.minor() >= RELEASES_PER_YEAR;
            return Version.of(version.major() + (isLast ? 1 : 0), isLast ? 1 : version.minor() + 1, 0);
        }
    }
}
