package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.plan.Backup;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** An edit without any effect gets one warning, and an edit of only some pods gets none. */
class UnusedEditsTest {
    private static final String RULE = "edit-changes-nothing";
    private static final ApplicationStack WEB = StatefulStack.deployment("web").image("example.com/x:1");
    private static final ApplicationStack JOB =
            StatefulStack.cronJob("report", "0 3 * * *").image("example.com/x:1");
    private static final EtcdStack BACKED_UP =
            StatefulStack.etcd("etcd").insecure().backup(Backup.toS3("s3://backups", "keys"));

    private static void discard(PodTemplateSpec pod) {
        pod.edit().editSpec().withRuntimeClassName("gvisor").endSpec().build();
    }

    private static Consumer<PodTemplateSpec> ofJobs(String scheduler) {
        return pod -> {
            if (String.valueOf(pod.getSpec().getRestartPolicy()).matches("Never|OnFailure")) {
                pod.getSpec().setSchedulerName(scheduler);
            }
        };
    }

    static Stream<Arguments> edits() {
        return Stream.of(
                arguments(1, Environment.only(WEB.editPods(UnusedEditsTest::discard))),
                arguments(
                        1,
                        Environment.only(WEB.editPods(UnusedEditsTest::discard)).development()),
                arguments(
                        1,
                        Environment.only(WEB.edit(
                                Deployment.class,
                                "web",
                                web -> web.edit()
                                        .editSpec()
                                        .withPaused(true)
                                        .endSpec()
                                        .build()))),
                arguments(1, Environment.only(WEB).editPods(UnusedEditsTest::discard)),
                arguments(
                        1,
                        Environment.only(WEB, JOB)
                                .editPods(UnusedEditsTest::discard)
                                .development()),
                arguments(
                        1, Environment.only(WEB, JOB).editPods(ofJobs("batch")).editPods(UnusedEditsTest::discard)),
                arguments(0, Environment.only(WEB, JOB.allow(RULE, "for later")).editPods(UnusedEditsTest::discard)),
                arguments(0, Environment.only(WEB, JOB).editPods(ofJobs("batch"))),
                arguments(
                        0, Environment.only(BACKED_UP).editPods(ofJobs("batch")).development()),
                arguments(
                        0, Environment.only(BACKED_UP.editPods(ofJobs("batch"))).development()));
    }

    @ParameterizedTest
    @MethodSource("edits")
    void onlyAnEditWithoutAnyEffectIsReported(int warnings, Environment environment) {
        assertThat(environment.manifests().findings())
                .filteredOn(finding -> finding.id().equals(RULE))
                .hasSize(warnings);
    }

    @Test
    void anEffectInOneEnvironmentIsEnough() {
        List<UnmatchedNames.Subject> subjects = Stream.of(WEB, JOB)
                .flatMap(stack -> Environment.of(stack.name(), stack).editPods(ofJobs(stack.name())).stacks().stream())
                .map(stack -> new UnmatchedNames.Subject(stack, ""))
                .toList();

        assertThat(UnusedEdits.check(subjects)).isEmpty();
        assertThat(UnusedEdits.check(subjects.subList(0, 1))).hasSize(1);
    }
}
