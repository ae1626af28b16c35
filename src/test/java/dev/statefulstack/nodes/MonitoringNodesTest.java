package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.StackBase;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each alert fires when its reason is made, and ends when it is gone. */
class MonitoringNodesTest {
    private static final String SECRET =
            "kubectl -n production create secret generic db --from-literal=password=first --from-literal=erlang-cookie=second"
                    + " --from-literal=replication-password=third";

    @Test
    void etcd() throws IOException {
        try (MonitoringRun run = new MonitoringRun("etcd")) {
            run.start(StatefulStack.etcd("etcd").quota("16Mi"));
            run.promtoolTest("long-update.yaml", StatefulStack.etcd("etcd"));
            run.promtoolTest("wal-archive.yaml", StatefulStack.postgresql("db").backup(BackupRun.STORE));
            run.anUpdateIsSilent("etcd");
            run.everyQueryHasData();
            run.everyUseIsMeasured();

            run.firesWhile(() -> run.scenario.run("""
                    all=$(echo etcd-{0,1,2}.etcd-headless:2379 | tr ' ' ,)
                    for id in $(kubectl -n production exec etcd-0 -- etcdctl member list | cut -d, -f1); do
                      kubectl -n production exec etcd-0 -- etcdctl --endpoints=$all move-leader $id
                    done
                    """), "LeaderChangesOften");
            run.scenario.run(
                    "for i in {1..16}; do printf %1000000s | kubectl -n production exec -i etcd-0 -- etcdctl put large; done");
            run.fires("QuotaNearlyUsed");
            String revision = run.in("etcd-0", "etcdctl del large -w fields | sed -n 's/.*Revision. : //p'")
                    .strip();
            run.in("etcd-0", "etcdctl --command-timeout=2m compact --physical " + revision);
            run.in("etcd-0", "etcdctl --command-timeout=2m defrag --cluster");
            run.scenario.eventually("the alarm ends", () -> run.in("etcd-0", "etcdctl alarm disarm"));

            run.stop("etcd-2");
            run.fires("MembersMissing", "DrainsBlocked");
            run.stop("etcd-1");
            run.fires("NoLeader");
            run.stop("etcd-0");
            run.fires("Down", "MetricsMissing");
            run.allComeBack();
            run.eachOwnAlertHasFired();
        }
    }

    @Test
    @Tag("extended")
    void aDiskFillsAndACertificateEnds() throws IOException {
        try (MonitoringRun run = new MonitoringRun("valkey")) {
            var valkey = StatefulStack.valkey("db")
                    .namespace("production")
                    .replicas(1)
                    .tls("db-tls");
            run.scenario.type(SECRET);
            run.scenario.certificate("db-tls", valkey.certificateNames());
            run.start(valkey);

            run.stop("db-0");
            run.smallDisk("data-db-0");
            run.allComeBack();
            // More than a tenth stays free, so it is the trend that counts.
            run.in("db-0", "fallocate -l 62M /data/large");
            run.firesWhile(() -> run.in("db-0", "sh -c 'head -c 100K /dev/zero >>/data/large'"), "DiskFullSoon");
            run.in("db-0", "rm /data/large");

            run.scenario.type("""
                    openssl x509 -in ca.crt -key tls.key -days 3 -out tls.crt
                    kubectl -n production create secret generic db-tls --from-file=tls.key,tls.crt,ca.crt=tls.crt --dry-run=client -o yaml | kubectl apply -f -
                    kubectl -n production delete pod db-0
                    """);
            run.fires("CertificateEndsSoon");
            run.scenario.type("""
                    kubectl -n production create secret generic db-tls --from-file=tls.key,tls.crt=ca.crt,ca.crt --dry-run=client -o yaml | kubectl apply -f -
                    kubectl -n production delete pod db-0
                    """);
            run.isSilent();
        }
    }

    @Test
    @Tag("extended")
    void valkey() throws IOException {
        try (MonitoringRun run = new MonitoringRun("valkey")) {
            run.scenario.type(SECRET);
            var stack = StatefulStack.valkey("db").namespace("production").secure();
            run.scenario.secrets("--create", stack.yaml(), "db-tls");
            run.start(stack);
            run.everyQueryHasData();
            run.everyUseIsMeasured();
            String cli = "valkey-cli --tls --cacert /etc/valkey/tls/ca.crt";

            run.in("db-2", cli + " config set masterauth wrong maxmemory 100kb");
            run.in("db-2", cli + " client kill type master");
            run.fires("ReplicaCutOff", "MemoryNearlyUsed");
            run.in("db-2", cli + " config set masterauth first maxmemory 500mb");
            run.firesWhile(
                    () -> run.in(
                            "db-2",
                            "sh -c '(echo config set maxclients 1; sleep 1; " + cli
                                    + " ping >&2; echo config set maxclients 1000) | " + cli + "'"),
                    "ConnectionsRefused");
            run.anUpdateIsSilent("db");
            run.stop("db-0 db-1 db-2");
            run.fires("NoPrimary");
            run.allComeBack();
            run.eachOwnAlertHasFired();
        }
    }

    @Test
    @Tag("extended")
    void kafka() throws IOException {
        try (MonitoringRun run = new MonitoringRun("kafka")) {
            run.start(StatefulStack.kafka("db").consumerLag());
            Client client = run.scenario.client("kafka");
            client.insist("create", "db:9092", "orders");
            client.insist("write", "db:9092", "orders", "60");
            client.insist("consume", "db:9092", "orders", "slow", "1");
            run.everyQueryHasData();
            run.everyUseIsMeasured();
            run.fires("ConsumerGroupStuck");
            client.insist("truncate", "db:9092", "orders", "5");
            run.fires("ConsumerOffsetsExpired");
            run.in("db-0", "/opt/kafka/bin/kafka-consumer-groups.sh --bootstrap-server db:9092 --delete --group slow");
            run.isSilent();
            run.anUpdateIsSilent("db");

            String create = "/opt/kafka/bin/kafka-topics.sh --bootstrap-server db:9092 --create --topic ";
            run.in("db-0", create + "strict --config min.insync.replicas=3");
            run.in("db-0", create + "lonely --replica-assignment 2 --config min.insync.replicas=1");
            run.stop("db-2");
            run.fires("ReplicasBehind", "WritesRefused", "PartitionsOffline");
            run.stop("db-1");
            run.fires("NoController");
            run.allComeBack();
            run.eachOwnAlertHasFired();
        }
    }

    @Test
    @Tag("extended")
    void cassandra() throws IOException {
        try (MonitoringRun run = new MonitoringRun("cassandra")) {
            run.start(StatefulStack.cassandra("db").replicas(2));
            Client client = run.scenario.client("cassandra");
            client.insist(
                    "query",
                    "db",
                    "dc1",
                    "ALL",
                    "CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2}");
            client.insist("query", "db", "dc1", "ALL", "CREATE TABLE IF NOT EXISTS shop.orders (id int PRIMARY KEY)");
            run.everyQueryHasData();
            run.everyUseIsMeasured();
            run.anUpdateIsSilent("db");

            run.stop("db-1");
            run.fires("NodesDown");
            run.firesWhile(
                    () -> assertThatThrownBy(
                            () -> client.ask("query", "db", "dc1", "ALL", "INSERT INTO shop.orders (id) VALUES (1)")),
                    "RequestsFail");
            run.firesWhile(
                    () -> run.scenario.run("kubectl -n production exec db-0 -- nodetool repair -full shop"),
                    "RepairsFail");
            run.allComeBack();
            run.eachOwnAlertHasFired();
        }
    }

    @Test
    @Tag("extended")
    void elasticsearch() throws IOException {
        try (MonitoringRun run = new MonitoringRun("elasticsearch")) {
            var stack = Refusals.withTestClients(StatefulStack.elasticsearch("db")
                    .namespace("production")
                    .secure()
                    .adminPassword("db-elastic", "password")
                    .monitoring(Prometheus.withoutOperator()));
            ElasticsearchNodesTest.secrets(run.scenario, stack);
            run.start(stack);
            Client client = ElasticsearchNodesTest.client(run.scenario, "db", 30);
            client.insist("PUT", "https://db:9200/orders/_doc/1", "{}");
            run.everyQueryHasData();
            run.everyUseIsMeasured();
            run.anUpdateIsSilent("db");

            client.insist("PUT", "https://db:9200/many", "{\"settings\": {\"number_of_replicas\": 5}}");
            run.fires("ReplicasMissing");
            client.insist(
                    "PUT",
                    "https://db:9200/nowhere?wait_for_active_shards=0",
                    "{\"settings\": {\"routing.allocation.require._name\": \"none\"}}");
            run.fires("ShardsMissing");
            client.insist("DELETE", "https://db:9200/many,nowhere");
            run.stop("db-1 db-2");
            run.fires("NoAnswer");
            run.allComeBack();
            run.eachOwnAlertHasFired();
        }
    }

    @Test
    @Tag("extended")
    void zookeeper() throws IOException {
        try (MonitoringRun run = new MonitoringRun("zookeeper")) {
            run.start(StatefulStack.zookeeper("db"));
            run.everyQueryHasData();
            run.everyUseIsMeasured();
            run.anUpdateIsSilent("db");

            run.stop("db-0");
            run.fires("FollowersBehind");
            // The one that is left was the leader, and must not go on saying so.
            run.stop(run.in("db-1", "sh -c 'echo srvr | nc localhost 2181'").contains("leader") ? "db-2" : "db-1");
            run.fires("NoLeader");
            run.allComeBack();
            run.eachOwnAlertHasFired();
        }
    }

    @Test
    @Tag("extended")
    void rabbitmq() throws IOException {
        try (MonitoringRun run = new MonitoringRun("rabbitmq")) {
            run.scenario.type(SECRET);
            run.start(StatefulStack.rabbitmq("db"));
            run.scenario.client("amqp").insist("declare", "amqp://admin:first@db", "orders");
            run.everyQueryHasData();
            run.everyUseIsMeasured();
            run.anUpdateIsSilent("db");

            run.in("db-2", "rabbitmqctl set_vm_memory_high_watermark absolute 1MB");
            run.in("db-2", "rabbitmqctl set_disk_free_limit 1000000GB");
            run.fires("MemoryAlarm", "DiskAlarm");
            run.stop("db-2");
            run.fires("NodesApart");
            run.allComeBack();
            run.eachOwnAlertHasFired();
        }
    }

    @Test
    @Tag("extended")
    void postgresql() throws IOException {
        try (MonitoringRun run = new MonitoringRun("postgresql")) {
            run.scenario.type(SECRET);
            var stack = StatefulStack.postgresql("db")
                    .namespace("production")
                    .secure()
                    .replicas(2)
                    .config("max_connections", "50")
                    .monitoring(Prometheus.withoutOperator());
            run.scenario.secrets("--create", stack.yaml(), "db-tls");
            run.start(stack);
            run.everyQueryHasData();
            run.everyUseIsMeasured();
            run.anUpdateIsSilent("db");

            boolean firstLeads =
                    run.in("db-0", "psql -Atc 'SELECT pg_is_in_recovery()'").startsWith("f");
            String primary = firstLeads ? "db-0" : "db-1";
            String replica = firstLeads ? "db-1" : "db-0";
            // The exporter is no superuser, so it needs one of the unreserved connections.
            run.in(primary, "bash -c 'for i in {1..40}; do psql -c \"SELECT pg_sleep(600)\" &>/dev/null & done'");
            run.fires("ConnectionsNearlyUsed");
            run.in(primary, "pkill -INT -x psql");

            // Else Patroni mends what follows.
            run.in(replica, "patronictl pause --wait");
            run.in(replica, "psql -c 'SELECT pg_wal_replay_pause()'");
            run.firesWhile(
                    () -> run.in(primary, "psql -c 'CREATE TABLE t (); DROP TABLE t' -c 'SELECT pg_switch_wal()'"),
                    "ReplicaBehind");
            run.in(replica, "psql -c 'SELECT pg_wal_replay_resume()'");
            run.isSilent();

            run.stop(primary);
            run.fires("NoPrimary", "LoginFails");
            run.in(replica, "patronictl resume");
            run.allComeBack();
            run.eachOwnAlertHasFired();
        }
    }

    /** Valkey is alone in the test of the disk. With TLS, silence also means that the certificate is read. */
    @ParameterizedTest
    @Tag("extended")
    @ValueSource(strings = {"kafka", "cassandra", "elasticsearch", "zookeeper", "etcd", "rabbitmq", "postgresql"})
    void aMemberThatIsMeantToBeAloneIsSilent(String system) throws IOException {
        StackBase<?> stack = switch (system) {
            case "kafka" -> StatefulStack.kafka("db").tls("db-tls");
            case "cassandra" -> StatefulStack.cassandra("db");
            case "elasticsearch" -> StatefulStack.elasticsearch("db").insecure().withoutMemoryMap();
            case "zookeeper" -> StatefulStack.zookeeper("db");
            case "postgresql" -> StatefulStack.postgresql("db").tls("db-tls");
            case "etcd" -> StatefulStack.etcd("db");
            default -> StatefulStack.rabbitmq("db").tls("db-tls");
        };
        try (MonitoringRun run = new MonitoringRun(system)) {
            run.scenario.type(SECRET);
            run.scenario.certificate(
                    "db-tls",
                    List.of(
                            "localhost",
                            "db.production.svc.cluster.local",
                            "*.db-headless.production.svc.cluster.local"));
            run.start(stack.replicas(1));
        }
    }
}
