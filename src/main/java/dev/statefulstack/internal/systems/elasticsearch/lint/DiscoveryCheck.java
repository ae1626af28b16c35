package dev.statefulstack.internal.systems.elasticsearch.lint;

import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchRules;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchServer;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks that nodes discover each other and bootstrap a single cluster. */
final class DiscoveryCheck implements ManifestCheck {
    private static final Rule SEEDS = Rule.error(
            "es-seed-hosts-not-headless",
            "nodes become ready only after a master is elected, but a normal Service publishes only ready pods:"
                    + " 'master not discovered'",
            "elastic/elasticsearch discovery/SeedHostsResolver.java; elastic/helm-charts issues 179, 341;"
                    + " helm/charts issue 4151");
    private static final Rule SEEDS_DATA = Rule.error(
            "es-seed-hosts-data-only",
            "discovery needs master-eligible seed hosts",
            "elastic/elasticsearch discovery/HandshakingTransportAddressConnector.java");
    private static final Rule JOINER = Rule.error(
            "es-initial-masters-on-joiner",
            "only master-eligible nodes bootstrap a cluster; other nodes must not have this setting",
            "elastic/elasticsearch cluster/coordination/ClusterBootstrapService.java; Elastic documentation:"
                    + " cluster.initial_master_nodes");
    private static final Rule SINGLE_NODE = Rule.error(
            "es-initial-masters-and-single-node",
            "the server refuses to start with both",
            "elastic/elasticsearch cluster/coordination/ClusterBootstrapService.java");
    private static final Rule NODE_NAME = Rule.error(
            "es-node-name-shared",
            "all nodes would have the same name, and it would not match the list of initial master nodes",
            "elastic/elasticsearch cluster/coordination/ClusterBootstrapService.java; statefulstack");
    private static final Rule ORDERED = Rule.error(
                    "es-ordered-ready",
                    "the first node becomes ready only after a master is elected, but the nodes that it needs"
                            + " for the election start only after it is ready",
                    "elastic/elasticsearch cluster/coordination/ClusterBootstrapService.java; elastic/helm-charts"
                            + " elasticsearch: Parallel")
            .replacing("ordered-ready-mutual-readiness");
    private static final Rule CLUSTER_NAME = Rule.error(
            "es-cluster-name-differs",
            "nodes with different cluster names never join each other",
            "elastic/elasticsearch discovery/HandshakingTransportAddressConnector.java");
    private static final Rule COMPONENT = Rule.error(
            "es-component-missing-in-selector",
            "the headless Service of one StatefulSet would also publish the pods of another, so not all seed hosts"
                    + " would be master-eligible",
            "statefulstack");
    private static final Rule CLIENT = Rule.warning(
            "es-client-selects-masters",
            "searches and bulk requests would run on the dedicated masters and slow down cluster state updates",
            "statefulstack");

    @Override
    public void check(Inventory all) {
        List<Document> documents = all.documents();
        Cluster cluster = new Cluster(documents, ElasticsearchServer.in(documents));
        for (ElasticsearchServer server : cluster.servers) {
            cluster.seeds(server);
            cluster.initialMasters(server);
            names(server);
            order(server);
            cluster.clusterName(server);
            cluster.selectors(server);
        }
    }

    private static void names(ElasticsearchServer server) {
        String name = server.value("node.name");
        if (name != null && !name.contains("$(") && server.set().replicas() > 1) {
            server.report(
                    server.variantOf(NODE_NAME),
                    "env node.name",
                    server.set().replicas() + " nodes would all be named " + name,
                    "set it from the field metadata.name");
        }
    }

    private static void order(ElasticsearchServer server) {
        Document set = server.set().document();
        String policy = Nodes.text(set.root(), "spec", "podManagementPolicy");
        if (server.set().isStatefulSet()
                && server.isMasterEligible()
                && server.set().replicas() > 1
                && !server.set().isReadyAtOnce()
                && !policy.equals("Parallel")
                // OpenSearch opens its HTTP port after 30 seconds, even without a cluster manager.
                && (server.waitsForOthers() || !server.isOpenSearch())) {
            server.reportSet(
                    server.fatalVariantOf(ORDERED),
                    "spec.podManagementPolicy",
                    "podManagementPolicy is '" + policy + "', but "
                            + server.set().replicas() + " " + server.product().master() + "s need each other",
                    "use Parallel");
        }
    }

    /** The checks that need several documents. */
    private record Cluster(List<Document> documents, List<ElasticsearchServer> servers) {
        void seeds(ElasticsearchServer server) {
            if (server.isSingleNode()) {
                return;
            }
            if (server.isOpenSearch() && server.set().replicas() == 1 && server.isMasterEligible()) {
                // A single node discovers itself.
                return;
            }
            if (server.hasNoSeeds() && (server.set().replicas() > 1 || server.enforcesBootstrapChecks())) {
                server.report(
                        server.fatalVariantOf(SEEDS),
                        "env discovery.seed_hosts",
                        "discovery.seed_hosts is not set",
                        headless(server));
                return;
            }
            String seeds = server.value("discovery.seed_hosts");
            if (seeds == null) {
                return;
            }
            for (String seed : ElasticsearchServer.items(seeds)) {
                seed(server, seed);
            }
        }

        private void seed(ElasticsearchServer server, String seed) {
            Document service = service(server, seed);
            if (service == null) {
                unknown(server, seed);
            } else if (!Nodes.text(service.root(), "spec", "clusterIP").equals("None")) {
                reportSeed(
                        server,
                        hiding(server),
                        seed + " resolves to a cluster IP, which leads to one random ready node",
                        headless(server));
            } else if (!Nodes.text(service.root(), "spec", "publishNotReadyAddresses")
                    .equals("true")) {
                reportSeed(
                        server,
                        hiding(server),
                        seed + " hides nodes that are not ready",
                        "set publishNotReadyAddresses: true on the Service " + service.name());
            } else if (!selectsMaster(service)) {
                reportSeed(
                        server,
                        server.variantOf(SEEDS_DATA),
                        seed + " has no " + server.product().master() + "s",
                        headless(server));
            }
        }

        private static String headless(ElasticsearchServer server) {
            return "use the headless Service of the " + server.product().master() + "s";
        }

        /** Nodes that become ready on their own are published after that, and then discover each other. */
        private static Rule hiding(ElasticsearchServer server) {
            return server.waitsForOthers() ? server.fatalVariantOf(SEEDS) : server.variantOf(SEEDS);
        }

        /** In third-party manifests, the masters may be defined elsewhere, such as in a separate release. */
        private void unknown(ElasticsearchServer server, String seed) {
            List<String> known = new ArrayList<>();
            for (Document service : services(server)) {
                known.add(service.name());
            }
            String meant = Nearest.to(seed.split("[.:]", 2)[0], known);
            if (!server.set().document().isFromFile() || !meant.isEmpty()) {
                reportSeed(
                        server,
                        server.variantOf(SEEDS),
                        seed + " is not a Service in these manifests",
                        meant.isEmpty() ? headless(server) : "did you mean " + meant + "?");
            }
        }

        private void reportSeed(ElasticsearchServer server, Rule rule, String what, String fix) {
            server.report(rule, "env discovery.seed_hosts", what, fix);
        }

        /** The Service of a seed: {@code service.namespace...}, or {@code pod.service.namespace...}. */
        private @Nullable Document service(ElasticsearchServer server, String seed) {
            String[] labels = seed.split("[.:]", 3);
            Document elsewhere = labels.length < 2 ? null : document("Service", labels[1], labels[0]);
            if (elsewhere != null) {
                return elsewhere;
            }
            // If the seed names the wrong namespace, check the local Service; peer-wrong-namespace reports the
            // namespace.
            Document first = document("Service", server.set().namespace(), labels[0]);
            return first != null || labels.length < 2
                    ? first
                    : document("Service", server.set().namespace(), labels[1]);
        }

        private boolean selectsMaster(Document service) {
            for (ElasticsearchServer server : servers) {
                if (server.isMasterEligible() && selects(service, server)) {
                    return true;
                }
            }
            return false;
        }

        void initialMasters(ElasticsearchServer server) {
            String setting = server.initialMastersSetting();
            MapNode variable = server.variable(setting);
            if (variable == null) {
                return;
            }
            if (server.isSingleNode()) {
                server.report(
                        server.fatalVariantOf(SINGLE_NODE),
                        "env " + setting,
                        "discovery.type is single-node",
                        "remove one of the two settings");
            }
            if (!server.isMasterEligible()) {
                server.report(
                        server.variantOf(JOINER),
                        "env " + setting,
                        "nodes without the role "
                                + server.product().masterRoles().getFirst() + " have this setting; their roles are "
                                + server.value("node.roles"),
                        "set it only on the " + server.product().master() + "s");
            }
            String literal = ElasticsearchServer.literal(variable);
            Document owner = server.set().document();
            String path = Workload.containerName(server.container()) + " env " + setting;
            if (literal == null) {
                String map = Nodes.text(variable, "valueFrom", "configMapKeyRef", "name");
                String key = Nodes.text(variable, "valueFrom", "configMapKeyRef", "key");
                owner = document("ConfigMap", server.set().namespace(), map);
                path = "data " + key;
                literal = owner == null ? null : Nodes.text(owner.root(), "data", key);
            }
            if (owner != null && literal != null) {
                initialMasters(server, owner, path, ElasticsearchServer.items(literal));
            }
        }

        private void initialMasters(ElasticsearchServer server, Document owner, String path, List<String> names) {
            List<String> unknown = new ArrayList<>(names);
            unknown.removeIf(this::isMaster);
            boolean few = server.isMasterEligible() && unknown.size() * 2 >= names.size();
            for (String name : names) {
                if (unknown.contains(name)) {
                    owner.report(
                            few
                                    ? server.fatalVariantOf(ElasticsearchRules.INITIAL_UNKNOWN)
                                    : server.variantOf(ElasticsearchRules.INITIAL_UNKNOWN),
                            path,
                            "'" + name + "' is not a " + server.product().master() + " in these manifests",
                            "use pod names such as " + nameOfMaster() + ", without a domain");
                }
            }
        }

        private boolean isMaster(String pod) {
            for (ElasticsearchServer server : servers) {
                if (server.isMasterEligible() && server.ordinal(pod) != null) {
                    return true;
                }
            }
            return false;
        }

        private String nameOfMaster() {
            for (ElasticsearchServer server : servers) {
                if (server.isMasterEligible()) {
                    return server.set().firstPod();
                }
            }
            return "es-0";
        }

        /** Nodes with the same seed hosts are meant to form one cluster. */
        void clusterName(ElasticsearchServer server) {
            String name = server.value("cluster.name");
            for (ElasticsearchServer other : servers) {
                String otherName = other.value("cluster.name");
                if (name != null
                        && otherName != null
                        && !name.equals(otherName)
                        && server.has("discovery.seed_hosts")
                        && String.valueOf(server.value("discovery.seed_hosts"))
                                .equals(other.value("discovery.seed_hosts"))) {
                    server.report(
                            server.variantOf(CLUSTER_NAME),
                            "env cluster.name",
                            "cluster.name is " + name + ", but that of "
                                    + other.set().name() + " is " + otherName,
                            "use the same name in all StatefulSets");
                }
            }
        }

        void selectors(ElasticsearchServer server) {
            for (Document service : services(server)) {
                boolean ownService = service.name().equals(server.set().serviceName());
                if (Nodes.text(service.root(), "spec", "clusterIP").equals("None")) {
                    for (ElasticsearchServer other : servers) {
                        if (ownService && !other.equals(server) && selects(service, other)) {
                            service.report(
                                    server.variantOf(COMPONENT),
                                    "spec.selector",
                                    "the Service also selects the pods of "
                                            + other.set().name(),
                                    "add a label to the selector that only the pods of "
                                            + server.set().name() + " have");
                        }
                    }
                } else if (server.isDedicatedMaster() && selects(service, server)) {
                    service.report(
                            server.variantOf(CLIENT),
                            "spec.selector",
                            "the client Service selects the dedicated "
                                    + server.product().master() + "s of "
                                    + server.set().name(),
                            "select the data nodes");
                }
            }
        }

        private List<Document> services(ElasticsearchServer server) {
            List<Document> services = new ArrayList<>();
            for (Document document : documents) {
                if (document.kind().equals("Service")
                        && document.namespace().equals(server.set().namespace())) {
                    services.add(document);
                }
            }
            return services;
        }

        private static boolean selects(Document service, ElasticsearchServer server) {
            Map<String, String> selector = Nodes.strings(service.root(), "spec", "selector");
            return service.namespace().equals(server.set().namespace())
                    && Workload.selects(selector, server.set().podLabels());
        }

        private @Nullable Document document(String kind, String namespace, String name) {
            for (Document document : documents) {
                if (document.kind().equals(kind)
                        && document.namespace().equals(namespace)
                        && document.name().equals(name)) {
                    return document;
                }
            }
            return null;
        }
    }
}
