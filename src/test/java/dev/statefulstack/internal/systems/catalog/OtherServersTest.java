package dev.statefulstack.internal.systems.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Step;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.check.Finding;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.plan.Env;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Servers that people run without a stack: mistakes in their manifests, their numbers, versions and answers. */
class OtherServersTest {
    private static final String SET = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db, namespace: shop}
            spec:
              serviceName: db
              replicas: %d
              podManagementPolicy: %s
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec:
                  containers: [{name: db, image: "%s", %s}]
                  %s
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
            """;

    private static final String CONFIG = """
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: config, namespace: shop}
            data: {server.conf: "%s"}
            """;

    private static final String READS_CONFIG = "volumes: [{name: config, configMap: {name: config}}]";

    private static List<String> lint(String manifest) {
        return StatefulStack.lint().text("x.yaml", manifest).run().findings().stream()
                .map(Finding::id)
                .toList();
    }

    private static String set(String image, String container, String pod) {
        return SET.formatted(3, "Parallel", image, container, Objects.requireNonNullElse(pod, ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            postgres-volume-not-empty ~ postgres:16.4 ~ volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}] ~ volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data, subPath: pgdata}]
            postgres-volume-not-empty ~ postgis/postgis:16-3.4 ~ volumeMounts: [{name: data, mountPath: /data/}], env: [{name: PGDATA, value: /data}] ~ volumeMounts: [{name: data, mountPath: /data}], env: [{name: PGDATA, value: /data/pgdata}]
            postgres-volume-moved ~ postgres:18.0 ~ volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}] ~ volumeMounts: [{name: data, mountPath: /var/lib/postgresql}]
            postgres-volume-moved ~ postgres ~ volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}] ~ volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}], env: [{name: PGDATA, value: /var/lib/postgresql/data/pgdata}]
            mariadb-synced-to-live ~ mariadb:11.8 ~ livenessProbe: {exec: {command: [healthcheck.sh, --connect, --galera_online]}} ~ livenessProbe: {exec: {command: [healthcheck.sh, --connect]}}
            mongodb-ready-only-as-primary ~ mongo:7.0 ~ readinessProbe: {exec: {command: [mongosh, --eval, "db.hello().isWritablePrimary"]}} ~ readinessProbe: {exec: {command: [mongosh, --eval, "db.hello().isWritablePrimary || db.hello().secondary"]}}
            mongodb-ready-only-as-primary ~ mongo:4.4 ~ readinessProbe: {exec: {command: [mongo, --eval, "db.isMaster().ismaster"]}} ~ readinessProbe: {exec: {command: [mongo, --eval, "db.isMaster()"]}}
            mongodb-state-to-live ~ mongo:7.0 ~ livenessProbe: {exec: {command: [mongosh, --eval, rs.status().ok]}} ~ livenessProbe: {exec: {command: [mongosh, --eval, db.adminCommand('ping').ok]}}
            minio-quorum-to-live ~ minio/minio ~ livenessProbe: {httpGet: {path: /minio/health/cluster, port: 9000}} ~ livenessProbe: {httpGet: {path: /minio/health/live, port: 9000}}
            nats-quorum-to-live ~ nats:2.14 ~ livenessProbe: {httpGet: {path: /healthz, port: 8222}} ~ livenessProbe: {httpGet: {path: "/healthz?js-enabled-only=true", port: 8222}}
            consul-leader-to-live ~ hashicorp/consul:1.20.2 ~ livenessProbe: {exec: {command: [sh, -c, "curl -s localhost:8500/v1/status/leader | grep ."]}} ~ livenessProbe: {tcpSocket: {port: 8300}}
            vault-sealed-to-live ~ hashicorp/vault:1.18.3 ~ livenessProbe: {httpGet: {path: "/v1/sys/health?standbyok=true", port: 8200}} ~ livenessProbe: {httpGet: {path: "/v1/sys/health?standbyok=true&sealedcode=204", port: 8200}}
            vault-sealed-to-live ~ openbao/openbao:2.4.1 ~ livenessProbe: {exec: {command: [bao, status]}} ~ livenessProbe: {exec: {command: [bao, status]}}, env: [{name: BAO_SEAL_TYPE, value: transit}]
            clickhouse-replicas-to-be-ready ~ clickhouse/clickhouse-server:25.8 ~ readinessProbe: {httpGet: {path: /replicas_status, port: 8123}} ~ readinessProbe: {httpGet: {path: /ping, port: 8123}}
            clickhouse-replicas-to-live ~ clickhouse/clickhouse-server:25.8 ~ livenessProbe: {httpGet: {path: /replicas_status, port: 8123}} ~ livenessProbe: {httpGet: {path: /ping, port: 8123}}
            bookkeeper-known-by-address ~ apache/bookkeeper:4.17.2 ~ env: [{name: BK_zkServers, value: zk}] ~ env: [{name: BK_useHostNameAsBookieID, value: "true"}]
            emqx-known-by-address ~ emqx/emqx:5.8.4 ~ env: [{name: EMQX_NAME, value: emqx}] ~ env: [{name: EMQX_HOST, value: $(POD_NAME).db}]
            """)
    void theLintFindsIt(String rule, String image, String wrong, String right) {
        assertThat(lint(set(image, wrong, ""))).contains(rule);
        assertThat(lint(set(image, right, ""))).doesNotContain(rule, "yaml-syntax");
    }

    @Test
    void filesOfSecretsAndConfigMapsMayBeRefused() {
        String pod = "securityContext: {fsGroup: 999}\n      volumes: [{name: key, secret: {secretName: key}}]";
        String mongo = "args: [--replSet=rs0, --keyFile=/key/file], volumeMounts: [{name: key, mountPath: /key}]";
        assertThat(lint(set("mongo:7.0", mongo, pod))).contains("mongodb-key-file-open");
        assertThat(lint(set("mongo:7.0", mongo, pod.replace("secret: {secretName: key}", "emptyDir: {}"))))
                .doesNotContain("mongodb-key-file-open");

        String users = "env: [{name: CLICKHOUSE_PASSWORD, value: a}], volumeMounts: [{name: config, mountPath: %s}]";
        String directory = "/etc/clickhouse-server/users.d";
        assertThat(lint(set("clickhouse/clickhouse-server:25.8", users.formatted(directory), READS_CONFIG)))
                .contains("clickhouse-users-read-only");
        assertThat(lint(set(
                        "clickhouse/clickhouse-server:25.8",
                        users.formatted(directory + "/a.xml, subPath: a.xml"),
                        READS_CONFIG)))
                .doesNotContain("clickhouse-users-read-only");
    }

    /** A file says whether the seal opens by itself; one that nobody sees may say so. */
    @Test
    void theSealIsReadFromTheConfiguration() {
        String vault = set(
                "hashicorp/vault:1.18.3", "livenessProbe: {httpGet: {path: /v1/sys/health, port: 8200}}", READS_CONFIG);
        assertThat(lint(vault + CONFIG.formatted("storage raft {}"))).contains("vault-sealed-to-live");
        assertThat(lint(vault + CONFIG.formatted("seal awskms {}"))).doesNotContain("vault-sealed-to-live");
        assertThat(lint(vault)).doesNotContain("vault-sealed-to-live");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            nats-ordered-start ~ nats:2.14 ~ startupProbe: {httpGet: {path: /healthz, port: 8222}}
            consul-ordered-start ~ consul:1.15.4 ~ readinessProbe: {exec: {command: [sh, -c, "curl -s localhost:8500/v1/status/leader | grep ."]}}
            """)
    void podsThatAreReadyOnlyTogetherStartTogether(String rule, String image, String probe) {
        assertThat(lint(SET.formatted(3, "OrderedReady", image, probe, ""))).contains(rule);
        assertThat(lint(SET.formatted(3, "Parallel", image, probe, ""))).doesNotContain(rule);
        assertThat(lint(SET.formatted(1, "OrderedReady", image, probe, ""))).doesNotContain(rule);
    }

    @Test
    void aStackIsToldInItsOwnWords() {
        CustomStack postgres = StatefulStack.of("postgres")
                .namespace("shop")
                .image("postgres:16.4")
                .user(999)
                .replicas(1)
                .port("sql", 5432)
                .data("/var/lib/postgresql/data")
                .storage("20Gi")
                .env("POSTGRES_PASSWORD", Env.SecretKey.of("postgres", "password"));
        assertThat(postgres.findings())
                .filteredOn(finding -> finding.id().equals("postgres-volume-not-empty"))
                .extracting(Finding::fix)
                .containsExactly("for a new database, call .env(\"PGDATA\", \"/var/lib/postgresql/data/pgdata\")");
        assertThat(postgres.env("PGDATA", "/var/lib/postgresql/data/pgdata").findings())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "bitnami/mongodb:7.0, MONGODB_ADVERTISED_HOSTNAME",
        "hashicorp/vault:1.18.3, VAULT_CLUSTER_ADDR",
        "openbao/openbao:2.4.1, BAO_CLUSTER_ADDR",
        "couchdb:3.4.2, NODENAME",
        "apache/bookkeeper:4.17.2, BK_advertisedAddress",
        "apachepulsar/pulsar:4.0.6, advertisedAddress",
        "emqx/emqx:5.8.4, EMQX_HOST",
    })
    void dataBelongsToNoAddress(String image, String variable) {
        String env = "env: [{name: " + variable + ", valueFrom: {fieldRef: {fieldPath: %s}}}]";
        assertThat(lint(set(image, env.formatted("status.podIP"), ""))).contains("data-named-by-address");
        assertThat(lint(set(image, env.formatted("metadata.name"), ""))).doesNotContain("data-named-by-address");
    }

    private static Change plan(String image, String imageAfter, int from, int to, String container, String after) {
        String old = SET.formatted(from, "Parallel", image, container, "");
        String now = SET.formatted(to, "Parallel", imageAfter, after, "");
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    private static Change grow(String image, int from, int to, String container) {
        return plan(image, image, from, to, container, container);
    }

    private static String steps(Change change) {
        return change.steps().stream().map(Step::title).collect(Collectors.joining("\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgres:16.4 | args: [-c, wal_level=logical] | env: [{name: PATRONI_NAME, value: a}]
            mysql:8.4.2 | args: [--max-connections=9] | args: [--server-id=1]
            mariadb:11.4 | args: [--max-connections=9] | args: [--wsrep-on=ON]
            mongo:7.0 | args: [--bind_ip_all] | args: [--replSet=rs0]
            nats:2.14 | args: [-js] | args: [--routes=nats://db-0.db:6222]
            hashicorp/consul:1.20.2 | args: [agent, -server] | args: [agent, -server, -retry-join=db]
            clickhouse/clickhouse-server:25.8 | env: [{name: TZ, value: UTC}] | volumeMounts: [{name: keeper, mountPath: /etc/clickhouse-server/config.d}]
            apache/bookkeeper:4.17.2 | env: [{name: TZ, value: UTC}] | env: [{name: BK_metadataServiceUri, value: "zk://zk:2181/ledgers"}]
            neo4j:5.26.1 | env: [{name: NEO4J_AUTH, value: none}] | env: [{name: NEO4J_dbms_cluster_endpoints, value: "db-0:6000"}]
            redpandadata/redpanda:v24.2.1 | args: [redpanda, start] | args: [redpanda, start, --seeds=db-0.db:33145]
            emqx/emqx:5.8.4 | env: [{name: TZ, value: UTC}] | env: [{name: EMQX_CLUSTER__DISCOVERY_STRATEGY, value: dns}]
            """)
    void severalServersNeedToKnowOfEachOther(String image, String alone, String joined) {
        Change change = grow(image, 1, 3, alone);

        assertThat(change.isApplicable()).isFalse();
        assertThat(change.verdicts()).extracting(Verdict::id).containsExactly("members-apart");
        assertThat(steps(change)).contains("keep one pod: ");
        assertThat(grow(image, 1, 3, joined).verdicts()).extracting(Verdict::id).doesNotContain("members-apart");
        assertThat(grow(image, 2, 3, alone).verdicts()).extracting(Verdict::id).doesNotContain("members-apart");
    }

    /** Lint and plan ask the same words: these are not among those that hold for all systems. */
    @ParameterizedTest
    @CsvSource({"mongo:7.0, --bind_ip_all, --replSet=rs0", "mysql:8.4.2, --max-connections=9, --gtid-mode=ON"})
    void aClusteredMemberIsNotStandalone(String image, String alone, String joined) {
        String service = """
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: clients, namespace: shop}
                spec: {selector: {app: db}, ports: [{port: 1234}]}
                """;
        String server = "volumeMounts: [{name: data, mountPath: /data/db}], args: [%s]";
        String rule = "replicas-with-separate-data";
        assertThat(lint(set(image, server.formatted(alone), "") + service)).contains(rule);
        assertThat(lint(set(image, server.formatted(joined), "") + service)).doesNotContain(rule);
    }

    @ParameterizedTest
    @CsvSource({"net.port 27017, false", "replication.replSetName rs0, true"})
    void aFileMayMakeThemMembers(String file, boolean isApplicable) {
        String old = SET.formatted(1, "Parallel", "mongo:7.0", "args: [--config=/etc/mongod.conf]", READS_CONFIG);
        String config = CONFIG.formatted(file);

        Change change = Changes.between(
                Snapshot.ofText("old.yaml", old + config),
                Snapshot.ofText("new.yaml", old.replace("replicas: 1", "replicas: 3") + config));

        assertThat(change.isApplicable()).isEqualTo(isApplicable);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | 4 | http://db-{0...1}.db/data | http://db-{0...3}.db/data | keep 2 pods
            4 | 2 | http://db-{0...3}.db/data | http://db-{0...1}.db/data | keep 4 pods
            1 | 2 | /data | /data | keep one pod
            2 | 4 | http://db-{0...1}.db/data | http://db-{0...1}.db/data", "http://db-{2...3}.db/data |
            4 | 2 | http://db-{0...1}.db/data", "http://db-{2...3}.db/data | http://db-{0...1}.db/data |
            """)
    void minioChangesByWholePools(int from, int to, String before, String after, String refusal) {
        String args = "args: [server, \"%s\"]";
        Change change = plan(
                "minio/minio:RELEASE.2025-04-22T22-12-26Z",
                "minio/minio:RELEASE.2025-04-22T22-12-26Z",
                from,
                to,
                args.formatted(before),
                args.formatted(after));

        assertThat(change.isApplicable()).isEqualTo(refusal == null);
        if (refusal == null) {
            assertThat(change.text()).contains("scale statefulset/db --replicas=0");
        } else {
            assertThat(steps(change)).contains(refusal + ": ");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mongo:7.0 | 3 | 5 | Run rs.add on the primary, with the address of db-4.
            mongo:7.0 | 5 | 3 | Run rs.remove on the primary, with the address of db-3
            nats:2.14 | 5 | 3 | Run nats server cluster peer-remove db-4
            hashicorp/consul:1.20.2 | 5 | 4 | check that consul operator raft list-peers
            hashicorp/vault:1.18.3 | 3 | 5 | Unseal db-3.
            openbao/openbao:2.4.1 | 5 | 3 | raft remove-peer db-4.
            clickhouse/clickhouse-server:25.8 | 3 | 2 | SYSTEM DROP REPLICA for each table of db-2
            clickhouse/clickhouse-keeper:25.8 | 3 | 5 | Run reconfig
            neo4j:5.26.1 | 3 | 4 | Run ENABLE SERVER with the id of db-3
            neo4j:5.26.1 | 4 | 3 | Run DEALLOCATE DATABASES FROM SERVER with the name of db-3
            couchdb:3.4.2 | 3 | 4 | Add the node of db-3
            couchdb:3.4.2 | 4 | 3 | Move all shards off db-3
            apache/bookkeeper:4.17.2 | 4 | 3 | decommissionbookie for db-3
            redpandadata/redpanda:v24.2.1 | 4 | 3 | rpk redpanda admin brokers decommission with the id of db-3
            redpandadata/redpanda:v26.2.1 | 4 | 3 | rpk cluster brokers decommission with the id of db-3
            emqx/emqx:5.8.4 | 3 | 2 | force-leave with the node name of db-2
            """)
    void scalingHasManualSteps(String image, int from, int to, String step) {
        Change change = grow(image, from, to, "args: [--replSet=rs0]");

        assertThat(change.isApplicable()).isTrue();
        assertThat(steps(change)).contains(step);
    }

    /** A router has no data. */
    @Test
    void routersOfMongoDbComeAndGo() {
        Change change = grow("mongo:7.0", 2, 3, "command: [mongos, --configdb=rs0/a]");
        assertThat(change.verdicts()).extracting(Verdict::id).containsExactly("members-by-itself");
    }

    @ParameterizedTest
    @CsvSource({
        "redpandadata/redpanda:v23.1.4, redpandadata/redpanda:v23.3.1, upgrade to 23.2 first",
        "redpandadata/redpanda:v23.3.4, redpandadata/redpanda:v24.2.1, upgrade to 24.1 first",
        "redpandadata/redpanda:v24.2.1, redpandadata/redpanda:v24.1.9, only while a broker still runs 24.1",
        "redpandadata/redpanda:v26.2.1, redpandadata/redpanda:v26.1.4, finalization of the upgrade is deferred",
        "redpandadata/redpanda:v25.1.1, redpandadata/redpanda:v24.2.9, does not support a rollback across more than one feature release",
        "hashicorp/consul:1.12.9, hashicorp/consul:1.20.2, upgrade to 1.14 first",
        "hashicorp/consul:1.18.0, hashicorp/consul:2.0.1, upgrade to 1.20 first",
        "hashicorp/vault:1.18.3, hashicorp/vault:1.17.0, keep the version",
        "neo4j:4.4.38, neo4j:5.26.1, keep the version",
        "emqx/emqx:4.4.19, emqx/emqx:5.8.4, keep the version",
    })
    void aStepThatTheServerRefusesIsNotApplied(String from, String to, String instead) {
        Change change = plan(from, to, 3, 3, "args: []", "args: []");

        assertThat(change.isApplicable()).isFalse();
        assertThat(steps(change)).contains(instead);
    }

    @ParameterizedTest
    @CsvSource({
        "redpandadata/redpanda:v23.3.4, redpandadata/redpanda:v24.1.1",
        "hashicorp/consul:1.18.0, hashicorp/consul:1.20.2",
        "hashicorp/consul:1.21.7, hashicorp/consul:2.0.1",
        "hashicorp/vault:1.17.3, hashicorp/vault:1.18.0",
        "neo4j:5.20.0, neo4j:5.26.1",
        "emqx/emqx:5.7.2, emqx/emqx:5.8.4",
    })
    void aStepThatTheMakersSupportIsApplied(String from, String to) {
        assertThat(plan(from, to, 3, 3, "args: []", "args: []").isApplicable()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgres:16.4 | /var/run/postgresql:5432 - accepting connections |
            postgres:16.4 | /var/run/postgresql:5432 - rejecting connections | /var/run/postgresql:5432 - rejecting connections
            mongo:7.0 | set rs0, primary db-0.db:27017 |
            mongo:7.0 | set undefined, primary undefined | it runs standalone
            mongo:7.0 | set rs0, primary undefined | it sees no primary
            nats:2.14 | {"status":"ok"} |
            nats:2.14 | wget: server returned error: HTTP/1.1 503 Service Unavailable | it is unhealthy
            hashicorp/consul:1.20.2 | "10.0.0.1:8300" |
            hashicorp/consul:1.20.2 | "" | it has no leader
            openbao/openbao:2.4.1 | Initialized true Sealed false |
            openbao/openbao:2.4.1 | Initialized true Sealed true | it is sealed
            openbao/openbao:2.4.1 | Initialized false Sealed true | it is not initialized
            redpandadata/redpanda:v24.2.1 | Healthy:   true |
            redpandadata/redpanda:v24.2.1 | Healthy:   false | the cluster is not healthy
            emqx/emqx:5.8.4 | Cluster status: #{running_nodes => ['emqx@a','emqx@b'],stopped_nodes => []} |
            emqx/emqx:5.8.4 | Cluster status: #{running_nodes => ['emqx@a'],stopped_nodes => []} | it sees no other node
            """, quoteCharacter = '`')
    void aRunningMemberSaysWhetherAllIsWell(String image, String answer, String problem) {
        Workload set = Workload.statefulSetsIn(List.of(new Document(read(set(image, "args: []", "")), "")))
                .getFirst();
        HealthCheck health = Systems.operations().stream()
                .filter(system -> system.spec().owns(set))
                .flatMap(system -> system.allHealthChecks(set, "db-0").stream())
                .findFirst()
                .orElseThrow();

        assertThat(health).isNotNull();
        assertThat(answer).containsPattern(health.answer());
        assertThat(health.problem().apply(answer)).startsWith(Objects.requireNonNullElse(problem, ""));
        assertThat(health.problem().apply(answer).isEmpty()).isEqualTo(problem == null);
    }

    private static MapNode read(String manifest) {
        return Snapshot.ofText("x.yaml", manifest).documents().getFirst().root();
    }
}
