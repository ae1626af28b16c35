package dev.statefulstack.internal.plan.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Samples;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Spot;
import dev.statefulstack.change.Step;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Permission;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class CombinationsTest {
    /** The steps of each pair of edits, or the rules that refuse it. Update it with {@code -Dpairs=accept}, and review the order. */
    private static final Path TABLE = Path.of("src/test/resources/change/pairs.txt");

    private static Change plan(String system, String... edits) {
        return Edits.SYSTEMS.get(system).plan(List.of(), List.of(edits));
    }

    private static List<String> refusals(Change change) {
        return change.verdicts().stream()
                .filter(Verdict::blocksApply)
                .map(Verdict::id)
                .distinct()
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cassandra  | disk:class  | image          | change-second-procedure         | the move to new volumes first
            cassandra  | disk:class  | size:down      | change-second-procedure         | the move to new volumes first
            cassandra  | size:up     | image          | cassandra-scale-while-upgrading | the scale-up first
            postgresql | location    | image          | change-second-procedure         | the new backup location first
            kafka      | disk:class  | factor:minimum | change-second-procedure         | the move to new volumes first
            etcd       | location    | state:stop     | sts-change-needs-running-pods   | and then stop it
            postgresql | disk:class  | state:stop     | sts-change-needs-running-pods   | and then stop it
            cassandra  | image       | state:stop     | sts-change-needs-running-pods   | and then stop it
            kafka      | factor:up   | state:stop     | sts-change-needs-running-pods   | and then stop it
            """)
    void aRefusedPairIsAcceptedInTheAdvisedOrder(
            String system, String first, String second, String rule, String advice) {
        Change both = plan(system, first, second);

        assertThat(refusals(both)).containsExactly(rule);
        assertThat(both.procedure()).contains(advice);
        assertThat(refusals(plan(system, first))).isEmpty();
        assertThat(refusals(Edits.SYSTEMS.get(system).plan(List.of(first), List.of(second))))
                .isEmpty();
    }

    static List<String> systems() {
        return Samples.of(List.copyOf(Edits.SYSTEMS.keySet()));
    }

    @ParameterizedTest
    @MethodSource("systems")
    void aStopLosesNoStepOfAnotherProcedure(String system) {
        // A suspended Job runs at the start, and the Jobs that a change replaces depend on the state.
        List<String> optional = List.of("await-users", "delete-removed");
        for (List<String> pair : Edits.SYSTEMS.get(system).pairs()) {
            List<String> other =
                    pair.stream().filter(edit -> !edit.startsWith("state:stop")).toList();
            Change both = other.size() == 1 ? Edits.SYSTEMS.get(system).plan(List.of(), pair) : null;
            if (both != null && both.isApplicable()) {
                assertThat(plan(system, other.getFirst()).steps().stream()
                                .map(Step::key)
                                .filter(key -> !optional.contains(key) && !key.startsWith("apply")))
                        .as("%s %s", system, pair)
                        .isSubsetOf(both.steps().stream().map(Step::key).toList());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"size:up, 3 members move, db-2 db-1 db-0", "size:down, 2 members move, db-1 db-0"})
    void onlyTheMembersOfBothVersionsMove(String size, String count, String pods) {
        Change change = plan("postgresql", "disk:class", size);

        assertThat(change.text()).contains(count).doesNotContain("data-db-3");
        assertThat(Pattern.compile("replace (db-\\d)")
                        .matcher(change.procedure())
                        .results()
                        .map(each -> each.group(1)))
                .containsExactly(pods.split(" ", -1));
    }

    @Test
    void aPairThatIsNotListedIsRefused() {
        Spot spot = plan("etcd", "size:up").verdicts().getFirst().spot();
        Verdicts verdicts = new Verdicts();
        for (ProcedureKind kind : List.of(ProcedureKind.STOP, ProcedureKind.SCALE_UP)) {
            verdicts.add(
                    Effect.IN_PLACE, StopAndStart.STARTED, spot, "", Fix.steps().partOf(kind));
        }

        Combinations.check(verdicts);

        assertThat(verdicts.all())
                .filteredOn(Verdict::blocksApply)
                .extracting(verdict -> verdict.remedy().fix())
                .containsExactly("make two changes: commit and apply the scale-up first, and then the stop");
    }

    @ParameterizedTest
    @CsvSource({"state:stop, expand-volumes", "state:start, apply", "state:stopped, ''"})
    void volumesGrowWithoutPodsAndAreAwaitedOnlyWhileMounted(String state, String awaitedIn) {
        Change change = plan("postgresql", "disk:grow", state);

        assertThat(change.procedure())
                .containsSubsequence(
                        "patch pvc data-db-2", "patch pvc data-db-1", "patch pvc data-db-0", "--cascade=orphan");
        assertThat(change.steps()).flatExtracting(Step::actions).noneMatch(Action::isManual);
        assertThat(change.steps().stream()
                        .filter(step -> step.actions().stream()
                                .anyMatch(action -> action.kind() instanceof ActionKind.AwaitCapacity))
                        .map(Step::key)
                        .collect(Collectors.joining()))
                .isEqualTo(awaitedIn);
    }

    @Test
    void anUpgradeNamesThePermissionsOfItsSteps() {
        assertThat(plan("postgresql", "image").steps())
                .flatExtracting(Step::actions)
                .flatExtracting(Action::permissions)
                .contains(
                        new Permission("shop", "delete", "", "persistentvolumeclaims"),
                        new Permission("shop", "patch", "apps", "statefulsets/scale"),
                        new Permission("shop", "create", "", "pods/exec"),
                        new Permission("shop", "create", "batch", "jobs"),
                        new Permission("shop", "list", "", "configmaps"));
    }

    @Test
    @Tag("exhaustive")
    void theTableHasEveryListedPair() throws IOException {
        StringBuilder table = new StringBuilder();
        Set<List<ProcedureKind>> planned = new HashSet<>();
        BiConsumer<String, Change> row = (name, change) -> {
            if (!change.isApplicable()) {
                table.append(name + " | REFUSED " + String.join(" ", refusals(change)) + "\n");
                return;
            }
            List<String> keys = change.steps().stream().map(Step::key).toList();
            assertThat(keys).as(name).doesNotHaveDuplicates();
            table.append(name + " | " + String.join(" ", keys) + "\n");
            change.procedures().values().stream()
                    .filter(kinds -> kinds.size() == 2)
                    .forEach(kinds -> planned.add(List.copyOf(kinds)));
        };
        Edits.SYSTEMS.forEach((system, edits) -> edits.pairs()
                .forEach(pair -> row.accept(system + " " + String.join(" + ", pair), edits.plan(List.of(), pair))));
        row.accept("cassandra one datacenter grows + one shrinks", Changes.between(ring(4, 4), ring(5, 3)));
        row.accept("cassandra one datacenter starts + one stops", Changes.between(ring(0, 4), ring(4, 0)));

        if ("accept".equals(System.getProperty("pairs"))) {
            Files.writeString(TABLE, table);
        }
        assertThat(TABLE).hasContent(table.toString());
        assertThat(planned)
                .containsExactlyInAnyOrderElementsOf(Stream.of(ProcedureKind.values())
                        .flatMap(kind -> Combinations.partners(kind).stream().map(partner -> List.of(kind, partner)))
                        .toList());
    }

    private static Snapshot ring(int east, int west) {
        String yaml = StatefulStack.cassandra("db")
                .namespace("shop")
                .dataCenter("east", dc -> dc.rack("a").replicas(4))
                .dataCenter("west", dc -> dc.rack("a").replicas(4))
                .yaml();
        Iterator<Integer> sizes = List.of(east, west).iterator();
        return Snapshot.ofText(
                "ring.yaml",
                Pattern.compile("(?m)^  replicas: 4$").matcher(yaml).replaceAll(line -> "  replicas: " + sizes.next()));
    }
}
