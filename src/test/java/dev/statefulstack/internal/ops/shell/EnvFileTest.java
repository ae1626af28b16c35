package dev.statefulstack.internal.ops.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Framework;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.status.Shop;
import dev.statefulstack.internal.text.files.Subprocess;
import dev.statefulstack.plan.Env;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code port-forward --env-file}. */
class EnvFileTest {
    private static final String PASSWORD = "s3 '\" $$ $(DB_HOST) `id`";
    private static final ApplicationStack EXTERNAL =
            StatefulStack.externalApplication("orders").namespace("shop");
    private static final ServerBase<?> DB =
            StatefulStack.postgresql("db").namespace("shop").pooler();
    private static final ServerBase<?> CACHE =
            StatefulStack.valkey("db-cache").namespace("shop").replicas(3);
    private static final List<ServerBase<?>> SERVERS = List.of(
            DB,
            CACHE,
            StatefulStack.rabbitmq("rabbitmq").namespace("shop"),
            StatefulStack.elasticsearch("search").namespace("shop"),
            StatefulStack.kafka("events").namespace("shop"),
            StatefulStack.zookeeper("zk").namespace("shop"),
            StatefulStack.etcd("etcd").namespace("shop"));

    @TempDir
    private Path folder;

    /** Returns a kubectl that prints the objects of the application. */
    private static Kube applied(ApplicationStack application, List<ServerBase<?>> servers) {
        ApplicationStack wired = application;
        for (ServerBase<?> server : servers) {
            wired = wired.uses(server);
        }
        List<AnyStack> stacks = new ArrayList<>(List.of(wired));
        stacks.addAll(servers);
        String yaml = Environment.only(stacks).secure().stacks().getFirst().yaml();
        return (timeout, input, words) -> new Kube.Result(0, yaml, "");
    }

    private static LiveStack live(ServerBase<?> server) {
        return Shop.stack(Shop.running(server.secure().yaml()), server.name());
    }

    private static Account account(ServerBase<?> server) {
        return new Account(
                "orders",
                "orders.2",
                new Forwarding.SecretValue("password", server.name() + "-login-orders", "password"),
                PASSWORD);
    }

    private static Map<String, String> local(Kube kube, ServerBase<?> server) {
        return ApplicationVariables.read(kube, live(server), account(server), "orders")
                .at("localhost", "4000", "/my ca.crt", pem -> "/key.pem");
    }

    /** A new property fails here until its system's {@code frameworkVariables} matches it. */
    @ParameterizedTest
    @Tag("exhaustive")
    @EnumSource(Framework.class)
    void eachServerHasExactlyItsOwnVariables(Framework framework) {
        UnaryOperator<ApplicationStack> call =
                framework == Framework.QUARKUS ? ApplicationStack::quarkus : ApplicationStack::springBoot;
        ApplicationStack deployment =
                call.apply(StatefulStack.deployment("orders").namespace("shop").image("example.com/orders:1"));
        Kube generated = applied(deployment, SERVERS);
        Kube external = applied(call.apply(EXTERNAL), SERVERS);

        for (ServerBase<?> server : SERVERS) {
            Workload alone = Workload.in(
                            applied(deployment, List.of(server.replicas(1))).get("shop"))
                    .getFirst();
            Map<String, String> values = local(generated, server);

            assertThat(values)
                    .isEqualTo(local(external, server))
                    .containsOnlyKeys(Nodes.maps(alone.mainContainer(), "env").stream()
                            .map(each -> Nodes.text(each, "name"))
                            .filter(name -> !name.equals(Env.POD_NAME))
                            .toList());
            assertThat(values.toString().replace(PASSWORD, ""))
                    .contains("_ADDRESS=localhost:4000,")
                    .doesNotContain(".svc", SecurePaths.SERVERS, "$(")
                    .doesNotContainPattern("_PORT=(?!4000)");
        }
    }

    @Test
    void aServerUnderAnotherNameHasTheVariablesOfThatName() {
        String yaml = Environment.only(EXTERNAL.uses("main", DB).uses("db", CACHE), DB, CACHE)
                .secure()
                .stacks()
                .getFirst()
                .yaml();
        Kube kube = (timeout, input, words) -> new Kube.Result(0, yaml, "");

        assertThat(local(kube, DB))
                .containsEntry("MAIN_ADDRESS", "localhost:4000")
                .containsEntry("MAIN_CA_FILE", "/my ca.crt")
                .doesNotContainKey("DB_ADDRESS");
        assertThat(local(kube, CACHE))
                .containsEntry("DB_ADDRESS", "localhost:4000")
                .doesNotContainKey("MAIN_ADDRESS");
    }

    @Test
    void theValuesLeadToTheForwardedPort() {
        Kube kube = applied(
                EXTERNAL.springBoot().env("COPY", "$(DB_PORT)").env("PROFILE", "production"), List.of(DB, CACHE));

        assertThat(local(kube, DB).get("SPRING_DATASOURCE_URL"))
                .startsWith("jdbc:postgresql://localhost:4000/orders?")
                .endsWith("sslrootcert=/my%20ca.crt");
        assertThat(local(kube, DB)).containsEntry("COPY", "4000").doesNotContainKey("PROFILE");
        assertThat(local(kube, CACHE))
                .containsEntry("SPRING_DATA_REDIS_HOST", "localhost")
                .containsEntry("SPRING_DATA_REDIS_USERNAME", "orders.2")
                .doesNotContainKey("COPY");
    }

    private static EnvFile file(Path path, String application) {
        return new EnvFile(path, applied(EXTERNAL.springBoot(), List.of(DB)), live(DB), account(DB), application);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void theFileIsPrivateAndAShellReadsItBack() throws Exception {
        Path path = folder.resolve("db.env");
        file(path, "orders").write("localhost", "4000", "/ca.crt");
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-r--r--"));
        file(path, "shop/orders").write("localhost", "4001", "/ca.crt");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                .isEqualTo("rw-------");
        assertThat(Subprocess.run(
                                List.of(
                                        "sh",
                                        "-c",
                                        ". \"$0\"; printf %s \"$DB_PORT $SPRING_DATASOURCE_PASSWORD\"",
                                        path.toString()),
                                Map.of(),
                                120,
                                "")
                        .out())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("4001 " + PASSWORD);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            own.env     | orders | has not written it
            .           | orders | has not written it
            none/db.env | orders | is not a writable directory
            db.env      | other  | has no application shop/other
            db.env      | a/b/c  | fix: use NAME
            """)
    void whatCannotWorkIsRefusedAtOnce(String path, String application, String message) throws IOException {
        Files.writeString(folder.resolve("own.env"), "A=1\n");

        assertThatThrownBy(() -> file(folder.resolve(path), application))
                .isInstanceOf(UnusableInputException.class)
                .hasMessageContaining(message);
    }
}
