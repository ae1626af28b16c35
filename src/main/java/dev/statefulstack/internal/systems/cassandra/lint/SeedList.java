package dev.statefulstack.internal.systems.cassandra.lint;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.systems.cassandra.CassandraConfig;
import dev.statefulstack.internal.systems.cassandra.CassandraModeler;
import dev.statefulstack.internal.systems.cassandra.CassandraNode;
import dev.statefulstack.internal.systems.cassandra.Seed;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Names;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Checks one StatefulSet's seed list against all StatefulSets and Services. */
final class SeedList {
    /** Cassandra warns about more seeds than this. */
    private static final int MANY = 20;

    private final CassandraNode node;
    private final List<CassandraNode> nodes;
    private final List<Document> documents;

    /** The seed pods in these manifests, each with its host name. */
    private final Map<String, String> own = new TreeMap<>();

    /** Whether any seed is outside these manifests. */
    private boolean external;

    SeedList(CassandraNode node, List<CassandraNode> nodes, List<Document> documents) {
        this.node = node;
        this.nodes = nodes;
        this.documents = documents;
    }

    void check() {
        if (node.mayBeSetElsewhere(CassandraConfig.SEEDS)) {
            return;
        }
        String text = node.env(CassandraConfig.SEEDS);
        List<Seed> seeds = Seed.list(text);
        if (seeds.isEmpty() || !EnvReferences.in(text).isEmpty()) {
            missing(text);
            return;
        }
        for (Seed seed : seeds) {
            classify(seed);
        }
        if (own.isEmpty() && external) {
            add(
                    seeds.getFirst().isAddress() ? SeedCheck.SERVICE : SeedCheck.UNRESOLVABLE,
                    "none of " + text + " is a pod of " + sets(),
                    "list at least one pod of each datacenter, by its DNS name");
        }
        if (seeds.size() > MANY) {
            add(SeedCheck.MANY, seeds.size() + " seeds", "two or three for each datacenter are enough");
        }
        all();
        for (Document document : documents) {
            switch (document.kind()) {
                case "Service" -> published(document);
                case "NetworkPolicy" -> open(document);
                default -> {}
            }
        }
    }

    private void add(Rule rule, String what, String fix) {
        node.reportEnv(rule, CassandraConfig.SEEDS, what, fix);
    }

    private void missing(String text) {
        if (node.set().replicas() > 1 || nodes.size() > 1) {
            add(
                    SeedCheck.MISSING,
                    text.isEmpty()
                            ? CassandraConfig.SEEDS + " is not set, so it is the pod's own address"
                            : CassandraConfig.SEEDS + " is " + text + ", which differs from pod to pod",
                    "list the same one or two seed pods on all nodes: " + firstPod());
        }
    }

    private String firstPod() {
        Workload set = node.set();
        return set.firstPod() + "." + set.serviceName() + "."
                + (set.namespace().isEmpty() ? "<namespace>" : set.namespace()) + ".svc.<cluster domain>";
    }

    private void classify(Seed seed) {
        String pod = seed.labels()[0];
        boolean service = seed.isService() || isService(pod);
        if (service || seed.isBare()) {
            add(
                    SeedCheck.SERVICE,
                    "'" + seed + "' is " + (service ? "a Service" : "not a full DNS name"),
                    "list pods: <pod>.<headless Service>.<namespace>.svc.<domain>");
        } else if (isPod(pod)) {
            // A stack of the same name in another Kubernetes cluster has the same pods in another domain.
            external |= !own.merge(pod, seed.host(), (first, other) -> first).equals(seed.host());
        } else if (seed.labels().length > 1 && isService(seed.labels()[1])) {
            add(SeedCheck.UNRESOLVABLE, "there is no pod '" + pod + "'", "list pods of " + sets());
        } else {
            external = true;
        }
    }

    private void all() {
        int pods = 0;
        for (CassandraNode other : nodes) {
            pods += other.set().replicas();
        }
        if (pods > 1 && own.size() == pods && !external) {
            add(SeedCheck.ALL, "all " + pods + " pods are seeds", "remove seeds from the list, or add pods");
        }
    }

    /** The Service must publish pods that are not ready, because seed names are resolved before the seeds are ready. */
    private void published(Document service) {
        if (!own.isEmpty()
                && service.name().equals(node.set().serviceName())
                && !Nodes.text(service.root(), "spec", "publishNotReadyAddresses")
                        .equals("true")) {
            service.report(
                    // The kubelet writes a pod's own name into its hosts file, so the first seed may start anyway.
                    service.isFromFile() ? SeedCheck.UNRESOLVABLE.as(Severity.WARNING) : SeedCheck.UNRESOLVABLE,
                    "spec.publishNotReadyAddresses",
                    service.name() + " publishes only pods that are ready, and no seed is ready before it has started",
                    "set publishNotReadyAddresses: true");
        }
    }

    private void open(Document policy) {
        if (external
                && node.isSelectedBy(Nodes.strings(policy.root(), "spec", "podSelector", "matchLabels"))
                && !admitsExternalNodes(policy)) {
            policy.report(
                    SeedCheck.BLOCKED,
                    "spec.ingress",
                    "port " + CassandraModeler.INTRA.number() + " is open to pods of this cluster only",
                    "add an ipBlock or a namespaceSelector that admits the other nodes");
        }
    }

    private static boolean admitsExternalNodes(Document policy) {
        for (MapNode rule : Nodes.maps(policy.root(), "spec", "ingress")) {
            List<MapNode> from = Nodes.maps(rule, "from");
            boolean others = from.isEmpty();
            for (MapNode peer : from) {
                others |= peer.get("ipBlock") != null || peer.get("namespaceSelector") != null;
            }
            if (others && isForPeers(rule)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isForPeers(MapNode rule) {
        List<MapNode> ports = Nodes.maps(rule, "ports");
        boolean found = ports.isEmpty();
        for (MapNode port : ports) {
            String number = Nodes.text(port, "port");
            found |= number.equals(CassandraModeler.INTRA.name())
                    || number.equals(Integer.toString(CassandraModeler.INTRA.number()));
        }
        return found;
    }

    /** Whether the pod name belongs to one of the StatefulSets. The general checks report an ordinal out of range. */
    private boolean isPod(String name) {
        int dash = name.lastIndexOf('-');
        if (dash > 0 && Names.isDecimal(name.substring(dash + 1), 9)) {
            for (CassandraNode other : nodes) {
                if (other.set().name().equals(name.substring(0, dash)) && node.isInSameNamespace(other)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isService(String name) {
        for (Document document : documents) {
            if (document.kind().equals("Service") && document.name().equals(name)) {
                return true;
            }
        }
        return false;
    }

    private String sets() {
        StringJoiner names = new StringJoiner(", ");
        for (CassandraNode other : nodes) {
            names.add(other.set().name());
        }
        return names.toString();
    }
}
