package dev.statefulstack.internal.systems.cassandra.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.DataOwners;
import dev.statefulstack.internal.plan.DataOwners.DataOwner;
import dev.statefulstack.internal.plan.Exclusion;
import dev.statefulstack.internal.plan.OwnedData;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Relocation;
import dev.statefulstack.internal.plan.ScaleContract;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.plan.action.Preconditions;
import dev.statefulstack.internal.plan.checks.WriteLossChange;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import dev.statefulstack.internal.plan.system.SharedVerdicts;
import dev.statefulstack.internal.plan.system.SystemPlan;
import dev.statefulstack.internal.systems.cassandra.Cassandra;
import dev.statefulstack.internal.systems.cassandra.CassandraConfig;
import dev.statefulstack.internal.systems.cassandra.CassandraLogins;
import dev.statefulstack.internal.systems.cassandra.CassandraModeler;
import dev.statefulstack.internal.systems.cassandra.CassandraNode;
import dev.statefulstack.internal.systems.cassandra.CommitLog;
import dev.statefulstack.internal.systems.cassandra.Seed;
import dev.statefulstack.internal.systems.cassandra.TopologyValidator;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.plan.Grant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Cassandra's rules for {@code plan}: how a change of the manifests affects a running cluster. */
public record CassandraPlan(SystemSpec spec) implements SystemPlan {
    private static final Rule FIXED = Rule.error(
            "cassandra-immutable-changed",
            "a node stores this value at its first start, and does not start with a different one",
            "apache/cassandra db/SystemKeyspace.java, service/StorageService.java, service/StartupChecks.java");
    private static final Rule NEW_SEED = TopologyValidator.NEW_SEED;
    private static final Rule DOWN = Rule.warning(
            "cassandra-scale-down",
            "a node that is not decommissioned stays in the ring as down, and its data has one replica fewer",
            "bitnami/charts issue 32130; k8ssandra/cass-operator issue 261");
    private static final Rule REPLACED = Rule.error(
            "cassandra-nodes-replaced",
            "the new nodes start without data and form a separate, empty ring with the same name",
            "apache/cassandra service/StorageService.java: a first seed starts alone");
    private static final Rule UP = Rule.info(
            "cassandra-scale-up",
            "new nodes take over token ranges, and the old nodes keep that data until nodetool cleanup runs",
            "Apache Cassandra documentation: adding nodes");
    /** The variables that cannot change after the first start, with the image's defaults. */
    private static final Map<String, String> FIXED_VARIABLES = new LinkedHashMap<>();

    static {
        FIXED_VARIABLES.put(CassandraConfig.CLUSTER_NAME, "Test Cluster");
        FIXED_VARIABLES.put(CassandraConfig.DATA_CENTER, "dc1");
        FIXED_VARIABLES.put(CassandraConfig.RACK, "rack1");
        FIXED_VARIABLES.put(CassandraConfig.SNITCH, "SimpleSnitch");
        FIXED_VARIABLES.put(CassandraConfig.NUM_TOKENS, "16");
    }

    private static final OwnedData KEYSPACES = new OwnedData(
            "keyspace",
            "state.json",
            Pattern.compile("\"keyspace\": \"([a-z0-9_]+)\""),
            set -> Cassandra.SPEC.servers(set),
            name -> List.of("cqlsh", "-e", "DROP KEYSPACE " + CassandraLogins.quoted(name)));

    @Override
    public List<Rule> rules() {
        return Lists.concat(
                List.of(SharedVerdicts.VERSION_REFUSED),
                Rule.in(CassandraPlan.class, CassandraUpgrade.class, AutoRepairRollout.class, AccessChange.class));
    }

    @Override
    public boolean checksDowngrades() {
        return true;
    }

    /** A node is known by its host id, and checks only the names of {@link #FIXED_VARIABLES} at its start. */
    @Override
    public Relocation relocation(Workload set) {
        CassandraNode node = node(set.document());
        String name = node == null ? "" : node.env(CassandraConfig.CLUSTER_NAME);
        String same = name.isEmpty()
                ? "the same cluster name"
                : set.document().isGenerated()
                        ? ".clusterName(\"" + name + "\")"
                        : CassandraConfig.CLUSTER_NAME + "=" + name;
        return Relocation.orReuseVolumes(
                Relocation.restore(set, "load a snapshot with sstableloader"),
                " with " + same + " and the same datacenters and racks");
    }

    @Override
    public Stream<DataOwner> ownersOfName(Grant grant, DataOwners declared) {
        String keyspace = CassandraLogins.keyspace(grant.name());
        return declared.loginsNamed(login -> CassandraLogins.keyspace(login).equals(keyspace));
    }

    @Override
    public String waves() {
        return ".syncWaves()";
    }

    public static @Nullable CassandraNode node(Document document) {
        List<CassandraNode> nodes = CassandraNode.in(List.of(document));
        return nodes.isEmpty() ? null : nodes.getFirst();
    }

    @Override
    public ScaleContract scaling(StatefulSetPair set, Versions versions) {
        List<Action> commands = new ArrayList<>();
        if (set.after().replicas() > set.before().replicas()) {
            for (String pod : set.before().pods()) {
                commands.add(Nodetool.detached(set.after(), pod, "cleanup")
                        .deletingData()
                        .requiring(normalRing(set, pod)));
            }
            return new ScaleContract(
                    Effect.IN_PLACE,
                    UP,
                    "",
                    Fix.steps()
                            .then(Actions.rolled(set.after()))
                            .after(
                                    "cleanup",
                                    "Clean up the data that has moved to the new nodes, on one old node at a time.",
                                    commands));
        }
        for (String pod : set.removedPods()) {
            Action decommission = decommission(set, pod).pointOfNoReturn();
            commands.add(
                    set.before().document().isGenerated()
                            ? decommission.skippedIf(console -> !mayDecommission(console, set, pod))
                            : decommission);
        }
        Fix fix = Fix.steps()
                .excluding(new Exclusion(
                        ProcedureKind.VOLUME_MOVE, "no node can be rebuilt for three days after one has left the ring"))
                .before(
                        "decommission",
                        "Decommission each removed node, which streams its data to the others. This can take hours.",
                        commands)
                .after(
                        "check-ring",
                        "Check that no node is down (DN).",
                        List.of(nodetool(set, set.before().firstPod(), "status").repeatedWhile("(?m)^DN ")));
        return new ScaleContract(
                Effect.AT_RISK,
                DOWN,
                "no keyspace's replication factor in this datacenter may exceed the number of remaining nodes",
                fix.leavingUnready(set)
                        .withoutVolumes(set)
                        .applyRequires(haveLeft(set, versions))
                        .deletionRequires(normalRing(set, set.before().firstPod())));
    }

    /** The server continues when its client is killed, and a second call reports that with exit code 0. */
    private static Action decommission(StatefulSetPair set, String pod) {
        return Nodetool.detached(set.after(), pod, "decommission")
                .disrupting()
                .confirmedBy((ActionKind.Exec) nodetool(set, pod, "netstats").kind(), "Mode: DECOMMISSIONED")
                .repeatedWhile("still decommissioning")
                .doneIf("already decommissioned|DECOMMISSIONED state");
    }

    /** A node that does not run cannot decommission, and none can stream to a dead one. {@link #haveLeft} then does the work. */
    private static boolean mayDecommission(Console console, StatefulSetPair set, String pod) {
        List<Nodetool.RingNode> ring = Nodetool.ring(console, set.before().firstPod());
        boolean isReady = console.read("pod/" + pod).filter(Document::isReady).isPresent();
        return (isReady || Nodetool.isUp(console, ring, pod)) && ring.stream().noneMatch(Nodetool.RingNode::isDown);
    }

    /** A decommissioned node that has restarted on an empty volume has joined again. */
    private static List<Action> haveLeft(StatefulSetPair set, Versions versions) {
        String peer = set.before().firstPod();
        String stack = set.before().document().stackId();
        DeadNodes dead = new DeadNodes(versions.sets().stream()
                .filter(each -> each.before().document().stackId().equals(stack))
                .toList());
        return Preconditions.beforeStop(set.before(), set.removedPods(), console -> {
            dead.remove(console, set.before(), peer);
            for (String pod : set.removedPods()) {
                if (Nodetool.isUp(console, Nodetool.ring(console, peer), pod)) {
                    console.run(decommission(set, pod));
                }
            }
            Nodetool.awaitNormalRing(console, peer);
        });
    }

    private static List<Action> normalRing(StatefulSetPair set, String peer) {
        return Preconditions.ofServers(set.after(), console -> Nodetool.awaitNormalRing(console, peer));
    }

    static Action nodetool(StatefulSetPair set, String pod, String command) {
        return Actions.exec(set.after(), pod, CassandraModeler.CONTAINER, "nodetool", command);
    }

    @Override
    public void check(Versions versions, Verdicts verdicts) {
        KEYSPACES.check(versions, verdicts);
        Set<String> joining = joining(versions);
        TreeSet<String> told = new TreeSet<>();
        Set<String> unsyncedRings = new HashSet<>();
        for (StatefulSetPair set : versions.sets()) {
            CassandraNode before = node(set.before().document());
            CassandraNode after = node(set.after().document());
            if (before != null && after != null) {
                fixed(set, before, after, verdicts);
                new CassandraUpgrade(set, before, after, verdicts).check();
                AccessChange.check(set, before, after, verdicts);
                seeds(set, before, after, joining, told, verdicts);
                if (syncsFirst(before) && !syncsFirst(after) && unsyncedRings.add(ring(after))) {
                    WriteLossChange.reportWritesAtRisk(
                            set, "the commit log is no longer synced before a write is acknowledged", verdicts);
                }
            }
        }
        AutoRepairRollout.check(versions, verdicts);
        replaced(versions, verdicts);
    }

    private static boolean syncsFirst(CassandraNode node) {
        return CommitLog.syncsFirst(node.setting(CommitLog.SYNC));
    }

    /** Reports a ring whose nodes are all replaced by new ones with the same cluster name, as when racks are added. */
    private static void replaced(Versions versions, Verdicts verdicts) {
        // Sorted, so that the verdict does not depend on the order of the manifests.
        List<Pair> pairs = new ArrayList<>(versions.pairs());
        pairs.sort(Comparator.comparing(Pair::name));
        Map<String, Workload> gone = new LinkedHashMap<>();
        Map<String, Pair> fresh = new LinkedHashMap<>();
        for (Pair pair : pairs) {
            CassandraNode node = pair.isKept() ? null : node(pair.document());
            if (node != null && pair.after() == null) {
                gone.putIfAbsent(ring(node), node.set());
            } else if (node != null) {
                fresh.putIfAbsent(ring(node), pair);
            }
        }
        for (StatefulSetPair set : versions.sets()) {
            CassandraNode node = node(set.before().document());
            if (node != null) {
                gone.remove(ring(node));
            }
        }
        gone.forEach((ring, old) -> {
            Pair now = fresh.get(ring);
            if (now != null) {
                verdicts.addReplacement(
                        REPLACED,
                        old,
                        now.spot("spec", "template"),
                        now.document() + " would start instead of " + old.document(),
                        "keep " + old.document()
                                + "; to add racks or change names, add a new datacenter, stream the"
                                + " data to it with nodetool rebuild, and decommission the old nodes after the clients have migrated");
            }
        });
    }

    private static String ring(CassandraNode node) {
        return node.set().namespace() + "/" + node.env(CassandraConfig.CLUSTER_NAME, "");
    }

    /**
     * The value that a node stores. SimpleSnitch ignores the configured datacenter and rack, and a node may switch to a
     * rack-aware snitch if it keeps SimpleSnitch's names. Source: apache/cassandra locator/SimpleSnitch.java; tested on 5.0.9.
     */
    private static String fixed(CassandraNode node, String name, String absent) {
        boolean simple = node.env(CassandraConfig.SNITCH, "").equals("SimpleSnitch");
        return switch (simple ? name : "") {
            case CassandraConfig.DATA_CENTER -> "datacenter1";
            case CassandraConfig.RACK -> "rack1";
            case CassandraConfig.SNITCH -> CassandraConfig.RACK_AWARE_SNITCH;
            default -> node.env(name, absent);
        };
    }

    private static void fixed(StatefulSetPair set, CassandraNode before, CassandraNode after, Verdicts verdicts) {
        for (Map.Entry<String, String> variable : FIXED_VARIABLES.entrySet()) {
            String name = variable.getKey();
            if (before.mayBeSetElsewhere(name) || after.mayBeSetElsewhere(name)) {
                continue;
            }
            String old = fixed(before, name, variable.getValue());
            String now = fixed(after, name, variable.getValue());
            if (!old.equals(now)) {
                verdicts.add(
                        Effect.AT_RISK,
                        FIXED,
                        set.variable(CassandraModeler.CONTAINER, name, before, after),
                        old + " -> " + now,
                        "keep the old value; a different one needs a new datacenter, which you fill with "
                                + "nodetool rebuild, or a new cluster");
            }
        }
    }

    /** Returns the pods that are new in their ring, as {@code namespace/name}. */
    private static Set<String> joining(Versions versions) {
        Set<String> pods = new HashSet<>();
        CassandraNode.in(versions.after().all())
                .forEach(node -> pods.addAll(podsOf(node.set(), node.set().namespace())));
        CassandraNode.in(versions.before().all())
                .forEach(node -> podsOf(node.set(), node.set().namespace()).forEach(pods::remove));
        for (StatefulSetPair set : versions.sets()) {
            // Stopped nodes are still in the ring, and only one version may name the namespace.
            podsOf(set.starts() ? set.after() : set.before(), set.after().namespace())
                    .forEach(pods::remove);
        }
        return pods;
    }

    private static List<String> podsOf(Workload set, String namespace) {
        return set.pods().stream().map(pod -> namespace + "/" + pod).toList();
    }

    private static void seeds(
            StatefulSetPair set,
            CassandraNode before,
            CassandraNode after,
            Set<String> joining,
            Set<String> told,
            Verdicts verdicts) {
        List<String> fresh = new ArrayList<>();
        for (Seed seed : Seed.list(after.env(CassandraConfig.SEEDS))) {
            String pod = seed.labels()[0];
            if (joining.contains(set.after().namespace() + "/" + pod)) {
                fresh.add(pod);
            }
        }
        if (!fresh.isEmpty() && told.add(fresh.toString())) {
            verdicts.add(
                    Effect.AT_RISK,
                    NEW_SEED,
                    set.variable(CassandraModeler.CONTAINER, CassandraConfig.SEEDS, before, after),
                    "new pods are seed nodes at their first start: " + String.join(", ", fresh),
                    set.after().document().isGenerated()
                            ? "keep the old seed list until they have joined: call .initialReplicas(n) with the replicas of"
                                    + " the first apply, or use .laterRack(name)"
                            : "keep the old seed list until they have joined");
        }
    }
}
