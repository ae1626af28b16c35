package dev.statefulstack.internal.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.LabelSelectors;
import dev.statefulstack.kube.ApiServer;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.script.Processes;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackProvider;
import dev.statefulstack.valkey.ValkeyStack;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** The layout helm, with the real Helm where it is built. No test here gets as far as kubectl. */
public class HelmLayoutTest {
    private static final ValkeyStack CACHE =
            StatefulStack.valkey("cache").namespace("shop").replicas(1);

    private static final String KEEP = "helm.sh/resource-policy";

    private static final String OBJECTS = """
            apiVersion: v1
            kind: Namespace
            metadata: {name: shop}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: exempt
              annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: texts}
            data:
              template: '{{ .Values.x }} <no value> <no<no value> value> {{- fail "evaluated" }}'
              documents: "a\\n---\\nb\\n"
              trailing: "a\\n\\n\\n"
            """;

    @TempDir
    private Path folder;

    public static final class Given implements StackProvider {
        private static volatile List<Environment> environments = List.of();

        @Override
        public List<Environment> environments() {
            return environments;
        }
    }

    private String generate(String options, Environment... environments) {
        Given.environments = List.of(environments);
        return project("generate --output=@/out " + options);
    }

    private String project(String command) {
        return run(command + " --provider=" + Given.class.getName());
    }

    /** Returns the exit code and the output. */
    private String run(String command) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        String[] words = Stream.of(command.split(" ", -1))
                .map(word -> word.replace("@", folder.toString()))
                .toArray(String[]::new);
        return Commands.run(out, out, out, words) + " " + bytes.toString(StandardCharsets.UTF_8);
    }

    private List<String> files() throws IOException {
        Path out = folder.resolve("out");
        try (Stream<Path> all = Files.walk(out)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> out.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    private static List<Map<?, ?>> objects(String yaml) {
        List<Map<?, ?>> objects = new ArrayList<>();
        for (Object document : new Yaml().loadAll(yaml)) {
            if (document instanceof Map<?, ?> object) {
                objects.add(object);
            }
        }
        return objects;
    }

    @Test
    @Tag("exhaustive")
    void helmRendersTheSameObjectsAndKeepsTheExemptOnes() throws Exception {
        Path helm = ApiServer.path("helm");
        if ("true".equals(System.getenv("CI"))) {
            Processes.output(new ProcessBuilder("bash", "src/kube/programs.sh", "build", "helm"));
        }
        assumeTrue(helm != null && Files.isExecutable(helm), "src/kube/programs.sh build helm builds Helm");
        Environment shop = Environment.of(
                        "eu/Production",
                        StatefulStack.postgresql("db").namespace("shop"),
                        StatefulStack.kafka("values").namespace("shop"))
                .secure()
                .backup(Backup.toS3("s3://backups/eu", "s3-keys"))
                .monitoring(Prometheus.operator("release", "prometheus"))
                .externalSecrets()
                .with(OBJECTS);
        assertThat(generate("--layout=helm", shop)).startsWith("0 ");
        String chart = folder.resolve("out/eu/Production").toString();

        assertThat(Processes.output(new ProcessBuilder(String.valueOf(helm), "lint", "--strict", chart)))
                .contains("0 chart(s) failed");
        String yaml = Processes.output(new ProcessBuilder(String.valueOf(helm), "template", "shop", chart));
        assertThat(yaml).contains("{{ $labels").doesNotContain("helm.sh/hook");
        List<Map<?, ?>> rendered = objects(yaml);
        List<String> kept = new ArrayList<>();
        for (Map<?, ?> object : rendered) {
            Map<?, ?> metadata = (Map<?, ?>) object.get("metadata");
            if (metadata.get("annotations") instanceof Map<?, ?> annotations) {
                boolean isKept = "keep".equals(annotations.remove(KEEP));
                assertThat(isKept)
                        .isEqualTo(annotations.containsKey("kustomize.toolkit.fluxcd.io/prune")
                                || object.get("kind").equals("Namespace"));
                if (isKept) {
                    kept.add(String.valueOf(metadata.get("name")));
                }
                if (annotations.isEmpty()) {
                    metadata.remove("annotations");
                }
            }
        }
        assertThat(kept).contains("shop", "exempt").anyMatch(name -> name.startsWith("db-"));
        List<Map<?, ?>> expected = objects(shop.yaml());
        assertThat(rendered).hasSameSizeAs(expected).containsAll(expected);
    }

    @ParameterizedTest
    @CsvSource({"'', statefulstack", "eu/Production, eu-production", "1.5_b, 1-5-b", "true, true"})
    void theChartHasAValidName(String environment, String name) throws IOException {
        assertThat(generate(
                        "--layout=helm",
                        environment.isEmpty() ? Environment.only(CACHE) : Environment.of(environment, CACHE)))
                .startsWith("0 ");
        Map<?, ?> chart = objects(Files.readString(
                        folder.resolve("out").resolve(environment).resolve("Chart.yaml")))
                .getFirst();
        assertThat(chart.get("name")).isEqualTo(name);
        assertThat(chart.get("version")).isEqualTo("1.0.0");
    }

    @Test
    void theCommandsReadAChartAndSwitchingCleansUp() throws IOException {
        Environment dev = Environment.of("dev", CACHE);
        generate("--layout=stack --kustomization", dev);
        List<String> plain = files();
        String linted = run("lint @/out/dev/cache.yaml");

        assertThat(generate("--layout=helm", dev)).startsWith("0 ").doesNotContain("at risk");
        assertThat(files())
                .containsExactly(
                        ".statefulstack", "dev/Chart.yaml", "dev/files/cache.yaml", "dev/templates/manifests.yaml");
        assertThat(project("check --output=@/out --layout=helm")).startsWith("0 ");
        assertThat(run("lint @/out/dev").lines()).hasSameSizeAs(linted.lines().toList());
        assertThat(run("plan @/out/dev @/out/dev")).startsWith("0 ").doesNotContain("Chart.yaml", "template");
        assertThat(project("plan @/out --layout=helm")).startsWith("0 ").contains("nothing changes");

        Given.environments = List.of(Environment.of("dev", CACHE.replicas(3)));
        assertThat(project("check --output=@/out --layout=helm")).startsWith("1 ");
        assertThat(project("plan @/out --layout=helm")).contains("out/dev/files/cache.yaml");
        Given.environments = List.of(Environment.of("other", CACHE));
        assertThat(project("plan @/out --layout=helm").lines())
                .filteredOn(line -> line.contains("== "))
                .hasSize(2)
                .endsWith("== dev");

        generate("--layout=stack --kustomization", dev);
        assertThat(files()).isEqualTo(plain);
    }

    /** Helm overwrites a label of every object that it installs. */
    @Test
    void anInstalledChartIsNoMigrationFromHelm() throws IOException {
        generate("--layout=helm", Environment.only(CACHE));
        Snapshot chart = Snapshot.of(folder.resolve("out"));
        String installed = Files.readString(folder.resolve("out/files/cache.yaml"))
                .replace(
                        "\n    app.kubernetes.io/managed-by: statefulstack",
                        "\n    app.kubernetes.io/managed-by: Helm");

        assertThat(installed).contains("managed-by: Helm");
        assertThat(Changes.between(Snapshot.ofText("installed", installed), chart)
                        .text())
                .doesNotContain("at risk", "Helm release", "owner=helm");
        assertThat(LabelSelectors.ofGenerated(chart.documents())).endsWith(" in (Helm,statefulstack)");
    }

    @Test
    void whatCannotBeAChartWritesNothing() {
        Environment eu = Environment.of("eu", CACHE);
        assertThat(generate("--layout=helm --kustomization", eu))
                .startsWith("2 ")
                .contains("--kustomization cannot be combined with the layout helm");
        assertThat(generate("--layout=helm", eu, Environment.of("eu-b", CACHE), Environment.of("eu/charts", CACHE)))
                .startsWith("1 ")
                .contains("the chart of eu would contain that of eu/charts");
        assertThat(generate("--layout=helm", eu, Environment.only(CACHE)))
                .contains("the chart of the unnamed environment would contain that of eu");
        assertThat(generate("--layout=helm", Environment.of("eu/a", CACHE), Environment.of("eu-a", CACHE)))
                .contains("would both be named eu-a");
        assertThat(generate("--layout=helm", Environment.only(CACHE.annotation("helm.sh/hook", "test"))))
                .startsWith("1 ")
                .contains("has the annotation helm.sh/hook");
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @Test
    void warnsOfAReleaseThatNoSecretHolds() {
        Random random = new Random(1);
        String large = String.join(
                "---\n",
                IntStream.range(0, 5)
                        .mapToObj(i -> {
                            byte[] bytes = new byte[80_000];
                            random.nextBytes(bytes);
                            return "{apiVersion: v1, kind: ConfigMap, metadata: {name: c" + i + "}, binaryData: {a: "
                                    + Base64.getEncoder().encodeToString(bytes) + "}}\n";
                        })
                        .toList());
        assertThat(generate("--layout=helm", Environment.only(CACHE))).doesNotContain("Helm release");
        assertThat(generate("--layout=helm", Environment.only(CACHE).with(large)))
                .startsWith("0 ")
                .contains("the Helm release needs about", "HELM_DRIVER=sql");
    }
}
