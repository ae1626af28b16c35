package dev.statefulstack.internal.manifest.kustomize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.change.Change;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.lint.LintResult;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kustomizations that need no program, or that must not or cannot be built. */
class NotBuiltTest extends RepositoryBase {
    private static final String NO_VOLUME = DB.replace("[{name: data, mountPath", "[{name: logs, mountPath");

    @Override
    String program() {
        return folder.resolve("bin/kustomize").toString();
    }

    /** Records its arguments, and builds one ConfigMap. */
    private void install() throws IOException {
        write("bin/kustomize", """
                #!/bin/sh
                echo "$@" >> "$0.calls"
                printf 'apiVersion: v1\\nkind: ConfigMap\\nmetadata: {name: built}\\n'
                """);
        assertThat(folder.resolve("bin/kustomize").toFile().setExecutable(true)).isTrue();
    }

    @Test
    void listsOfLocalFilesNeedNoProgram() throws IOException {
        write("base/Kustomization", "resources: [db.yaml]\n");
        write("base/db.yaml", NO_VOLUME);
        write("eu/kustomization.yml", "resources: [../base/]\n");
        assertThat(run(1, "lint @/eu"))
                .contains("@/base/db.yaml:24:", "[volume-mount-undefined]")
                .doesNotContain("not built");
    }

    @Test
    void overlaysMayShareABaseWithOnlyANamespace() throws IOException {
        String namespace = "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n";
        write("base/kustomization.yaml", "resources: [namespace.yaml]\n");
        write("base/namespace.yaml", namespace);
        write("eu/kustomization.yaml", "resources: [../base]\n");
        write("us/kustomization.yaml", "resources: [../base]\n");
        assertThat(run(0, "lint --infos @")).doesNotContain("object-duplicate");
        write("base/namespace.yaml", namespace + "---\n" + namespace);
        assertThat(run(1, "lint @")).contains("object-duplicate");
    }

    @ParameterizedTest
    @CsvSource({"other, db", "shop, bd"})
    void aMonitorIsNotPointedToAServiceThatIsBuiltSeparately(String namespace, String label) throws IOException {
        write("db/service.yaml", """
                apiVersion: v1
                kind: Service
                metadata: {name: db, namespace: shop, labels: {app: db}}
                spec: {ports: [{name: metrics, port: 80}]}
                """);
        write("watch/monitor.yaml", """
                apiVersion: monitoring.coreos.com/v1
                kind: ServiceMonitor
                metadata: {name: db, namespace: %s}
                spec: {selector: {matchLabels: {app: %s}}}
                """.formatted(namespace, label));
        write("db/kustomization.yaml", "resources: [service.yaml]\n");
        write("watch/kustomization.yaml", "resources: [monitor.yaml]\n");
        assertThat(run(0, "lint @")).doesNotContain("monitor-selects-nothing");
        write("kustomization.yaml", "resources: [db, watch]\n");
        assertThat(run(1, "lint @")).contains("monitor-selects-nothing");
    }

    @Test
    void aFileThatNoKustomizationListsIsNotApplied() throws IOException {
        for (String version : List.of("old", "new")) {
            write(version + "/kustomization.yaml", "resources: [db.yaml]\n");
            write(version + "/db.yaml", version.equals("old") ? DB : DB.replace("db:1.0", "db:1.1"));
            write(version + "/example.yaml", NO_VOLUME);
        }
        assertThat(run(0, "lint --infos @/new")).contains("@/new/example.yaml:1:1: info: no kustomization");
        assertThat(run(1, "lint @/new/example.yaml")).contains("[volume-mount-undefined]");
        assertThat(run(0, "plan --details @/old @/new"))
                .contains("kubectl apply -f @/new/db.yaml", "@/new/example.yaml:1: no kustomization lists it");
    }

    @Test
    void aFolderWithoutAKustomizationIsStillChecked() throws IOException {
        write("kustomization.yaml", "resources: []\n");
        write("app/db.yaml", NO_VOLUME);
        write("patches/spare.yaml", "apiVersion: v1\nkind: Service\nmetadata: {annotations: {a: b}}\n");
        assertThat(run(1, "lint @")).contains("[volume-mount-undefined]").doesNotContain("spare.yaml");
    }

    @Test
    void examplesBesideKustomizationsDoNotStopAPlan() throws IOException {
        for (String version : List.of("old", "new")) {
            write(version + "/db/kustomization.yaml", "resources: [db.yaml]\n");
            write(version + "/db/db.yaml", version.equals("old") ? DB : DB.replace("db:1.0", "db:1.1"));
            write(version + "/examples/a.yaml", "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n");
            write(version + "/examples/b.yaml", "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n");
            write(version + "/examples/c.yaml", "apiVersion: v1\nkind: [\n");
        }
        assertThat(run(0, "plan --details @/old @/new")).contains("Secret a appears twice", "c.yaml", "rolls 1 pod");
    }

    @Test
    void aMissingProgramIsReportedOnceAndCausesNoError() throws IOException {
        write("base/kustomization.yaml", "resources: [db.yaml]\n");
        write("base/db.yaml", NO_VOLUME);
        for (String overlay : List.of("eu", "us")) {
            write(overlay + "/kustomization.yaml", "resources: [../base]\npatches: [{path: volume.yaml}]\n");
            write(overlay + "/volume.yaml", "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: db}\n");
        }
        assertThat(run(0, "lint --infos @"))
                .containsOnlyOnce("[kustomization-not-built]")
                .containsOnlyOnce("[volume-mount-undefined]")
                .containsOnlyOnce("note: 2 kustomizations were not built, because Kustomize is not installed");
        assertThat(run(0, "diagram @/eu")).contains("StatefulSet", "note: 1 kustomization was not built");
    }

    @Test
    void anErrorThatOnlyAPatchCouldFixRemains() throws IOException {
        write("kustomization.yaml", "namespace: shop\nresources: [db.yaml]\n");
        write("db.yaml", DB.replace("containerPort: 5432", "containerPort: '5432'"));
        assertThat(run(1, "lint @")).contains("[wrong-type]");
    }

    @Test
    void aPlanIsIncompleteIfAnUnbuiltPatchChanges() throws IOException {
        for (String version : List.of("old", "new")) {
            write(version + "/kustomization.yaml", "resources: [db.yaml]\npatches: [{path: patch.yaml}]\n");
            write(version + "/db.yaml", version.equals("old") ? DB : DB.replace("db:1.0", "db:1.1"));
            write(version + "/patch.yaml", "# nothing\n");
        }
        assertThat(run(0, "plan --details @/old @/new"))
                .contains("kubectl apply -k @/new &&")
                .containsOnlyOnce("Kustomize is not installed");
        write("new/patch.yaml", "# something\n");
        assertThat(run(2, "plan --details @/old @/new")).endsWith("1 not compared\n");
    }

    @Test
    void aPlanIsIncompleteIfAComponentWithoutAnOverlayChanges() throws IOException {
        for (String version : List.of("old", "new")) {
            write(version + "/namespace.yaml", "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n");
            write(version + "/db/kustomization.yaml", "kind: Component\nresources: [db.yaml]\n");
            write(version + "/db/db.yaml", version.equals("old") ? DB : DB.replace("db:1.0", "db:1.1"));
        }
        assertThat(run(2, "plan --details @/old @/new"))
                .contains("@/new/db/db.yaml:1 (changed): a Kustomize component");
    }

    @Test
    void sourceFilesAreNotComparedWithOutput() throws IOException {
        install();
        write("old/kustomization.yaml", "namespace: shop\nresources: [db.yaml]\n");
        write("new/kustomization.yaml", "namespace: shop\nresources: [db.yaml]\nhelmCharts: [{name: cache}]\n");
        write("old/db.yaml", DB);
        write("new/db.yaml", DB);
        assertThat(run(2, "plan --details @/old @/new")).endsWith("nothing changes, 1 not compared\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resources: ['https://example.com/a.yaml']                         | a remote base
            resources: ['github.com/example/a//b?ref=v1']                     | a remote base
            bases: ['git@example.com:a/b']                                    | a remote base
            components: ['ssh://example.com/a/b']                             | a remote base
            Resources: ['git::https://example.com/a/b']                       | a remote base
            patches: [{path: 'https://example.com/a.yaml'}]                   | a remote base
            configMapGenerator: [{name: a, files: ['a=https://example.com']}] | a remote base
            openapi: {path: 'https://example.com/a.json'}                     | a remote base
            transformers: [remote-patch.yaml]                                 | a remote base
            transformers: ['{apiVersion: builtin, kind: PatchTransformer, path: "https://example.com"}'] | a remote base
            generators: [ksops.yaml]                                          | plugins and Helm
            helmCharts: [{name: cache}]                                       | plugins and Helm
            secretGenerator: [{name: a, envs: [.env]}]                        | a file is missing
            configMapGenerator: [{name: a, files: [../../outside.txt]}]       | a file is missing
            """)
    void theProgramIsNotStarted(String entry, String reason) throws IOException {
        install();
        Files.createDirectories(folder.resolve("repository/.git"));
        write("outside.txt", "private");
        write("repository/base/kustomization.yaml", entry + "\n");
        write(
                "repository/base/remote-patch.yaml",
                "{apiVersion: builtin, kind: PatchTransformer, metadata: {name: a}, path: 'https://example.com'}");
        write("repository/base/ksops.yaml", "{apiVersion: viaduct.ai/v1, kind: ksops, metadata: {name: a}}");
        write("repository/eu/kustomization.yaml", "namespace: eu\nresources: [../base]\n");
        assertThat(run(0, "lint @/repository/eu")).containsOnlyOnce("was not built, because " + reason);
        assertThat(folder.resolve("bin/kustomize.calls")).doesNotExist();
    }

    @Test
    void theTokenOfARemoteBaseIsRedacted() throws IOException {
        for (String version : List.of("old", "new")) {
            write(version + "/db.yaml", DB);
            write(version + "/a/kustomization.yaml", "resources: ['https://q739155@example.com/" + version + "']\n");
        }
        LintResult result = Lint.of(folder.resolve("new").toString()).run();
        Change change = Changes.between(folder.resolve("old"), folder.resolve("new"));

        assertThat(List.of(result.infos(false), result.as("json", false), change.text(), change.json()))
                .allSatisfy(report ->
                        assertThat(report).contains("https://***@example.com").doesNotContain("739155"));
    }

    @Test
    void remoteBasesAreBuiltOnRequestAndPluginsNever() throws IOException {
        install();
        write("a/kustomization.yaml", "resources: ['https://example.com/a.yaml']\n");
        write("b/kustomization.yaml", "helmCharts: [{name: cache}]\n");
        assertThat(run(0, "lint --remote-bases @")).contains("in 1 manifest", "1 kustomization was not built");
        assertThat(Files.readString(folder.resolve("bin/kustomize.calls"))).matches("build \\S+\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                          | the file is empty
            '# resources: [db.yaml]'                    | the file is empty
            {kind: kustomization, resources: [db.yaml]} | but must be Kustomization or Component
            resources: [db.yaml, kafka]                 | kafka: a resource or patch is missing from the repository
            components: [tls]                           | tls: a resource or patch is missing from the repository
            patches: [{path: size.yaml}]                | size.yaml: a resource or patch is missing from the repository
            """)
    void whatKustomizeRejectsIsReportedWithoutIt(String text, String reason) throws IOException {
        write("kustomization.yaml", text);
        write("db.yaml", DB);
        assertThat(run(1, "lint @")).contains(reason + " [kustomization-invalid]");
    }

    @Test
    void aCycleIsReported() throws IOException {
        write("a/kustomization.yaml", "resources: [../b]\n");
        write("b/kustomization.yaml", "resources: [../a]\n");
        assertThat(run(1, "lint @")).contains("../a includes itself [kustomization-invalid]");
    }
}
