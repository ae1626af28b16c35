package dev.statefulstack.internal.cli.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.cli.command.Commands;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackProvider;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several providers and scripts contribute to one environment, and their branches merge. */
public class TeamsTest {
    private static final KafkaStack EVENTS = StatefulStack.kafka("events").namespace("data");
    private static final String QUOTA =
            "{apiVersion: v1, kind: ResourceQuota, metadata: {name: quota}, spec: {hard: {pods: '90'}}}";
    private static final String BOTH =
            " --provider=" + Platform.class.getName() + " --provider=" + Growth.class.getName();
    private static final String SERVER = "var events = StatefulStack.kafka(\"events\").namespace(\"data\");\n";
    private static final String REVIEWS = """
            var reviews = StatefulStack.deployment("reviews").namespace("growth").image("example.com/reviews:1")
                    .uses(events, Grant.ownTopic("stars", 6));
            """;

    private static List<Environment> ofPlatform = List.of();
    private static List<Environment> ofGrowth = List.of();

    public static final class Platform implements StackProvider {
        @Override
        public List<Environment> environments() {
            return ofPlatform;
        }
    }

    public static final class Growth implements StackProvider {
        @Override
        public List<Environment> environments() {
            return ofGrowth;
        }
    }

    @TempDir
    private Path temp;

    private static AnyStack service(String name) {
        return StatefulStack.deployment(name)
                .namespace("growth")
                .image("example.com/" + name + ":1")
                .uses(EVENTS, Grant.ownTopic(name + "-events", 6));
    }

    private static Environment settings(Environment environment) {
        return environment.secure().registry("harbor.example.com/hub").development();
    }

    @Test
    void aPartGetsAllSettingsAndKeepsItsSource() throws IOException {
        ofPlatform = List.of(settings(Environment.of("staging", EVENTS)).with(QUOTA));
        ofGrowth = List.of(
                Environment.partOf("staging", service("reviews")).with(QUOTA),
                Environment.partOf("staging", service("ads")));

        Map<String, String> files = generatedInBothOrders();

        assertThat(files.get("staging/events.yaml")).contains("Platform. Do not edit", "topic reviews-events 6");
        assertThat(files.get("staging/reviews.yaml")).contains("Growth. Do not edit", "SASL_SSL");
        assertThat(files.get("staging/objects.data.yaml")).contains("Platform. Do not edit");
        assertThat(files.get("staging/objects.growth.yaml")).contains("Growth. Do not edit");
        assertThat(Environment.join("staging", new Growth(), new Platform()).yaml())
                .isEqualTo(settings(Environment.of("staging", EVENTS, service("reviews"), service("ads")))
                        .with(QUOTA.replace("quota}", "quota, namespace: data}"))
                        .with(QUOTA.replace("quota}", "quota, namespace: growth}"))
                        .yaml());
    }

    @Test
    void twoDefinitionsKeepTheirSettingsAndAreWired() throws IOException {
        ofPlatform = List.of(settings(Environment.of("staging", EVENTS)).label("team", "platform"));
        ofGrowth = List.of(Environment.of("staging", service("reviews")).label("team", "growth"));

        Map<String, String> files = generatedInBothOrders();

        assertThat(files.get("staging/events.yaml"))
                .contains(
                        "Platform. Do not edit", "team: platform", "grant reviews WRITE reviews-events", "replicas: 1")
                .doesNotContain("team: growth");
        assertThat(files.get("staging/reviews.yaml"))
                .contains("Growth. Do not edit", "team: growth", "SASL_SSL")
                .doesNotContain("team: platform", "harbor");
        assertThat(Environment.join("staging", new Platform(), new Growth()).yaml())
                .contains(files.get("staging/reviews.yaml").split("\n", 2)[1]);
    }

    @Test
    void theServersDefinitionGeneratesTheSecretsOfAnothersApplication() {
        Environment apps = Environment.of(
                "staging",
                StatefulStack.deployment("ads")
                        .namespace("data")
                        .image("example.com/ads:1")
                        .uses(EVENTS));

        assertThat(Environment.join(
                                "staging",
                                List.of(
                                        apps,
                                        Environment.of("staging", EVENTS)
                                                .secure()
                                                .externalSecrets()))
                        .stacks()
                        .getFirst()
                        .yaml())
                .contains("kind: ExternalSecret", "name: events-login-ads");
    }

    @Test
    void rulesApplyToEveryContribution() throws IOException {
        ofPlatform = List.of(Environment.of("staging", EVENTS)
                .secure()
                .require("no-ads", "we show no ads", stack -> !stack.name().equals("ads")));
        AnyStack unwired = StatefulStack.deployment("ads").namespace("growth").image("example.com/ads:1");
        for (Environment team : List.of(
                Environment.partOf("staging", service("ads")),
                Environment.of("staging", service("ads")),
                Environment.of("staging", unwired))) {
            ofGrowth = List.of(team);
            assertThat(run("generate --output=@/out" + BOTH)).startsWith("1 ").contains("growth/ads violates");
            assertThat(Environment.join("staging", new Growth(), new Platform()).findings())
                    .filteredOn(finding -> finding.id().equals("no-ads"))
                    .hasSize(1);
        }

        write("scripts/staging/ads.jsh", "emit(StatefulStack.deployment(\"ads\").image(\"example.com/ads:1\"));");
        assertThat(run("generate --output=@/out --scripts=@/scripts --provider=" + Platform.class.getName()))
                .startsWith("1 ")
                .contains("/ads violates");
    }

    @Test
    void theJoinedServerListsOwnedTopics() {
        Environment whole = Environment.join(
                "staging", List.of(Environment.of("staging", EVENTS), Environment.partOf("staging", service("ads"))));

        assertThat(whole.stack(EVENTS).topics())
                .extracting(topic -> topic.name())
                .containsExactly("ads-events");
    }

    @Test
    void aPartNeedsExactlyOneDefinition() {
        ofPlatform = List.of(Environment.of("staging", EVENTS).secure());
        ofGrowth = List.of(Environment.partOf("stagin", service("reviews")));
        assertThat(run("generate --output=@/out" + BOTH))
                .startsWith("1 ")
                .contains("TeamsTest.java:", "defines the environment 'stagin'", "did you mean \"staging\"?");
        assertThatThrownBy(() -> Environment.join("stagin", new Platform(), new Growth()))
                .hasMessageContaining("did you mean \"staging\"?");

        ofGrowth = List.of(Environment.of("staging"), Environment.partOf("staging", service("reviews")));
        assertThat(run("generate --output=@/out" + BOTH)).startsWith("1 ").contains("is defined 2 times");
        assertThat(temp.resolve("out")).doesNotExist();
    }

    @Test
    void aPartHasNoSettingsAndNoOutputOfItsOwn() {
        Environment part = Environment.partOf("staging", EVENTS);

        assertThatThrownBy(part::development).hasMessageContaining("takes no settings");
        assertThatThrownBy(part::yaml).hasMessageContaining("Environment.join");
    }

    @Test
    void scriptsAreWiredAndEmitPartsFromAnyDirectory() throws IOException {
        write(
                "scripts/staging/platform.jsh",
                SERVER + "emit(Environment.only(events).secure().label(\"a\", \"b\")"
                        + ".editPods(pod -> pod.getSpec().setSchedulerName(\"mine\")));");
        write(
                "scripts/staging/ads.jsh",
                SERVER + REVIEWS.replace("reviews", "ads").replace("stars", "clicks") + "emit(ads);");
        write("scripts/teams/growth.jsh", SERVER + REVIEWS + "emit(Environment.partOf(\"staging\", reviews));");

        assertThat(run("generate --scripts=@/scripts --output=@/out")).startsWith("0 ");

        Map<String, String> files = files("out");
        assertThat(files)
                .containsOnlyKeys(".statefulstack", "staging/ads.yaml", "staging/events.yaml", "staging/reviews.yaml");
        assertThat(files.get("staging/events.yaml"))
                .contains("from staging/platform.jsh.", "topic stars 6", "topic clicks 6", "schedulerName: mine");
        assertThat(files.get("staging/reviews.yaml"))
                .contains("from teams/growth.jsh.", "a: b", "statefulstack.dev/environment: staging");
        assertThat(files.get("staging/ads.yaml"))
                .contains("from staging/ads.jsh.", "SASL_SSL", "statefulstack.dev/environment: staging")
                .doesNotContain("a: b");
    }

    @Test
    void oneScriptJoinsItsOwnParts() throws IOException {
        write("all.jsh", SERVER + REVIEWS + """
                emit(Environment.partOf("staging", reviews));
                emit(Environment.of("staging", events).secure());
                """);

        assertThat(run("run @/all.jsh")).startsWith("0 ").contains("grant reviews READ stars");
    }

    @Test
    void twoBranchesMergeByRegenerating() throws Exception {
        ofPlatform = List.of(Environment.of("staging", EVENTS).secure());
        git("init -q -b main");
        commit();
        git("branch other");
        commit("reviews", "removed");
        git("checkout -q other");
        commit("ratings");

        assertThat(git("-c merge.conflictStyle=diff3 merge main")).contains("CONFLICT");
        assertThat(files("out").get(".statefulstack")).contains("<<<<<<< ", "||||||| ");
        parts("reviews", "ratings");
        String options = " --kustomization --output=@/out" + BOTH;
        assertThat(run("check" + options))
                .startsWith("1 ")
                .contains("staging/events.yaml  (has Git's conflict markers", ".statefulstack  (has Git's", "fix: ");
        assertThat(run("generate --output=@/fresh --kustomization" + BOTH)).startsWith("0 ");
        for (String folder : List.of("@/fresh @/out", "@/fresh/staging/events.yaml @/out/staging/events.yaml")) {
            assertThat(run("plan " + folder)).startsWith("2 ").contains("Git's conflict markers", "run generate");
        }

        assertThat(run("generate" + options)).startsWith("0 ");

        assertThat(files("out")).isEqualTo(files("fresh")).doesNotContainKey("staging/removed.yaml");
        assertThat(files("out").get("staging/events.yaml"))
                .contains("topic ratings-events 6", "topic reviews-events 6");
        git("add out");
        assertThat(git("diff --cached --check")).isEmpty();
        assertThat(run("check" + options)).startsWith("0 ");
    }

    private static void parts(String... services) {
        ofGrowth = Stream.of(services)
                .map(name -> Environment.partOf("staging", service(name)))
                .toList();
    }

    private void commit(String... services) throws IOException, InterruptedException {
        parts(services);
        assertThat(run("generate --kustomization --output=@/out" + BOTH)).startsWith("0 ");
        git("add out");
        git("commit -qm change");
    }

    private String git(String command) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("git", "-c", "user.name=a", "-c", "user.email=a@example.com"));
        words.addAll(List.of(command.split(" ", -1)));
        ProcessBuilder builder =
                new ProcessBuilder(words).directory(temp.toFile()).redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C");
        Process git = builder.start();
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(git.waitFor()).as(output).isEqualTo(command.contains(" merge ") ? 1 : 0);
        return output;
    }

    private Map<String, String> generatedInBothOrders() throws IOException {
        assertThat(run("generate --kustomization --output=@/out" + BOTH)).startsWith("0 ");
        assertThat(run("generate --kustomization --output=@/reversed --provider=" + Growth.class.getName()
                        + " --provider=" + Platform.class.getName()))
                .startsWith("0 ");
        assertThat(files("reversed")).isEqualTo(files("out"));
        return files("out");
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(temp.resolve(name).getParent());
        Files.writeString(temp.resolve(name), text);
    }

    private Map<String, String> files(String folder) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(temp.resolve(folder))) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(temp.resolve(folder).relativize(file).toString(), Files.readString(file));
            }
        }
        return files;
    }

    /** Returns the exit code and the output. */
    private String run(String command) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        String[] words = Stream.of(command.split(" ", -1))
                .map(word -> word.replace("@", temp.toString()))
                .toArray(String[]::new);
        return Commands.run(out, out, out, words) + " " + bytes.toString(StandardCharsets.UTF_8);
    }
}
