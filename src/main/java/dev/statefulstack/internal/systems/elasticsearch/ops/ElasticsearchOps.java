package dev.statefulstack.internal.systems.elasticsearch.ops;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.health.Administration;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchServer;
import dev.statefulstack.internal.systems.elasticsearch.SearchProduct;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;
import java.util.Map;

/** How to check, diagnose and administer Elasticsearch. */
public record ElasticsearchOps(SystemSpec spec) implements SystemOps {
    @Override
    public List<FatalMessage> fatalMessages() {
        return List.of(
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
                                + " which also disables authentication"));
    }

    @Override
    public List<HealthCheck> healthChecks(Workload set, String pod) {
        return new ElasticsearchDiagnosis(SearchProduct.ELASTICSEARCH).questions(set);
    }

    @Override
    public Administration administration() {
        return new ElasticsearchAdministration();
    }

    @Override
    public List<LogMessage> logMessages() {
        return List.of(ElasticsearchDiagnosis.logMessages());
    }

    @Override
    public Recovery recovery() {
        return loss -> new ElasticsearchDiagnosis(SearchProduct.ELASTICSEARCH).recovery(loss);
    }

    /** One Service, named after the stack, leads to the data nodes. The component of a stack's only StatefulSet is its name. */
    @Override
    public List<String> clientServices(Workload set, String group) {
        Map<String, String> labels = set.selector();
        boolean isWhole = labels.getOrDefault(Labels.COMPONENT, "").equals(labels.get(Labels.INSTANCE));
        return ElasticsearchServer.in(List.of(set.document())).stream().allMatch(ElasticsearchServer::isDedicatedMaster)
                ? List.of()
                : List.of(isWhole ? group : group.replaceFirst("-(master|data)$", ""));
    }
}
