package dev.statefulstack.internal.systems.valkey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.ops.health.Denial;
import dev.statefulstack.internal.ops.health.DenialCheck;
import dev.statefulstack.internal.systems.valkey.ops.ValkeyDenials;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Texts;
import dev.statefulstack.kube.Await;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each user may do in Debian's Redis, which gets its users from the pods' scripts. */
class ValkeyUsersTest {
    private static final String PASSWORD = "it's \"odd\" # \\ $HOME";

    private static final Security SECURITY = new Security(
            "cache",
            SecureState.SECURE,
            true,
            null,
            null,
            List.of(
                    new Login("mailer", List.of(Grant.read("orders"), Grant.write("mails"))),
                    new Login("orders", List.of()),
                    new Login(
                            "locks",
                            List.of(
                                    Grant.allKeys(),
                                    Grant.read("orders"),
                                    Grant.permission("~* ~x &* &y (&* &z ~* ~z +get)"))),
                    new Login(
                            "tasks",
                            List.of(Grant.permission("~celery* %R~$HOME`id`;#\r\n +CLIENT|LIST ( ~sorted +sort )"))),
                    new Login(
                            "wide",
                            List.of(
                                    Grant.listKeys(),
                                    Grant.permission(
                                            "~celery* +flushdb +@all +@write +client +script (~rq:* +@keyspace +@connection)"))),
                    new Login("orders-api", List.of())));

    private static final Map<String, Process> SERVERS = new HashMap<>();

    @TempDir
    static Path folder;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/redis-server")), "redis-server is not installed");
        secret(SecurePaths.LOGINS + "/mailer", "mailer.2");
        secret(SecurePaths.LOGINS + "/orders", "orders");
        secret(SecurePaths.LOGINS + "/orders-api", "orders-api");
        secret(SecurePaths.LOGINS + "/locks", "locks");
        secret(SecurePaths.LOGINS + "/tasks", "tasks");
        secret(SecurePaths.LOGINS + "/wide", "wide");
        secret(SecurePaths.MONITORING, "ignored");
        // Both are being rotated.
        Files.writeString(Path.of(folder + SecurePaths.LOGINS, "orders/spare-username"), "orders.2");
        Files.writeString(Path.of(folder + SecurePaths.LOGINS, "orders/spare-password"), PASSWORD);
        Files.writeString(folder.resolve("spare"), PASSWORD);
        start("server", ValkeyUsers.ofServers(SECURITY), "");
        start("sentinel", ValkeyUsers.ofSentinels(SECURITY, false), "--sentinel");
    }

    private static void secret(String path, String user) throws IOException {
        Path secret = Files.createDirectories(Path.of(folder + path));
        Files.writeString(secret.resolve("username"), user);
        Files.writeString(secret.resolve("password"), PASSWORD);
    }

    private static void start(String name, ValkeyUsers users, String mode) throws Exception {
        Path rules =
                Files.writeString(folder.resolve(name + ".users"), users.rules().replace("/etc/", folder + "/etc/"));
        Path socket = folder.resolve(name);
        Path config = Files.writeString(
                folder.resolve(name + ".conf"), "port 0\nunixsocket " + socket + "\ndir " + folder + "\n");
        List<String> command = new ArrayList<>(List.of(
                "sh",
                "-c",
                Template.load("valkey/users.sh")
                        .fill(
                                "logins",
                                folder + SecurePaths.LOGINS,
                                "users",
                                rules.toString(),
                                "spare",
                                folder + "/spare"),
                "users.sh",
                "sh",
                "-c",
                Template.load("valkey/single.sh").fill(),
                "single.sh",
                "redis-server",
                config.toString(),
                mode));
        command.remove("");
        Path log = folder.resolve(name + ".log");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("REDISCLI_AUTH", "of-the-administrator");
        Process server = builder.start();
        SERVERS.put(name, server);
        Await.until(name + " listens", Await.LONG, () -> !server.isAlive() || Files.exists(socket), log::toString);
        assertThat(server.isAlive()).as(Files.readString(log)).isTrue();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        for (Process server : SERVERS.values()) {
            server.destroyForcibly().waitFor();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "server, orders, set orders:1 x, OK",
        "server, orders.2, set orders:1 x, OK",
        "server, default, config get port, port",
        "sentinel, default, ping, PONG",
        "server, orders, publish orders:news x, 0",
        "server, orders, info server, redis_version",
        "server, orders, get orders-api:1, NOPERM",
        "server, orders-api, get orders:1, NOPERM",
        "server, orders, get unprefixed, NOPERM",
        "server, orders, flushall, NOPERM",
        "server, orders, config get requirepass, NOPERM",
        "server, orders, script flush, NOPERM",
        "server, orders, function flush, NOPERM",
        "server, orders, replconf listening-port 1, NOPERM",
        "server, orders, publish __sentinel__:hello x, NOPERM",
        "server, orders, keys *, NOPERM",
        "server, orders, scan 0, NOPERM",
        "server, orders, randomkey, NOPERM",
        "server, orders, pubsub channels, NOPERM",
        "server, orders, client tracking on bcast, NOPERM",
        "server, locks, scan 0 match none, 0",
        "server, wide, scan 0 match none, 0",
        "server, wide, get orders:1, NOPERM",
        "server, wide, set celery x, OK",
        "server, wide, del rq:none, 0",
        "server, wide, flushall, NOPERM",
        "server, wide, swapdb 1 2, NOPERM",
        "server, wide, client pause 1, NOPERM",
        "server, wide, script flush, NOPERM",
        "server, wide, function flush, NOPERM",
        "server, wide, config get requirepass, NOPERM",
        "server, default, acl dryrun wide flushdb, OK",
        "server, mailer, ping, WRONGPASS",
        "server, mailer.2, exists orders:none, 0",
        "server, mailer.2, set orders:1 x, NOPERM",
        "server, mailer.2, getdel orders:1, NOPERM",
        "server, mailer.2, publish orders:news x, NOPERM",
        "server, mailer.2, set mails:1 x, OK",
        "server, default, acl dryrun mailer.2 subscribe orders:news mailer:news, OK",
        "server, locks, set any x, OK",
        "server, locks, publish redisson_lock__channel:{a} x, 0",
        "server, locks, publish __keyevent@0__:del x, 0",
        "server, default, acl dryrun locks psubscribe orders:events.*, OK",
        "server, locks, publish __sentinel__:hello x, NOPERM",
        "server, locks, config get requirepass, NOPERM",
        "server, locks, flushall, NOPERM",
        "server, tasks, set celery-task-meta x, OK",
        "server, tasks, client list, user=tasks",
        "server, tasks, exists $HOME`id`;#, 0",
        "server, tasks, del $HOME`id`;#, NOPERM",
        "server, tasks, sort sorted store sorted, 0",
        "server, tasks, sort celery, NOPERM",
        "server, monitoring, info replication, role:master",
        "server, monitoring, get orders:1, NOPERM",
        "server, monitoring, config get requirepass, NOPERM",
        "server, monitoring, slowlog get, NOPERM",
        "sentinel, orders, hello 3, sentinel",
        "sentinel, orders, client setname orders, OK",
        "sentinel, orders, sentinel replicas cache, No such master",
        "sentinel, default, acl dryrun orders psubscribe *, OK",
        "sentinel, orders, sentinel failover cache, NOPERM",
        "sentinel, orders, sentinel is-master-down-by-addr a 1 1 *, NOPERM",
        "sentinel, orders, publish __sentinel__:hello x, NOPERM",
        "sentinel, orders, client kill id 1, NOPERM",
        "sentinel, monitoring, ping, WRONGPASS"
    })
    void aUserHasOnlyItsPermissions(String server, String user, String command, String answer) throws IOException {
        assertThat(ask(server, user, command)).contains(answer);
    }

    @Test
    void denialsShowNoSecretPartOfAKey() throws IOException {
        for (String command : List.of(
                "get spring:session:s3cr3t",
                "get s3cr3t",
                "get s3cr3t:x",
                "get \"\ns3cr3t",
                "flushdb",
                "publish news:s3cr3t x")) {
            assertThat(ask("server", "orders.2", command)).contains("NOPERM");
        }
        assertThat(ask("server", "orders.2", "-e psubscribe orders:s3cr3t")).contains("NOPERM");
        ask("server", "s3cr3t", "ping");
        DenialCheck check = ValkeyDenials.check(List.of());

        List<Denial> denials = check.read(ask("server", "default", String.join(" ", check.program())));

        assertThat(denials)
                .contains(
                        Denial.needing("orders.2", "use the keys spring:*", Grant.write("spring"), Grant.allKeys()),
                        Denial.needing("orders.2", "use the channels news:*", Grant.write("news"), Grant.allKeys()),
                        Denial.needing("orders.2", "use a key outside its prefixes", Grant.allKeys()),
                        Denial.needing("orders.2", "subscribe to a pattern below orders:", Grant.allKeys()),
                        Denial.needing("orders.2", "run FLUSHDB", Grant.permission("+flushdb")));
        assertThat(denials.toString()).doesNotContain("s3cr3t");
    }

    @Test
    void theServerAcceptsEveryListedCommand() throws IOException {
        String rules = Texts.of("rules/valkey-commands.txt")
                .lines()
                .skip(1)
                .map(line -> " +" + line.replace(" ", " +"))
                .collect(Collectors.joining());

        assertThat(new ValkeyPermission(rules).problem()).isEmpty();
        assertThat(ask("server", "default", "acl setuser listed" + rules)).startsWith("OK");
    }

    private static String ask(String server, String user, String command) throws IOException {
        List<String> words = new ArrayList<>(
                List.of("redis-cli", "-s", folder.resolve(server).toString(), "--user", user));
        words.addAll(List.of(command.split(" ", -1)));
        ProcessBuilder client = new ProcessBuilder(words);
        client.environment().put("REDISCLI_AUTH", user.equals("default") ? "of-the-administrator" : PASSWORD);
        return Processes.merged(client).out();
    }
}
