package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.Mistake.Symptom.MISSING_ROWS;
import static dev.statefulstack.nodes.Mistake.Symptom.NO_SECOND_LEADER;
import static dev.statefulstack.nodes.Mistake.Symptom.NO_START;
import static dev.statefulstack.nodes.Mistake.Symptom.NO_START_BEHIND_THE_GATE;
import static dev.statefulstack.nodes.Mistake.Symptom.SEPARATE_CLUSTERS;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.nodes.Mistake.Good;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;

/** The manifests that start, and every mistake that is made in them. */
final class Mistakes {
    private static final KafkaStack THREE_BROKERS =
            StatefulStack.kafka("kafka").namespace("production").replicas(3);

    /** Two members show the same failures as three, with less CPU time. A broker gives up after 10 s, and not after Kafka's minute. */
    private static final Good KAFKA = new Good(
            "kafka",
            "kafka-0",
            THREE_BROKERS
                    .replicas(2)
                    .allow("kafka-two-voters", "a test")
                    .config("initial.broker.registration.timeout.ms", "10000")
                    .yaml());

    private static final Good ELASTICSEARCH = new Good(
            "elasticsearch",
            "elasticsearch-0",
            StatefulStack.elasticsearch("elasticsearch")
                    .namespace("production")
                    .replicas(2)
                    .insecure()
                    .memory("1280Mi")
                    .yaml());

    private static final String GAVE_UP = "Fatal error during broker startup";
    private static final String NO_KAFKA_1 =
            "UnknownHostException: kafka-1.kafka-headless.production.svc.cluster.local.*" + GAVE_UP;
    private static final String PUBLISHED = "  publishNotReadyAddresses: true\n";
    private static final String POD_INDEX = """
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
        """.indent(0);
    private static final String SEED = "value: cassandra-0.cassandra-headless.production.svc.cluster.local";
    private static final String MASTERS = "elasticsearch-0,elasticsearch-1";

    /** In the order of the page on testing. */
    static final List<Mistake> ALL = List.of(
            new Mistake(
                    "Kafka: another `serviceName`",
                    KAFKA,
                    "serviceName: kafka-headless",
                    "serviceName: kafka-members",
                    NO_START_BEHIND_THE_GATE,
                    NO_KAFKA_1,
                    "sts-service-missing"),
            new Mistake(
                    "Kafka: voters with a wrong port",
                    KAFKA,
                    ".local:9093",
                    ".local:9094",
                    NO_START,
                    "Connection to node \\d \\(kafka-\\d.kafka-headless.production.svc.cluster.local/[0-9.]+:9094\\)"
                            + " could not be established.*"
                            + GAVE_UP,
                    "kafka-voter-is-no-node"),
            new Mistake(
                    "Kafka: voters in another namespace",
                    KAFKA,
                    ".kafka-headless.production.svc.cluster.local:9093",
                    ".kafka-headless.staging.svc.cluster.local:9093",
                    NO_START,
                    "UnknownHostException: kafka-1.kafka-headless.staging.svc.cluster.local.*" + GAVE_UP,
                    "peer-wrong-namespace"),
            new Mistake(
                    "Kafka: the headless Service hides pods that are not ready",
                    KAFKA,
                    PUBLISHED,
                    "",
                    NO_START_BEHIND_THE_GATE,
                    NO_KAFKA_1,
                    "kafka-voters-not-published"),
            new Mistake(
                    "Kafka: `OrderedReady`",
                    KAFKA,
                    "podManagementPolicy: Parallel",
                    "podManagementPolicy: OrderedReady",
                    NO_START_BEHIND_THE_GATE,
                    NO_KAFKA_1,
                    "kafka-ordered-start"),
            new Mistake(
                    "Kafka: `$(POD_NAME##*-)`",
                    KAFKA,
                    POD_INDEX,
                    "          value: $(POD_NAME##*-)\n",
                    NO_START,
                    "Invalid value \\$\\(POD_NAME##\\*-\\) for configuration (broker|node).id: Not a number",
                    "env-shell-syntax-in-ref"),
            new Mistake(
                    "Kafka: one node id on all pods",
                    KAFKA,
                    POD_INDEX,
                    "          value: \"0\"\n",
                    NO_START,
                    GAVE_UP,
                    "kafka-node-id-shared"),
            new Mistake(
                    "Kafka: one of three voters in another namespace",
                    new Good("kafka", "kafka-0", THREE_BROKERS.yaml()),
                    "1@kafka-1.kafka-headless.production",
                    "1@kafka-1.kafka-headless.staging",
                    NO_SECOND_LEADER,
                    "UnknownHostException: kafka-1.kafka-headless.staging.svc.cluster.local",
                    "peer-wrong-namespace"),
            new Mistake(
                    "Confluent's image: service links on beside a Service `kafka`",
                    new Good("cp-kafka", "kafka-0", confluent("7.6.0").yaml()),
                    "enableServiceLinks: false",
                    "enableServiceLinks: true",
                    NO_START,
                    "KAFKA_PORT is deprecated",
                    "kafka-service-links"),
            new Mistake(
                    "Confluent's image of Kafka 4.2 and newer: a controller without the line that unsets"
                            + " `KAFKA_ADVERTISED_LISTENERS`",
                    new Good(
                            "cp-kafka",
                            "kafka-controller-0",
                            confluent("8.2.0").dedicatedControllers(1).yaml()),
                    "          unset KAFKA_ADVERTISED_LISTENERS\n",
                    "",
                    NO_START,
                    "'advertised.listeners' must not be empty",
                    "kafka-advertised-empty"),
            new Mistake(
                    "Cassandra: a new node among the seeds",
                    cassandra(1).yaml(),
                    cassandra(2),
                    SEED,
                    SEED + ",cassandra-1.cassandra-headless.production.svc.cluster.local",
                    MISSING_ROWS,
                    "This node will not auto bootstrap because it is configured to be a seed node",
                    "cassandra-new-pod-is-seed"),
            new Mistake(
                    "Cassandra: seeds in another namespace",
                    cassandra(2),
                    SEED,
                    SEED.replace("production", "staging"),
                    NO_START,
                    "The seed provider lists no seeds\\.",
                    "peer-wrong-namespace"),
            new Mistake(
                    "Cassandra: no seeds",
                    cassandra(2),
                    "        - name: CASSANDRA_SEEDS\n",
                    "        - name: CASSANDRA_SEED_LIST\n",
                    SEPARATE_CLUSTERS,
                    "",
                    "cassandra-seeds-missing"),
            new Mistake(
                    "Elasticsearch: seeds in another namespace",
                    ELASTICSEARCH,
                    "value: elasticsearch-headless.production.svc.cluster.local",
                    "value: elasticsearch-headless.staging.svc.cluster.local",
                    NO_START,
                    "failed to resolve host \\[elasticsearch-headless.staging.svc.cluster.local\\].*master not discovered",
                    "peer-wrong-namespace"),
            new Mistake(
                    "Elasticsearch: initial master nodes by full DNS name",
                    ELASTICSEARCH,
                    MASTERS,
                    MASTERS.replaceAll("(elasticsearch-\\d)", "$1.elasticsearch-headless.production.svc.cluster.local"),
                    NO_START,
                    "master not discovered yet.*must discover master-eligible nodes \\[elasticsearch-0.elasticsearch-headless",
                    "es-initial-masters-unknown"),
            new Mistake(
                    "Elasticsearch: the headless Service hides pods that are not ready",
                    ELASTICSEARCH,
                    PUBLISHED,
                    "",
                    NO_START_BEHIND_THE_GATE,
                    "failed to resolve host \\[elasticsearch-headless.production.svc.cluster.local\\].*master not discovered",
                    "es-seed-hosts-not-headless"),
            new Mistake(
                    "OpenSearch: seeds in another namespace",
                    new Good(
                            "opensearch",
                            "opensearch-0",
                            OpenSearchNodesTest.NEW
                                    .replicas(2)
                                    .allow("quorum-too-small", "a test")
                                    .yaml()),
                    "value: opensearch-headless.production.svc.cluster.local",
                    "value: opensearch-headless.staging.svc.cluster.local",
                    NO_START,
                    "failed to resolve host \\[opensearch-headless.staging.svc.cluster.local\\].*"
                            + "cluster-manager not discovered",
                    "peer-wrong-namespace"),
            new Mistake(
                    "ZooKeeper: the headless Service hides pods that are not ready",
                    new Good(
                            "zookeeper",
                            "zookeeper-0",
                            StatefulStack.zookeeper("zookeeper")
                                    .namespace("production")
                                    .yaml()),
                    PUBLISHED,
                    "",
                    NO_START_BEHIND_THE_GATE,
                    // Again and again, not only until the others have started.
                    "((UnknownHostException|Failed to resolve address): zookeeper-1.*?){10}",
                    "headless-missing-publish-not-ready"));

    private Mistakes() {}

    private static KafkaStack confluent(String tag) {
        return THREE_BROKERS.replicas(1).image("confluentinc/cp-kafka:" + tag);
    }

    /** With one seed, and without the stack's start script, which has new nodes copy data whatever their seeds are. */
    private static Good cassandra(int replicas) {
        String yaml = StatefulStack.cassandra("cassandra")
                .namespace("production")
                .replicas(replicas)
                .initialReplicas(1)
                .memory("2Gi")
                .edit(
                        StatefulSet.class,
                        "cassandra",
                        set -> set.getSpec()
                                .getTemplate()
                                .getSpec()
                                .getContainers()
                                .getFirst()
                                .setCommand(List.of()))
                .yaml();
        return new Good("cassandra", "cassandra-0", yaml);
    }
}
