package dev.statefulstack.internal.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.Main;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.lint.Lint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The printed scripts, and what they make when they run. */
@Tag("exhaustive")
class ImportTest {
    /** A set as Bitnami's charts label it. Arguments: name, system, members, image, variables. */
    private static final String RELEASE = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata:
              name: %1$s
              namespace: shop
              labels: {app.kubernetes.io/instance: east, app.kubernetes.io/name: %2$s, helm.sh/chart: %2$s-1.2.3}
            spec:
              replicas: %3$d
              template:
                metadata:
                  labels: {app.kubernetes.io/instance: east, app.kubernetes.io/name: %2$s}
                spec:
                  containers:
                  - name: %2$s
                    image: %4$s
                    env: [%5$s]
                    resources: {requests: {cpu: "1", memory: 1Gi}, limits: {memory: 2Gi}}
                    volumeMounts: [{name: data, mountPath: /bitnami/%2$s}]
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {resources: {requests: {storage: 9Gi}}}
            ---
            """;

    @TempDir
    Path folder;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private static String script(String yaml) {
        return Adoption.script(Lint.of().text("old.yaml", yaml).run().documents(), List.of(), Systems.imports());
    }

    /** The server refuses it, and everybody can read it. */
    @Test
    void aNumberInPlaceOfATextIsReadAsItWasMeant() throws IOException {
        assertThat(run(
                        "import",
                        RELEASE.formatted("a", "kafka", 3, "example.com/kafka:1", "{name: ANSWER, value: 42}")))
                .isZero();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("\"ANSWER\", \"42\"")
                .doesNotContain("incomplete");
        assertThat(err.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    /** One script cannot say where each of them goes. */
    @Test
    void ofSeveralClustersOneIsNamed() throws IOException {
        for (String cluster : List.of("eu", "us")) {
            Files.createDirectory(folder.resolve(cluster));
            Files.writeString(
                    folder.resolve(cluster + "/a.yaml"), RELEASE.formatted("a", "kafka", 3, "example.com/kafka:1", ""));
        }
        assertThat(Main.run(
                        new PrintStream(out, false, StandardCharsets.UTF_8),
                        new PrintStream(err, false, StandardCharsets.UTF_8),
                        "import",
                        folder.toString()))
                .isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("pass the directory of one: " + folder + "/eu or " + folder + "/us");
        assertThat(Main.run(
                        new PrintStream(out, false, StandardCharsets.UTF_8),
                        new PrintStream(err, false, StandardCharsets.UTF_8),
                        "import",
                        folder + "/eu"))
                .isZero();
    }

    private int run(String command, String text) throws IOException {
        Path file = Files.writeString(folder.resolve("text"), text);
        out.reset();
        return Main.run(
                new PrintStream(out, false, StandardCharsets.UTF_8),
                new PrintStream(err, false, StandardCharsets.UTF_8),
                command,
                file.toString());
    }

    /** What the printed script makes. */
    private String made(String yaml) throws IOException {
        assertThat(run("run", script(yaml))).as(() -> err + "\n" + script(yaml)).isZero();
        return out.toString(StandardCharsets.UTF_8);
    }

    private static String release(String name, String system, int members, String image, String... variables) {
        Stream<String> env = Stream.of(variables)
                .map(each -> each.split("=", 2))
                .map(each -> "{name: " + each[0] + ", value: \"" + each[1] + "\"}");
        return RELEASE.formatted(name, system, members, image, String.join(", ", env.toList()));
    }

    // ---- releases of Bitnami's charts

    @Test
    void theSetsOfAKafkaReleaseAreOneStack() {
        String properties = """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: east-kafka-broker-configuration, namespace: shop}
                data:
                  server.properties: |
                    listeners=CLIENT://:9092,INTERNAL://:9094
                    listener.security.protocol.map=CONTROLLER:PLAINTEXT,CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT
                    log.retention.hours=48
                    auto.create.topics.enable=false
                    default.replication.factor=3
                    sasl.enabled.mechanisms=PLAIN
                """;
        String image = "registry.example.com/mirror/kafka:4.0.0-debian-12-r10";
        assertThat(script(release("east-kafka-controller", "kafka", 3, image, "KAFKA_CFG_PROCESS_ROLES=controller")
                        + release("east-kafka-broker", "kafka", 4, image, "KAFKA_HEAP_OPTS=-Xmx1g -Xms1g", "TZ=UTC")
                        + properties))
                .startsWith("""
                        // Source: StatefulSet east-kafka-controller, Bitnami's chart kafka-1.2.3
                        // Source: StatefulSet east-kafka-broker, Bitnami's chart kafka-1.2.3
                        emit(StatefulStack.kafka("east-kafka")
                                .namespace("shop")
                                .takesOver(BitnamiRelease.named("east"))
                                .image("apache/kafka:4.0.0")
                                .replicas(4)
                                .storage("9Gi")
                                .cpu("1").memory("2Gi")
                                .dedicatedControllers(3).controllerSize("1", "2Gi", "9Gi")
                                .heap("1Gi")
                                .env("TZ", "UTC")
                                .config("auto.create.topics.enable", "false")
                                .config("log.retention.hours", "48")
                                .withoutPlain()
                                .withoutMemberPasswords()
                                .clientsFromAnywhere());
                        """)
                .contains("// - min.insync.replicas=1, because the stack uses 2: ")
                .doesNotContain("sasl", "Not part of any stack");
    }

    @Test
    void zookeeperAndEtcdGetTheOfficialImageOfTheirVersion() {
        assertThat(script(release("east-zookeeper", "zookeeper", 3, "bitnami/zookeeper:3.9.3", "ZOO_TICK_TIME=3000")))
                .contains(
                        "StatefulStack.zookeeper(\"east-zookeeper\")",
                        "\"zookeeper:3.9.3\"",
                        "\"ZOO_TICK_TIME\", \"3000\"");
        assertThat(script(release("east-etcd", "etcd", 3, "bitnami/etcd:3.6.4", "ETCD_NAME=x")))
                .contains("StatefulStack.etcd(\"east-etcd\")", "\"quay.io/coreos/etcd:v3.6.4\"")
                .doesNotContain("ETCD_NAME");
    }

    /** What the chart and the stack have alike is not said; what the official image has otherwise is. */
    @Test
    void zookeeperKeepsTheTimesOfTheChart() {
        String image = "bitnami/zookeeper:3.9.3";
        assertThat(script(release("a", "zookeeper", 3, image, "ZOO_TICK_TIME=2000", "ZOO_INIT_LIMIT=10")))
                .contains(".env(\"ZOO_INIT_LIMIT\", \"10\")")
                .doesNotContain("ZOO_TICK_TIME");
        assertThat(script(release("a", "zookeeper", 3, image, "ZOO_HEAP_SIZE=2048", "ZOO_MAX_SESSION_TIMEOUT=90000")))
                .contains(".env(\"ZK_SERVER_HEAP\", \"2048\")", ".config(\"maxSessionTimeout\", \"90000\")");
    }

    @Test
    void aValueIsImportedAsTheServerReadsIt() {
        String yaml = StatefulStack.kafka("a")
                .namespace("shop")
                .config("client.quota.callback.class", "\\w$$")
                .yaml();

        assertThat(script(yaml)).contains(".config(\"client.quota.callback.class\", \"\\\\w$$\")");
    }

    @Test
    void settingsOfTheUserAreNotThoseOfTheChart() throws IOException {
        String etcd = release("a-etcd", "etcd", 3, "bitnami/etcd:3.6.4", "ETCD_HEARTBEAT_INTERVAL=500", "ETCD_NAME=x");
        assertThat(made(etcd)).contains("name: ETCD_HEARTBEAT_INTERVAL").doesNotContain("ETCD_NAME");
        String files =
                "      volumes: [{name: config, configMap: {name: mine}}, {name: s, configMap: {name: a-scripts}}]\n";
        assertThat(script(etcd.replace("      containers:", files + "      containers:")))
                .contains("// - the settings in the ConfigMap mine: ")
                .doesNotContain("a-scripts");
    }

    @Test
    void cassandraKeepsTheIdentityStoredOnItsDisks() {
        String image = "bitnami/cassandra:5.0.5";
        String names = "CASSANDRA_CLUSTER_NAME=orders";
        String center = "CASSANDRA_DATACENTER=west";
        assertThat(script(release("east-cassandra", "cassandra", 3, image, names, center, "CASSANDRA_NUM_TOKENS=16")))
                .contains(".clusterName(\"orders\")", ".dataCenter(\"west\")", ".numTokens(16)");
        assertThat(script(release("c", "cassandra", 3, image, center, "CASSANDRA_ENDPOINT_SNITCH=SimpleSnitch")))
                .doesNotContain("dataCenter");
    }

    @Test
    void elasticsearchHasDedicatedMastersAndNoOtherSets() {
        String image = "bitnami/elasticsearch:9.1.2";
        assertThat(script(release("east-elasticsearch-master", "elasticsearch", 3, image)
                        + release("east-elasticsearch-data", "elasticsearch", 2, image)
                        + release("east-elasticsearch-ingest", "elasticsearch", 2, image)))
                .contains(
                        "StatefulStack.elasticsearch(\"east-elasticsearch\")",
                        "elastic.co/elasticsearch/elasticsearch:9.1.2\")\n        .replicas(2)",
                        ".dedicatedMasters(3).masterCpu(\"1\").masterMemory(\"2Gi\").masterStorage(\"9Gi\")",
                        ".insecure()",
                        "// - the StatefulSet east-elasticsearch-ingest: ");
    }

    /** Without it, nobody can log in after the move: the chart has the password on no volume. */
    @Test
    void elasticsearchKeepsThePasswordOfTheChart() throws IOException {
        String yaml = release(
                        "east-elasticsearch-master",
                        "elasticsearch",
                        3,
                        "bitnami/elasticsearch:9.1.2",
                        "ELASTICSEARCH_ENABLE_SECURITY=true")
                .replace("      containers:", """
                              volumes:
                              - {name: elasticsearch-certificates, secret: {secretName: east-crt}}
                              - name: elasticsearch-secrets
                                projected: {sources: [{secret: {name: east-users}}, {secret: {name: keystores}}]}
                              containers:\
                        """);
        assertThat(script(yaml)).contains("""
                        .tls("east-crt")
                        .adminPassword("east-users", "elasticsearch-password")
                        .clientsFromAnywhere());
                """);
        assertThat(made(yaml)).contains("name: ELASTIC_PASSWORD");
        String variable = "{name: ELASTICSEARCH_PASSWORD, valueFrom: {secretKeyRef: {name: users, key: root}}}";
        assertThat(script(yaml.replace("env: [", "env: [" + variable + ", ").replace("-secrets", "-others")))
                .contains(".adminPassword(\"users\", \"root\")");
    }

    @Test
    void rabbitMqKeepsSecretsPluginsAndLines() {
        String lines = """
                default_user = root
                cluster_name = x
                cluster_formation.k8s.host = kubernetes.default
                cluster_partition_handling = ignore
                tcp_listen_options.backlog = 4096
                tcp_listen_options.nodelay = true
                # heartbeat = 9
                heartbeat = 30
                """;
        String set = release(
                        "rabbitmq",
                        "rabbitmq",
                        3,
                        "bitnami/rabbitmq:4.1.3",
                        "RABBITMQ_USERNAME=root",
                        "RABBITMQ_PLUGINS=rabbitmq_management, rabbitmq_shovel")
                .replace("      containers:", """
                              volumes:
                              - {name: certs, projected: {sources: [{secret: {name: rabbitmq-tls}}]}}
                              - name: rabbitmq-secrets
                                projected:
                                  sources:
                                  - secret: {name: users, items: [{key: root, path: rabbitmq-password}]}
                                  - secret: {name: cookie}
                              containers:\
                        """);
        assertThat(script(set + rabbitMqConfig(lines))).contains("""
                        .image("rabbitmq:4.1.3-management")
                        .replicas(3)
                        .storage("9Gi")
                        .cpu("1").memory("2Gi")
                        .tls("rabbitmq-tls")
                        .alsoWithoutTls()
                        .admin("root", "users", "root")
                        .cookie("cookie", "rabbitmq-erlang-cookie")
                        .plugin("rabbitmq_shovel")
                        .config("cluster_partition_handling", "ignore")
                        .config("tcp_listen_options.backlog", "4096")
                        .config("heartbeat", "30")
                        .clientsFromAnywhere());
                """);
        assertThat(script(set + rabbitMqConfig(lines.replace("= ignore", "= autoheal"))))
                .doesNotContain("partition");
    }

    private static String rabbitMqConfig(String lines) {
        return """
                apiVersion: v1
                kind: Secret
                metadata: {name: rabbitmq-config, namespace: shop}
                data: {rabbitmq.conf: %s}
                """.formatted(Base64.getEncoder().encodeToString(lines.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aNewClusterCopiesTheDataOfRedis() throws IOException {
        String image = "bitnami/redis:7.2.5";
        String yaml =
                release("east-redis-master", "redis", 1, image) + release("east-redis-replicas", "redis", 2, image);
        assertThat(script(yaml))
                .contains("emit(StatefulStack.redis(\"new-east-redis\")", ".image(\"redis:7.2.5\")", ".replicas(3)")
                .doesNotContain("takesOver");
        assertThat(made(yaml)).contains("name: new-east-redis-sentinel");
    }

    /** A server cannot read data of a module that it has not loaded. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            redis:8.2.11        | env: []                                                    | redisbloom.so redisearch.so rejson.so redistimeseries.so
            redis:8.2-alpine    | args: [--appendonly, "yes"]                                | redisbloom.so redisearch.so rejson.so redistimeseries.so
            redis:8.2.11        | command: [docker-entrypoint.sh, redis-server]              | redisbloom.so redisearch.so rejson.so redistimeseries.so
            redis:8.2.11        | command: [redis-server]                                    |
            redis:8.2.11        | args: [sh, -c, redis-server]                               |
            redis:8.2.11        | command: [redis-server, --loadmodule, /a.so, --save, "60 1"] | /a.so
            redis:7.4.12        | env: []                                                    |
            valkey/valkey:8.1.12 | env: []                                                   |
            """)
    void redisKeepsItsModules(String image, String start, String modules) throws IOException {
        String yaml = """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: cache, namespace: shop}
                spec:
                  selector: {matchLabels: {app: cache}}
                  template:
                    metadata: {labels: {app: cache}}
                    spec: {containers: [{name: cache, image: "%s", %s}]}
                """.formatted(image, start);
        assertThat(modulesIn(script(yaml))).isEqualTo(modules == null ? "" : modules);
    }

    @Test
    void theModulesOfARedisReleaseGetThePathsOfTheOfficialImage() throws IOException {
        String release = release("redis-master", "redis", 1, "bitnami/redis:8.2.1");
        assertThat(script(release)).contains("MODULE LIST");
        String yaml = release.replace(
                        "      containers:",
                        "      volumes: [{name: config, configMap: {name: redis}}]\n      containers:")
                + """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: redis, namespace: shop}
                data:
                  redis.conf: |
                    # loadmodule /opt/bitnami/redis/lib/redis/modules/redisbloom.so
                    loadmodule /opt/bitnami/redis/lib/redis/modules/redisearch.so TIMEOUT 100
                    loadmodule /opt/bitnami/redis/lib/redis/modules/rejson.so
                    loadmodule /opt/bitnami/redis/cell.so
                """;
        assertThat(modulesIn(script(yaml))).isEqualTo("redisearch.so TIMEOUT 100 rejson.so");
        assertThat(script(yaml)).contains("the module cell.so").doesNotContain("MODULE LIST");
        assertThat(made(yaml)).contains("loadmodule /usr/local/lib/redis/modules/rejson.so");
    }

    private static String modulesIn(String script) {
        return Pattern.compile("(?m)^ +\\.config\\(\"loadmodule\", \"(?:/usr/local/lib/redis/modules/)?(.*)\"\\)")
                .matcher(script)
                .results()
                .map(call -> call.group(1))
                .collect(Collectors.joining(" "));
    }

    // ---- anybody's manifests

    @Test
    void anyOtherServerIsDescribedByItsManifests() throws IOException {
        String yaml = """
                apiVersion: v1
                kind: List
                items:
                - {apiVersion: v1, kind: Secret, metadata: {name: keys}, data: {cookie: c2VjcmV0}}
                - {apiVersion: v1, kind: ConfigMap, metadata: {name: conf}, data: {a.conf: "x = 1\\ny = 2\\n"}}
                - apiVersion: v1
                  kind: Service
                  metadata: {name: queue-peers}
                  spec: {clusterIP: None, selector: {app: queue}, ports: [{port: 7000}, {port: 5000}]}
                - apiVersion: v1
                  kind: Service
                  metadata: {name: queue}
                  spec: {selector: {app: queue}, ports: [{port: 5000, targetPort: work}]}
                - apiVersion: apps/v1
                  kind: StatefulSet
                  metadata: {name: queue}
                  spec:
                    serviceName: queue-peers
                    replicas: 3
                    template:
                      metadata: {labels: {app: queue}}
                      spec:
                        hostNetwork: true
                        nodeSelector: {disk: fast}
                        tolerations: [{key: queue, operator: Exists, effect: NoSchedule}]
                        securityContext: {runAsUser: 70}
                        initContainers: [{name: prepare, image: "busybox:1"}]
                        containers:
                        - name: queue
                          image: example.com/queue:2.0
                          args: [serve]
                          envFrom: [{secretRef: {name: more}}]
                          env:
                          - {name: WHO, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
                          - {name: PASSWORD, valueFrom: {secretKeyRef: {name: keys, key: password}}}
                          ports: [{name: work, containerPort: 5000}, {name: peer, containerPort: 7000}]
                          livenessProbe: {tcpSocket: {port: work}, initialDelaySeconds: 60}
                          resources: {requests: {cpu: 100m}, limits: {memory: 1Gi}}
                          volumeMounts:
                          - {name: store, mountPath: /data}
                          - {name: conf, mountPath: /etc/queue}
                          - {name: keys, mountPath: /run/cookie, subPath: cookie}
                          - {name: host, mountPath: /host}
                        - {name: exporter, image: "exporter:1"}
                        volumes:
                        - {name: conf, configMap: {name: conf}}
                        - {name: keys, secret: {secretName: keys}}
                        - {name: host, hostPath: {path: /}}
                    volumeClaimTemplates:
                    - metadata: {name: store}
                      spec: {storageClassName: ssd, resources: {requests: {storage: 5Gi}}}
                - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {}}}
                """;
        assertThat(script(yaml))
                .startsWith("""
                // Source: StatefulSet queue
                emit(StatefulStack.of("queue")
                        .image("example.com/queue:2.0")
                        .replicas(3)
                        .storage("5Gi", "ssd")
                        .cpu("100m").memory("1Gi")
                        .port("work", 5000)
                        .port("peer", 7000, Port.Role.PEER)
                        .arg("serve")
                        .user(70)
                        .env("WHO", Env.Self.NAME)
                        .envFromSecret("PASSWORD", "keys", "password")
                        .data("/data")
                        .file("/etc/queue/a.conf", "x = 1\\ny = 2\\n")
                        .secretFile("/run/cookie", "keys", "cookie")
                        .liveness(Probe.tcp("work"))
                        .startup(Probe.tcp("work").failures(9))
                        .startInOrder()
                        .nodeSelector("disk", "fast")
                        .toleration("queue", Toleration.Effect.NO_SCHEDULE)
                        .label("app", "queue"));
                // Not converted:
                """)
                .contains(
                        "- envFrom: ",
                        "- hostNetwork: ",
                        "- the container exporter: ",
                        "- the init container prepare: ",
                        "- the volume host at /host: ",
                        "not store-...",
                        "// - Deployment web\n// - Secret keys\n")
                .doesNotContain("c2VjcmV0");
        assertThat(made(yaml)).contains("storageClassName: ssd", "a.conf: |\n    x = 1\n    y = 2");
    }

    @Test
    void anOfficialImageGetsTheStackOfItsSystem() throws IOException {
        String yaml = """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: zk, namespace: shop}
                spec:
                  serviceName: zk
                  replicas: 3
                  template:
                    spec: {containers: [{name: zk, image: "zookeeper:3.9.4", env: [{name: ZOO_TICK_TIME, value: "1000"}]}]}
                """;
        assertThat(script(yaml))
                .contains(
                        "StatefulStack.zookeeper(\"zk\")",
                        ".env(\"ZOO_TICK_TIME\", \"1000\")",
                        "// - SERVER_JVMFLAGS, ZK_SERVER_HEAP, ZOO_4LW");
        assertThat(script(yaml.replace("ZOO_TICK_TIME", "SERVER_JVMFLAGS").replace("1000", "-Da=b")))
                .contains(".env(\"SERVER_JVMFLAGS\", \"-Da=b\")");
        assertThat(made(yaml)).contains("image: zookeeper:3.9.4", "name: zk-headless");
    }

    /** The code of a script is made of texts that anybody may have written. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"); System.exit(7); //",
                "*/ \\u000a System.exit(7); //",
                "\\",
                "a\"\"\"b\n\\u0022\"\"\"\"\" \n",
                "\u001b[0m\t\r\n x \n"
            })
    void hostileTextsStayTexts(String text) throws IOException {
        String quoted = dev.statefulstack.internal.text.yaml.Json.write(text).strip();
        String long_ = dev.statefulstack.internal.text.yaml.Json.write(text + " and more, ".repeat(12))
                .strip();
        String yaml = """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: a, labels: {helm.sh/chart: %1$s}}
                spec:
                  serviceName: a
                  template:
                    spec:
                      tolerations: [{key: a, effect: %1$s}]
                      containers:
                      - {name: a, image: "a:1", ports: [{name: a, containerPort: 1}], args: [%1$s, %2$s]}
                      - {name: %1$s}
                """.formatted(quoted, long_);
        String made = made(yaml);
        assertThat(Lint.of().text("new.yaml", made).run().documents().stream()
                        .filter(document -> document.kind().equals("StatefulSet"))
                        .map(document -> new dev.statefulstack.internal.manifest.Workload(document)
                                .containers()
                                .getFirst())
                        .flatMap(container ->
                                dev.statefulstack.internal.manifest.Nodes.items(container, "args").stream())
                        .map(dev.statefulstack.internal.manifest.Nodes::text))
                .containsExactly(text, text + " and more, ".repeat(12));
    }

    // ---- what members are told about each other

    /** A server that no stack knows. Arguments: variables and arguments, as YAML. */
    private static String server(String env, String... arguments) {
        return """
                apiVersion: v1
                kind: Service
                metadata: {name: peers, namespace: shop}
                spec: {clusterIP: None, selector: {app: db}, ports: [{name: sql, port: 5000}]}
                ---
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db, namespace: shop}
                spec:
                  serviceName: peers
                  replicas: 3
                  template:
                    metadata: {labels: {app: db}}
                    spec:
                      containers:
                      - name: db
                        image: example.com/db:1
                        ports: [{name: sql, containerPort: 5000}]
                        env: [%s]
                        args: [%s]
                        volumeMounts: [{name: conf, mountPath: /etc/db}]
                      volumes: [{name: conf, configMap: {name: conf}}]
                ---
                """.formatted(env, String.join(", ", arguments));
    }

    static Stream<Arguments> texts() {
        String host = ".peers.shop.svc.cluster.local";
        return Stream.of(
                Arguments.of("--join=db-0.peers:5000,db-1.peers:5000,db-2.peers:5000", """
                        .arg("--join=", Peers.all("{host}:5000"))"""),
                Arguments.of(
                        "db-0=http://db-0" + host + ":1/x,db-1=http://db-1" + host + ":1/x,db-2=http://db-2" + host
                                + ":1/x",
                        """
                        .arg("", Peers.all("{name}=http://{host}:1/x"))"""),
                Arguments.of("server.1=db-0.peers:1:2 server.2=db-1.peers:1:2 server.3=db-2.peers:1:2", """
                        .arg("", Peers.all("server.{id}={host}:1:2").idBase(1).separatedBy(" "))"""),
                Arguments.of("0@db-0.peers:9,1@db-1.peers:9,2@db-2.peers:9", """
                        .arg("", Peers.all("{id}@{host}:9"))"""),
                Arguments.of("[\"db-0.peers\", \"db-1.peers\", \"db-2.peers\"] --fast", """
                        .arg("[", Peers.all("\\"{host}\\"").separatedBy(", ").suffix("] --fast"))"""),
                Arguments.of("--seeds=db-0.peers,db-1.peers", """
                        .arg("--seeds=", Peers.first(2, "{host}"))"""),
                Arguments.of("--primary=db-0.peers.shop:5000", """
                        .arg("--primary=", Peers.member(0, "{host}:5000"))"""),
                Arguments.of("--me=http://$(ME)" + host + ":5000", """
                        .arg("--me=", Peers.self("http://{host}:5000"))"""),
                Arguments.of("http://db-{0...2}" + host + "/data", """
                        .arg("http://db-{0...2}.db-headless.shop.svc.cluster.local/data")"""),
                Arguments.of("dns+peers:5000", """
                        .arg("dns+db-headless:5000")"""),
                Arguments.of("exec db $(hostname).peers /var/peers.log", """
                        .arg("exec db $(hostname).db-headless /var/peers.log")"""));
    }

    /** The stack's headless Service has another name, and who adds a member wants it in the lists. */
    @ParameterizedTest
    @MethodSource("texts")
    void namesOfMembersAreComputed(String text, String call) throws IOException {
        String yaml = server(
                "{name: ME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}",
                dev.statefulstack.internal.text.yaml.Json.write(text).strip());
        assertThat(script(yaml)).contains("\n        " + call + "\n");
        assertThat(made(yaml)).contains("db-headless").doesNotContain("peers:5000", ".peers.");
    }

    @Test
    void listsInFilesAndVariablesAreComputed() throws IOException {
        String yaml =
                server("{name: PEERS, value: 'db-0.peers,db-1.peers,db-2.peers'}, {name: DB_SERVICE, value: peers}")
                        + """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: conf, namespace: shop}
                data:
                  db.conf: |
                    join { url = "http://db-0.peers:5000" }
                    join { url = "http://db-1.peers:5000" }
                    join { url = "http://db-2.peers:5000" }
                    voters = db-0.peers db-1.peers db-2.peers
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web, namespace: shop}
                spec: {selector: {}, template: {spec: {containers: [{name: web, args: ["--db=db-0.peers:5000"]}]}}}
                """;
        assertThat(script(yaml))
                .contains(
                        ".env(\"PEERS\", Peers.all(\"{host}\"))",
                        ".env(\"DB_SERVICE\", \"db-headless\")",
                        "        @{members}\n                voters = @{members2}\n",
                        "// - Deployment shop/web: the first pod of db will be db-0.db-headless\n");
        String host = "%s.db-headless.shop.svc.cluster.local";
        assertThat(made(yaml))
                .contains(
                        "    join { url = \"http://" + host.formatted("db-0") + ":5000\" }\n    join {",
                        "voters = " + host.formatted("db-0") + " " + host.formatted("db-1") + " ");
    }

    /** A list with a pod that is not there is wrong, and the script's error says so. */
    @Test
    void aWrongListStaysWrong() throws IOException {
        String yaml = server("{name: PEERS, value: 'db-0.peers,db-1.peers,db-2.peers,db-3.peers'}");
        assertThat(run("run", script(yaml))).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("peer-ordinal-out-of-range", "db has the ordinals 0 to 2")
                .doesNotContain("peer-wrong-service");
    }

    private static String etcd(String env) {
        return server(env, "--name=$(ME)")
                .replace("example.com/db:1", "quay.io/coreos/etcd:v3.6.4")
                .replace("conf", "c");
    }

    @Test
    void variablesKeepTheirOrder() throws IOException {
        String yaml = etcd("{name: ME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: WHO, value: $(ME)},"
                        + " {name: ETCD_NAME, value: $(ME)}, {name: ETCD_AUTO_COMPACTION_RETENTION, value: '1'}")
                .replaceAll("volume(Mounts|s): .*", "");
        assertThat(script(yaml)).contains("""
                        .env("ME", Env.Self.NAME)
                        .env("WHO", "$(ME)")
                        .history("1")
                """).contains(" ETCD_NAME,");
        assertThat(made(yaml)).contains("--auto-compaction-retention=1\n");
        assertThat(script(yaml.replace("[--name=$(ME)]", "[--auto-compaction-mode=revision]")))
                .contains("auto-compaction that keeps 1 revision:")
                .doesNotContain(".history(\"1\")");
    }

    @Test
    void aVersionWithoutAStackIsDescribedByItsManifests() throws IOException {
        String yaml = server("{name: MAX_HEAP_SIZE, value: 2G}")
                .replace("example.com/db:1", "cassandra:3.11.6")
                .replaceAll("volume(Mounts|s): .*", "");
        assertThat(script(yaml)).contains("StatefulStack.of(\"db\")", ".memory(\"4Gi\")");
    }

    @Test
    void aSetWithoutMembersStaysAsItIs() throws IOException {
        assertThat(script(server("").replace("replicas: 3", "replicas: 0")))
                .contains("// StatefulSet db has 0 replicas")
                .doesNotContain("emit(");
    }

    // ---- what stacks made

    static Stream<String> golden() {
        return Golden.names().stream()
                .filter(name -> name.matches("(custom|zookeeper|etcd)/.*"))
                // A release that was taken over has its stack already.
                .filter(name -> !name.endsWith("/release-taken-over"));
    }

    /** Where something is missing, a comment says so. */
    @ParameterizedTest
    @MethodSource("golden")
    void theManifestsOfAStackComeBack(String name) throws IOException {
        // Other calls can give the same objects.
        String yaml = Golden.withoutCalls(Golden.read(name));
        String made = Golden.withoutCalls(made(Golden.read(name)));
        if (!script(yaml).contains("// Not converted:")) {
            assertThat(made).isEqualTo(yaml);
        }
        assertThat(name.matches(".*(custom/(commands|etcd)|/secure|/tls|/backed-up).*"))
                .isEqualTo(!made.equals(yaml));
    }

    // ---- the command

    @Test
    void withoutAStatefulSetTheCommandSaysWhatToPass() throws IOException {
        assertThat(run("import", "{apiVersion: v1, kind: Service, metadata: {name: a}}"))
                .isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("no StatefulSet", "kubectl get sts,svc,cm,pdb -o yaml");
        assertThat(run("import", "kind: [")).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("cannot read", "text:2");
    }

    @Test
    void whatOnlyTheOldPodsNeededIsNotKept() {
        String others = """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata: {name: reader, namespace: shop, labels: {app.kubernetes.io/instance: east}}
                ---
                apiVersion: v1
                kind: Secret
                metadata: {name: password, namespace: shop, labels: {app.kubernetes.io/instance: east}}
                ---
                apiVersion: v1
                kind: Secret
                metadata: {name: token, namespace: shop, labels: {app.kubernetes.io/instance: east}}
                ---
                apiVersion: batch/v1
                kind: CronJob
                metadata: {name: saver, namespace: shop, labels: {app.kubernetes.io/instance: east}}
                spec: {jobTemplate: {spec: {template: {spec: {volumes: [{secret: {secretName: password}}]}}}}}
                """;
        assertThat(script(release("east", "etcd", 3, "bitnami/etcd:3.6.4-debian-12-r3") + others))
                .endsWith("""
                        // Not part of any stack, so keep their YAML:
                        // - CronJob saver
                        // - Secret password
                        """);
    }

    /** {@code plan} deletes them at the end. */
    @Test
    void nodesWithoutDataAreNotKept() {
        String image = "bitnami/elasticsearch:9.1.2-debian-12-r0";
        assertThat(script(release("east-master", "elasticsearch", 3, image)
                        + release("east-data", "elasticsearch", 3, image)
                        + release("east-ingest", "elasticsearch", 2, image)))
                .contains("the StatefulSet east-ingest: the data nodes take over its role")
                .doesNotContain("keep its YAML");
    }

    /** A script without the broken object looks complete, and errors on the terminal are gone when somebody reads it. */
    @Test
    void theScriptSaysWhatCouldNotBeRead() throws IOException {
        String set = release("east-etcd", "etcd", 3, "bitnami/etcd:3.6.4");
        assertThat(run("import", set + "kind: Secret\ndata: {a: \"eA==\"---\n")).isEqualTo(2);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .startsWith("// This script is incomplete.")
                .containsPattern("// - \\S*text:[0-9]+")
                .contains("\n\n// Source: StatefulSet east-etcd");
        assertThat(run("import", set)).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).startsWith("// Source: ");
    }

    @Test
    void aValueOfAnotherTypeIsNotAbsent() {
        String set = release("east-etcd", "postgresql", 3, "acme/db:3.6.4");
        assertThat(script(set.replace("replicas: 3", "replicas: \"3\"")))
                .isEqualTo(script(set))
                .contains(".replicas(3)");
        assertThat(script(set.replace("replicas: 3", "replicas: ${N}")))
                .doesNotContain(".replicas(")
                .contains("// Not converted:", "// - replicas: the string '${N}' was found");
    }
}
