package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.kube.Await;
import dev.statefulstack.kube.ControlPlane.Result;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two Argo CD Applications that prune and heal get larger volumes from one repository: one after the other, and then in one merge. */
@Tag("extended")
public class PromotionNodesTest {
    private static final String STAGING = "staging";
    private static final String PRODUCTION = Namespace.NAME;
    private static final String MERGE = "Merge the change now";

    /** The image, and then the size of the volumes. */
    private static final String DECLARATION = "declaration.txt";

    private static final String PROJECT = " --provider " + Platform.class.getName() + " --output clone/manifests";
    private static final EtcdStack ETCD = StatefulStack.etcd("db").replicas(1).cpu("50m");

    /** Both environments share one declaration, which the command reads from the scenario's folder. */
    public static final class Platform implements StackProvider {
        @Override
        public List<Environment> environments() {
            try {
                List<String> lines = Files.readAllLines(Path.of(DECLARATION));
                EtcdStack etcd = ETCD.image(lines.getFirst()).storage(lines.getLast());
                return Stream.of(STAGING, PRODUCTION)
                        .map(name -> Environment.of(name, etcd.namespace(name)))
                        .toList();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** It types the commands for both namespaces. */
    private Scenario production;

    private Scenario staging;
    private GitOpsRun argo;

    @Test
    void argoCd() throws IOException {
        try (Scenario first = new Scenario("etcd");
                Scenario second = new Scenario(STAGING, List.of("etcd"));
                GitOpsRun tool = new GitOpsRun("argocd", first)) {
            production = first;
            staging = second;
            argo = tool;
            // The doctor's stages know one namespace, and one file of manifests.
            production.diagnose(false);

            declare("10Gi");
            succeed("generate" + PROJECT);
            argo.merge();
            argo.installFor(STAGING);
            argo.installFor(PRODUCTION);
            production.stage("the first sync", this::awaitSynced);

            String before = state(PRODUCTION) + lastSync(PRODUCTION);
            declare("20Gi");
            assertThat(succeed("generate" + PROJECT + " --environment " + STAGING))
                    .contains("pending  production");
            assertThat(succeed("check" + PROJECT)).contains("pending  production");
            production.stage("staging first", () -> applyAndMerge("20Gi", List.of(staging)));
            assertThat(state(PRODUCTION) + lastSync(PRODUCTION))
                    .as("production is unchanged, although its Application has the merge")
                    .isEqualTo(before);
            assertThat(size(PRODUCTION)).isEqualTo("10Gi");

            assertThat(succeed("generate" + PROJECT + " --environment " + PRODUCTION))
                    .contains("promoted production");
            production.stage("the promotion", () -> applyAndMerge("20Gi", List.of(production)));

            declare("30Gi");
            succeed("generate" + PROJECT);
            production.stage("both in one merge", () -> applyAndMerge("30Gi", List.of(staging, production)));
            assertThat(succeed("check" + PROJECT + " --environment *")).doesNotContain("pending");
        }
    }

    private void declare(String size) {
        String image = ETCD.namespace(PRODUCTION).manifests().images().keySet().stream()
                .filter(name -> name.contains("etcd"))
                .findFirst()
                .orElseThrow();
        production.file(DECLARATION, production.built(image) + "\n" + size + "\n");
    }

    private String succeed(String arguments) {
        Result result = production.ask(arguments);
        assertThat(result.exitCode()).as("%s%n%s", arguments, result.out()).isZero();
        return result.out();
    }

    /** Runs one {@code apply}, plays the storage driver for each environment in turn, and merges when it asks. */
    private void applyAndMerge(String size, List<Scenario> scenarios) {
        List<String> names = scenarios.stream().map(each -> each.namespace).toList();
        String log = String.join("-", names) + ".log";
        production.file(log, "");
        String command = NamespaceAdmin.MAIN + "apply --yes --timeout 3m clone/manifests"
                + names.stream().map(name -> " --environment " + name).collect(Collectors.joining()) + " >" + log
                + " 2>&1";
        CompletableFuture<Result> apply = CompletableFuture.supplyAsync(
                () -> production.run(command), task -> Thread.ofPlatform().start(task));

        await(
                apply,
                log,
                "the first volume grows",
                () -> requested(names.getFirst()).equals(size));
        List<String> syncs = names.stream().map(this::lastSync).toList();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            await(
                    apply,
                    log,
                    "the volume of " + name + " grows",
                    () -> requested(name).equals(size));
            assertSuspended(names);
            for (String later : names.subList(i + 1, names.size())) {
                assertThat(requested(later)).as("%s waits for its turn", later).isNotEqualTo(size);
            }
            scenarios.get(i).reportCapacity(size);
        }

        await(apply, log, "it asks for the merge", () -> read(log).contains(MERGE));
        assertSuspended(names);
        assertThat(names.stream().map(this::lastSync).toList())
                .as("no early sync")
                .isEqualTo(syncs);
        assertThat(names.stream().map(this::size).toList()).containsOnly(size);
        List<String> pods = names.stream().map(this::pod).toList();

        argo.merge();
        assertThat(apply.join().exitCode()).as(() -> read(log)).isZero();
        assertThat(read(log)).containsOnlyOnce(MERGE);
        awaitSynced();
        assertThat(names.stream().map(this::switchOf).toList())
                .as("all are resumed")
                .doesNotContain("false");
        assertThat(names.stream().map(this::size).toList()).containsOnly(size);
        assertThat(names.stream().map(this::pod).toList())
                .as("the sync has restarted nothing")
                .isEqualTo(pods);
    }

    /** Fails at once if the command ends first. */
    private void await(CompletableFuture<Result> apply, String log, String what, BooleanSupplier condition) {
        Await.success(what, RealNodes.LONG, Duration.ofSeconds(2), () -> {
            assertThat(apply.isDone() || condition.getAsBoolean())
                    .as(() -> read(log))
                    .isTrue();
            return "";
        });
        assertThat(apply.isDone())
                .as(() -> "apply has ended before: " + what + "\n" + read(log))
                .isFalse();
    }

    private String read(String log) {
        try {
            return Files.readString(production.folder.resolve(log));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitSynced() {
        for (String name : List.of(STAGING, PRODUCTION)) {
            argo.select(name);
            argo.awaitSynced();
        }
    }

    private void assertSuspended(List<String> names) {
        assertThat(names.stream().map(this::switchOf).toList())
                .as("%s are suspended", names)
                .containsOnly("false");
    }

    private String switchOf(String name) {
        return get("argocd", "application/" + name, "{.spec.syncPolicy.automated.enabled}");
    }

    private String lastSync(String name) {
        return get("argocd", "application/" + name, "{.status.operationState.startedAt}");
    }

    private String requested(String name) {
        return get(name, "pvc/data-db-0", "{.spec.resources.requests.storage}");
    }

    private String size(String name) {
        return get(name, "statefulset/db", "{.spec.volumeClaimTemplates[0].spec.resources.requests.storage}");
    }

    private String pod(String name) {
        return get(name, "pod/db-0", "{.metadata.uid} {.status.containerStatuses[*].restartCount}");
    }

    private String state(String name) {
        return get(name, "statefulset/db", "{.metadata.uid} {.metadata.generation} ") + pod(name) + requested(name);
    }

    private String get(String namespace, String object, String template) {
        return production.type("kubectl -n " + namespace + " get " + object + " -o 'jsonpath=" + template + "'");
    }
}
