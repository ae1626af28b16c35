package dev.statefulstack.sweep;

import static dev.statefulstack.sweep.Operator.applying;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.ops.apply.Apply;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.stack.BuiltInBase;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** No pod runs a version without a rollback until the user has given {@code --end-rollback}. */
@Tag("exhaustive")
class IrreversibleUpgradeTest {
    static Stream<Arguments> upgrades() {
        return Stream.of(
                Arguments.of(StatefulStack.valkey("db").namespace("shop").secure(), "8.1.12"),
                Arguments.of(StatefulStack.elasticsearch("db").namespace("shop").secure(), "9.4.10"));
    }

    private static Procedure withoutFlag(BuiltInBase<?> stack) {
        ProcedureFlags options = new ProcedureFlags(
                Procedure.YES.timeout(),
                true,
                false,
                List.of(),
                List.of(),
                false,
                false,
                false,
                Console.DEFAULT_THROTTLE);
        Snapshot manifests =
                Snapshot.ofFiles("", Map.of("shop.yaml", stack.yaml())).withWholeStacks();
        return new Procedure("", "", (cluster, user, out) -> {
            Procedure.runner(cluster, options, user, out).run(new Apply(manifests, Systems.changes(), false));
            return true;
        });
    }

    private static List<String> statefulSets(Operator user) {
        return user.cluster().store.objects.entrySet().stream()
                .filter(object -> object.getKey().startsWith("statefulset/"))
                .map(object -> object.getValue().at("/spec/template").toString())
                .toList();
    }

    @ParameterizedTest(name = "from {1}")
    @MethodSource("upgrades")
    void itPausesAndThenFinishesOrIsAbandoned(BuiltInBase<?> stack, String older) {
        Operator user = Operator.with(stack.version(older));
        List<String> before = statefulSets(user);

        assertThat(user.fails(withoutFlag(stack)))
                .containsPattern(
                        "paused before step \\d+: it makes a rollback impossible. To run it, add --end-rollback");
        assertThat(statefulSets(user)).isEqualTo(before).allMatch(set -> set.contains(older));

        Operator reverting = new Operator(user.cluster().copy());
        reverting.finishes(withoutFlag(stack.version(older)));
        assertThat(statefulSets(reverting)).isEqualTo(before);

        user.finishes(applying(stack));
        assertThat(statefulSets(user)).noneMatch(set -> set.contains(older));
    }
}
