package dev.statefulstack.internal.systems.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Step;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.systems.elasticsearch.ops.OpenSearchOps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is known of Elasticsearch is said of OpenSearch, in OpenSearch's words. */
class OpenSearchTest {
    private static final String GOOD = read("opensearch");

    private static final String SECURED = GOOD.replace(
            "        - name: DISABLE_SECURITY_PLUGIN\n          value: \"true\"\n",
            "        - name: DISABLE_INSTALL_DEMO_CONFIG\n          value: \"true\"\n");

    private static String read(String name) {
        try {
            return Files.readString(Path.of("src/test/resources/lint/others/" + name + ".yaml"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Finding> findings(String manifest) {
        return StatefulStack.lint().text("search.yaml", manifest).run().findings().stream()
                .filter(finding -> finding.severity() != Severity.INFO)
                .toList();
    }

    /** The text with another one in the place of one that must be there; {@code \n} is a new line. */
    private static String edited(String manifest, String from, String to) {
        String old = from.replace("\\n", "\n");
        assertThat(manifest).contains(old);
        return manifest.replace(old, to.replace("\\n", "\n"));
    }

    @Test
    void aGoodManifestHasNoFindings() {
        assertThat(findings(GOOD)).isEmpty();
        assertThat(findings(SECURED)).isEmpty();
    }

    /** The smallest edit that brings the rule about, and what is said then. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            error es-seed-hosts-not-headless         | '        - name: discovery.seed_hosts\n          value: search-headless\n' | '' | discovery.seed_hosts is not set
            warning es-seed-hosts-not-headless       | '  publishNotReadyAddresses: true\n'  | ''             | search-headless hides nodes
            error es-initial-masters-unknown         | search-0,search-1,search-2             | os-0,os-1,os-2 | '''os-0'' is not a cluster manager'
            warning es-initial-masters-unknown       | search-0,search-1,search-2             | search-0,search-1,os-2 | '''os-2'' is not a cluster manager'
            error es-initial-masters-and-single-node | '        - name: cluster.name\n'       | '        - {name: discovery.type, value: single-node}\n        - name: cluster.name\n' | single-node
            warning es-node-name-shared              | '          valueFrom:\n            fieldRef:\n              fieldPath: metadata.name' | '          value: os' | would all be named os
            warning es-no-fsgroup                    | '        fsGroup: 1000'                | '        runAsUser: 1000' | no fsGroup
            warning es-roles-empty-string            | value: cluster_manager,data            | value: ""      | node.roles is empty
            warning es-java-opts-ignored             | '        - name: cluster.name\n'       | '        - {name: ES_JAVA_OPTS, value: -Xmx1g}\n        - name: cluster.name\n' | ES_JAVA_OPTS has no effect
            warning es-memory-lock                   | '        - name: cluster.name\n'       | '        - {name: bootstrap.memory_lock, value: "true"}\n        - name: cluster.name\n' | bootstrap.memory_lock
            error es-setting-of-indices              | '        - name: cluster.name\n'       | '        - {name: index.number_of_replicas, value: "1"}\n        - name: cluster.name\n' | is an index setting
            error es-zen-settings                    | '        - name: cluster.name\n'       | '        - {name: discovery.zen.minimum_master_nodes, value: "2"}\n        - name: cluster.name\n' | OpenSearch has no setting
            warning es-heap-unset                    | OPENSEARCH_JAVA_OPTS                   | JVM            | OPENSEARCH_JAVA_OPTS is not set
            error es-heap-uneven                     | -Xms2g                                 | -Xms1g         | 2147483648
            error es-heap-over-half                  | -Xms2g -Xmx2g                          | -Xms4g -Xmx4g  | 4096 MiB
            warning es-heap-over-half                | -Xms2g -Xmx2g                          | -Xms3g -Xmx3g  | 3072 MiB
            warning es-memory-limit-missing          | limits:                                | requests:      | no memory limit
            warning es-readiness-needs-green         | '          tcpSocket:\n            port: http' | '          httpGet: {path: /_cluster/health, port: http}' | health of the whole cluster
            warning es-liveness                      | '        volumeMounts:'                | '        livenessProbe: {tcpSocket: {port: http}}\n        volumeMounts:' | livenessProbe
            warning es-config-mount-shadows          | '        volumeMounts:\n'              | '        volumeMounts:\n        - {name: data, mountPath: /usr/share/opensearch/config}\n' | hides all of /usr/share/opensearch/config
            """)
    void aMistakeIsFound(String rule, String from, String to, String what) {
        assertThat(findings(edited(GOOD, from, to))).singleElement().satisfies(finding -> {
            assertThat(finding.severity() + " " + finding.id()).isEqualTo(rule);
            assertThat(finding.what()).contains(what);
            assertThat(finding.what() + finding.fix() + finding.rule().why())
                    .doesNotContain("xpack", "Elasticsearch", "/elasticsearch");
        });
    }

    @Test
    void managersNeedVolumesOfTheirOwn() {
        String passing = edited(GOOD, "      containers:\n", "      volumes: [{name: data, %s}]\n      containers:\n");
        passing = passing.substring(0, passing.indexOf("  volumeClaimTemplates:"));
        assertThat(findings(passing.formatted("emptyDir: {}"))).singleElement().satisfies(finding -> {
            assertThat(finding.id()).isEqualTo("es-masters-without-volume");
            assertThat(finding.what()).isEqualTo("3 cluster managers keep the cluster state on ephemeral storage");
            assertThat(finding.fix()).contains("/usr/share/opensearch/data");
        });
        assertThat(findings(passing.formatted("hostPath: {path: /data}"))).isEmpty();
        assertThat(findings(edited(passing.formatted("emptyDir: {}"), "replicas: 3", "replicas: 1")))
                .extracting(Finding::id)
                .doesNotContain("es-masters-without-volume");
    }

    /** The managers may stand in manifests of their own, so this may work. */
    @Test
    void dataNodesDoNotBootstrapTheCluster() {
        assertThat(findings(edited(GOOD, "cluster_manager,data", "data")))
                .extracting(finding -> finding.severity() + " " + finding.id())
                .containsExactlyInAnyOrder(
                        "warning es-initial-masters-on-joiner",
                        "warning es-initial-masters-unknown",
                        "warning es-seed-hosts-data-only");
    }

    /** The first member answers only with others, which start after it. */
    @Test
    void orderedStartsStopAClusterWhoseMembersWaitForEachOther() {
        String ordered = edited(GOOD, "Parallel", "OrderedReady");
        assertThat(findings(ordered)).isEmpty();
        String waiting = edited(
                ordered,
                "          tcpSocket:\n            port: http",
                "          httpGet: {path: /_cluster/health, port: http}");
        assertThat(findings(waiting))
                .extracting(finding -> finding.severity() + " " + finding.id())
                .containsExactlyInAnyOrder("error es-ordered-ready", "warning es-readiness-needs-green");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            opensearch-demo-certificates | DISABLE_INSTALL_DEMO_CONFIG | OPENSEARCH_INITIAL_ADMIN_PASSWORD | installs demo certificates
            opensearch-password-ignored  | '        - name: cluster.name\n' | '        - {name: OPENSEARCH_INITIAL_ADMIN_PASSWORD, valueFrom: {secretKeyRef: {name: search, key: admin}}}\n        - name: cluster.name\n' | has no effect
            es-http-probe-with-security  | '          tcpSocket:\n            port: http' | '          httpGet: {path: /, port: http, scheme: HTTPS}' | without credentials
            """)
    void aMistakeWithSecurityIsAWarning(String rule, String from, String to, String what) {
        assertThat(findings(edited(SECURED, from, to))).anySatisfy(finding -> {
            assertThat(finding.severity() + " " + finding.id()).isEqualTo("warning " + rule);
            assertThat(finding.what()).contains(what);
        });
        assertThat(findings(edited(
                        GOOD,
                        from.replace("DISABLE_INSTALL_DEMO_CONFIG", "limits"),
                        to.replace("OPENSEARCH_INITIAL_ADMIN_PASSWORD,", "X,"))))
                .extracting(Finding::id)
                .doesNotContain(rule);
    }

    @Test
    void withoutTheInitialPasswordTheContainerExits() {
        String demo = edited(SECURED, "DISABLE_INSTALL_DEMO_CONFIG", "NOTHING");
        assertThat(findings(demo))
                .extracting(Finding::id)
                .containsExactlyInAnyOrder("opensearch-demo-certificates", "opensearch-password-missing");
        assertThat(findings(edited(demo, ":2.19.3", ":2.11.1")))
                .extracting(Finding::id)
                .containsExactly("opensearch-demo-certificates");
    }

    /** The official chart copies the file from a ConfigMap, and then mounts the copy. */
    @Test
    void settingsMayBeInAFile() {
        String mounted = edited(
                        SECURED.replace("DISABLE_INSTALL_DEMO_CONFIG", "NOTHING"),
                        "        volumeMounts:\n",
                        "        volumeMounts:\n        - {name: copy, mountPath: /usr/share/opensearch/config/opensearch.yml}\n")
                .replace("      containers:\n", "      volumes: [{name: copy, emptyDir: {}}]\n      containers:\n");
        String file = """
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: search, namespace: prod}
                data: {opensearch.yml: "%s"}
                """;
        assertThat(findings(mounted)).isEmpty();
        assertThat(findings(mounted + file.formatted("plugins.security.ssl.http.enabled: true")))
                .isEmpty();
        assertThat(findings(mounted + file.formatted("network.host: 0.0.0.0")))
                .extracting(Finding::id)
                .contains("opensearch-demo-certificates");
        String seeds = "        - name: discovery.seed_hosts\n          value: search-headless\n";
        assertThat(findings(edited(mounted, seeds, ""))).isEmpty();
    }

    private static Change plan(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    /** The smallest edits of a running cluster, and the verdicts on them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicas: 3          | replicas: 1        | es-masters-scale-down         | 1 cluster manager tolerates the loss of 0
            replicas: 3          | replicas: 2        | es-fewer-masters              | 2 cluster managers tolerate the loss of 0
            replicas: 3          | replicas: 5        | es-scale-up                   | ''
            value: logs          | value: more        | es-cluster-name-changed       | logs -> more
            search-2             | search-2,search-3  | es-initial-masters-changed    | search-2,search-3
            cluster_manager,data | data               | es-role-removed               | without cluster_manager
            :2.19.3              | :3.1.0             | es-new-major                  | OpenSearch 2.19.3 -> 3.1.0
            :2.19.3              | :2.19.1            | es-image-older                | OpenSearch 2.19.3 -> 2.19.1
            DISABLE_SECURITY_PLUGIN | NOTHING         | es-transport-security-changed | TLS between nodes is enabled
            """)
    void planKnowsWhatAChangeMeans(String from, String to, String rule, String what) {
        assertThat(plan(GOOD, edited(GOOD, from, to)).verdicts()).anySatisfy(verdict -> {
            assertThat(verdict.id()).isEqualTo(rule);
            assertThat(verdict.what()).contains(what);
            assertThat(verdict.rule().why()).doesNotContain("Elasticsearch");
        });
    }

    @ParameterizedTest
    @CsvSource({"1.3.20, 3.1.0, 2.19", "2.11.1, 3.0.0, 2.19"})
    void aSkippedVersionIsNamed(String old, String now, String stop) {
        Change change = plan(edited(GOOD, "2.19.3", old), edited(GOOD, "2.19.3", now));
        assertThat(change.verdicts()).anySatisfy(verdict -> {
            assertThat(verdict.id()).isEqualTo("es-version-skipped");
            assertThat(verdict.remedy().fix()).startsWith("upgrade to " + stop);
        });
        assertThat(plan(edited(GOOD, "2.19.3", "1.3.20"), edited(GOOD, "2.19.3", "2.11.1"))
                        .verdicts())
                .extracting(Verdict::id)
                .contains("es-new-major")
                .doesNotContain("es-version-skipped");
    }

    /** The list is only for the first start. */
    @Test
    void theInitialMastersMayBeRemovedButNotRestored() {
        String founded = edited(
                GOOD,
                "        - name: cluster.initial_cluster_manager_nodes\n          value: search-0,search-1,search-2\n",
                "");
        assertThat(plan(GOOD, founded).verdicts()).extracting(Verdict::id).containsExactly("sts-rolls");
        assertThat(plan(founded, GOOD).verdicts()).anySatisfy(verdict -> {
            assertThat(verdict.id()).isEqualTo("es-initial-masters-changed");
            assertThat(verdict.remedy().fix()).contains("remove cluster.initial_cluster_manager_nodes");
        });
    }

    /** No command changes the password of a user that is reserved. */
    @Test
    void aPasswordThatIsReadOnceIsKept() {
        String secret = """
                apiVersion: v1
                kind: Secret
                metadata: {name: search, namespace: prod}
                stringData: {admin: %s}
                ---
                """;
        String manifest = edited(SECURED, "        - name: cluster.name\n", """
                        - {name: OPENSEARCH_INITIAL_ADMIN_PASSWORD, valueFrom: {secretKeyRef: {name: search, key: admin}}}
                        - name: cluster.name
                """);
        assertThat(plan(secret.formatted("old") + manifest, secret.formatted("new") + manifest)
                        .verdicts())
                .anySatisfy(verdict -> {
                    assertThat(verdict.id()).isEqualTo("config-only-at-founding");
                    assertThat(verdict.remedy().fix())
                            .startsWith("keep the old password")
                            .contains("securityadmin.sh");
                });
    }

    @Test
    void commandsLogInAsTheUserOfOpenSearch() {
        String fewer = edited(SECURED, "replicas: 3", "replicas: 2");
        String commands = plan(SECURED, fewer).steps().stream()
                .map(Step::commands)
                .flatMap(List::stream)
                .collect(Collectors.joining("\n"));
        assertThat(commands)
                .containsPattern(
                        "curl -sk .*-X PUT https://localhost:9200/_cluster/settings .* -u \"admin:\\$PASSWORD\"");
    }

    @Test
    void doctorAsksForTheHealthOfTheCluster() {
        for (String manifest : List.of(GOOD, SECURED)) {
            Workload set = Workload.statefulSetsIn(documents(manifest)).getFirst();
            HealthCheck health = new OpenSearchOps(SearchSpecBase.OPENSEARCH)
                    .allHealthChecks(set, "search-0")
                    .getFirst();
            assertThat(health.program())
                    .endsWith((manifest.equals(GOOD) ? "http" : "https")
                            + "://localhost:9200/_cluster/health?master_timeout=5s");
            assertThat(health.problem().apply("{\"cluster_name\":\"search\",\"status\":\"green\"}"))
                    .isEmpty();
            assertThat(health.problem().apply("{\"cluster_name\":\"search\",\"status\":\"red\"}"))
                    .contains("red");
        }
    }

    private static List<Document> documents(String manifest) {
        return StatefulStack.lint().text("search.yaml", manifest).run().documents();
    }
}
