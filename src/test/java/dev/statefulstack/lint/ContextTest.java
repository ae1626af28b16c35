package dev.statefulstack.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values that are right or wrong depending on the rest of the manifests. */
class ContextTest {
    private static final String BROKER = """
            apiVersion: v1
            kind: Service
            metadata: {name: events, namespace: shop}
            spec: {clusterIP: None, selector: {app: events}, ports: [{port: 9092}]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: bus, namespace: shop}
            spec: {ports: [{port: 19092, targetPort: client}], selector: {app: events}}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: events, namespace: shop}
            spec:
              serviceName: events
              replicas: 1
              selector: {matchLabels: {app: events}}
              template:
                metadata: {labels: {app: events}}
                spec:
                  initContainers:
                  - name: tidy
                    image: busybox:1.37
                    command: [rm, -rf, /mnt/lost+found]
                    volumeMounts: [{name: data, mountPath: /mnt}]
                  containers:
                  - name: broker
                    image: confluentinc/cp-kafka:7.6.0
                    ports: [{name: client, containerPort: 9092}]
                    env:
                    - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zk:2181"}
                    - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,SSL://:9093"}
                    - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://events:9092"}
                    - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
                    volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}
            """;

    private static final String SERVER = """
            apiVersion: v1
            kind: Service
            metadata: {name: zookeeper}
            spec: {selector: {app: zk}, ports: [{port: 2181}]}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: zk}
            spec:
              replicas: 3
              selector: {matchLabels: {app: zk}}
              template:
                metadata: {labels: {app: zk}}
                spec:
                  containers: [{name: server, image: "%s:7.5.0", env: [{name: %s, value: "%s"}]}]
            """;

    /** Returns the severity and id of each finding whose id matches. */
    private static String lint(String yaml, String ids) {
        return StatefulStack.lint().text("all.yaml", yaml).run().findings().stream()
                .filter(finding -> finding.id().matches(ids))
                .map(finding -> finding.severity().name() + " " + finding.id())
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static String broker(String from, String to) {
        assertThat(BROKER).contains(from);
        return BROKER.replace(from, to);
    }

    @Test
    void aWorkingSingleBrokerHasNoError() {
        assertThat(lint(BROKER, ".*")).doesNotContain("ERROR").contains("INFO kafka-replication-over-brokers");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            events.shop.svc.cluster.local:9092 | ''                    | ''                   | ''
            bus:19092                          | ''                    | ''                   | ''
            :9092                              | replicas: 1           | replicas: 3          | ''
            events:9092,SSL://localhost:9093   | ''                    | ''                   | INFO kafka-advertised-not-own
            events:9092                        | kind: Service         | kind: Other          | INFO kafka-advertised-not-own
            :9092,SSL://localhost:9093         | replicas: 1           | replicas: 3          | ERROR kafka-advertised-not-own
            events:9092,SSL://0.0.0.0:9093     | ''                    | ''                   | ERROR kafka-advertised-not-own
            localhost:9092                     | ''                    | ''                   | ERROR kafka-advertised-not-own
            events:9092                        | replicas: 1           | replicas: 2          | ERROR kafka-advertised-not-own
            events:9092                        | {app: events}, ports  | {app: other}, ports  | ERROR kafka-advertised-not-own
            event:9092                         | ''                    | ''                   | ERROR kafka-advertised-not-own
            events.other.svc:9092              | ''                    | ''                   | ERROR kafka-advertised-not-own
            bus:9092                           | ''                    | ''                   | ERROR kafka-advertised-not-own
            :9092                              | serviceName: events   | ''                   | ERROR kafka-advertised-not-own
            events:19092                       | ''                    | ''                   | ERROR kafka-advertised-port
            :19092                             | ''                    | ''                   | ERROR kafka-advertised-port
            """)
    void anAdvertisedAddressMustLeadToOneBroker(String address, String from, String to, String expected) {
        assertThat(lint(broker(from, to).replace("events:9092", address), "kafka-advertised-.*"))
                .isEqualTo(expected);
    }

    @Test
    void aServiceOfTwoSingleBrokersIsNobodysAddress() {
        String second = BROKER.substring(BROKER.lastIndexOf("---")).replace("{name: events,", "{name: second,");

        assertThat(lint(BROKER + second, "kafka-advertised-.*")).contains("ERROR kafka-advertised-not-own");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            rm, -rf, /mnt/lost+found | sh, -c, 'chown 1000 /mnt && rmdir "/mnt/lost+found/"' | true
            rm, -rf, /mnt/lost+found | sh, -c, 'cd /mnt; /bin/rm -r lost+found'              | true
            rm, -rf, /mnt/lost+found | sh, -c, 'rm -rf $DATA/lost+found'                     | true
            rm, -rf, /mnt/lost+found | sh, -c, 'rm /mnt/.lock; chown 1000 /mnt/lost+found'   | false
            rm, -rf, /mnt/lost+found | sh, -c, 'true # rm -rf /mnt/lost+found'               | false
            mountPath: /mnt          | mountPath: /data                                      | false
            mountPath: /mnt          | mountPath: /mnt, subPath: logs                        | false
            data, mountPath: /mnt    | other, mountPath: /mnt                                | false
            """)
    void aMountPointWorksOnceLostAndFoundIsRemoved(String from, String to, boolean works) {
        String rule = "kafka-log-dirs-is-mount";

        assertThat(lint(broker(from, to), rule)).isEqualTo(works ? "" : "ERROR " + rule);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR     | KAFKA_NUM_PARTITIONS
            KAFKA_LISTENERS, value: "PLAINTEXT://:9092,SSL://:9093" | KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "3"
            """)
    void aFactorThatIsNeededOrChosenMustFit(String from, String to) {
        assertThat(lint(broker(from, to), "kafka-replication-over-brokers")).startsWith("ERROR");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cp-zookeeper | a:1:2; b:1:2;c:1:2;d:1:2:observer | ''
            cp-zookeeper | $(SERVERS)                        | ''
            pulsar       | zk-0,zk-1,zk-2                    | ''
            cp-zookeeper | a:1:2;b:1:2;c:1:2;d:1:2           | WARNING quorum-even
            cp-zookeeper | a:1:2,b:1:2,c:1:2                 | WARNING quorum-voters-malformed
            cp-zookeeper | server.1=a:1:2;3 server.2=b:1:2;3 server.3=c:1:2;3 | WARNING quorum-voters-malformed
            """)
    void zooKeeperVariablesAreReadAsTheImageReadsThem(String image, String servers, String expected) {
        assertThat(lint(SERVER.formatted(image, "ZOOKEEPER_SERVERS", servers), "quorum-.*|service-link-collision"))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "ETCD_INITIAL_CLUSTER_TOKEN, etcd-cluster-1, false",
        "ETCD_DISCOVERY_TOKEN, INSERT_TOKEN, false",
        "DB_PASSWORD, REPLACE_ME, false",
        "DB_PASSWORD, PASSWORD_PLACEHOLDER, false",
        "DB_PASSWORD, YOUR_DB_PASSWORD, false",
        "DB_PASSWORD, replace-default-auth, false",
        "UPSTREAM_PASS, 127.0.0.1:3031, false",
        "UPSTREAM_PASS, unix:/run/app.sock, false",
        "DB_PASSWORD, hunter:2024, true",
        "DB_PASSWORD, yourself, true",
        "DB_PASSWORD, CHANGEME, true",
        "DB_PASSWORD, INSERT_c01n, true",
        "K3S_CLUSTER_TOKEN, etcd-cluster-1, true"
    })
    void aMarkerOrAClusterNameIsNoPassword(String name, String value, boolean isPassword) {
        String rule = "env-password-as-text";

        assertThat(lint(SERVER.formatted("server", name, value), rule)).isEqualTo(isPassword ? "WARNING " + rule : "");
    }

    @ParameterizedTest
    @CsvSource({
        "uwsgi_pass 127.0.0.1:3031;, false",
        "sentinel auth-pass argocd replace-default-auth, false",
        "sentinel auth-pass argocd Xk29fjq0, true"
    })
    void anAddressOrAMarkerInAFileIsNoSecret(String line, boolean isSecret) {
        String rule = "setting-secret-as-text";
        String yaml = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata:\n  a.conf: |\n    " + line + "\n";

        assertThat(lint(yaml, rule)).isEqualTo(isSecret ? "WARNING " + rule : "");
    }
}
