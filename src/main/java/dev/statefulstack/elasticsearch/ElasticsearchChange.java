package dev.statefulstack.elasticsearch;

import dev.statefulstack.change.Credential;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Pair;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.ScaleContract;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.change.SystemRules;
import dev.statefulstack.change.Verdicts;
import dev.statefulstack.change.Versions;
import dev.statefulstack.check.Rule;
import dev.statefulstack.manifest.Document;
import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.manifest.Workload;
import dev.statefulstack.plan.Version;
import dev.statefulstack.tree.MapNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What Elasticsearch's members make of another version of their manifests. */
public final class ElasticsearchChange implements SystemRules {
    private static final Rule INITIAL = Rule.error(
            "es-initial-masters-changed",
            "members without data that find more than half of the list bootstrap a second, empty cluster; the list"
                    + " is only for the very first start",
            "elastic/elasticsearch cluster/coordination/ClusterBootstrapService.java");
    private static final Rule ROLE = Rule.error(
            "es-role-removed",
            "a member with shards or cluster state on its disk refuses to start without the role for them",
            "elastic/elasticsearch env/NodeEnvironment.java; Elastic documentation: elasticsearch-node repurpose");
    private static final Rule NAME = Rule.error(
            "es-cluster-name-changed",
            "members with different cluster names refuse each other, so the cluster falls apart during the rolling"
                    + " restart",
            "elastic/elasticsearch discovery/HandshakingTransportAddressConnector.java");
    private static final Rule ORDER = Rule.warning(
            "es-masters-last",
            "members with an older version cannot always join a master with a newer one, so masters are upgraded last",
            "Elastic documentation: upgrade Elasticsearch");
    private static final Rule OLDER = Rule.error(
            "es-image-older",
            "a member refuses to start with data of a newer version, even of a newer patch release: 'cannot"
                    + " downgrade a node'",
            "elastic/elasticsearch env/NodeMetadata.java verifyUpgradeToCurrentVersion; pull request 41731");
    private static final Rule SKIPPED = Rule.error(
            "es-version-skipped",
            "a new major version starts only with data of the last minor version before it: 8 after 7.17, 9.0 after"
                    + " 8.18, 9.1 and newer after 8.19",
            "elastic/elasticsearch env/NodeMetadata.java verifyUpgradeToCurrentVersion; elastic/docs-content"
                    + " deploy-manage/upgrade.md: upgrade paths");

    private static final Rule NEWER = Rule.info(
            "es-new-major",
            "data that the new version has written cannot be read by the old one, and indices from two major versions before"
                    + " cannot be opened",
            "Elastic documentation: upgrade Elasticsearch, reading indices from older versions");
    private static final Rule TRANSPORT = Rule.warning(
            "es-transport-security-changed",
            "members refuse each other if only some speak TLS, or if they do not accept each other's certificates: a"
                    + " rolling restart leaves the cluster without a majority",
            "Elastic documentation: set up basic security, full-cluster restart; elastic/elasticsearch"
                    + " SecurityNetty4Transport.java");

    private static final String ROLES = "node.roles";
    private static final String CLUSTER = "cluster.name";

    private final Product product;

    public ElasticsearchChange() {
        this(Product.ELASTICSEARCH);
    }

    ElasticsearchChange(Product product) {
        this.product = product;
    }

    @Override
    public List<Rule> rules() {
        return Rule.in(ElasticsearchChange.class, MemberCount.class);
    }

    @Override
    public boolean owns(Workload set) {
        return server(set.document()) != null;
    }

    @Nullable
    Server server(Document document) {
        for (Server server : Server.in(List.of(document))) {
            if (server.product().equals(product)) {
                return server;
            }
        }
        return null;
    }

    @Override
    public List<Credential> credentials(Workload workload, MapNode container) {
        return ElasticsearchCredentials.of(product, container);
    }

    @Override
    public ScaleContract scaling(StatefulSetPair set, Versions versions) {
        Server after = Objects.requireNonNull(server(set.after().document()));
        Server before = server(set.before().document());
        return MemberCount.of(set, before == null ? after : before, after);
    }

    @Override
    public void check(Versions versions, Verdicts verdicts) {
        for (StatefulSetPair set : versions.sets()) {
            Server before = server(set.before().document());
            Server after = server(set.after().document());
            if (before != null && after != null) {
                Members members = new Members(set, before, after, versions, verdicts);
                members.founders();
                members.roles();
                members.name();
                members.security();
                members.image();
            }
        }
        replaced(versions, verdicts);
        upgraded(versions, verdicts);
    }

    /** Sets of one cluster that get a newer version: an older member may not join a newer master. */
    private void upgraded(Versions versions, Verdicts verdicts) {
        Map<String, List<StatefulSetPair>> clusters = new LinkedHashMap<>();
        for (StatefulSetPair set : versions.sets()) {
            Server before = server(set.before().document());
            Server after = server(set.after().document());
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
                boolean master =
                        Objects.requireNonNull(server(set.after().document())).isMaster();
                (master ? masters : data).add(set.after());
            }
            if (!data.isEmpty() && !masters.isEmpty()) {
                data.addAll(masters);
                verdicts.add(
                        Effect.AT_RISK,
                        product.rule(ORDER, true),
                        sets.get(0).pair().spot("spec", "template"),
                        product.master() + "s and other members restart at the same time",
                        Remedy.steps().inTurn(data));
            }
        }
    }

    /** Masters whose set is gone, while new ones make a cluster of the same name: clients would find it empty. */
    private void replaced(Versions versions, Verdicts verdicts) {
        for (Pair gone : versions.pairs()) {
            Server old = gone.after() == null ? server(gone.document()) : null;
            if (old == null || !old.isMaster()) {
                continue;
            }
            for (Pair fresh : versions.pairs()) {
                Server now = fresh.before() == null ? server(fresh.document()) : null;
                if (now != null && now.isMaster() && Objects.equals(now.value(CLUSTER), old.value(CLUSTER))) {
                    verdicts.add(
                            Effect.AT_RISK,
                            product.rule(INITIAL, true),
                            fresh.spot("spec", "template"),
                            now.set().document() + " would vote instead of "
                                    + old.set().document() + ": an empty cluster with the same name",
                            "give the new cluster another name, and copy the data by a snapshot");
                }
            }
        }
    }

    /** One set of members in both versions. */
    private record Members(StatefulSetPair set, Server before, Server after, Versions versions, Verdicts verdicts) {
        private void add(Rule rule, String variable, String what, String fix) {
            verdicts.add(
                    Effect.AT_RISK,
                    after.stopped(rule),
                    set.variable(after.text("name"), variable, before, after),
                    what,
                    fix);
        }

        /** An empty list is one that is not there: members that have formed a cluster need none. */
        void founders() {
            List<String> old = list(before, versions.before().in(set.before().namespace()));
            List<String> now = list(after, versions.after().in(set.after().namespace()));
            if (now.isEmpty() || new TreeSet<>(old).equals(new TreeSet<>(now))) {
                return;
            }
            add(
                    INITIAL,
                    after.founders(),
                    (old.isEmpty() ? "(none)" : String.join(",", old)) + " -> " + String.join(",", now),
                    set.after().document().isGenerated()
                            ? "once the cluster is green: .bootstrapped(), and delete the ConfigMap of founders; until"
                                    + " then"
                                    + " .initialReplicas(" + Math.max(1, old.size()) + ")"
                            : "remove " + after.founders() + " once the cluster is green, and never set it again");
        }

        private static List<String> list(Server server, List<Document> documents) {
            MapNode variable = server.variable(server.founders());
            if (variable == null) {
                return List.of();
            }
            String literal = Server.literal(variable);
            if (literal != null) {
                return Server.items(literal);
            }
            String map = Nodes.text(variable, "valueFrom", "configMapKeyRef", "name");
            String key = Nodes.text(variable, "valueFrom", "configMapKeyRef", "key");
            for (Document document : documents) {
                if (document.kind().equals("ConfigMap")
                        && document.name().equals(map)
                        && document.namespace().equals(server.set().namespace())) {
                    return Server.items(Nodes.text(document.root(), "data", key));
                }
            }
            return List.of();
        }

        void roles() {
            List<String> lost = new ArrayList<>();
            if (before.isData() && !after.isData()) {
                lost.add("data");
            }
            if (before.isMaster() && !after.isMaster()) {
                lost.add(after.product().masterRoles().get(0));
            }
            if (!lost.isEmpty()) {
                add(
                        ROLE,
                        ROLES,
                        roles(before) + " -> " + roles(after) + ": without " + String.join(" and ", lost),
                        "keep the roles of a set that has volumes; make a new set with the other roles, let"
                                + " shards and "
                                + "votes move there, and scale the old one down");
            }
        }

        private static String roles(Server server) {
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
            Remedy remedy = Remedy.steps().stopFirst(set);
            if (!before.isHttps() && after.isHttps()) {
                remedy.before(
                        "Prepare the clients: from this change on, they need https"
                                + (before.hasPassword() ? "." : " and a password."),
                        List.of());
            }
            verdicts.add(
                    Effect.AT_RISK,
                    after.stopped(TRANSPORT),
                    set.variable(
                            after.text("name"),
                            after.isOpenSearch() ? "DISABLE_SECURITY_PLUGIN" : "xpack.security.transport.ssl.enabled",
                            before,
                            after),
                    what,
                    remedy);
        }

        /** Why old and new members refuse each other; empty where they do not. */
        private String transport() {
            if (before.isEncrypted() != after.isEncrypted()) {
                return after.isEncrypted() ? "members start to speak TLS" : "members no longer speak TLS";
            }
            if (!before.isEncrypted() || !before.isSecuredByBitnami() || after.isSecuredByBitnami()) {
                return "";
            }
            return before.env("ELASTICSEARCH_TLS_VERIFICATION_MODE").matches("|full")
                    ? "old members accept a certificate only for the address that they call, and new members are called"
                            + " by IP addresses, which certificates do not name"
                    : "old and new members may have certificates of different authorities, which the manifests do not show";
        }

        void image() {
            Version was = before.version();
            Version is = after.version();
            if (was == null || is == null) {
                return;
            }
            String stop = stopBetween(after.product(), was, is);
            if (is.isAtLeast(was) && stop.isEmpty()) {
                if (is.major() > was.major()) {
                    newer(was, is);
                }
                return;
            }
            verdicts.add(
                    Effect.AT_RISK,
                    after.stopped(stop.isEmpty() ? OLDER : SKIPPED),
                    set.image(after.text("name"), before, after),
                    after.product().name() + " " + was + " -> " + is,
                    stop.isEmpty() ? "restore a snapshot that was taken before the upgrade, into a new cluster" : stop);
        }

        private void newer(Version was, Version is) {
            verdicts.add(
                    Effect.IN_PLACE,
                    after.stopped(NEWER),
                    set.image(after.text("name"), before, after),
                    after.product().name() + " " + was + " -> " + is,
                    Remedy.steps()
                            .before(
                                    "Take a snapshot: it is the only way back to " + was.major()
                                            + ". Reindex or delete indices that " + older(was) + " made"
                                            + (after.isOpenSearch()
                                                    ? "."
                                                    : "; GET _migration/deprecations lists them."),
                                    List.of()));
        }

        /** The version before the last one. Before OpenSearch 1 came Elasticsearch. */
        private String older(Version was) {
            return after.isOpenSearch() && was.major() == 1
                    ? Product.ELASTICSEARCH.name()
                    : after.product().name() + " " + (was.major() - 1);
        }

        /** What has to be done before a new major version; empty where the step is right. */
        private static String stopBetween(Product product, Version was, Version is) {
            // The series 9.0 and 8.19 came out of the same code at the same time.
            return product.equals(Product.ELASTICSEARCH)
                            && is.major() == 9
                            && is.minor() == 0
                            && was.major() == 8
                            && was.minor() == 19
                    ? "9.0 is reached from 8.18 only: go to 9.1 or newer"
                    : product.releases().refusal(was, is);
        }
    }
}
