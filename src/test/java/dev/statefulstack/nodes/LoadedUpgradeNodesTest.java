package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A full, busy stack of the last release gets today's defaults, within the budget of a planned operation. */
@Tag("extended")
class LoadedUpgradeNodesTest {
    private static final String ENDS_FAILOVER = "--accept-risk automatic-failover-ends";

    @Test
    void postgresql() throws IOException {
        upgrade(TestedSystem.POSTGRESQL.load(), "postgresql(\"db\").storage(\"4Gi\")", ENDS_FAILOVER);
    }

    @Test
    void valkey() throws IOException {
        upgrade(TestedSystem.VALKEY.load(), "valkey(\"db\")", ENDS_FAILOVER);
    }

    @Test
    void etcd() throws IOException {
        upgrade(TestedSystem.ETCD.load(), "etcd(\"db\")", "");
    }

    private static void upgrade(LoadProfile profile, String stack, String flags) throws IOException {
        try (LoadedRun run = new LoadedRun(profile)) {
            Scenario scenario = run.scenario;
            String current = profile.yaml(scenario.namespace, 0);
            String script = scenario.file("former.jsh", script(stack, scenario.namespace));
            String former = scenario.type(PackedCommand.lastRelease().words() + "run " + script);
            // The application has today's manifests from the start, because its own restart would count as downtime.
            run.startAndFill(Stream.concat(objectsOf("db", former), objectsOf("orders", current))
                    .collect(Collectors.joining("---\n")));

            run.stage(
                    "upgrade",
                    () -> scenario.file("manifests.yaml", current),
                    () -> run.statefulstack("apply --yes --prune " + flags + " manifests.yaml"));
            LoadedNodesTest.checkStatusAndData(run);
            assertThat(scenario.ask("plan --live manifests.yaml").out()).contains("nothing changes");
        }
    }

    /** Returns a script with the stack of {@link LoadProfile#yaml}. */
    private static String script(String stack, String namespace) {
        return """
            var store = Backup.toS3("s3://backups/eu1", "s3-keys").endpoint("https://s3.storage.svc.cluster.local:8333")
                    .ca("s3-ca", "ca.crt").keep(2);
            var db = StatefulStack.%1$s.backup(store).namespace("%2$s").cpu("300m").monitoring(Prometheus.withoutOperator())
                    .env("TEST_REVISION", "0");
            var orders = StatefulStack.deployment("orders").namespace("%2$s").image("orders:1").uses(db);
            emit(Environment.only(db, orders).secure());
            """.formatted(stack, namespace);
    }

    private static Stream<String> objectsOf(String stack, String yaml) {
        return Stream.of(yaml.split("(?m)^---\n", -1))
                .filter(object -> object.contains("\n    app.kubernetes.io/instance: " + stack + "\n"));
    }
}
