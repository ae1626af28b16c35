package dev.statefulstack.elasticsearch;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.model.health.FatalMessage;
import dev.statefulstack.internal.model.health.HealthCheck;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.systems.system.SystemOps;
import dev.statefulstack.internal.systems.system.SystemSpec;
import java.util.List;

/** How to check and diagnose OpenSearch. Most of its fatal log messages are listed with Elasticsearch. */
@Internal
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
        return new ElasticsearchDiagnosis(Product.OPENSEARCH).questions(set);
    }
}
