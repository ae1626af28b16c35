package dev.statefulstack.internal.systems.elasticsearch.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchDistribution;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchServer;
import dev.statefulstack.internal.systems.elasticsearch.SearchProduct;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.List;

/** Checks the pod's sysctls, volumes and probes. */
public final class PodCheck implements ManifestCheck {
    /** The sysctl that limits a process's memory maps. {@link #REQUIRED_MAP_COUNT} is the minimum that the server starts with. */
    public static final String MAX_MAP_COUNT = "vm.max_map_count";

    public static final int REQUIRED_MAP_COUNT = 262144;

    private static final Rule MAP_COUNT = Rule.info(
                    "es-max-map-count",
                    "the server does not start on a Kubernetes node where vm.max_map_count is below 262144; only"
                            + " privileged pods can change this sysctl",
                    "elastic/elasticsearch bootstrap/BootstrapChecks.java; elastic/helm-charts issue 689;"
                            + " elastic/cloud-on-k8s issue 2853")
            .fixInJava(
                    "set vm.max_map_count=1048576 on the Kubernetes nodes and call .allow(\"es-max-map-count\", \"nodes are"
                            + " prepared\"), or call .withoutMemoryMap()");
    private static final Rule INIT_ROOT = Rule.error(
            "es-sysctl-init-not-root",
            "only a privileged container that runs as root can change the Kubernetes node's sysctls; since 8.0, the image"
                    + " runs as non-root",
            "elastic/cloud-on-k8s issue 5410");
    private static final Rule FS_GROUP = Rule.error(
                    "es-no-fsgroup",
                    "a new volume belongs to root, and the server runs as user 1000",
                    "elastic/dockerfiles elasticsearch/Dockerfile; elastic/helm-charts issues 137, 388, 889")
            .replacing("fsgroup-missing");
    private static final Rule NO_VOLUME = Rule.warning(
            "es-masters-without-volume",
            "a master-eligible node that starts with an empty disk is a new node: if half of them restart before the new ones"
                    + " have joined, as in a fast rolling update, the cluster state and all indices are lost",
            "opensearch-project/helm-charts issue 198");
    private static final Rule GREEN = Rule.error(
            "es-readiness-needs-green",
            "a cluster that has lost a node is yellow, so all other nodes would become unready too; and the first"
                    + " node alone can never be green",
            "elastic/helm-charts issues 215, 374, 631, 909, 1493");
    private static final Rule HTTP_PROBE = Rule.error(
            "es-http-probe-with-security",
            "an unauthenticated request gets status 401, which fails the probe",
            "statefulstack");
    private static final Rule LIVENESS = Rule.warning(
                    "es-liveness",
                    "a long garbage collection or recovery would restart a healthy data node",
                    "elastic/cloud-on-k8s and elastic/helm-charts: no liveness probe")
            .replacing("startup-probe-missing", "liveness-timeout-short");
    private static final Rule CONFIG_MOUNT = Rule.error(
                    "es-config-mount-shadows",
                    "the directory holds the JVM options, the log4j configuration, and the keystore, which the server"
                            + " writes at startup",
                    "elastic/dockerfiles elasticsearch/bin/docker-entrypoint.sh; elastic/helm-charts issues 90, 1748;"
                            + " elastic/elasticsearch issue 119341")
            .fixInJava("keep the stack's own volume there, and mount further files or directories below it");
    private static final Rule SERVICE_LINKS = Rule.info(
            "service-link-collision",
            "Kubernetes adds seven environment variables for every Service in the namespace, and with many Services, startup"
                    + " takes minutes",
            "elastic/helm-charts pull request 542");

    /** Volume types that are deleted with their pod, or are read-only. */
    private static final List<String> EPHEMERAL_VOLUMES =
            List.of("emptyDir", "ephemeral", "configMap", "secret", "projected", "downwardAPI");

    private static final List<String> PROBES = List.of("startupProbe", "readinessProbe", "livenessProbe");

    @Override
    public void check(Inventory all) {
        List<Document> documents = all.documents();
        for (ElasticsearchServer server : ElasticsearchServer.in(documents)) {
            memoryMap(server);
            ownership(server);
            disk(server);
            for (String probe : PROBES) {
                probe(server, probe);
            }
            mounts(server);
        }
    }

    /** Whether memory mapping is enabled, and no init container sets the sysctl. */
    public static boolean needsPreparedNodes(ElasticsearchServer server) {
        for (MapNode init : server.set().initContainers()) {
            if (Nodes.contains(init, MAX_MAP_COUNT)) {
                return false;
            }
        }
        return server.enforcesBootstrapChecks() && !server.is("node.store.allow_mmap", "false");
    }

    private static void memoryMap(ElasticsearchServer server) {
        for (MapNode init : server.set().initContainers()) {
            if (Nodes.contains(init, MAX_MAP_COUNT)) {
                if (!Nodes.text(init, "securityContext", "privileged").equals("true")
                        || !isRoot(server, init)
                        || isNonRoot(server, init)) {
                    server.reportSet(
                            server.variantOf(INIT_ROOT),
                            Workload.containerName(init) + " securityContext",
                            "the init container sets vm.max_map_count without being privileged and root",
                            "set privileged: true, runAsUser: 0 and runAsNonRoot: false, which the restricted and baseline"
                                    + " Pod Security Standards forbid; or set the sysctl on the Kubernetes nodes");
                }
            }
        }
        if (needsPreparedNodes(server)) {
            server.report(
                    server.variantOf(MAP_COUNT),
                    "env node.store.allow_mmap",
                    "memory mapping is enabled, so the Kubernetes nodes need a higher vm.max_map_count",
                    "set vm.max_map_count=1048576 on the Kubernetes nodes, or node.store.allow_mmap to false");
        }
    }

    /** Tool images run as root by default; the servers' images do not. */
    private static boolean isRoot(ElasticsearchServer server, MapNode init) {
        String own = Nodes.text(init, "securityContext", "runAsUser");
        String user = own.isEmpty() ? server.podText("securityContext", "runAsUser") : own;
        return user.equals("0") || (user.isEmpty() && SearchProduct.of(init) == null);
    }

    /** The container's securityContext overrides the pod's. */
    private static boolean isNonRoot(ElasticsearchServer server, MapNode init) {
        String own = Nodes.text(init, "securityContext", "runAsNonRoot");
        return (own.isEmpty() ? server.podText("securityContext", "runAsNonRoot") : own).equals("true");
    }

    private static void ownership(ElasticsearchServer server) {
        if (server.lacksFsGroup()) {
            server.reportSet(
                    server.variantOf(FS_GROUP),
                    "spec.template.spec.securityContext",
                    "the pod has no fsGroup",
                    "set fsGroup: " + ElasticsearchDistribution.USER);
        }
        if (!server.podText("enableServiceLinks").equals("false")) {
            server.reportSet(
                    SERVICE_LINKS,
                    "spec.template.spec.enableServiceLinks",
                    "enableServiceLinks is not set to false",
                    "set enableServiceLinks: false");
        }
    }

    /** A persistent volume at the wrong path is a different mistake, so any persistent mount passes here. */
    private static void disk(ElasticsearchServer server) {
        if (!server.isMasterEligible()
                || server.isSingleNode()
                || server.replicas() < 2
                // The configuration file may remove the master role.
                || (!server.has("node.roles") && server.mayHaveInFile("roles", "master"))
                || !server.set().claimTemplates().isEmpty()) {
            return;
        }
        for (MapNode volume : server.set().volumes()) {
            boolean passes = false;
            for (String kind : EPHEMERAL_VOLUMES) {
                passes |= volume.get(kind) != null;
            }
            if (!passes
                    && Nodes.named(Nodes.maps(server.container(), "volumeMounts"), Nodes.text(volume, "name"))
                            != null) {
                return;
            }
        }
        server.reportSet(
                server.variantOf(NO_VOLUME),
                "spec",
                server.replicas() + " " + server.product().master() + "s keep the cluster state on ephemeral storage",
                "add a volumeClaimTemplate, and mount it at " + server.product().data());
    }

    private static void probe(ElasticsearchServer server, String name) {
        Node probe = Nodes.find(server.container(), name);
        if (probe == null) {
            return;
        }
        if (name.equals("livenessProbe")) {
            server.report(server.variantOf(LIVENESS), name, "the container has a livenessProbe", "remove it");
        }
        if (server.checksClusterHealth(probe)) {
            server.report(
                    server.variantOf(GREEN),
                    name,
                    "the probe checks the health of the whole cluster",
                    server.product().probe());
        }
        String port = Nodes.text(probe, "httpGet", "port");
        boolean http = port.equals("http") || port.equals("https") || port.equals("9200");
        if (http && server.rejectsUnauthenticated(probe)) {
            server.report(
                    server.variantOf(HTTP_PROBE),
                    name,
                    "the probe requests the port " + port + " without credentials",
                    server.product().probe());
        }
    }

    private static void mounts(ElasticsearchServer server) {
        boolean config = false;
        for (MapNode mount : Nodes.maps(server.container(), "volumeMounts")) {
            String path = Nodes.text(mount, "mountPath");
            if (path.equals(server.product().config())) {
                config = true;
                if (!isFilled(server, Nodes.text(mount, "name"))) {
                    shadows(server, "the volume '" + Nodes.text(mount, "name") + "' hides all of " + path);
                }
            } else if (path.equals(ElasticsearchDistribution.CONFIG + "/elasticsearch.keystore")) {
                // The official OpenSearch chart mounts a prebuilt keystore.
                shadows(server, "a single mounted file cannot be replaced: " + path);
            }
        }
        if (!config
                && Nodes.text(server.container(), "securityContext", "readOnlyRootFilesystem")
                        .equals("true")) {
            shadows(
                    server,
                    "the root file system is read-only, and no volume is mounted at "
                            + server.product().config());
        }
    }

    private static void shadows(ElasticsearchServer server, String what) {
        server.report(
                server.variantOf(CONFIG_MOUNT),
                "volumeMounts",
                what,
                "mount an emptyDir there, into which an init container copies the image's files; mount further files or"
                        + " directories below it");
    }

    /** Whether an init container puts the image's files into the volume. */
    private static boolean isFilled(ElasticsearchServer server, String volume) {
        for (MapNode init : server.set().initContainers()) {
            if (Nodes.named(Nodes.maps(init, "volumeMounts"), volume) != null) {
                return true;
            }
        }
        return false;
    }
}
