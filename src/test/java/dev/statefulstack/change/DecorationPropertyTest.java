package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Golden;
import dev.statefulstack.Samples;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.plan.checks.Edits;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.stack.StackBase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What the commands conclude about a stack does not depend on a {@link Decoration}. {@code -Ddecoration.seed} selects other ones. */
class DecorationPropertyTest {
    private static final long SEED = Long.getLong("decoration.seed", 1);

    static List<Arguments> stacks() {
        Map<String, StackBase<?>> stacks = new TreeMap<>();
        Edits.SYSTEMS.forEach((name, edits) ->
                stacks.put(name, edits.base().secure().login("orders").clusterDomain("eu.example")));
        Golden.all().forEach((name, stack) -> {
            if (name.matches("connect/.*|redis/.*|.*/(every-option|.*pooler.*)")
                    && !name.matches("(application|deployment)/.*")) {
                stacks.put(name, stack);
            }
        });
        Random random = new Random(SEED);
        List<Arguments> cases = new ArrayList<>();
        stacks.forEach((name, stack) -> {
            cases.add(Arguments.of(name, stack, new Decoration(random.nextLong(), true)));
            if (Edits.SYSTEMS.containsKey(name)) {
                cases.add(Arguments.of(name, stack, new Decoration(random.nextLong(), false)));
            }
        });
        return Samples.of(cases);
    }

    @ParameterizedTest(name = "{0} {2}")
    @MethodSource("stacks")
    void secretsAndRolesStayTheSame(String name, StackBase<?> stack, Decoration decoration) {
        List<Document> plain = Snapshot.ofText(name, decoration.without(stack)).documents();
        List<Document> decorated = Snapshot.ofText(name, decoration.on(stack)).documents();

        assertThat(secrets(decorated))
                .containsExactlyElementsOf(
                        secrets(Snapshot.ofText(name, stack.yaml()).documents()));
        assertThat(members(decorated)).isNotEmpty().containsExactlyElementsOf(members(plain));
    }

    private static List<String> secrets(List<Document> manifests) {
        List<String> facts = new ArrayList<>();
        for (SecretNeed need : SecretNeeds.in(manifests, Systems.changes())) {
            facts.add(need + " " + need.certificate());
            need.keys().forEach((name, key) -> facts.add(need + " " + name + " " + key.format() + " " + key.holds()));
        }
        SecretNeeds.uses(manifests, Systems.changes())
                .forEach(use -> facts.add(use.workload().name() + " " + use.container() + " "
                        + use.credential().name()));
        return facts;
    }

    /** Returns the members that {@code status} lists, and how it asks each one for its role and its health. */
    private static List<String> members(List<Document> manifests) {
        List<String> facts = new ArrayList<>();
        for (LiveStack stack : LiveStacks.in(manifests, Systems.stackOps())) {
            for (LiveStack.Member member : stack.members()) {
                Workload set = member.set();
                facts.add(String.join(
                        " ",
                        stack.toString(),
                        stack.system(),
                        Server.of(set).host(member.name()),
                        member.container(),
                        set.dataVolume()));
                List<HealthCheck> checks = new ArrayList<>();
                if (stack.ops() != null) {
                    Optional.ofNullable(stack.ops().roles(set, member.name(), stack.sets()))
                            .ifPresent(roles -> checks.add(roles.command()));
                }
                Systems.operations().stream()
                        .filter(system -> system.spec().owns(set))
                        .forEach(system -> checks.addAll(system.allHealthChecks(set, member.name())));
                checks.forEach(check -> facts.add(check.container() + " " + check.program()));
            }
        }
        return facts;
    }

    static List<Arguments> changes() {
        Random random = new Random(SEED);
        List<Arguments> cases = new ArrayList<>();
        Edits.SYSTEMS.forEach((system, edits) -> edits.edits().keySet().stream()
                .filter(edit -> !edit.equals("state:stopped"))
                .forEach(edit -> cases.add(
                        Arguments.of(system, edit, new Decoration(random.nextLong(), random.nextInt(4) > 0)))));
        return Samples.of(cases);
    }

    @ParameterizedTest
    @MethodSource("changes")
    void theStepsStayTheSame(String system, String edit, Decoration decoration) {
        List<? extends StackBase<?>> versions = Edits.SYSTEMS.get(system).versions(edit);

        assertThat(steps(versions, decoration::on))
                .isNotEmpty()
                .containsExactlyElementsOf(steps(versions, decoration::without));
    }

    private static List<String> steps(List<? extends StackBase<?>> versions, Function<StackBase<?>, String> yaml) {
        Change change = Changes.between(
                Snapshot.ofText("old", yaml.apply(versions.get(0))),
                Snapshot.ofText("new", yaml.apply(versions.get(1))));
        List<String> lines = new ArrayList<>();
        change.of(Effect.FAILING).forEach(risk -> lines.add(risk.id()));
        for (Step step : change.steps()) {
            lines.add(step.key());
            step.commands().stream()
                    .map(DecorationPropertyTest::withoutOverlay)
                    .filter(line -> !line.isEmpty())
                    .forEach(lines::add);
        }
        return lines;
    }

    /** Removes what must follow the overlay: the sidecar's own PVCs, label selectors, and patches of images. */
    private static String withoutOverlay(String command) {
        return command.contains("delete pvc " + Decoration.VOLUME)
                ? ""
                : command.replaceAll("(kubectl apply .*) -l .*", "$1").replaceAll("\\[\\{\"op\".*/image\".*", "IMAGES");
    }
}
