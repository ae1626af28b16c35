package dev.statefulstack.elasticsearch;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.plan.Toleration;
import java.util.LinkedHashMap;
import java.util.Map;

public class ElasticsearchGoldenTest implements Golden.Cases {
    private static final ElasticsearchStack PRODUCTION = StatefulStack.elasticsearch("elasticsearch")
            .namespace("production")
            .replicas(3)
            .insecure();

    @Override
    public String system() {
        return "elasticsearch";
    }

    @Override
    public Map<String, ElasticsearchStack> cases() {
        Map<String, ElasticsearchStack> cases = new LinkedHashMap<>();
        cases.put("three", PRODUCTION);
        cases.put(
                "three-with-tls",
                PRODUCTION.tls("elasticsearch-tls").adminPassword("elasticsearch-elastic", "password"));
        cases.put(
                "secure-settings",
                PRODUCTION
                        .tls("elasticsearch-tls")
                        .adminPassword("elasticsearch-elastic", "password")
                        .secureSetting("s3.client.default.secret_key", "backup-s3", "secret_key")
                        .secureSetting("s3.client.default.access_key", "backup-s3", "access_key"));
        cases.put(
                "certificate-from-an-issuer",
                PRODUCTION
                        .tls("elasticsearch-tls")
                        .adminPassword("elasticsearch-elastic", "password")
                        .certificateFrom(Issuer.ofCluster("company-ca")));
        cases.put("founded", PRODUCTION.bootstrapped());
        cases.put("founded-by-three-now-five", PRODUCTION.initialReplicas(3).replicas(5));
        cases.put("single-node", PRODUCTION.namespace("dev").replicas(1));
        cases.put("one-that-others-will-join", PRODUCTION.replicas(1).initialReplicas(1));
        cases.put(
                "three-masters-four-data",
                PRODUCTION.replicas(4).dedicatedMasters(3).memory("8Gi").storage("200Gi"));
        cases.put("elasticsearch-8.19", PRODUCTION.image("docker.elastic.co/elasticsearch/elasticsearch:8.19.10"));
        cases.put("without-memory-map", PRODUCTION.withoutMemoryMap());
        cases.put("bare", PRODUCTION.bare());
        cases.put("another-cluster-domain", PRODUCTION.clusterDomain("k8s.example.com"));
        cases.put("first-ordinal-10", PRODUCTION.firstOrdinal(10));
        BitnamiRelease release = BitnamiRelease.named("elasticsearch");
        cases.put(
                "release-taken-over",
                PRODUCTION
                        .image("docker.elastic.co/elasticsearch/elasticsearch:9.2.4")
                        .takesOver(release));
        cases.put(
                "release-taken-over-dedicated-masters",
                PRODUCTION
                        .image("docker.elastic.co/elasticsearch/elasticsearch:9.2.4")
                        .dedicatedMasters(3)
                        .takesOver(release));
        cases.put("every-option", everyOption());
        cases.put(
                "secure",
                StatefulStack.elasticsearch("elasticsearch")
                        .namespace("production")
                        .secure()
                        .login("orders")
                        .login("mailer", Grant.read("orders"))
                        .clientsFrom("shop")
                        .monitoring(Prometheus.operator()));
        Backup store = Backup.toS3("s3://backups/eu1", "s3-keys")
                .endpoint("https://s3.example.com")
                .ca("s3-ca", "ca.crt");
        cases.put(
                "backed-up-and-restored",
                StatefulStack.elasticsearch("search")
                        .namespace("production")
                        .secure()
                        .backup(store)
                        .allow("backup-not-encrypted", "the bucket has server-side encryption")
                        .restoredFrom(store.of("production", "old").at("2026-12-26T07:44:13Z")));
        cases.put(
                "in-azure-restored-from-gcs",
                StatefulStack.elasticsearch("search")
                        .namespace("production")
                        .secure()
                        .serviceAccount("search")
                        .backup(Backup.toAzure("https://shop.blob.core.windows.net/backups/eu1", "azure-keys")
                                .workloadIdentity()
                                .keepDays(30))
                        .restoredFrom(Backup.toGcs("gs://backups/eu1", "gcs-keys")
                                .of("production", "old")
                                .at("2026-12-26T07:44:13Z")));
        return cases;
    }

    private static ElasticsearchStack everyOption() {
        return StatefulStack.elasticsearch("search")
                .namespace("shop")
                .replicas(4)
                .dedicatedMasters(5)
                .initialReplicas(3)
                .masterMemory("3Gi")
                .masterCpu("1")
                .masterStorage("20Gi", "standard-ssd")
                .dataRoles("data", "ingest", "transform", "remote_cluster_client")
                .image("registry.example.com/base/search:2026-11", ElasticsearchImage.official("9.2.4"))
                .tls("search-tls")
                .adminPassword("search-elastic", "password")
                .clusterName("shop-search")
                .storage("500Gi", "fast-ssd")
                .cpu("4", "8")
                .memory("16Gi")
                .heap("7Gi")
                .jvmOption("-Des.networkaddress.cache.ttl=10")
                .withoutMemoryMap()
                .config("http.cors.allow-origin", "'*'")
                .config("http.cors.enabled", "true")
                .config("indices.memory.index_buffer_size", "20%")
                .env("TZ", "UTC")
                .env("node.attr.pod", "$(POD_NAME)")
                .envFromSecret("LICENSE", "search-license", "key")
                .envFromConfigMap("REGION", "site", "region")
                .label("team", "shop")
                .annotation("example.com/owner", "shop@example.com")
                .podAnnotation("example.com/scrape", "true")
                .serviceAccount("search")
                .nodeSelector("disk", "nvme")
                .toleration("dedicated", "search", Toleration.Effect.NO_SCHEDULE)
                .requireZoneSpread()
                .pullSecret("registry-credentials")
                .priorityClass("stateful");
    }
}
