package dev.statefulstack.internal.systems.elasticsearch.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.DataOwners;
import dev.statefulstack.internal.plan.DataOwners.DataOwner;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Relocation;
import dev.statefulstack.internal.plan.ScaleContract;
import dev.statefulstack.internal.plan.Shutdown;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.system.SystemPlan;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchServer;
import dev.statefulstack.internal.systems.elasticsearch.SearchProduct;
import dev.statefulstack.internal.systems.elasticsearch.SearchSpecBase;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Grant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;

/** How a change of the manifests affects an Elasticsearch or OpenSearch cluster. */
public final class ElasticsearchPlan implements SystemPlan {
    private static final Rule INITIAL = Rule.error(
            "es-initial-masters-changed",
            "empty nodes that discover a majority of the listed nodes bootstrap a second, empty cluster; the setting"
                    + " is only for the very first start",
            "elastic/elasticsearch cluster/coordination/ClusterBootstrapService.java");
    private static final Rule ROLE = Rule.error(
            "es-role-removed",
            "a node with shards or cluster state on its disk refuses to start without the matching role",
            "elastic/elasticsearch env/NodeEnvironment.java; Elastic documentation: elasticsearch-node repurpose");
    private static final Rule NAME = Rule.error(
            "es-cluster-name-changed",
            "nodes with different cluster names reject each other, so the cluster splits during the rolling"
                    + " restart",
            "elastic/elasticsearch discovery/HandshakingTransportAddressConnector.java");
    private static final Rule ORDER = Rule.warning(
            "es-masters-last",
            "a node cannot always join a master of a newer version, so master-eligible nodes are upgraded last",
            "Elastic documentation: upgrade Elasticsearch");
    private static final Rule TRANSPORT = Rule.warning(
            "es-transport-security-changed",
            "nodes reject each other if only some use TLS, or if they do not trust each other's certificates: a"
                    + " rolling restart leaves the cluster without a majority",
            "Elastic documentation: set up basic security, full-cluster restart; elastic/elasticsearch"
                    + " SecurityNetty4Transport.java");

    private static final String ROLES = "node.roles";
    private static final String CLUSTER = "cluster.name";

    private final SystemSpec spec;
    private final SearchProduct product;

    public ElasticsearchPlan(SearchSpecBase spec) {
        this.spec = spec;
        this.product = spec.product();
    }

    @Override
    public SystemSpec spec() {
        return spec;
    }

    @Override
    public boolean checksDowngrades() {
        return true;
    }

    @Override
    public List<Rule> rules() {
        return Rule.in(ElasticsearchPlan.class, ElasticsearchUpgrade.class, Scaling.class);
    }

    @Override
    public String switchDowntime(Workload set) {
        boolean isOpen = set.containers().stream()
                .anyMatch(container -> Nodes.text(
                                Nodes.named(Nodes.maps(container, "env"), "xpack.security.enabled"), "value")
                        .equals("false"));
        return isOpen ? "needs a full stop, because nodes with and without TLS cannot connect to each other" : "";
    }

    /**
     * After a flush, shards recover without replaying their translog. Shard allocation stays enabled, because a start by
     * {@code kubectl apply} would not enable it again.
     */
    @Override
    public Shutdown shutdown(Workload set) {
        ElasticsearchServer server = Objects.requireNonNull(product.serverIn(set.document()));
        // Without --fail-with-body, so that shards that cannot be flushed do not prevent the stop.
        List<String> flush = server.curl("-sSk");
        flush.addAll(List.of("-X", "POST", (server.isHttps() ? "https" : "http") + "://localhost:9200/_flush"));
        Action action =
                Actions.exec(set, set.firstPod(), Nodes.text(server.container(), "name"), flush.toArray(String[]::new));
        return new Shutdown(!server.isMasterEligible(), server.isData() ? List.of(action) : List.of());
    }

    /** The voting configuration lists node ids, which are on the volumes. */
    @Override
    public Relocation relocation(Workload set) {
        ElasticsearchServer server = Objects.requireNonNull(product.serverIn(set.document()));
        return Relocation.orReuseVolumes(
                Relocation.restore(set, "restore a fresh snapshot"),
                " of all nodes, "
                        + (set.document().isGenerated()
                                ? "with .bootstrapped()"
                                : "without " + server.initialMastersSetting()));
    }

    /** A name also covers the indices that continue it after a dash. */
    @Override
    public Stream<DataOwner> ownersOfName(Grant grant, DataOwners declared) {
        String prefix = grant.name() + "-";
        return declared.loginsNamed(login -> prefix.startsWith(login + "-") || login.startsWith(prefix));
    }

    @Override
    public ScaleContract scaling(StatefulSetPair set, Versions versions) {
        ElasticsearchServer after =
                Objects.requireNonNull(product.serverIn(set.after().document()));
        ElasticsearchServer before = product.serverIn(set.before().document());
        return Scaling.of(set, before == null ? after : before, after);
    }

    @Override
    public void check(Versions versions, Verdicts verdicts) {
        for (StatefulSetPair set : versions.sets()) {
            ElasticsearchServer before = product.serverIn(set.before().document());
            ElasticsearchServer after = product.serverIn(set.after().document());
            if (before != null && after != null) {
                Members members = new Members(set, before, after, versions, verdicts);
                members.initialMasters();
                members.roles();
                members.name();
                members.security();
                new ElasticsearchUpgrade(set, before, after, verdicts).check();
            }
        }
        replaced(versions, verdicts);
        upgraded(versions, verdicts);
    }

    /** Orders the upgrades of one cluster's StatefulSets: an older node may be unable to join a newer master. */
    private void upgraded(Versions versions, Verdicts verdicts) {
        Map<String, List<StatefulSetPair>> clusters = new LinkedHashMap<>();
        for (StatefulSetPair set : versions.sets()) {
            ElasticsearchServer before = product.serverIn(set.before().document());
            ElasticsearchServer after = product.serverIn(set.after().document());
            if (before == null || after == null) {
                continue;
            }
            Version was = before.version();
            Version is = after.version();
            if (was != null && is != null && !was.isAtLeast(is)) {
                clusters.computeIfAbsent(
                                set.after().namespace() + "/" + after.value(CLUSTER), cluster -> new ArrayList<>())
                        .add(set);
            }
        }
        for (List<StatefulSetPair> sets : clusters.values()) {
            List<Workload> data = new ArrayList<>();
            List<Workload> masters = new ArrayList<>();
            for (StatefulSetPair set : sets) {
                boolean master = Objects.requireNonNull(
                                product.serverIn(set.after().document()))
                        .isMasterEligible();
                (master ? masters : data).add(set.after());
            }
            if (!data.isEmpty() && !masters.isEmpty()) {
                data.addAll(masters);
                verdicts.add(
                        Effect.AT_RISK,
                        product.rule(ORDER, true),
                        sets.getFirst().pair().spot("spec", "template"),
                        product.master() + "s and other nodes restart at the same time",
                        Fix.steps().sequential(data));
            }
        }
    }

    /** The masters' StatefulSet is removed, and a new one bootstraps an empty cluster of the same name. */
    private void replaced(Versions versions, Verdicts verdicts) {
        for (Pair gone : versions.pairs()) {
            ElasticsearchServer old = gone.after() == null ? product.serverIn(gone.document()) : null;
            if (old == null || !old.isMasterEligible()) {
                continue;
            }
            for (Pair fresh : versions.pairs()) {
                ElasticsearchServer now = fresh.before() == null ? product.serverIn(fresh.document()) : null;
                if (now != null && now.isMasterEligible() && Objects.equals(now.value(CLUSTER), old.value(CLUSTER))) {
                    verdicts.add(
                            Effect.AT_RISK,
                            product.rule(INITIAL, true),
                            fresh.spot("spec", "template"),
                            now.set().document() + " would replace " + old.set().document()
                                    + ": an empty cluster with the same name",
                            "give the new cluster another name, and copy the data with a snapshot");
                }
            }
        }
    }

    /** One StatefulSet before and after the change. */
    private record Members(
            StatefulSetPair set,
            ElasticsearchServer before,
            ElasticsearchServer after,
            Versions versions,
            Verdicts verdicts) {
        private void add(Rule rule, String variable, String what, String fix) {
            verdicts.add(
                    Effect.AT_RISK,
                    after.fatalVariantOf(rule),
                    set.variable(after.text("name"), variable, before, after),
                    what,
                    fix);
        }

        /** Removing the list is safe: nodes that have formed a cluster do not need it. */
        void initialMasters() {
            List<String> old = list(before, versions.before());
            List<String> now = list(after, versions.after());
            if (now.isEmpty() || new TreeSet<>(old).equals(new TreeSet<>(now))) {
                return;
            }
            add(
                    INITIAL,
                    after.initialMastersSetting(),
                    (old.isEmpty() ? "(none)" : String.join(",", old)) + " -> " + String.join(",", now),
                    set.after().document().isGenerated()
                            ? "once the cluster is green, call .bootstrapped() and delete the bootstrap ConfigMap; until"
                                    + " then, call .initialReplicas(" + Math.max(1, old.size()) + ")"
                            : "remove " + after.initialMastersSetting()
                                    + " once the cluster is green, and never set it again");
        }

        private static List<String> list(ElasticsearchServer server, Documents documents) {
            MapNode variable = server.variable(server.initialMastersSetting());
            if (variable == null) {
                return List.of();
            }
            String literal = ElasticsearchServer.literal(variable);
            if (literal != null) {
                return ElasticsearchServer.items(literal);
            }
            String map = Nodes.text(variable, "valueFrom", "configMapKeyRef", "name");
            String key = Nodes.text(variable, "valueFrom", "configMapKeyRef", "key");
            for (Document document : documents.named(server.set().namespace(), map)) {
                if (document.kind().equals("ConfigMap")) {
                    return ElasticsearchServer.items(Nodes.text(document.root(), "data", key));
                }
            }
            return List.of();
        }

        void roles() {
            List<String> lost = new ArrayList<>();
            if (before.isData() && !after.isData()) {
                lost.add("data");
            }
            if (before.isMasterEligible() && !after.isMasterEligible()) {
                lost.add(after.product().masterRoles().getFirst());
            }
            if (!lost.isEmpty()) {
                add(
                        ROLE,
                        ROLES,
                        roles(before) + " -> " + roles(after) + ": without " + String.join(" and ", lost),
                        "keep the roles of a StatefulSet that has volumes; create a new StatefulSet with the new roles, move"
                                + " the shards and votes there, and then remove the old one");
            }
        }

        private static String roles(ElasticsearchServer server) {
            String roles = server.value(ROLES);
            return roles == null ? "(all)" : roles;
        }

        void name() {
            String old = before.value(CLUSTER);
            String now = after.value(CLUSTER);
            if (old != null && now != null && !old.equals(now)) {
                add(
                        NAME,
                        CLUSTER,
                        old + " -> " + now,
                        set.after().document().isGenerated() ? "keep it: .clusterName(\"" + old + "\")" : "keep it");
            }
        }

        void security() {
            String what = transport();
            if (what.isEmpty()) {
                return;
            }
            Fix plannedFix = Fix.steps().stopFirst(set);
            if (!before.isHttps() && after.isHttps() && !set.leadsToPhase()) {
                plannedFix.before(
                        "prepare-clients",
                        "Prepare the clients: after this change, they need https"
                                + (before.requiresAuthentication() ? "." : " and a password."),
                        List.of());
            }
            verdicts.add(
                    Effect.AT_RISK,
                    after.fatalVariantOf(TRANSPORT),
                    set.variable(
                            after.text("name"),
                            after.isOpenSearch() ? "DISABLE_SECURITY_PLUGIN" : "xpack.security.transport.ssl.enabled",
                            before,
                            after),
                    what,
                    plannedFix);
        }

        /** Why old and new nodes reject each other; empty if they do not. */
        private String transport() {
            if (before.isEncrypted() != after.isEncrypted()) {
                return after.isEncrypted() ? "TLS between nodes is enabled" : "TLS between nodes is disabled";
            }
            if (!before.isEncrypted() || !before.isSecuredByBitnami() || after.isSecuredByBitnami()) {
                return "";
            }
            return before.env("ELASTICSEARCH_TLS_VERIFICATION_MODE").matches("|full")
                    ? "old nodes verify hostnames in certificates, but new nodes are reached"
                            + " by IP addresses, which certificates do not contain"
                    : "old and new nodes may have certificates from different CAs, which the manifests do not show";
        }
    }
}
