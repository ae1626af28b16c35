package dev.statefulstack.elasticsearch;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.analysis.rules.ForProduct;
import dev.statefulstack.internal.model.health.FatalMessage;
import dev.statefulstack.internal.model.manifest.ManifestCheck;
import dev.statefulstack.internal.model.manifest.ServerFacts;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.model.stack.Labels;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.tree.MapNode;
import java.util.List;
import java.util.Map;

/** The system spec of Elasticsearch 8 and newer with the official image. */
@Internal
public final class Elasticsearch {
    /** The checks of generated and third-party manifests; loaded on first use. */
    private static final class Rules {
        static final List<ManifestCheck> ALL =
                List.of(new DiscoveryCheck(), new SettingsCheck(), new PodCheck(), new HeapCheck());

        private Rules() {}
    }

    public static final SystemSpec SPEC = SystemSpec.of("elasticsearch")
            .titles("Elasticsearch")
            .releases(ElasticsearchImage.RELEASES)
            .ports(9200)
            .readiness(new ServerFacts.Readiness(List.of("_cluster/health"), ""))
            .variables(ServerFacts.Variables.of("", true))
            .data(Product.ELASTICSEARCH.data(), "path.data")
            .fatalMessages(
                    // elastic/elasticsearch BootstrapChecks.MaxMapCountCheck.
                    new FatalMessage(
                            "max virtual memory areas vm.max_map_count",
                            "the Kubernetes node allows too few memory maps. Have an administrator set"
                                    + " vm.max_map_count=1048576 on the Kubernetes nodes, or set it in a privileged init"
                                    + " container with sysctl -w. If neither is possible, set node.store.allow_mmap to"
                                    + " false, which is slower"),
                    // elastic/elasticsearch NodeEnvironment; 8.3.1 on Kubernetes.
                    new FatalMessage(
                            "failed to obtain node locks",
                            "the server's user 1000 cannot write to the volume, or another pod uses it. Set"
                                    + " fsGroup: 1000 in the pod's securityContext (hostPath and NFS need chown in"
                                    + " an init container), and give each pod its own PVC with volumeClaimTemplates"),
                    // elastic/elasticsearch NodeMetadata.verifyUpgradeToCurrentVersion.
                    new FatalMessage(
                            "grade a node from version",
                            "this image cannot read data of the first version in the message. Roll back to the"
                                    + " old image. To upgrade, first move all pods to the intermediate version that the message"
                                    + " names. Downgrades are not supported: restore an older snapshot into an empty cluster"),
                    // elastic/elasticsearch TransportTLSBootstrapCheck.
                    new FatalMessage(
                            "Transport SSL must be enabled if security is enabled",
                            "with security enabled, nodes must use TLS between each other. Set"
                                    + " xpack.security.transport.ssl.enabled=true and mount certificates for it."
                                    + " Only if no untrusted client can reach the cluster: set xpack.security.enabled=false,"
                                    + " which also disables authentication"))
            .projectDefaults(".insecure()", ".storage(\"200Gi\")")
            .check(new ForProduct(Elasticsearch::isMember, Elasticsearch::rules))
            .healthChecks((set, pod) -> new ElasticsearchDiagnosis(Product.ELASTICSEARCH).questions(set))
            .administration(new ElasticsearchAdministration())
            .logMessages(ElasticsearchDiagnosis.logMessages())
            .recovery(loss -> new ElasticsearchDiagnosis(Product.ELASTICSEARCH).recovery(loss))
            .clientServices(Elasticsearch::clientServices)
            .changes(new ElasticsearchChange());

    private Elasticsearch() {}

    /** One Service, named after the stack, leads to the data nodes. The component of a stack's only StatefulSet is its name. */
    private static List<String> clientServices(Workload set, String group) {
        Map<String, String> labels = set.selector();
        boolean isWhole = labels.getOrDefault(Labels.COMPONENT, "").equals(labels.get(Labels.INSTANCE));
        return Server.in(List.of(set.document())).stream().allMatch(Server::isDedicatedMaster)
                ? List.of()
                : List.of(isWhole ? group : group.replaceFirst("-(master|data)$", ""));
    }

    static List<ManifestCheck> rules() {
        return Rules.ALL;
    }

    private static boolean isMember(MapNode container) {
        ImageReference reference = Workload.image(container);
        ElasticsearchImage image = reference == null ? null : ElasticsearchImage.recognise(reference);
        Version version = image == null ? null : image.version();
        return version != null && version.isAtLeast(ElasticsearchImage.FIRST);
    }
}
