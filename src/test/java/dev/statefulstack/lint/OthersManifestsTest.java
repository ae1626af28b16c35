package dev.statefulstack.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * How other people write manifests: what looks like a mistake and is none, and mistakes that look like nothing. Each case is
 * a cause that was found in a public chart or tutorial, as the smallest edit of a manifest without findings.
 */
class OthersManifestsTest {
    private static final Path FOLDER = Path.of("src/test/resources/lint/others");
    private static final String DATABASE = "../rules/database.yaml";
    private static final String SHELL = "kafka-in-a-shell.yaml";
    private static final String ZOOKEEPER = "kafka-with-zookeeper.yaml";
    private static final String ELASTICSEARCH = "elasticsearch.yaml";
    private static final String CASSANDRA = "cassandra.yaml";

    /** @param edits a text and what takes its place, in turn */
    record Case(String cause, String file, List<String> edits) {
        static Case of(String cause, String file, String... edits) {
            return new Case(cause, file, List.of(edits));
        }

        List<String> findings() throws IOException {
            String text = Files.readString(FOLDER.resolve(file));
            for (int i = 0; i < edits.size(); i += 2) {
                assertThat(text).contains(edits.get(i));
                text = text.replace(edits.get(i), edits.get(i + 1));
            }
            List<String> ids = new ArrayList<>();
            for (Finding finding :
                    StatefulStack.lint().text("chart.yaml", text).run().findings()) {
                if (finding.severity() != Severity.INFO) {
                    ids.add(finding.id());
                }
            }
            return ids;
        }

        @Override
        public String toString() {
            return cause;
        }
    }

    static List<Case> harmless() {
        String setting = "  level: info\n";
        return List.of(
                Case.of(
                        "a script rewrites the list of members",
                        DATABASE,
                        "      containers:\n",
                        "      volumes: [{name: files, configMap: {name: db}}]\n      containers:\n",
                        setting,
                        setting + "  db.conf: peer=db-7.db-headless\n  init.sh: sed -i /peer/d /etc/db.conf\n"),
                Case.of(
                        "a name and a price are no passwords",
                        DATABASE,
                        setting,
                        setting + "  db.conf: |\n    password={DB_PASSWORD}\n    cost_per_token=0.00000186\n"),
                Case.of(
                        "a script describes and calls a function of its own",
                        DATABASE,
                        setting,
                        setting + "  init.sh: |\n    # Usage: add_user \"ID\" \"NAME\"\n    add_user() { :; }\n"
                                + "    add_user \"1\" \"alice\"\n"),
                Case.of(
                        "a single pod names the Service of another StatefulSet",
                        DATABASE,
                        "apiVersion: apps/v1\n",
                        """
                        apiVersion: apps/v1
                        kind: StatefulSet
                        metadata: {name: archive, namespace: prod}
                        spec:
                          serviceName: db-headless
                          selector: {matchLabels: {app: archive}}
                          template:
                            metadata: {labels: {app: archive}}
                            spec:
                              containers:
                              - {name: archive, image: 'example/archive:1.0', readinessProbe: {exec: {command: [ready]}}}
                        ---
                        apiVersion: apps/v1
                        """),
                Case.of(
                        "the pod has a placeholder for the claim",
                        DATABASE,
                        "      containers:\n",
                        "      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]\n      containers:\n"),
                Case.of(
                        "the namespace is a variable",
                        DATABASE,
                        "        - name: PEERS\n          value: db-0.db-headless.prod.svc",
                        "        - {name: NS, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}\n        - name: PEERS\n"
                                + "          value: db-0.db-headless.$(NS).svc"),
                Case.of(
                        "a port is there only while its feature is on",
                        DATABASE,
                        "    targetPort: client\n",
                        "    targetPort: client\n  - name: tls\n    port: 8443\n    targetPort: tls\n"),
                Case.of(
                        "two containers call a port the same",
                        DATABASE,
                        "        readinessProbe:",
                        "      - name: metrics\n        image: registry.example.com/metrics:1.0\n        ports: [{name: client,"
                                + " containerPort: 9000}]\n        readinessProbe:"),
                Case.of(
                        "the budget of a component that is switched off",
                        DATABASE,
                        "---\napiVersion: v1\nkind: ConfigMap",
                        """
                        ---
                        apiVersion: policy/v1
                        kind: PodDisruptionBudget
                        metadata: {name: more, namespace: prod}
                        spec: {maxUnavailable: 1, selector: {matchLabels: {app: more}}}
                        ---
                        apiVersion: v1
                        kind: ConfigMap"""),
                Case.of(
                        "the server labels its leader",
                        DATABASE,
                        "spec:\n  selector:\n    app: db\n  ports:\n  - name: client",
                        "spec:\n  selector:\n    app: db\n    leader: \"true\"\n  ports:\n  - name: client"),
                Case.of("the set is switched off", DATABASE, "  replicas: 3", "  replicas: 0"),
                Case.of(
                        "a probe asks a port that others know",
                        DATABASE,
                        "            port: client\n        resources",
                        "            port: 9001\n        livenessProbe: {tcpSocket: {port: 9001}}\n        resources"),
                Case.of(
                        "a user and a password stand in an address",
                        DATABASE,
                        "value: $(POD_NAME).db-headless.prod.svc",
                        "value: route://db_headless:secret@localhost:6222"),
                Case.of(
                        "a shell sets what the manifest lacks",
                        SHELL,
                        "          value: /data/kafka",
                        "          value: /data/k"),
                Case.of(
                        "brokers are reached at their nodes",
                        SHELL,
                        "PLAINTEXT://${HOSTNAME}.kafka-headless.prod.svc:9092",
                        "EXTERNAL://${HOST_IP}:31092",
                        "          containerPort: 9092",
                        "          containerPort: 9092\n          hostPort: 31092"),
                Case.of(
                        "the command removes the variables of Services",
                        ZOOKEEPER,
                        "      enableServiceLinks: false\n",
                        "",
                        "sh, -c, \"export",
                        "sh, -c, \"unset KAFKA_PORT && export",
                        "---\napiVersion: apps/v1",
                        "---\napiVersion: v1\nkind: Service\nmetadata: {name: kafka, namespace: prod}\nspec: {selector: {app:"
                                + " kafka}, ports: [{name: clients, port: 9092, targetPort: clients}]}\n"
                                + "---\napiVersion: apps/v1"),
                Case.of(
                        "an image of the time when it ran as root",
                        ZOOKEEPER,
                        "        fsGroup: 1000\n",
                        "",
                        ":7.5.0",
                        ":5.5.0"),
                Case.of(
                        "an init container changes the owner",
                        ELASTICSEARCH,
                        "      securityContext:\n        fsGroup: 1000\n",
                        "      initContainers:\n      - {name: owner, image: \"busybox:1\", command: [chown, -R, \"1000\","
                                + " /data]}\n"),
                Case.of(
                        "the masters are a release of their own",
                        ELASTICSEARCH,
                        "          value: es-headless",
                        "          value: search-masters.other"),
                Case.of(
                        "nodetool answers while a node joins",
                        CASSANDRA,
                        "        readinessProbe:",
                        "        livenessProbe: {exec: {command: [nodetool, status]}, timeoutSeconds: 30}\n"
                                + "        readinessProbe:"));
    }

    @ParameterizedTest
    @MethodSource
    void harmless(Case unusual) throws IOException {
        assertThat(unusual.findings()).isEmpty();
    }

    /** The same with the id of the finding behind the cause. */
    static List<Case> mistakes() {
        return List.of(
                Case.of("api-version-removed", DATABASE, "apiVersion: policy/v1\n", "apiVersion: policy/v1beta1\n"),
                Case.of(
                        "readiness-probe-missing",
                        DATABASE,
                        "        readinessProbe:\n          tcpSocket:\n            port: client\n",
                        "        readinessProbe:\n"),
                Case.of(
                        "service-target-port-unresolved",
                        DATABASE,
                        "    targetPort: client\n",
                        "    targetPort: cleint\n"),
                Case.of(
                        "service-name-unknown",
                        DATABASE,
                        "$(POD_NAME).db-headless.prod.svc",
                        "$(POD_NAME).db-headles.prod.svc"),
                Case.of(
                        "probe-port-undeclared",
                        DATABASE,
                        "            port: client\n        resources",
                        "            port: 8081\n        resources"),
                Case.of(
                        "pdb-matches-nothing",
                        DATABASE,
                        "    matchLabels:\n      app: db\n---",
                        "    matchLabels:\n      app: bd\n---"),
                Case.of(
                        "headless-missing-publish-not-ready",
                        "rabbitmq.yaml",
                        "  publishNotReadyAddresses: true\n",
                        ""),
                Case.of(
                        "quorum-voters-differ-from-replicas",
                        "zookeeper-of-confluent.yaml",
                        "  replicas: 3",
                        "  replicas: 5"),
                Case.of("kafka-grace-too-short", ZOOKEEPER, "PeriodSeconds: 120", "PeriodSeconds: 30"),
                Case.of("kafka-no-fsgroup", ZOOKEEPER, "        fsGroup: 1000\n", ""),
                Case.of(
                        "kafka-replication-over-brokers",
                        ZOOKEEPER,
                        "FACTOR\n          value: \"3\"\n        - name: KAFKA_LOG",
                        "FACTOR\n          value: \"5\"\n        - name: KAFKA_LOG"),
                Case.of("kafka-advertised-not-own", ZOOKEEPER, "$(POD_NAME).kafka-headless", "kafka-headless"),
                Case.of("kafka-log-dirs-is-mount", ZOOKEEPER, "value: /data/kafka", "value: /data"),
                Case.of(
                        "kafka-liveness-runs-tool",
                        ZOOKEEPER,
                        "        readinessProbe:",
                        "        livenessProbe: {exec: {command: [kafka-topics, --list]}}\n        readinessProbe:"),
                Case.of(
                        "kafka-node-id-shared",
                        ZOOKEEPER,
                        "export KAFKA_BROKER_ID=${HOSTNAME##*-} && ",
                        "",
                        "        - name: KAFKA_LOG_DIRS",
                        "        - {name: KAFKA_BROKER_ID, value: \"1\"}\n        - name: KAFKA_LOG_DIRS"));
    }

    @ParameterizedTest
    @MethodSource
    void mistakes(Case mistake) throws IOException {
        assertThat(mistake.findings()).containsExactly(mistake.cause());
    }

    /** Else a case could not show what its edit does. */
    @Test
    void theManifestsThemselvesAreSound() throws IOException {
        for (String file : List.of(
                DATABASE, SHELL, ZOOKEEPER, ELASTICSEARCH, CASSANDRA, "rabbitmq.yaml", "zookeeper-of-confluent.yaml")) {
            assertThat(Case.of(file, file).findings()).isEmpty();
        }
    }
}
