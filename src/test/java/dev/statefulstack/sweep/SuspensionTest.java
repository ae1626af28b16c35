package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Applier;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.gitops.Reconciler;
import dev.statefulstack.internal.ops.gitops.SuspensionRecord;
import dev.statefulstack.internal.ops.status.Suspensions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

@Tag("exhaustive")
class SuspensionTest {
    private static ObjectNode reconciler(SimulatedCluster cluster) {
        return cluster.store.objects.getOrDefault("application/shop", cluster.store.objects.get("kustomization/shop"));
    }

    @ParameterizedTest
    @EnumSource(names = {"ARGOCD", "FLUX"})
    void itRestoresTheFormerSpecAndDoesNotCountTheMarksAsAChange(Applier.Tool tool) {
        Procedure procedure = Reconciled.apply(tool, Reconciled.AFTER);
        SimulatedCluster cluster = procedure.start();
        JsonNode spec = reconciler(cluster).get("spec").deepCopy();
        assertThat(Procedure.apply("", "", Reconciled.BEFORE)
                        .run(cluster, cluster)
                        .output())
                .contains("nothing changes");

        assertThat(procedure.run(cluster, cluster).output())
                .containsSubsequence("The command suspends", "suspended the", "step 1/", "resumed the", "applied");
        assertThat(reconciler(cluster).get("spec")).isEqualTo(spec);
        assertThat(SuspensionRecord.in(cluster, "shop")).isEmpty();
    }

    @Test
    void itRequestsTheSyncThatRestoresArgoCdsTrackingMarks() {
        Procedure procedure = Reconciled.apply(Applier.Tool.ARGOCD, Reconciled.AFTER);
        SimulatedCluster cluster =
                procedure.start().edit("application/shop", "{spec: {syncPolicy: {automated: {prune: true}}}}");

        assertThat(procedure.run(cluster, cluster).output()).contains("resumed the");

        JsonNode application = reconciler(cluster);
        assertThat(application.at("/operation/sync/revision")).isEqualTo(application.at("/status/sync/revision"));
        assertThat(application.at("/operation/sync/prune").asBoolean()).isTrue();
    }

    @Test
    void itResumesWhenGitHasTheStacksAsAChart() {
        String exempt = "    kustomize.toolkit.fluxcd.io/prune: disabled\n";
        String settings = "---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n  namespace: shop\n"
                + "  annotations:\n" + exempt;
        Procedure procedure = Reconciled.procedure(
                Applier.Tool.ARGOCD,
                Reconciled.BEFORE,
                Reconciled.AFTER + settings,
                (Reconciled.AFTER + settings).replace(exempt, exempt + "    helm.sh/resource-policy: keep\n"),
                (before, manifests) -> Procedure.apply("", before, manifests));
        SimulatedCluster cluster = procedure.start();

        assertThat(procedure.run(cluster, cluster).output())
                .contains("resumed the")
                .doesNotContain("Merge the change now");
    }

    @ParameterizedTest
    @CsvSource({"has another version of StatefulSet", "lacks PodDisruptionBudget", "still has PodDisruptionBudget"})
    void itStaysSuspendedWhileGitDiffers(String difference) {
        String budget = Stream.of(Reconciled.AFTER.split("---\n", -1))
                .filter(each -> each.contains("kind: PodDisruptionBudget"))
                .findFirst()
                .orElseThrow();
        String merged = switch (difference.charAt(0)) {
            case 'h' -> Reconciled.BEFORE;
            case 'l' -> Reconciled.AFTER.replace(budget, "");
            default -> Reconciled.AFTER + "---\n" + budget.replace("  name: db", "  name: former");
        };
        Procedure procedure = Reconciled.apply(Applier.Tool.FLUX, merged);
        SimulatedCluster cluster = procedure.start();
        for (int run = 0; run < 2; run++) {
            assertThat(procedure.run(cluster, cluster).output())
                    .containsSubsequence(
                            "Merge the change now",
                            difference,
                            "is still suspended",
                            "--context simulated -n shop patch",
                            "--context simulated -n shop delete configmap",
                            "paused");
            assertThat(Reconciled.isRunning(cluster.store)).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            FLUX   | {spec: {suspend: true}}                                          | is already suspended
            FLUX   | {spec: {images: [{name: a}]}}                                    | with spec.images
            FLUX   | {spec: {sourceRef: {kind: OCIRepository}}}                       | names no Git commit
            FLUX   | {status: {inventory: null}}                                      | no Kustomization in this cluster lists
            ARGOCD | {spec: {syncPolicy: null}}                                       | syncs only on request
            ARGOCD | {spec: {source: {kustomize: {namePrefix: a}}}}                   | with spec.source.kustomize
            ARGOCD | {status: {sync: {revision: --upload-pack=x}}}                    | names no Git commit
            ARGOCD | {spec: {source: {path: elsewhere}}}                              | must run in a clone
            ARGOCD | {metadata: {labels: {argocd.argoproj.io/instance: parent}}}      | its parent would resume it
            ARGOCD | {metadata: {ownerReferences: [{kind: ApplicationSet, name: a}]}} | ignoreApplicationDifferences
            """)
    void itRefusesWhatItCouldNotSuspendOrResume(Applier.Tool tool, String patch, String message) {
        Procedure procedure = Reconciled.apply(tool, Reconciled.AFTER);
        SimulatedCluster cluster = procedure.start();
        cluster.store.create(
                Store.parse("{apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, metadata: {name: a}}")
                        .getFirst());
        Store.merged(reconciler(cluster), Store.parse(patch).getFirst());
        Store before = cluster.store.copy();

        assertThat(procedure.run(cluster, cluster).output()).contains("nothing was changed", message);
        assertThat(cluster.store.objects).isEqualTo(before.objects);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            FLUX   | {spec: {suspend: false}}
            ARGOCD | {operation: {sync: {}}}
            ARGOCD | {status: {operationState: {phase: Succeeded, startedAt: now}}}
            """)
    void itStopsIfSomebodyResumesOrSyncs(Applier.Tool tool, String patch) {
        Procedure procedure = Reconciled.apply(tool, Reconciled.AFTER);
        SimulatedCluster cluster = procedure.start();
        Procedure.Outcome outcome = procedure.run(
                (timeout, input, words) -> {
                    if (words.containsAll(List.of("patch", "pvc"))) {
                        Store.merged(reconciler(cluster), Store.parse(patch).getFirst());
                    }
                    return cluster.run(timeout, input, words);
                },
                cluster);

        assertThat(outcome.output()).contains("somebody has resumed or synced");
        assertThat(cluster.witness.deleted).isEmpty();
    }

    /** Returns a cluster with the record of an unfinished run, and a suspended Kustomization. */
    private static SimulatedCluster suspended(Procedure procedure, String manager, String mark) {
        SimulatedCluster cluster = procedure.start();
        new SuspensionRecord(new Reconciler.Name(Applier.Tool.FLUX, "shop", "shop"), "apply", "", List.of("shop/db"))
                .save(cluster, "shop");
        Store.merged(
                reconciler(cluster),
                Store.parse(
                                "{spec: {suspend: true}, metadata: {annotations: {%ssuspended-for: %s}, managedFields: [{manager: %s, fieldsV1: {'f:spec': {'f:suspend': {}}}}]}}"
                                        .formatted(Labels.PREFIX, mark, manager))
                        .getFirst());
        return cluster;
    }

    @ParameterizedTest
    @CsvSource({
        "flux-client-side-apply, shop, true",
        "flux-client-side-apply, null, true",
        "flux-client-side-apply, billing, false",
        "flux, shop, false",
        "kubectl-patch, null, false"
    })
    void itLiftsOnlyItsOwnSuspension(String manager, String mark, boolean isOwn) {
        Procedure unchanged = Reconciled.procedure(
                Applier.Tool.FLUX,
                Reconciled.BEFORE,
                Reconciled.BEFORE,
                Reconciled.BEFORE,
                (before, manifests) -> Procedure.apply("", before, manifests));
        SimulatedCluster cluster = suspended(unchanged, manager, mark);
        assertThat(Suspensions.diagnose(cluster, "shop", new ArrayList<>()))
                .hasSize(isOwn ? 1 : 0)
                .allMatch(text -> text.contains("shop/shop is suspended, because apply of shop/db has not finished"));

        assertThat(unchanged.run(cluster, cluster).output()).contains(isOwn ? "resumed the" : "stays suspended");

        assertThat(Reconciled.isRunning(cluster.store)).isEqualTo(isOwn);
        assertThat(SuspensionRecord.in(cluster, "shop")).isEmpty();
    }

    @Test
    void aStaleRecordDoesNotLetStepsRunUnderAnotherSuspension() {
        Procedure procedure = Reconciled.apply(Applier.Tool.FLUX, Reconciled.AFTER);
        SimulatedCluster cluster = suspended(procedure, "flux", "shop");

        assertThat(procedure.run(cluster, cluster).output()).contains("nothing was changed", "is already suspended");
        assertThat(Reconciled.isRunning(cluster.store)).isFalse();
    }

    @Test
    void itDoesNotResumeForAnotherCommand() {
        Procedure procedure = Reconciled.apply(Applier.Tool.FLUX, Reconciled.AFTER);
        SimulatedCluster cluster = procedure.start();
        reconciler(cluster).withObject("/spec").put("suspend", true);
        new SuspensionRecord(
                        new Reconciler.Name(Applier.Tool.FLUX, "shop", "shop"),
                        "secrets --rotate",
                        "",
                        List.of("shop/db"))
                .save(cluster, "shop");

        assertThat(procedure.run(cluster, cluster).output())
                .contains("nothing was changed, because an unfinished secrets --rotate");
    }

    @Test
    void aRotationThatCouldNotResumeTheToolStopsNoPodAgain() {
        String yaml = StatefulStack.rabbitmq("db").namespace("shop").yaml();
        Procedure procedure = Reconciled.procedure(
                Applier.Tool.FLUX,
                yaml,
                yaml,
                yaml,
                (before, manifests) -> Procedure.rotate("", before, manifests, "db:erlang-cookie"));
        SimulatedCluster cluster = procedure.start();
        Procedure.Outcome first = procedure.run(
                (timeout, input, words) -> words.toString().contains("\"suspend\": null")
                        ? SimulatedCluster.error("refused")
                        : cluster.run(timeout, input, words),
                cluster);
        assertThat(first.output()).containsSubsequence("--replicas=0", "cannot resume");

        assertThat(procedure.run(cluster, cluster).output())
                .containsSubsequence("continues at step", "resumed the", "rotated")
                .doesNotContain("--replicas=0");
    }
}
