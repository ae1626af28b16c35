package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.NameRules;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.text.values.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Validates the datacenters, racks, replicas and seeds of a Cassandra stack. */
public final class TopologyValidator extends ChecksBase {
    private static final Rule ZONE = Rule.fatal(
            "label-illegal",
            "no Kubernetes node can have this label value, so no pod would be scheduled",
            "apimachinery pkg/util/validation/validation.go");
    private static final Rule MIXED = Rule.fatal(
            "cassandra-topology-mixed",
            "a rack or datacenter name that is set on the stack itself applies only to a cluster with a single datacenter",
            "statefulstack");
    private static final Rule RACK_DUPLICATE =
            Rule.fatal("cassandra-rack-duplicate", "two StatefulSets cannot have the same name", "statefulstack");
    private static final Rule REPLICAS = Rule.fatal(
            "replicas-out-of-range",
            "a datacenter needs at least one pod, and thousands are most likely a typo",
            "statefulstack");
    private static final Rule EMPTY_RACK = Rule.fatal(
            "cassandra-fewer-pods-than-racks",
            "the other racks hold the data of a rack that has no pods",
            "k8ssandra/cass-operator pkg/reconciliation");
    private static final Rule UNEVEN = Rule.warning(
            "cassandra-racks-uneven",
            "each rack holds a full copy of the data, so the pods of a smaller rack hold more",
            "k8ssandra/cass-operator pkg/reconciliation");
    private static final Rule ROLL_TOGETHER = Rule.info(
            "cassandra-racks-roll-together",
            "each rack is a StatefulSet, and all of them restart their pods at the same time: if nodes of two racks"
                    + " are down at the same time, QUORUM requests fail at replication factor 3",
            "statefulstack");
    private static final Rule ALLOCATOR = Rule.warning(
            "cassandra-allocator-needs-racks",
            "while the ring has several racks, but fewer than this factor, a rack's second node exits with \"Token allocation failed\"",
            "apache/cassandra dht/tokenallocator/TokenAllocation.java");
    public static final Rule NEW_SEED = Rule.error(
            "cassandra-new-pod-is-seed",
            "a new pod that is a seed node does not stream data when it joins, so reads silently miss rows",
            "apache/cassandra service/StorageService.java; kubernetes/examples issue 175");
    private static final Rule INITIAL_REPLICAS = Rule.fatal(
            "cassandra-founding-replicas-out-of-range", "a cluster starts with at least one pod", "statefulstack");
    private static final Rule NO_SEED = Rule.fatal(
            "cassandra-seeds-missing",
            "without a seed node, every pod bootstraps a separate cluster",
            CassandraValidator.ENTRYPOINT);
    private static final Rule SINGLE = Rule.info(
            "cassandra-single-node", "nothing is replicated, and every restart causes downtime", "statefulstack");
    private static final Rule TWO = Rule.warning(
            "cassandra-two-nodes",
            "a quorum of two replicas needs both, so restarting either stops reads and writes at consistency level QUORUM",
            "statefulstack");
    private static final Rule EXTERNAL_SEED = Rule.fatal(
            "cassandra-external-seed-illegal",
            "the name of a seed must resolve to the address that the node itself uses; the name of a Service"
                    + " resolves to other addresses, and a bare host name resolves only on its own host",
            "apache/cassandra locator/SimpleSeedProvider.java");

    /** With fewer nodes, a restart stops reads and writes at consistency level QUORUM. */
    private static final int QUORUM = 3;

    public TopologyValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        topology();
        externalSeeds();
    }

    private void topology() {
        boolean described =
                !settings.options().values(CassandraOptions.DATA_CENTERS).isEmpty();
        if (described) {
            mixed(settings.options().setting(CassandraOptions.DATA_CENTER_NAME));
            mixed(settings.options().setting(CassandraOptions.RACKS));
            mixed(settings.options().setting(CassandraOptions.LATER_RACKS));
            unread();
        }
        for (RingLayout.Center center : RingLayout.of(settings).centers()) {
            Setting<?> about = center.declaration() == null ? settings.replicasSetting() : center.declaration();
            if (center.declared() && settings.release() != null) {
                add(
                        ChecksBase.OTHER_PODS,
                        about,
                        "racks and datacenters change the pod names, which must match those of the release",
                        "take over the release without them; later, add a datacenter with racks and stream the data to it");
                return;
            }
            names(center, about);
            if (pods(center, about)) {
                racks(center, about);
                allocator(center);
                initialReplicas(center);
            }
        }
    }

    /** Reports stack-level replica counts that every datacenter overrides. */
    private void unread() {
        boolean replicas = true;
        boolean founding = true;
        for (DataCenterSettings center : settings.options().values(CassandraOptions.DATA_CENTERS)) {
            replicas &= center.replicas() != null;
            founding &= center.initialReplicas() != null;
        }
        String why = "each datacenter sets its own value";
        if (replicas) {
            reportNoEffect(settings.explicitReplicas(), why, "remove the call");
        }
        if (founding) {
            reportNoEffect(settings.options().explicit(CassandraOptions.INITIAL_REPLICAS), why, "remove the call");
        }
    }

    private void mixed(@Nullable Setting<?> setting) {
        if (setting != null) {
            add(
                    MIXED,
                    setting,
                    "the stack also declares datacenters with .dataCenter(...)",
                    "declare it the same way: .dataCenter(\"dc1\", dc -> dc.racks(\"r1\", \"r2\", \"r3\"))");
        }
    }

    private void names(RingLayout.Center center, @Nullable Setting<?> about) {
        if (center.declared()) {
            objectName("datacenter", center.name(), about);
        } else {
            add(about, SedSafety.checkDataCenter(center.name()));
        }
        Set<String> seen = new HashSet<>();
        for (RingLayout.RackPods part : center.parts()) {
            String rack = part.rack().name();
            String zone = part.rack().zone();
            String set = part.identity().group();
            objectName("rack", rack, about);
            if (!seen.add(rack)) {
                add(
                        RACK_DUPLICATE,
                        about,
                        center.name() + " has the rack '" + rack + "' twice",
                        "rename or remove one of them");
            }
            if (zone != null && (zone.isEmpty() || !Names.isLabelValue(zone))) {
                add(
                        ZONE,
                        about,
                        "'" + zone + "' is not a valid zone",
                        "use a value of your Kubernetes nodes' label topology.kubernetes.io/zone");
            }
            if (center.declared()) {
                String fix = "use at most " + Names.STATEFUL_SET + " for name, datacenter and rack together";
                add(about, NameRules.checkSetName(set, fix));
            }
        }
    }

    private void objectName(String what, String name, @Nullable Setting<?> about) {
        if (!Names.isLabel(name)) {
            add(
                    NameRules.ILLEGAL,
                    about,
                    "the " + what + " is '" + name + "'",
                    "use lower-case letters, digits and dashes, beginning and ending with a letter or digit");
        }
    }

    /** Whether each rack has a pod. */
    private boolean pods(RingLayout.Center center, @Nullable Setting<?> about) {
        int pods = center.pods();
        if (pods < 1 || pods > Identity.MAX_REPLICAS) {
            // The general checks already report the stack's own replicas.
            if (pods != settings.replicas()) {
                add(
                        REPLICAS,
                        about,
                        center.name() + " has " + pods + " pods",
                        "use a number from 1 to " + Identity.MAX_REPLICAS);
            }
            return false;
        }
        if (pods < center.parts().size()) {
            add(
                    EMPTY_RACK,
                    about,
                    center.name() + " has " + Counts.of(pods, "pod") + " for "
                            + center.parts().size() + " racks",
                    "use .replicas(" + minimumReplicas(center) + "), or fewer racks");
            return false;
        }
        if (pods == 1) {
            add(
                    SINGLE,
                    about,
                    "one node in " + center.name(),
                    "use .replicas(" + minimumReplicas(center)
                            + ") for anything but development; if you scale up later, also call .initialReplicas(1)");
        } else if (pods == 2) {
            add(
                    TWO,
                    about,
                    "two nodes in " + center.name(),
                    "use .replicas(" + minimumReplicas(center)
                            + "); if this cluster is already running, with .initialReplicas(2)");
        }
        return true;
    }

    private void racks(RingLayout.Center center, @Nullable Setting<?> about) {
        int racks = center.parts().size();
        int pods = center.pods();
        int fewer = pods - pods % racks;
        if (fewer != pods) {
            StringJoiner each = new StringJoiner(", ");
            for (RingLayout.RackPods part : center.parts()) {
                each.add(part.rack().name() + " " + part.identity().replicas());
            }
            add(
                    UNEVEN,
                    about,
                    center.name() + " distributes " + pods + " pods over " + racks + " racks: " + each,
                    "use " + (fewer < minimumReplicas(center) ? "" : ".replicas(" + fewer + ") or ") + ".replicas("
                            + (fewer + racks)
                            + "); while you scale between them, .allow(\"cassandra-racks-uneven\", \"growing\")");
        }
        if (racks > 1 && !CassandraModeler.usesSyncWaves(settings)) {
            add(
                    ROLL_TOGETHER,
                    about,
                    center.name() + " has " + racks + " StatefulSets",
                    "call .syncWaves() if Argo CD applies the manifests; otherwise apply pod changes rack by rack:"
                            + " manifests().files() has a file for each StatefulSet");
        }
    }

    /** The gate chooses a factor that fits the ring, unless the stack sets one. With sync waves, the ring passes through two racks. */
    private void allocator(RingLayout.Center center) {
        int racks = center.parts().size();
        if (racks < 2 || center.pods() == racks) {
            return;
        }
        int fewest = CassandraModeler.usesSyncWaves(settings) ? 2 : racks;
        for (Setting<KeyValue> setting : settings.options().given(CassandraOptions.CONFIG)) {
            KeyValue line = setting.get();
            if (line.key().equals(CassandraConfig.ALLOCATOR_FACTOR)
                    && line.value().matches("[0-9]{1,9}")
                    && Integer.parseInt(line.value()) > fewest) {
                add(
                        ALLOCATOR,
                        setting,
                        "tokens are allocated for " + line.value() + " replicas, and " + center.name() + " has "
                                + fewest + " racks" + (fewest < racks ? " in the second sync wave" : ""),
                        "remove the call: each new node then uses the number of racks in the ring, up to 3");
            }
        }
    }

    /** The smallest number of pods that fills the racks evenly and keeps a quorum during a restart. */
    private static int minimumReplicas(RingLayout.Center center) {
        int racks = center.parts().size();
        return (QUORUM + racks - 1) / racks * racks;
    }

    private void initialReplicas(RingLayout.Center center) {
        Setting<?> about = settings.options().setting(CassandraOptions.INITIAL_REPLICAS);
        if (about == null) {
            about = center.declaration();
        }
        boolean founded = false;
        for (RingLayout.RackPods part : center.parts()) {
            founded |= part.rack().initial();
        }
        if (!founded) {
            add(
                    NO_SEED,
                    about,
                    "every rack of " + center.name() + " is a .laterRack(...), so it has no seed",
                    "declare the initial racks with .rack(name)");
            return;
        }
        if (center.initialReplicas() < 1 || center.initialReplicas() > Identity.MAX_REPLICAS) {
            add(
                    INITIAL_REPLICAS,
                    about,
                    center.name() + " was bootstrapped with " + center.initialReplicas() + " pods",
                    "use the number of pods at the first apply");
            return;
        }
        for (RingLayout.RackPods part : center.parts()) {
            if (part.initialReplicas() > part.identity().replicas()) {
                add(
                        NEW_SEED,
                        about,
                        part.identity().group() + " was bootstrapped with " + Counts.of(part.initialReplicas(), "pod")
                                + " and has " + part.identity().replicas(),
                        "after you have decommissioned the removed pods, call .initialReplicas("
                                + remainingInitialReplicas(center) + "), which keeps the current seed list");
                return;
            }
        }
    }

    /** The largest value of {@code initialReplicas} for which all initial pods still exist. */
    private static int remainingInitialReplicas(RingLayout.Center center) {
        int racks = 0;
        int least = Integer.MAX_VALUE;
        for (RingLayout.RackPods part : center.parts()) {
            if (part.rack().initial()) {
                racks++;
                least = Math.min(least, part.identity().replicas());
            }
        }
        return racks * least;
    }

    private void externalSeeds() {
        Setting<List<String>> setting = settings.options().setting(CassandraOptions.EXTERNAL_SEEDS);
        List<String> seeds = setting == null ? null : setting.value();
        if (seeds == null) {
            return;
        }
        for (String seed : seeds) {
            Seed parsed = Seed.parse(seed);
            if (!parsed.isHost()) {
                add(
                        EXTERNAL_SEED,
                        setting,
                        "'" + seed + "' is neither a full host name nor an address",
                        "use a node's fully qualified name, such as"
                                + " cassandra-0.cassandra-headless.production.svc.cluster.local");
            } else if (parsed.isService()) {
                add(
                        EXTERNAL_SEED,
                        setting,
                        "'" + seed + "' is the name of a Service",
                        "list pods: <pod>.<headless Service>.<namespace>.svc.<domain>");
            }
        }
    }
}
