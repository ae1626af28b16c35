package dev.statefulstack.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.lint.checks.NameRules;
import dev.statefulstack.kube.ApiServer;
import dev.statefulstack.kube.NeedsApiServer;
import dev.statefulstack.plan.Probe;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ApplicationTest {
    private static final ApplicationStack WORKER = complete(StatefulStack.deployment("mailer"));
    private static final ApplicationStack JOB = complete(StatefulStack.job("migration"));

    static ApplicationStack complete(ApplicationStack stack) {
        return stack.namespace("shop").image("registry.example.com/app:2.0.0");
    }

    private static List<String> kinds(ApplicationStack stack) {
        return stack.resources().stream().map(HasMetadata::getKind).toList();
    }

    @Test
    void aDeploymentHasAServiceOnlyIfItHasAPort() {
        assertThat(kinds(WORKER)).containsExactly("Deployment", "PodDisruptionBudget", "NetworkPolicy");
        assertThat(kinds(WORKER.port("http", 8080))).startsWith("Service", "Deployment");
        assertThat(WORKER.port("http", 8080).clientView().address()).isEqualTo("mailer.shop.svc.cluster.local:8080");
        assertThat(WORKER.findings()).isEmpty();
        assertThat(WORKER.port("http", 8080).findings()).isEmpty();
    }

    @Test
    void aJobRunsAgainUnderANewNameAfterAChange() {
        assertThat(kinds(JOB)).containsExactly("Job");
        assertThat(JOB.findings()).isEmpty();
        Job job = (Job) JOB.env("LEVEL", "debug")
                .podAnnotation("mesh", "off")
                .resources()
                .getFirst();
        Container container =
                job.getSpec().getTemplate().getSpec().getContainers().getFirst();
        assertThat(container.getEnv()).extracting(EnvVar::getName).contains("LEVEL");
        assertThat(job.getSpec().getTemplate().getMetadata().getAnnotations()).containsEntry("mesh", "off");
        assertThat(job.getMetadata().getName())
                .matches("migration-[0-9a-f]{8}")
                .isNotEqualTo(JOB.resources().getFirst().getMetadata().getName());
    }

    @Test
    void aCronJobHasTheStacksName() {
        ApplicationStack report =
                complete(StatefulStack.cronJob("report", "30 2 * * MON-FRI").deadline(600));
        assertThat(report.findings()).isEmpty();
        assertThat(report.resources()).singleElement().isInstanceOfSatisfying(CronJob.class, job -> {
            assertThat(job.getMetadata().getName()).isEqualTo("report");
            assertThat(job.getSpec().getSchedule()).isEqualTo("30 2 * * MON-FRI");
        });
    }

    @Test
    @NeedsApiServer
    void aNameNeedsNoRoomForAHeadlessService() {
        String name = "a".repeat(63);
        for (ApplicationStack stack : List.of(
                StatefulStack.deployment(name).port("http", 8080),
                ApplicationStack.onlyJob(name),
                StatefulStack.cronJob(name, "@daily"))) {
            assertThat(ApiServer.NEWEST.create(complete(stack).yaml()))
                    .isNotEmpty()
                    .noneMatch(ApiServer.Answer::isRejected);
        }
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(complete(StatefulStack.cronJob("a".repeat(64), "@daily")), NameRules.ILLEGAL.id()),
                Arguments.of(StatefulStack.deployment("mailer").namespace("shop"), "image-missing"),
                Arguments.of(WORKER.storage("1Gi"), "application-option-unfit"),
                Arguments.of(WORKER.firstOrdinal(1), "application-option-unfit"),
                Arguments.of(JOB.port("http", 8080), "application-option-unfit"),
                Arguments.of(JOB.replicas(2), "application-option-unfit"),
                Arguments.of(JOB.liveness(Probe.exec("true")), "application-option-unfit"),
                Arguments.of(complete(StatefulStack.cronJob("report", "0 30 2 * * *")), "schedule-illegal"),
                Arguments.of(WORKER.uses(StatefulStack.kafka("kafka")), "server-not-in-environment"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsReportedAtItsLine(ApplicationStack stack, String rule) {
        assertThat(stack.findings()).extracting(Finding::id).containsExactly(rule);
        assertThat(stack.findings().getFirst().origin()).startsWith("ApplicationTest.java:");
    }
}
