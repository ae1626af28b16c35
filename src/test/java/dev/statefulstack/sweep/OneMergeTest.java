package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.change.Applier;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.ops.apply.Apply;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.CommandUser;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.TargetManifests;
import dev.statefulstack.internal.ops.runner.EnvironmentProcedure;
import dev.statefulstack.internal.ops.runner.ProcedureRunner;
import dev.statefulstack.internal.text.values.Sha256;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code apply} takes two environments through one merge: eu under Argo CD, and then us under Flux. Their volumes grow. */
@Tag("exhaustive")
class OneMergeTest {
    private static final String MERGE = "Merge the change now";

    private static final ProcedureFlags NO_FLAGS = new ProcedureFlags(
            Procedure.YES.timeout(), false, false, List.of(), List.of(), false, false, false, Procedure.YES.throttle());

    private static Site euStart;
    private static Site usStart;

    private Site eu = euStart.copy();
    private Site us = usStart.copy();
    private final List<String> lines = new ArrayList<>();
    private final List<String> diagnosed = new ArrayList<>();
    private Consumer<String> onLine = _ -> {};
    private ProcedureFlags options = NO_FLAGS;
    private String usContext = "us";
    private boolean approves = true;
    private boolean merges = true;
    private boolean isMerged;
    private volatile boolean isKilled;
    private int questions;

    /** @param commit has the larger volumes; the tool has its parent */
    private record Site(SimulatedCluster cluster, Snapshot manifests, String commit) {
        static Site under(Applier.Tool tool, String after) throws IOException, InterruptedException {
            List<Snapshot> local = new ArrayList<>();
            SimulatedCluster cluster = Reconciled.procedure(
                            tool, Reconciled.BEFORE, after, Reconciled.BEFORE, (before, manifests) -> {
                                local.add(manifests);
                                return Procedure.apply("", before, manifests);
                            })
                    .start();
            Path clone = Path.of(local.getFirst().name());
            Files.writeString(clone.resolve("shop.yaml"), after);
            String commit = "git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false"
                    + " commit -qam larger && git rev-parse HEAD";
            return new Site(
                    cluster,
                    local.getFirst(),
                    Processes.run(clone, Map.of(), List.of("sh", "-c", commit))
                            .out()
                            .strip());
        }

        Site copy() {
            return new Site(cluster.copy(), manifests, commit);
        }

        void merge() {
            cluster.edit("application/shop", "{status: {sync: {revision: '" + commit + "'}}}")
                    .edit("gitrepository/platform", "{status: {artifact: {revision: 'main@sha1:" + commit + "'}}}");
        }

        boolean syncs() {
            return Reconciled.isRunning(cluster.store);
        }

        boolean hasBegun() {
            return cluster.store.all("persistentvolumeclaim").stream()
                    .anyMatch(each -> !Store.text(each, "/spec/resources/requests/storage")
                            .equals("10Gi"));
        }

        boolean hasGrown() {
            return cluster.store.all("statefulset").stream()
                    .anyMatch(each -> !Store.text(each, "/spec/volumeClaimTemplates/0/spec/resources/requests/storage")
                            .equals("10Gi"));
        }
    }

    @BeforeAll
    static void install() throws IOException, InterruptedException {
        euStart = Site.under(Applier.Tool.ARGOCD, Reconciled.AFTER);
        usStart = Site.under(Applier.Tool.FLUX, Reconciled.AFTER.replace("storage: 20Gi", "storage: 30Gi"));
    }

    private void printed(String line) {
        lines.add(line);
        if (!isMerged) {
            assertThat((eu.hasBegun() || us.hasBegun()) && (eu.syncs() || us.syncs()))
                    .as("a tool syncs before the merge:%n%s", lines)
                    .isFalse();
        }
        assertThat(us.hasBegun() && !eu.hasGrown())
                .as("us is before its turn:%n%s", lines)
                .isFalse();
        if (line.contains(MERGE) && merges) {
            assertThat(eu.hasGrown() && us.hasGrown()).as("%s", lines).isTrue();
            eu.merge();
            us.merge();
            isMerged = true;
        }
        onLine.accept(line);
    }

    /** Returns the output, which ends with "succeeded" or the failure. */
    private String apply() {
        lines.clear();
        isKilled = false;
        PrintStream out = new PrintStream(OutputStream.nullOutputStream()) {
            @Override
            public void print(String text) {
                text.lines().forEach(OneMergeTest.this::printed);
            }
        };
        String end = "succeeded";
        try {
            ProcedureRunner.runTogether(
                    List.of(procedure("eu", "eu", eu, out), procedure("us", usContext, us, out)), user("all"));
        } catch (StoppedException e) {
            end = (e.isPause() ? "exit 3: " : "exit 1: ") + e.getMessage();
        } catch (FaultyKubectl.Killed e) {
            end = "killed";
        }
        return String.join("\n", lines) + "\n" + end;
    }

    private EnvironmentProcedure procedure(String name, String context, Site site, PrintStream out) {
        Kube kube = (timeout, input, words) -> {
            if (isKilled) {
                throw new FaultyKubectl.Killed();
            }
            return site.cluster().run(timeout, input, words);
        };
        return new EnvironmentProcedure(
                name,
                Procedure.runner(new Cluster(kube, site.cluster(), context, out), options, user(name), out),
                new Apply(site.manifests(), Procedure.SYSTEMS, false),
                () -> {});
    }

    private CommandUser user(String name) {
        return new CommandUser() {
            @Override
            public boolean approves() {
                questions++;
                return approves;
            }

            @Override
            public void diagnose(String namespace) {
                diagnosed.add(name);
            }
        };
    }

    private void assertFinished(String output) {
        assertThat(output).endsWith("succeeded");
        for (Site site : List.of(eu, us)) {
            assertThat(site.hasGrown() && site.syncs()).as(output).isTrue();
            assertThat(new Operator(site.cluster()).records()).as(output).isEmpty();
            assertThat(site.cluster().witness.unsafe).as(output).isEmpty();
        }
    }

    @Test
    void itSuspendsAllRunsTheStepsInOrderAndAsksForOneMerge() {
        String output = apply();

        assertFinished(output);
        assertThat(output)
                .containsSubsequence(
                        "== eu\ncontext: eu",
                        "== us\ncontext: us",
                        "eu: suspended the",
                        "us: suspended the",
                        "eu: step 1/",
                        "us: step 1/",
                        MERGE + ". All 2 environments have it",
                        "eu: resumed the",
                        "us: resumed the",
                        "eu: applied",
                        "us: applied")
                .containsOnlyOnce(MERGE);
        assertThat(questions).isOne();
    }

    @Test
    void theSameCommandContinuesAfterAKillAtAnyLine() {
        apply();
        List<Integer> progress = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).matches(" *\\d+:\\d\\d .*")) {
                progress.add(i + 1);
            }
        }
        assertThat(progress).hasSizeGreaterThan(15);
        for (int count : progress) {
            eu = euStart.copy();
            us = usStart.copy();
            isMerged = false;
            onLine = _ -> isKilled = lines.size() >= count;
            String first = apply();
            onLine = _ -> {};

            assertFinished(first + "\n--- again\n" + apply());
        }
    }

    @Test
    void aFailureLeavesTheLaterOnesUntouchedButSuspended() {
        onLine = line -> {
            if (line.contains("us: suspended the")) {
                eu.cluster().servers.down.add("db-0");
                eu.cluster().settle();
            }
        };

        assertThat(apply())
                .contains("exit 1: in eu: ", "has not begun the steps of us", "eu: the Argo CD", "us: the Flux")
                .doesNotContain(MERGE);
        assertThat(eu.syncs() || us.syncs() || us.hasBegun()).isFalse();
        assertThat(diagnosed).as("no other cluster is diagnosed").containsOnly("eu");

        onLine = _ -> {};
        eu.cluster().servers.down.clear();
        eu.cluster().settle();
        assertFinished(apply());
    }

    @Test
    void noneIsResumedUntilAllToolsHaveTheMerge() {
        merges = false;
        onLine = line -> {
            if (line.contains(MERGE)) {
                eu.merge();
            }
        };

        assertThat(apply()).contains("exit 3: paused, because Git does not have these manifests", "for us, commit");
        assertThat(eu.syncs() || us.syncs()).isFalse();

        merges = true;
        assertFinished(apply());
    }

    @Test
    void itDoesNotAskForTheMergeIfAnEarlierOneWasSyncedMeanwhile() {
        onLine = line -> {
            if (line.contains("us: step 1/")) {
                eu.cluster().edit("application/shop", "{status: {operationState: {startedAt: now}}}");
            }
        };

        assertThat(apply()).contains("in eu: somebody has resumed or synced").doesNotContain(MERGE);
    }

    @Test
    void aRefusalOfTheLastPlanChangesNothing() {
        us.cluster().edit("kustomization/shop", "{spec: {images: [{name: a}]}}");
        Store before = eu.cluster().store.copy();

        assertThat(apply()).contains("exit 1: in us: nothing was changed");
        assertThat(eu.cluster().store.objects).isEqualTo(before.objects);
    }

    @Test
    void withoutAnApprovalNothingChanges() {
        approves = false;

        assertThat(apply()).contains("exit 3: nothing was changed");
        assertThat(eu.syncs() && us.syncs()).isTrue();
    }

    @Test
    void twoEnvironmentsCannotHaveTheSameStackInOneCluster() {
        usContext = "eu";

        assertThat(apply()).contains("exit 1: nothing was changed, because eu and us both have", "its own .context");
        assertThat(questions).isZero();
    }

    @Test
    void theIdOfAStepIsForOneEnvironment() {
        options = NO_FLAGS.withDone(List.of("not-an-id"));
        assertThat(apply()).contains("--done not-an-id is not a step of this plan");

        options = NO_FLAGS.withDone(List.of(Sha256.hex(new TargetManifests(us.manifests()).digest(), 2) + "0000"));
        assertFinished(apply());
    }
}
