package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.BackupRun.STORE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.valkey.ValkeyStack;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each system is written to, backed up, written to again, deleted with its namespace, and restored by the printed call with new passwords.
 * It then has the data of the time that {@code apply} named. Finally, a damaged backup fails its restore test.
 */
class BackupNodesTest {
    private static final String RESTORE_JOB =
            "$(kubectl -n production get jobs -o name | grep rabbitmq-restore-[0-9a-f]*$)";

    private static final String UNREADABLE = "cannot read the backup";

    private static void successNeedsACopyOfThePassphrase(BackupRun run) {
        run.forgetCopy();
        assertThat(run.scenario.ask("status -n production").exitCode()).isOne();
        var paused = run.scenario.run("statefulstack apply --yes manifests.yaml");
        assertThat(paused.exitCode()).as(paused.err()).isEqualTo(3);
        assertThat(run.scenario.type(paused.err().replaceFirst("(?s).*and confirm that:", "")))
                .startsWith(run.scenario.secret("s3-keys", "passphrase"));
        run.scenario.type("statefulstack status -n production");
    }

    @Test
    void etcd() throws IOException {
        EtcdStack etcd = StatefulStack.etcd("etcd")
                .namespace("production")
                .storage("1Gi")
                .secure()
                .login("orders")
                .backup(STORE);
        String read = "etcdctl get /orders/ --prefix";
        try (BackupRun run = new BackupRun("etcd")) {
            run.scenario.cannotAnswer("-- (hostname|getent) ");
            run.scenario.start(etcd.yaml());
            successNeedsACopyOfThePassphrase(run);
            for (int i = 0; i < 5; i++) {
                run.in("etcd-0", "etcdctl put /orders/" + i + " value-" + i);
            }
            String data = run.in("etcd-0", read);
            run.succeeds("--now");
            String time = run.backUp();
            run.in("etcd-0", "etcdctl del /orders/ --prefix");
            String oldPassword = run.scenario.secret("etcd-login-orders", "password");

            run.loseNamespace();
            String list = run.succeeds("");
            assertThat(BackupRun.times(list))
                    .as("the first backup has expired")
                    .hasSize(2)
                    .endsWith(time);
            run.applyIsRefused(etcd.yaml());
            run.scenario.start(etcd.restoredFrom(BackupRun.printedCall(list)).yaml());
            run.restoredAllUpTo(time);
            for (int i = 0; i < 3; i++) {
                assertThat(run.in("etcd-" + i, read + " --consistency=s"))
                        .isEqualTo(data)
                        .contains("value-4");
            }
            assertThat(run.in(
                            "etcd-0",
                            "/opt/statefulstack/backup/shell/busybox env ETCDCTL_USER=orders ETCDCTL_PASSWORD="
                                    + oldPassword + " " + read + " 2>&1 || true"))
                    .contains("authentication failed");
            String password = run.scenario.secret("etcd-login-orders", "password");
            assertThat(run.in(
                            "etcd-0",
                            "/opt/statefulstack/backup/shell/busybox env ETCDCTL_USER=orders ETCDCTL_PASSWORD="
                                    + password + " " + read))
                    .isEqualTo(data);
            assertThat(
                            run.in(
                                    "etcd-2",
                                    "/opt/statefulstack/backup/shell/busybox sh /etc/statefulstack/backup/backup.sh restore 2>&1"))
                    .contains("this member has data");
            run.failsItsTest("etcd/catalog/data", UNREADABLE);

            run.scenario.type("kubectl -n production delete pvc/data-etcd-2 pod/etcd-2");
            run.scenario.eventually(
                    "a lost disk does not bring back the backup",
                    () -> assertThat(run.scenario.type("kubectl -n production logs etcd-2 -c restore"))
                            .contains("gets its data from the others"));
        }
    }

    /** The volumes go, but the namespace stays with its completed Jobs. */
    @Test
    @Tag("extended")
    void onlyAnEmptyStackWaitsForTheStore() throws IOException {
        ValkeyStack cache =
                StatefulStack.valkey("cache").namespace("production").backup(STORE);
        String ready = "wait --for=condition=Ready --timeout=5m pod/cache-1 pod/cache-2";
        try (BackupRun run = new BackupRun("valkey")) {
            run.scenario.start(cache.yaml());
            run.in("cache-0", "valkey-cli set old kept");
            run.scenario.stage(
                    "members start without the store",
                    () -> run.withoutStore(() -> {
                        run.scenario.kubectl("delete pod/cache-1 pod/cache-2 pvc/data-cache-2");
                        run.scenario.eventually("both are ready", () -> run.scenario.kubectl(ready));
                    }));
            assertThat(run.in("cache-2", "valkey-cli get old")).isEqualTo("kept");
            assertThat(run.in("cache-0", "find /etc/statefulstack/ -name passphrase"))
                    .as("the server has no keys")
                    .isEmpty();

            run.scenario.kubectl("delete pvc data-cache-0 data-cache-1 data-cache-2 --wait=false");
            run.scenario.kubectl("delete pod cache-0 cache-1 cache-2 --grace-period=1");
            run.awaitRefusal();
            run.scenario.update("an empty start", cache.startsEmpty().yaml());
            assertThat(run.in("cache-0", "valkey-cli dbsize")).isEqualTo("0");
            String pods = "get pods -l apps.kubernetes.io/pod-index -o jsonpath={..metadata.uid}";
            String before = run.scenario.kubectl(pods);
            run.scenario.update("the option is removed", cache.yaml());
            assertThat(run.scenario.kubectl(pods)).isEqualTo(before);
        }
    }

    @Test
    @Tag("extended")
    void applyTakesABackupBeforeItDeletesAVolume() throws IOException {
        EtcdStack etcd = StatefulStack.etcd("etcd")
                .namespace("production")
                .replicas(2)
                .storage("1Gi")
                .allow("quorum-too-small", "a test")
                .backup(STORE);
        try (BackupRun run = new BackupRun("etcd")) {
            run.scenario.cannotAnswer("-- (hostname|getent) ");
            run.scenario.start(etcd.yaml());
            run.scenario
                    .restarting("etcd-1/etcd")
                    .update("one member fewer", etcd.replicas(1).yaml());

            assertThat(run.scenario.type("grep -E '^ *[0-9]+:[0-9]+ ' apply.log"))
                    .containsSubsequence("create job etcd-backup-before-change", "member remove", "delete pvc");
            String list = run.succeeds("");
            assertThat(BackupRun.times(list)).hasSize(2);
            assertThat(list).containsPattern(BackupRun.newest(list) + " .*kept until");
        }
    }

    @Test
    @Tag("extended")
    void aWrongStoreIsExplained() throws IOException {
        EtcdStack etcd =
                StatefulStack.etcd("etcd").namespace("production").replicas(1).storage("1Gi");
        String endpoint = "https://s3.storage.svc.cluster.local:8333";
        String patch = "kubectl -n production patch secret s3-keys -p '{\"stringData\": {\"%s\": \"wrong\"}}'";
        try (BackupRun run = new BackupRun("etcd")) {
            run.scenario.cannotAnswer("-- (hostname|getent) ");
            run.scenario.start(etcd.backup(STORE).yaml());

            run.scenario.file(
                    "manifests.yaml",
                    etcd.backup(Backup.toS3("s3://misspelt/eu1", "s3-keys")
                                    .endpoint(endpoint)
                                    .ca("s3-ca", "ca.crt"))
                            .yaml());
            assertThat(run.backups("").out()).contains("there is no bucket misspelt");
            run.scenario.type(
                    "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=other -keyout other.key -out other.crt\n"
                            + "kubectl -n production create secret generic other-ca --from-file=other.crt");
            run.scenario.file(
                    "manifests.yaml",
                    etcd.backup(STORE.ca("other-ca", "other.crt")).yaml());
            assertThat(run.backups("").out()).contains("is not trusted");
            run.scenario.file(
                    "manifests.yaml", etcd.backup(STORE.ca("missing", "ca.crt")).yaml());
            assertThat(run.backups("").out()).contains("the Secret production/missing is missing");

            run.scenario.file("manifests.yaml", etcd.backup(STORE).yaml());
            run.scenario.type(patch.formatted("passphrase"));
            assertThat(run.backups("").out()).contains("does not decrypt");
            run.scenario.type(patch.formatted("secret-access-key"));
            assertThat(run.backups("--now").out()).contains("denies access");
            assertThat(run.scenario.doctor().out())
                    .containsPattern("backup of production/etcd: the last run has failed\n  cause: .*denies access");
        }
    }

    @Test
    @Tag("extended")
    void valkey() throws IOException {
        ValkeyStack cache =
                StatefulStack.valkey("cache").namespace("production").secure().backup(STORE);
        String cli = "valkey-cli --tls --cacert /etc/valkey/tls/ca.crt ";
        String read = cli
                + "eval_ro \"local all = redis.call('keys', '*') table.sort(all) local text = '' for _, key in ipairs(all) do"
                + " text = redis.sha1hex(text .. key .. redis.call('get', key)) end return #all .. ' ' .. text\" 0";
        try (BackupRun run = new BackupRun("valkey")) {
            run.scenario.start(cache.yaml());
            run.in("cache-0", cli + "eval \"for i = 1, 20000 do redis.call('set', 'key' .. i, 'value' .. i) end\" 0");
            String data = run.in("cache-0", read);
            String time = run.backUp();

            run.in("cache-0", cli + "flushall");
            run.succeeds("--now");
            assertThat(run.succeeds("--now --test"))
                    .as("an emptied cluster does not push out its data")
                    .containsPattern(time + " .*never expires")
                    .containsPattern("the data has halved since the backup of " + time + ".*at\\(\"" + time);

            run.loseNamespace();
            String earlier =
                    cache.restoredFrom(STORE.of("production", "cache").at(time)).yaml();
            var refused = run.scenario.run("statefulstack apply --yes " + run.scenario.file("earlier.yaml", earlier));
            assertThat(refused.exitCode()).as(refused.out()).isOne();
            assertThat(refused.out() + refused.err()).contains("add --accept-risk restore-leaves-later-data");
            assertThat(run.scenario.kubectl("get statefulsets -o name")).isBlank();
            run.scenario.start(earlier);
            assertThat(run.preview()).startsWith(time).contains("the bucket has later data");
            for (int i = 0; i < 3; i++) {
                assertThat(run.in("cache-" + i, read)).isEqualTo(data).startsWith("20000 ");
            }
            run.in("cache-0", cli + "set later kept");
            run.scenario.loseDisk("cache-0");
            for (int i = 0; i < 3; i++) {
                assertThat(run.in("cache-" + i, read))
                        .as("a lost disk does not bring back the backup")
                        .startsWith("20001 ");
            }
            run.failsItsTest("cache/catalog/data", UNREADABLE);
        }
    }

    /** The backup's check loads each value whole. This one is larger than the memory of other systems' backup Jobs. */
    @Test
    @Tag("extended")
    void valkeyWithOneVeryLargeKey() throws IOException {
        ValkeyStack cache = StatefulStack.valkey("cache")
                .namespace("production")
                .replicas(1)
                .backup(STORE);
        try (BackupRun run = new BackupRun("valkey")) {
            run.scenario.start(cache.yaml());
            // In 55 scripts, because the server holds several copies of what one script writes.
            String script =
                    "for i = 1, 100 do redis.call('hset', 'large', redis.call('incr', 'n'), string.rep(i % 10, 98000)) end";
            run.in("cache-0", "valkey-cli -r 55 -i 0.2 eval \"" + script + "\" 0");
            assertThat(Long.parseLong(run.in("cache-0", "valkey-cli memory usage large samples 0")))
                    .isGreaterThan(512L << 20);
            run.scenario.stage("a backup and its test", run::backUp);
        }
    }

    @Test
    @Tag("extended")
    void aBackupThatLacksMemoryLeavesItsServerReady() throws IOException {
        ZooKeeperStack zooKeeper = StatefulStack.zookeeper("zookeeper")
                .namespace("production")
                .replicas(1)
                .backup(STORE)
                .helperResources("backup-agent", "10m", "48Mi");
        try (BackupRun run = new BackupRun("zookeeper")) {
            run.scenario.diagnose(false);
            run.scenario.file("manifests.yaml", zooKeeper.yaml());
            run.scenario.stage("a failing backup", () -> {
                run.scenario.type("""
                        statefulstack secrets --create manifests.yaml
                        kubectl apply -f manifests.yaml
                        kubectl -n production rollout status statefulset/zookeeper
                        kubectl -n production delete jobs --all
                        """);
                assertThat(run.backups("--now").out()).contains("raise that with .helperResources(\"backup-agent\"");
                assertThat(run.scenario.kubectl("get pod zookeeper-0 --no-headers"))
                        .containsPattern("2/2 +Running +0 ");
            });
        }
    }

    @Test
    @Tag("extended")
    void zooKeeper() throws IOException {
        ZooKeeperStack zooKeeper = StatefulStack.zookeeper("zookeeper")
                .namespace("production")
                .secure()
                .login("orders")
                .backup(STORE);
        String read = "zkCli.sh ls -R /orders 2>&1 | grep ^/orders";
        try (BackupRun run = new BackupRun("zookeeper")) {
            run.scenario.start(zooKeeper.backup(BackupRun.store("former")).yaml());
            run.in("zookeeper-0", "bash -c 'printf \"create /orders/%s\\n\" {1..50} | zkCli.sh'");
            String data = run.in("zookeeper-0", read);
            // The Job starts before the kubelet has given the agents the new location.
            run.scenario.file("manifests.yaml", zooKeeper.yaml());
            run.scenario.type("kubectl apply -f manifests.yaml");
            run.takeAs("zookeeper-backup", "moved");
            String time = BackupRun.newest(run.succeeds("--test"));
            run.in("zookeeper-0", "zkCli.sh create /orders/later");

            run.loseNamespace();
            run.waitsForRestore(zooKeeper.yaml());
            run.scenario.start(zooKeeper.restoredFrom(run.printedCall()).yaml());
            run.restoredAllUpTo(time);
            for (int i = 0; i < 3; i++) {
                assertThat(run.in("zookeeper-" + i, read)).isEqualTo(data).hasLineCount(51);
            }
            run.backUp();
            run.failsItsTest("zookeeper/catalog/data", UNREADABLE);
        }
    }

    /** With one replica of each row, a node with other tokens would miss rows. */
    @Test
    @Tag("extended")
    void cassandra() throws IOException {
        CassandraStack cassandra = StatefulStack.cassandra("cassandra")
                .namespace("production")
                .replicas(2)
                .racks("r1", "r2")
                .memory("2Gi")
                .secure()
                .login("orders")
                .tls("own-tls")
                .adminPassword("own-admin", "password")
                .backup(STORE);
        String read = "cqlsh --request-timeout=60 -e 'SELECT * FROM shop.orders'";
        try (BackupRun run = new BackupRun("cassandra")) {
            createOwnSecrets(run.scenario, cassandra, "old%word%%1");
            run.scenario.start(cassandra.yaml());
            StringBuilder write = new StringBuilder(
                    "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};"
                            + " CREATE TABLE shop.orders (id int PRIMARY KEY);");
            for (int i = 0; i < 90; i++) {
                write.append(" INSERT INTO shop.orders (id) VALUES (" + i + ");");
            }
            run.in("cassandra-dc1-r1-0", "cqlsh --request-timeout=60 -e \"" + write + "\"");
            String data = run.in("cassandra-dc1-r1-0", read);
            String time = run.backUp();
            run.in("cassandra-dc1-r1-0", "cqlsh --request-timeout=60 -e 'INSERT INTO shop.orders (id) VALUES (90)'");
            String oldPassword = run.scenario.secret("cassandra-login-orders", "password");

            run.loseNamespace();
            createOwnSecrets(run.scenario, cassandra, "new%word%%2");
            run.waitsForRestore(cassandra.yaml());
            run.scenario.start(cassandra.restoredFrom(run.printedCall()).yaml());
            run.restoredAllUpTo(time);
            String logIn = "cqlsh -u orders --password=%s -e 'SELECT now() FROM system.local' 2>&1 || true";
            assertThat(run.in("cassandra-dc1-r1-0", logIn.formatted(oldPassword)))
                    .contains("are incorrect");
            assertThat(run.in(
                            "cassandra-dc1-r1-0",
                            logIn.formatted(run.scenario.secret("cassandra-login-orders", "password"))))
                    .contains("(1 rows)");
            assertThat(run.in("cassandra-dc1-r2-0", read)).isEqualTo(data).contains("(90 rows)");
            run.failsItsTest(
                    () -> run.damage(run.objects("cassandra/parts").stream()
                            .filter(name -> name.contains("/data/"))
                            .toList()),
                    UNREADABLE);
        }
    }

    /** This CA has no key usage extension, which Python 3.13 demands by default. */
    private static void createOwnSecrets(Scenario scenario, CassandraStack stack, String password) {
        scenario.type("""
                mkdir -p own && cd own
                openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -days 365 -subj /CN=ca -out ca.crt
                openssl req -newkey rsa:2048 -nodes -keyout tls.key -subj /CN=server -addext 'subjectAltName=DNS:%s' |
                  openssl x509 -req -CA ca.crt -CAkey ca.key -days 365 -copy_extensions copy -out tls.crt
                cat tls.key tls.crt >tls-combined.pem
                kubectl -n production create secret generic own-tls --from-file=tls.key,tls.crt,ca.crt,tls-combined.pem
                kubectl -n production create secret generic own-admin --from-literal=password=%s
                """.formatted(String.join(",DNS:", stack.certificateNames()), password));
    }

    @Test
    @Tag("extended")
    void rabbitMq() throws IOException {
        RabbitMqStack rabbitMq = StatefulStack.rabbitmq("rabbitmq")
                .namespace("production")
                .secure()
                .login("orders")
                .definitionsBackup(STORE);
        String read =
                "sh -c 'rabbitmqctl -q list_queues -p shop name type policy; rabbitmqctl -q list_bindings -p shop; rabbitmqctl -q list_policies -p shop' | sort";
        try (BackupRun run = new BackupRun("rabbitmq")) {
            run.scenario.start(rabbitMq.login("former").yaml());
            run.scenario.file("definitions.json", """
                    {"vhosts": [{"name": "shop"}],
                     "queues": [{"vhost": "shop", "name": "orders", "durable": true, "auto_delete": false, "arguments": {"x-queue-type": "quorum"}}],
                     "bindings": [{"vhost": "shop", "source": "amq.topic", "destination": "orders", "destination_type": "queue", "routing_key": "order.*", "arguments": {}}],
                     "policies": [{"vhost": "shop", "name": "short", "pattern": ".*", "apply-to": "queues", "priority": 0, "definition": {"max-length": 9}}]}
                    """);
            run.in(
                    "-i rabbitmq-0",
                    "sh -c 'cat >/tmp/definitions.json && rabbitmqctl import_definitions /tmp/definitions.json' <definitions.json");
            run.scenario.eventually(
                    "the queue exists",
                    () -> assertThat(run.in("rabbitmq-0", read)).contains("orders\tquorum\tshort", "order.*"));
            String data = run.in("rabbitmq-0", read);
            String time = run.backUp();
            run.in("rabbitmq-0", "rabbitmqctl clear_policy -p shop short");
            List<String> oldLogins = List.of(logIn(run, "orders"), logIn(run, "former"));

            run.loseNamespace();
            run.waitsForRestore(rabbitMq.yaml());
            run.scenario.start(
                    rabbitMq.definitionsRestoredFrom(run.printedCall()).yaml());
            run.restoredAllUpTo(time);
            oldLogins.forEach(logIn -> assertThat(run.in("rabbitmq-0", logIn)).contains("failed to authenticate"));
            assertThat(run.in("rabbitmq-0", logIn(run, "orders"))).contains("Success");
            run.scenario.eventually(
                    "the definitions are back",
                    () -> assertThat(run.in("rabbitmq-1", read)).isEqualTo(data));
            assertThat(run.in("rabbitmq-0", "sh -c 'rabbitmqctl authenticate_user admin \"$RABBITMQ_DEFAULT_PASS\"'"))
                    .contains("Success");
            run.failsItsTest("rabbitmq/catalog/data", UNREADABLE);
        }
    }

    @Test
    @Tag("extended")
    void rabbitMqStartsNoLinkAndImportsOnlyIntoANewCluster() throws IOException {
        RabbitMqStack rabbitMq = StatefulStack.rabbitmq("rabbitmq")
                .namespace("production")
                .replicas(1)
                .plugin("rabbitmq_shovel")
                .plugin("rabbitmq_federation")
                .login("orders")
                .definitionsBackup(STORE);
        String links = "rabbitmqctl -q list_parameters";
        try (BackupRun run = new BackupRun("rabbitmq")) {
            run.scenario.start(rabbitMq.yaml());
            run.scenario.file("definitions.json", """
                    {"users": [{"name": "former", "password_hash": "", "tags": []}],
                     "queues": [{"vhost": "/", "name": "in", "durable": true, "auto_delete": false, "arguments": {}}],
                     "policies": [{"vhost": "/", "name": "linked", "pattern": "^linked", "apply-to": "exchanges", "priority": 0, "definition": {"federation-upstream-set": "all"}}],
                     "parameters": [
                      {"vhost": "/", "component": "shovel", "name": "drain", "value": {"src-uri": "amqp://", "src-queue": "in", "dest-uri": "amqp://", "dest-queue": "out"}},
                      {"vhost": "/", "component": "federation-upstream", "name": "origin", "value": {"uri": "amqp://"}}]}
                    """);
            run.in(
                    "-i rabbitmq-0",
                    "sh -c 'cat >/tmp/definitions.json && rabbitmqctl import_definitions /tmp/definitions.json' <definitions.json");
            run.scenario.eventually(
                    "the links exist",
                    () -> assertThat(run.in("rabbitmq-0", links)).contains("drain", "origin"));
            BackupSource source = STORE.of("production", "rabbitmq").at(run.backUp());

            run.in("rabbitmq-0", "rabbitmqctl delete_user former");
            run.scenario.apply(rabbitMq.definitionsRestoredFrom(source).yaml());
            restoreIsRefused(run, "backups of its own");
            // As in a cluster that only an older version has backed up.
            run.in("rabbitmq-0", "rabbitmqctl clear_global_parameter statefulstack_restored");
            run.scenario.type("kubectl -n production delete --cascade=foreground " + RESTORE_JOB);
            run.scenario.apply(rabbitMq.definitionsRestoredFrom(source).yaml());
            restoreIsRefused(run, "queues");
            assertThat(run.in("rabbitmq-0", "rabbitmqctl -q list_users")).doesNotContain("former");
            run.succeeds("--now");

            run.loseNamespace();
            run.scenario.start(rabbitMq.definitionsRestoredFrom(source).yaml());
            assertThat(run.in(
                            "rabbitmq-0",
                            "sh -c 'rabbitmqctl -q list_users; rabbitmqctl -q list_policies; " + links + "'"))
                    .contains("former", "linked")
                    .doesNotContain("drain", "origin");
            run.scenario.update(
                    "the links are asked for",
                    rabbitMq.definitionsAndLinksRestoredFrom(source).yaml());
            assertThat(run.in("rabbitmq-0", links)).contains("drain", "origin");
        }
    }

    /** Returns the command that tries a login's current password. */
    private static String logIn(BackupRun run, String login) {
        return "rabbitmqctl authenticate_user -- " + login + " "
                + run.scenario.secret("rabbitmq-login-" + login, "password") + " 2>&1 || true";
    }

    private static void restoreIsRefused(BackupRun run, String evidence) {
        run.scenario.eventually(
                "the Job refuses",
                () -> assertThat(run.scenario.type("kubectl -n production logs " + RESTORE_JOB))
                        .contains("error: the cluster has " + evidence));
    }

    /** The S3 module is not on Maven Central, so the snapshots go to a directory that all nodes mount. */
    @Test
    @Tag("extended")
    void elasticsearch() throws IOException {
        ElasticsearchStack search = StatefulStack.elasticsearch("search")
                .namespace("production")
                .secure()
                .backup(STORE);
        String curl =
                "sh -c 'curl -fsSk -u \"elastic:$ELASTIC_PASSWORD\" -H Content-Type:application/json \"$@\"' curl https://localhost:9200/";
        String read = curl + "'orders,logs/_search?sort=number&size=100&filter_path=hits.hits._source'";
        try (BackupRun run = new BackupRun("elasticsearch")) {
            SharedDirectory directory = new SharedDirectory(run.scenario);
            run.scenario.cannotAnswer("-- hostname ");
            directory.start(search);
            run.in("search-0", curl + "orders -X PUT -d '{\"settings\": {\"number_of_shards\": 3}}'");
            for (int i = 0; i < 12; i++) {
                run.in("search-0", curl + (i < 9 ? "orders" : "logs") + "/_doc?refresh -d '{\"number\": " + i + "}'");
            }
            String data = run.in("search-0", read);
            aScratchIndexBlocksNoRollout(run, curl);
            String time = run.backUp();
            run.in("search-0", curl + "orders/_doc?refresh -d '{\"number\": 12}'");

            run.loseNamespace();
            directory.start(search.restoredFrom(run.printedCall())
                    .edit(ConfigMap.class, "search-backup", BackupRun::testOnePart));
            run.restoredAllUpTo(time);
            assertThat(run.in("search-1", read)).isEqualTo(data).contains("\"number\":11");
            run.succeeds("--test");
            run.takeAs("search-backup", "second");
            assertThat(run.succeeds("--now --test"))
                    .as("the first backup of this history is the last verified one of an index")
                    .containsPattern("passed \\S+ for 1 of 2 indices")
                    .containsPattern("last tested in the backup of \\S+: logs")
                    .containsPattern("last tested in the backup of \\S+: orders");
            run.failsItsTest(directory::damage, "shards cannot be restored");
        }
    }

    /** An index that no node may hold stands for one whose restore takes hours. */
    private static void aScratchIndexBlocksNoRollout(BackupRun run, String curl) {
        run.in(
                "search-0",
                curl
                        + "'statefulstack-restore-test?wait_for_active_shards=0' -X PUT -d '{\"settings\": {\"hidden\": true,"
                        + " \"number_of_replicas\": 0, \"routing.allocation.require._name\": \"none\"}}'");
        assertThat(run.in("search-0", curl + "_cluster/health")).doesNotContain("green");
        run.scenario.stage(
                "a restart during a restore test",
                () -> run.scenario.type("statefulstack restart search --yes -n production >>apply.log"));
        run.takeAs("search-backup", "beside-scratch");
        run.in("search-0", curl + "statefulstack-restore-test -X DELETE");
    }
}
