package dev.statefulstack.internal.systems.elasticsearch.ops;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.systems.elasticsearch.SearchProduct;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;

/** How to check and diagnose OpenSearch. Most of its fatal log messages are listed with Elasticsearch. */
public record OpenSearchOps(SystemSpec spec) implements SystemOps {
    @Override
    public List<FatalMessage> fatalMessages() {
        return List.of(
                // opensearch-project/security SecuritySettingsConfigurer.updateAdminPassword.
                new FatalMessage(
                        "No custom admin password found",
                        "set OPENSEARCH_INITIAL_ADMIN_PASSWORD to a strong password from a Secret. This also installs"
                                + " demo certificates, whose private keys are public: in production, mount your own and"
                                + " set DISABLE_INSTALL_DEMO_CONFIG=true"));
    }

    @Override
    public List<HealthCheck> healthChecks(Workload set, String pod) {
        return new ElasticsearchDiagnosis(SearchProduct.OPENSEARCH).questions(set);
    }
}
