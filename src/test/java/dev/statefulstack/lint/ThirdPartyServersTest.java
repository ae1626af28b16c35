package dev.statefulstack.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules for protective settings, on the images and spellings of other manifests. */
class ThirdPartyServersTest {
    private static final String SPILO = "ghcr.io/zalando/spilo-17:4.0-p2";
    private static final String IN_KUBERNETES =
            "env: [{name: SCOPE, value: db}, {name: DCS_ENABLE_KUBERNETES_API, value: 'true'}]";

    static String set(String image, String container, String pod) {
        return """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db, namespace: shop}
                spec:
                  serviceName: db-headless
                  replicas: 3
                  selector: {matchLabels: {app: db}}
                  template:
                    metadata: {labels: {app: db}}
                    spec:
                      containers: [{name: db, image: "%s", resources: {limits: {memory: 1Gi}}, %s}]
                      %s
                  volumeClaimTemplates:
                  - metadata: {name: data}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
                """.formatted(image, container, pod);
    }

    static String object(String apiVersion, String kind, String name, String rest) {
        return "---\n{apiVersion: %s, kind: %s, metadata: {name: %s, namespace: shop}, %s}\n"
                .formatted(apiVersion, kind, name, rest);
    }

    static List<String> lint(String manifests) {
        List<String> ids = StatefulStack.lint().text("x.yaml", manifests).run().findings().stream()
                .map(Finding::id)
                .toList();
        assertThat(ids).doesNotContain("yaml-syntax", "check-failed");
        return ids;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
            etcd-compaction-off ~ bitnami/etcd:3.6.4 ~ env: [] ~ env: [{name: ETCD_AUTO_COMPACTION_RETENTION, value: 1h}]
            etcd-corruption-check-off ~ registry.k8s.io/etcd-amd64:3.5.9 ~ args: [] ~ args: [--experimental-corrupt-check-time=1h]
            etcd-data-dir-unset ~ quay.io/coreos/etcd:v3.5.9 ~ args: [] ~ command: [sh, -c, "exec etcd --data-dir /data"]
            etcd-members-unlisted ~ quay.io/coreos/etcd:v3.5.9 ~ args: [] ~ args: [--initial-cluster=db-0=http://db-0:2380]
            zookeeper-autopurge-off ~ bitnami/zookeeper:3.9.3 ~ env: [{name: ZOO_AUTOPURGE_INTERVAL, value: "0"}] ~ env: [{name: ZOO_AUTOPURGE_INTERVAL, value: "1"}]
            zookeeper-autopurge-off ~ confluentinc/cp-zookeeper:7.5.0 ~ env: [] ~ env: [{name: ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL, value: "24"}]
            valkey-maxmemory-unset ~ bitnami/redis:7.4 ~ args: [--maxmemory-policy, allkeys-lru] ~ args: [--maxmemory, 600mb]
            valkey-maxmemory-unset ~ redis/redis-stack-server:7.4.0-v1 ~ env: [] ~ env: [{name: REDIS_ARGS, value: --maxmemory 600mb}]
            rabbitmq-ordered-start ~ rabbitmq:4.1 ~ readinessProbe: {exec: {command: [rabbitmq-diagnostics, status]}} ~ readinessProbe: {exec: {command: [rabbitmq-diagnostics, ping]}}
            rabbitmq-ordered-start ~ bitnami/rabbitmq:4.1.3 ~ readinessProbe: {tcpSocket: {port: 5672}} ~ readinessProbe: {tcpSocket: {port: 5672}}, env: [{name: RABBITMQ_FORCE_BOOT, value: "yes"}]
            rabbitmq-default-password ~ bitnami/rabbitmq:4.1.3 ~ env: [] ~ env: [{name: RABBITMQ_PASSWORD_FILE, value: /secrets/password}]
            postgres-shared-memory-small ~ postgres:17.6 ~ volumeMounts: [] ~ volumeMounts: [{name: shm, mountPath: /dev/shm}]
            postgres-shared-memory-small ~ pgvector/pgvector:pg17 ~ args: [] ~ command: [pg_dump]
            postgres-shared-memory-small ~ ghcr.io/zalando/spilo-17:4.0-p2 ~ volumeMounts: [] ~ volumeMounts: [{name: shm, mountPath: /dev/shm}]
            patroni-ordered-start ~ ghcr.io/zalando/spilo-17:4.0-p2 ~ readinessProbe: {httpGet: {path: /readiness, port: 8008}} ~ env: []
            patroni-failsafe-off ~ ghcr.io/zalando/spilo-17:4.0-p2 ~ env: [] ~ env: [{name: SPILO_CONFIGURATION, value: "bootstrap: {dcs: {failsafe_mode: true}}"}]
            spilo-default-password ~ ghcr.io/zalando/spilo-17:4.0-p2 ~ env: [] ~ envFrom: [{secretRef: {name: db}}]
            startup-probe-missing ~ ghcr.io/zalando/spilo-17:4.0-p2 ~ volumeMounts: [{name: data, mountPath: /data}], livenessProbe: {tcpSocket: {port: 8008}} ~ volumeMounts: [{name: data, mountPath: /data}]
            """)
    void aRuleKnowsTheCommonImages(String rule, String image, String wrong, String right) {
        assertThat(lint(set(image, wrong, ""))).contains(rule);
        assertThat(lint(set(image, right, ""))).doesNotContain(rule);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
            true  ~ configMap: {name: files}     ~ ConfigMap ~ data: {redis.conf: "port 6379"}
            true  ~ configMap: {name: files}     ~ ConfigMap ~ data: {redis.conf: "  # maxmemory 1gb"}
            false ~ configMap: {name: files}     ~ ConfigMap ~ data: {redis.conf: "# limit\\r\\nMAXMEMORY 1gb"}
            false ~ configMap: {name: elsewhere} ~ ConfigMap ~ data: {redis.conf: "port 6379"}
            true  ~ secret: {secretName: tls}    ~ Secret    ~ data: {}
            false ~ secret: {secretName: config} ~ Secret    ~ data: {}
            true  ~ secret: {secretName: files, items: [{key: a, path: a.conf}]} ~ Secret ~ data: {a: cG9ydCA2Mzc5}
            false ~ secret: {secretName: files, items: [{key: a, path: a.conf}]} ~ Secret ~ data: {a: bWF4bWVtb3J5IDFnYg==}
            false ~ secret: {secretName: files, items: [{key: a, path: a.conf}]} ~ Secret ~ data: {a: "${CONFIG}"}
            false ~ projected: {sources: [{configMap: {name: files}}]} ~ ConfigMap ~ data: {redis.conf: "maxmemory 1gb"}
            """)
    void aSettingIsMissingOnlyIfAllConfigurationIsVisible(boolean isMissing, String volume, String kind, String data) {
        String manifests = set("redis:7.4", "args: []", "volumes: [{name: files, " + volume + "}]")
                + object("v1", kind, "files", data);
        assertThat(lint(manifests).contains("valkey-maxmemory-unset")).isEqualTo(isMissing);
    }

    @Test
    void spiloKeepsItsLockInEndpointsByDefault() {
        String route = object("route.openshift.io/v1", "Route", "shop", "spec: {}");
        String role = object(
                "rbac.authorization.k8s.io/v1",
                "Role",
                "db",
                "rules: [{apiGroups: [''], resources: [services, endpoints/restricted], verbs: [create]}]");
        String[] rules = {"patroni-endpoints-restricted", "patroni-config-service-missing"};
        String spilo = set(SPILO, IN_KUBERNETES, "");

        assertThat(lint(spilo + route)).contains(rules);
        assertThat(lint(spilo)).doesNotContain(rules[0]);
        assertThat(lint(spilo + route + role)).doesNotContain(rules);
        assertThat(lint(spilo.replace("env: [", "env: [{name: KUBERNETES_USE_CONFIGMAPS, value: 'true'}, ") + route))
                .doesNotContain(rules);
    }

    @Test
    void aServiceAccountThatIsDefinedElsewhereMayHaveARole() {
        assertThat(lint(set(SPILO, IN_KUBERNETES, ""))).contains("patroni-role-missing");
        assertThat(lint(set(SPILO, IN_KUBERNETES, "serviceAccountName: db"))).doesNotContain("patroni-role-missing");
    }
}
