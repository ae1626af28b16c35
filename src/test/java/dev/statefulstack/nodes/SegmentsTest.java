package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.compat.LastRelease;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.ops.secrets.RotationPlan;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.script.Processes;
import dev.statefulstack.sequence.Event;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Finds in seconds what a segment lacks, or what would end it on real nodes after half an hour. */
class SegmentsTest {
    /** Regular expressions for the names of the stages that every system needs. */
    private static final List<String> EVENTS = List.of(
            "status, shell and port-forward",
            "--login",
            "switchover",
            "restart",
            "stop and start with kubectl",
            "stop and start with apply",
            "larger volumes",
            "another StorageClass",
            "replace|a lost disk",
            "PREPARE",
            "SWITCH",
            "secure\\(\\)",
            "the login",
            "the administrator",
            "the members' secret",
            "the certificate",
            "an expiring certificate",
            "the CA",
            "the members' CA",
            "the first update",
            ".*the upgrade",
            "five members to .*",
            "a dead member",
            "a fourth member|.* scale-(up|down), .*",
            "a killed .*");

    private record Exemption(String event, String reason, String systems) {}

    private static final List<Exemption> EXEMPTIONS = List.of(
            new Exemption(
                    "switchover",
                    "the command does not support them",
                    "kafka|rabbitmq|cassandra|elasticsearch|zookeeper"),
            new Exemption(
                    "the members' secret",
                    "the members use certificates",
                    "kafka|cassandra|elasticsearch|zookeeper|etcd"),
            new Exemption("the members' secret", "replicas use the administrator's password", "valkey"),
            new Exemption("the members' CA", "members and clients share a port and its CA", "valkey"),
            new Exemption(
                    "an expiring certificate",
                    "the renewal is shared code, and the stage 'the certificate' covers the reload",
                    "kafka|postgresql|rabbitmq|valkey|cassandra|elasticsearch"));

    /** Returns the names of each segment's stages. */
    private static List<List<String>> segments(TestedSystem system) {
        Stream<List<String>> listed = Stream.of(
                        OperationStages.of(system),
                        MovingStages.of(system),
                        ScaleDownStages.of(system),
                        RotationStages.of(system),
                        new PhaseStages(system, false).stages(() -> {}))
                .map(stages -> stages.stream().map(SegmentStage::name).toList());
        Stream<List<String>> interrupted = InterruptedSequence.ALL.stream()
                .filter(sequence -> sequence.stack().scripts().contains(system.script()))
                .map(sequence -> sequence.operations().stream()
                        .map(InterruptedSequence.Operation::name)
                        .toList());
        return Stream.concat(listed, interrupted).toList();
    }

    @ParameterizedTest
    @EnumSource
    void aSystemComparesUsersIfARotationRenamesThem(TestedSystem system) {
        String yaml = RunningStack.environment(system, "shop", system.stack())
                .secure()
                .yaml();
        RotationPlan plan =
                RotationPlan.of(Snapshot.ofText("shop.yaml", yaml).documents(), Systems.changes(), "db-login-orders");
        assertThat(Systems.stackOps().get(system.script()).users() != null)
                .isEqualTo(plan.subject() == RotationPlan.Subject.LOGIN);
    }

    @Test
    void theTableHasEverySystem() {
        assertThat(Stream.of(TestedSystem.values()).map(TestedSystem::script))
                .hasSameElementsAs(Systems.WITH_STACKS.stream()
                        .map(system -> system.servers().name())
                        .toList());
    }

    @ParameterizedTest
    @EnumSource(TestedSystem.class)
    void eachEventHasEitherAStageOrAReason(TestedSystem system) {
        List<String> stages = segments(system).stream().flatMap(List::stream).toList();
        for (String event : EVENTS) {
            List<String> reasons = EXEMPTIONS.stream()
                    .filter(each ->
                            each.event().equals(event) && system.script().matches(each.systems()))
                    .map(Exemption::reason)
                    .toList();
            assertThat(reasons)
                    .as("the reasons to skip: %s", event)
                    .hasSize(stages.stream().anyMatch(stage -> stage.matches(event)) ? 0 : 1);
        }
    }

    @ParameterizedTest
    @EnumSource(TestedSystem.class)
    void eachSegmentHasATestAndUniqueStageNames(TestedSystem system) {
        assertThat(segments(system)).allSatisfy(names -> assertThat(names).doesNotHaveDuplicates());
        for (Class<?> suite : List.of(
                OperationsNodesTest.class,
                MovingDataNodesTest.class,
                ScaleDownNodesTest.class,
                RotationsNodesTest.class,
                SecurityPhasesNodesTest.class,
                InterruptionsNodesTest.class,
                UpgradeNodesTest.class,
                LostNodeNodesTest.class)) {
            assertThat(suite.getDeclaredMethods())
                    .as(suite.getSimpleName())
                    .anyMatch(method -> method.isAnnotationPresent(Test.class)
                            && method.getName().startsWith(system.script()));
        }
    }

    @ParameterizedTest
    @EnumSource(TestedSystem.class)
    void theStacksAreValid(TestedSystem system) {
        Function<ServerBase<?>, Environment> with = stack -> RunningStack.environment(system, Namespace.NAME, stack);
        PhaseStages phases = new PhaseStages(system, false);
        assertThat(List.of(
                        with.apply(phases.before()),
                        with.apply(phases.before()).secure(Phase.SWITCH),
                        with.apply(phases.after()).secure(),
                        with.apply(new PhaseStages(system, true).before()),
                        with.apply(ScaleDownStages.first(system)).secure(),
                        with.apply(ScaleDownStages.stack(system, 4)).secure(),
                        with.apply(ScaleDownStages.stack(system, 3)).secure(),
                        with.apply(MovingStages.first(system)).secure(),
                        with.apply(MovingStages.stack(system).storage("30Gi", "fast"))
                                .secure()))
                .allSatisfy(environment -> assertThat(environment.yaml()).contains("kind: StatefulSet"));
    }

    /** Its classes come first on the class path, so a test's use of a moved internal class would fail only on real nodes. */
    @Test
    @Tag("exhaustive")
    void theLastReleaseGeneratesTheFirstManifestsOfEachSequence() throws Exception {
        String classPath = LastRelease.jar(Processes.CLASS_PATH.replaceAll("[^:]*/(test-)?classes:", "")) + ":"
                + Processes.CLASS_PATH;
        for (SequenceStack stack : InterruptedSequence.ALL.stream()
                .map(InterruptedSequence::stack)
                .distinct()
                .toList()) {
            String image = Settings.imageOf(stack.stack().apply(stack.installed(), true));
            String main = SequenceStack.class.getName();

            assertThat(Processes.output(new ProcessBuilder(
                            Processes.tool("java"),
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            classPath,
                            main,
                            stack.name(),
                            image)))
                    .contains("kind: StatefulSet")
                    .doesNotContain("statefulstack.dev/calls");
        }
    }

    @Test
    void everyEditOfASequenceIsValid() {
        for (InterruptedSequence sequence : InterruptedSequence.ALL) {
            SequenceStack stack = sequence.stack();
            String image = Settings.imageOf(stack.stack().apply(stack.installed(), true));
            assertThat(sequence.operations().stream()
                            .flatMap(operation -> operation.events().stream())
                            .filter(Event.Edit.class::isInstance)
                            .map(Event.Edit.class::cast)
                            .distinct())
                    .isNotEmpty()
                    .allSatisfy(edit -> assertThat(
                                    stack.yaml(stack.installed().with(edit.setting(), edit.value()), image, true))
                            .contains("kind: StatefulSet"));
        }
    }

    @Test
    void aSelectedOperationBringsThoseBeforeIt() {
        assertThat(InterruptedSequence.KAFKA.upToLast("the upgrade"::equals))
                .extracting(InterruptedSequence.Operation::name)
                .containsExactly("the first update", "the upgrade");
    }
}
