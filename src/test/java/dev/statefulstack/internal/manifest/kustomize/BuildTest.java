package dev.statefulstack.internal.manifest.kustomize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.kube.ApiServer;
import dev.statefulstack.kube.NeedsApiServer;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Builds with the Kustomize in Kubernetes' own kubectl. */
@NeedsApiServer
class BuildTest extends RepositoryBase {
    private static final String KUBECTL = String.valueOf(ApiServer.path("kubectl"));

    private static final String PATCH = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              template:
                spec:
                  containers:
                  - name: db
                    imagePullPolicy: %s
            """;

    @Override
    String program() {
        return KUBECTL;
    }

    @BeforeEach
    void overlays() throws IOException {
        overlays("new/");
    }

    private void overlays(String top) throws IOException {
        write(top + "base/kustomization.yaml", "resources: [db.yaml]\n");
        write(top + "base/db.yaml", DB);
        for (String name : List.of("eu", "us")) {
            write(top + name + "/kustomization.yaml", """
                    namespace: %s
                    namePrefix: %s-
                    commonLabels: {part-of: shop}
                    resources: [../base]
                    patches: [{path: patch.yaml}]
                    """.formatted(name, name));
            write(top + name + "/patch.yaml", PATCH.formatted("Always"));
        }
    }

    @Test
    void disruptionBudgetsOverlapUnlessTheirPodsAreCopiesInOtherOverlays() throws IOException {
        String budget = """
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: db}
                spec: {maxUnavailable: 1, selector: {matchLabels: {app: db}}}
                """;
        write("new/base/db.yaml", DB + "---\n" + budget);
        for (String name : List.of("eu", "us")) {
            write("new/" + name + "/kustomization.yaml", "namePrefix: " + name + "-\nresources: [../base]\n");
        }
        assertThat(run(0, "lint --infos @/new"))
                .contains("[sts-selector-overlap]")
                .doesNotContain("[pdb-overlap]");
        write("new/policies/kustomization.yaml", "resources: [budget.yaml]\n");
        write("new/policies/budget.yaml", budget);
        assertThat(run(1, "lint @/new")).contains("[pdb-overlap]");
    }

    @Test
    void aMistakeInABaseIsReportedOnceAtItsLine() throws IOException {
        write("new/base/db.yaml", DB.replace("[ReadWriteOnce]", "[ReadWrite]"));
        assertThat(run(1, "lint @/new"))
                .containsOnlyOnce("[value-illegal]")
                .contains("@/new/base/db.yaml:27:26: error", "  27 |     spec: {accessModes: [ReadWrite]")
                .contains("StatefulSet eu/eu-db", "from @/new/eu/kustomization.yaml");
    }

    @Test
    void aMistakeInAPatchIsReportedInThePatch() throws IOException {
        write("new/us/patch.yaml", PATCH.formatted("Sometimes"));
        assertThat(run(1, "lint @/new")).contains("@/new/us/patch.yaml:9:26: error", "StatefulSet us/us-db");
    }

    @Test
    void aPatchMayFixItsBase() throws IOException {
        write("new/base/db.yaml", DB.replace("    image:", "    imagePullPolicy: Sometimes\n        image:"));
        assertThat(run(0, "lint @/new")).contains("0 errors, 0 warnings");
    }

    @Test
    void variablesAreResolved() throws IOException {
        write(
                "new/base/db.yaml",
                DB.replace("    image:", "    env: [{name: PEER, value: $(SERVICE)}]\n        image:"));
        write("new/base/kustomization.yaml", """
                resources: [db.yaml]
                vars: [{name: SERVICE, objref: {apiVersion: v1, kind: Service, name: db}}]
                """);
        assertThat(run(0, "lint --infos @/new/eu")).doesNotContain("SERVICE");
    }

    @Test
    void diagramAndImportSeeTheOutput() {
        assertThat(run(0, "diagram @/new")).contains("eu-db-0", "us-db-0");
        assertThat(run(0, "import @/new/eu")).contains("\"eu-db\"").doesNotContain("config.kubernetes.io");
    }

    @Test
    void aFailureIsReportedOnceWithoutTheTemporaryFolder() throws IOException {
        write("new/base/kustomization.yaml", "resources: [db.yaml]\nreplicas: [{name: other, count: 1}]\n");
        assertThat(run(1, "lint @/new"))
                .containsOnlyOnce("[kustomization-invalid]")
                .contains("@/new/base/kustomization.yaml:1:1: warning: Kustomize fails: ", "other", "0 errors")
                .doesNotContain("statefulstack-kustomize");
    }

    @Test
    void aChartPreventsOnlyTheBuildOfItsOwnKustomization() throws IOException {
        write("new/kustomization.yaml", "resources: [eu, us, chart]\n");
        write("new/chart/kustomization.yaml", "helmCharts: [{name: cache}]\n");
        write("new/us/patch.yaml", PATCH.formatted("Sometimes"));
        assertThat(run(1, "lint @/new")).contains("patch.yaml:9:26: error", "plugins and Helm are never run");
    }

    @Test
    void aPlanComparesPatchesAndHidesGeneratedPasswords() throws IOException {
        overlays("old/");
        write("new/us/patch.yaml", PATCH.formatted("Never"));
        write("new/base/kustomization.yaml", "resources: [db.yaml]\nsecretGenerator: [{name: db, envs: [.env]}]\n");
        write("new/base/.env", "password=correct-horse\n");
        assertThat(run(0, "plan --details @/old/us @/new/us"))
                .contains("Always -> Never", "Secret us/us-db-")
                .containsOnlyOnce("kubectl apply -k @/new/us &&")
                .doesNotContain("correct-horse", "apply -f");
    }

    @Test
    void aFileOutsideTheFolderIsLoadedAsFluxDoes() throws IOException {
        for (String version : List.of("old", "new")) {
            write(version + "/eu/kustomization.yaml", "namespace: eu\nresources: [../db.yaml]\n");
            write(version + "/db.yaml", version.equals("old") ? DB : DB.replace("db:1.0", "db:1.1"));
        }
        assertThat(run(0, "plan --details @/old/eu @/new/eu"))
                .contains("kubectl kustomize --load-restrictor=LoadRestrictionsNone @/new/eu | kubectl apply -f -");
    }

    /** Applying the source file would create the StatefulSet with another selector. */
    @Test
    void theStepsForARevisionApplyWhatKustomizeBuilds() throws IOException, InterruptedException {
        String commit = "git add . && git -c user.name=a -c user.email=a@example.com commit -qm a";
        shell("git init -q && " + commit);
        write("new/base/db.yaml", DB.replace("20Gi", "40Gi"));
        shell(commit + " && rm -r new/eu");
        Kustomize kustomize = new Kustomize(List.of(KUBECTL), false);
        Change change = Changes.between(
                Snapshot.ofRevision(folder, "HEAD^:new/eu", kustomize),
                Snapshot.ofRevision(folder.resolve("new"), "HEAD:./eu", kustomize));
        assertThat(change.text()).contains("HEAD:new/base/db.yaml:27");
        String apply = change.steps().stream()
                .flatMap(step -> step.commands().stream())
                .filter(command -> command.contains(" apply "))
                .findFirst()
                .orElseThrow();
        assertThat(shell("kubectl() { '" + KUBECTL + "' kustomize \"$3\"; }; cd new; " + apply))
                .contains("name: eu-db", "part-of: shop", "storage: 40Gi");
    }

    private String shell(String script) throws IOException, InterruptedException {
        return Processes.output(new ProcessBuilder("sh", "-c", script).directory(folder.toFile()));
    }
}
