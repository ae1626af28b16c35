package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The loaded Valkey with the manifests of 913f752e: its servers have 1Gi, and fill 60% of that. */
record FormerValkey(LoadedRun run) {
    private static final String SCRIPT = """
            var store = Backup.toS3("s3://backups/eu1", "s3-keys").endpoint("https://s3.storage.svc.cluster.local:8333").ca("s3-ca", "ca.crt");
            var db = StatefulStack.valkey("db").namespace("%1$s").cpu("300m").backup(store.keep(2)).monitoring(Prometheus.withoutOperator());
            emit(Environment.only(db, StatefulStack.deployment("orders").namespace("%1$s").image("a:1").replicas(1).uses(db)).secure());
            """;

    /** The application has its current manifest, so that the upgrade does not restart it. */
    void startAndFill() {
        Scenario scenario = run.scenario;
        String former = scenario.type(PackedCommand.of("913f752e").words() + "run "
                + scenario.file("former.jsh", SCRIPT.formatted(scenario.namespace)));
        run.startAndFill(
                documents(former, false) + "---\n" + documents(LoadProfile.VALKEY.yaml(scenario.namespace, 0), true));
    }

    private static String documents(String yaml, boolean ofApplication) {
        return Stream.of(yaml.split("(?m)^---\n", -1))
                .filter(each ->
                        (each.contains("kind: Deployment\n") && each.contains("\n  name: orders\n")) == ofApplication)
                .collect(Collectors.joining("---\n"));
    }

    /** With an explicit {@code .memory("1Gi")}, the new maxmemory is below the data. */
    void assertSameMemoryIsRefused() {
        Scenario scenario = run.scenario;
        String generations = "get statefulsets -o jsonpath={..metadata.generation}";
        String before = scenario.kubectl(generations);
        String file = scenario.file(
                "refused.yaml", LoadProfile.VALKEY.withMemory("1Gi").yaml(scenario.namespace, 0));

        var result = scenario.run("statefulstack apply --yes " + file + " 2>&1 | tee -a apply.log");

        assertThat(result.out()).contains("too much for a maxmemory of 365Mi", ".config(\"maxmemory\", \"644245094\")");
        assertThat(result.exitCode()).isOne();
        assertThat(scenario.kubectl(generations)).isEqualTo(before);
    }
}
