package dev.statefulstack.internal.cli.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.cli.script.ScriptCache;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackProvider;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Which files {@code generate} may overwrite and delete, and which belong to the user. */
public class UsersFilesTest {
    private static final EtcdStack ETCD =
            StatefulStack.etcd("etcd").namespace("prod").bare();
    private static final Environment PLAIN = Environment.only(ETCD);
    private static final String BY_HAND = "# written by hand\nkind: ConfigMap\n";

    private static Environment given = PLAIN;

    /** Provides the environment of the running test. */
    public static final class Given implements StackProvider {
        @Override
        public List<Environment> environments() {
            return List.of(given);
        }
    }

    @TempDir
    Path out;

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private Layout layout = Layout.STACK;
    private String owner = "";

    private static String map(String name, String namespace) {
        return "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + ", namespace: " + namespace + "}\n";
    }

    private Project project(Environment environment) {
        given = environment;
        StackSources sources =
                new StackSources(List.of(), List.of(Given.class.getName()), null, ScriptCache.none(), false);
        return new Project(sources, new PrintStream(err, true, StandardCharsets.UTF_8), false, Progress.NONE);
    }

    private Project.Target target(String... kept) {
        return new Project.Target(out, layout, layout != Layout.HELM, owner, List.of(kept));
    }

    private String generate(Environment environment, String... kept) throws UserError, IOException {
        return project(environment).generate(target(kept)).summary();
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(out.resolve(name).getParent());
        Files.writeString(out.resolve(name), text);
    }

    private Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(out)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(out.relativize(file).toString(), Files.readString(file));
            }
        }
        return files;
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            STACK,    objects.yaml,                objects.yaml,       --keep
            STACK,    etcd.yaml,                   etcd.yaml,          --keep
            STACK,    etcd.yaml,                   *.yaml,             --keep
            STACK,    kustomization.yaml,          kustomization.yaml, --keep
            RESOURCE, etcd/etcd.statefulset.yaml,  etcd/**,            --keep
            RESOURCE, objects/a.configmap.yaml,    **/a.*,             --keep
            STACK,    objects.yaml,                other.yaml,         it was not generated
            STACK,    kustomization.yaml,          other.yaml,         it was not generated
            """)
    void aClashWithAUsersFileWritesNothing(Layout chosen, String file, String pattern, String cause) throws Exception {
        layout = chosen;
        write(file, BY_HAND);

        assertThatThrownBy(() -> generate(PLAIN.with(map("a", "prod")), pattern))
                .isInstanceOf(UserError.class)
                .hasMessageContaining(file + " would be overwritten, and " + cause);
        assertThat(files()).containsOnly(Map.entry(file, BY_HAND));
    }

    @Test
    void aGeneratedFileThatTheUserKeepsByNameIsNeitherOverwrittenNorDeleted() throws Exception {
        generate(PLAIN.with(map("a", "prod")));
        String edited = Files.readString(out.resolve("objects.yaml")) + "immutable: true\n";
        write("objects.yaml", edited);

        assertThatThrownBy(() -> generate(PLAIN.with(map("a", "prod")), "objects.yaml"))
                .hasMessageContaining("would be overwritten");
        assertThat(generate(PLAIN, "objects.yaml")).endsWith("0 deleted");
        assertThat(files()).containsEntry("objects.yaml", edited);
    }

    @Test
    void aWildcardLetsGeneratedFilesBeUpdatedButNotDeleted() throws Exception {
        generate(PLAIN.with(map("a", "prod")), "*.yaml");

        assertThat(generate(Environment.only(ETCD.replicas(5)), "*.yaml")).endsWith("2 written, 0 deleted");
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("a pattern of --keep matches: objects.yaml");
    }

    @ParameterizedTest
    @EnumSource(Layout.class)
    void theFilesOfRemovedCustomObjectsAreDeleted(Layout chosen) throws Exception {
        layout = chosen;
        generate(PLAIN);
        Map<String, String> without = files();

        for (Environment next : List.of(
                PLAIN.with(map("a", "prod") + map("b", "prod")),
                PLAIN.with(map("a", "prod")),
                PLAIN.with(map("a", "prod") + map("a", "other")),
                PLAIN)) {
            generate(next);
            assertThat(project(next).check(target(), "")).endsWith("all up to date");
        }
        assertThat(files()).isEqualTo(without);
    }

    @Test
    void copiesAndOtherProjectsFilesAreNotDeleted() throws Exception {
        generate(PLAIN.with(map("a", "prod")));
        String generated = Files.readString(out.resolve("objects.yaml"));
        write("copy.yaml", generated);
        write("team/objects.yaml", generated);
        write("team/" + Index.FILE, "objects.yaml\n");
        write("objects.yaml", BY_HAND);

        assertThat(generate(PLAIN)).endsWith("0 deleted");
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("copy.yaml, objects.yaml, team/objects.yaml are not generated from a stack");
    }

    @Test
    void objectsThatWouldShareAFileGetOneEach() throws Exception {
        layout = Layout.RESOURCE;
        String gateway = "---\napiVersion: %s/v1\nkind: Gateway\nmetadata: {name: web, namespace: prod}\n";
        String run = "---\napiVersion: tekton.dev/v1\nkind: TaskRun\nmetadata: {generateName: a-, namespace: prod}\n";

        generate(PLAIN.with(gateway.formatted("networking.istio.io") + gateway.formatted("example.com") + run + run));

        assertThat(files())
                .containsKeys(
                        "objects/web.gateway.yaml",
                        "objects/web.gateway.2.yaml",
                        "objects/a-.taskrun.yaml",
                        "objects/a-.taskrun.2.yaml");
    }

    /** An edit runs each time its stack is generated. */
    @ParameterizedTest
    @CsvSource({"plain", "db.team0.svc"})
    void howOftenAStackIsGeneratedDoesNotDependOnTheNumberOfNamespaces(String value) throws Exception {
        layout = Layout.RESOURCE;
        AtomicInteger runs = new AtomicInteger();
        Environment counted = Environment.only(ETCD.edit(StatefulSet.class, "etcd", set -> runs.incrementAndGet()));
        for (int i = 0; i < 20; i++) {
            counted = counted.with(map("a", "team" + i) + "data: {a: " + value + "}\n");
        }

        generate(counted);

        assertThat(runs.get()).isLessThanOrEqualTo(3);
    }

    @Test
    void theDraftsOfAKilledRunAreRemoved() throws Exception {
        generate(PLAIN);
        write(".notes.tmp", "the user's");
        Map<String, String> before = files();
        write("." + UUID.randomUUID() + ".tmp", "half");
        write("gone/." + UUID.randomUUID() + ".tmp", "half");

        generate(PLAIN);

        assertThat(files()).isEqualTo(before);
        assertThat(out.resolve("gone")).doesNotExist();
    }

    @Test
    void aFileThatCannotBeWrittenIsNamed() {
        layout = Layout.RESOURCE;
        String tooLong = "a".repeat(60) + ("." + "a".repeat(60)).repeat(3);

        assertThatThrownBy(() -> generate(PLAIN.with(map(tooLong, "prod"))))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith("cannot write " + out.resolve("objects/" + tooLong + ".configmap.yaml: "));
    }

    @Test
    void aRunWithoutAnOwnerIsToldTheOption() throws Exception {
        owner = "com.example:platform";
        generate(PLAIN);
        owner = "";

        assertThatThrownBy(() -> generate(PLAIN)).hasMessageContaining("add --owner com.example:platform");
    }
}
