package dev.statefulstack.custom;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.ApiServer;
import dev.statefulstack.kube.NeedsApiServer;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The template of a Job cannot change, so {@code .job(...)} gives each template a name of its own. */
class CustomJobsTest {
    private static final CustomStack STACK = Systems.commands();
    private static final List<String> NAMES = jobs(STACK);

    private static List<String> jobs(CustomStack stack) {
        return stack.resources().stream()
                .filter(Job.class::isInstance)
                .map(job -> job.getMetadata().getName())
                .toList();
    }

    private static CustomStack edited(CustomStack stack) {
        return stack.edit(
                Job.class,
                "ledger-load-rates",
                job -> job.getSpec().getTemplate().getSpec().setPriorityClassName("low"));
    }

    @Test
    void aJobReplacesOneOfTheSameName() {
        assertThat(withoutCalls(STACK.job("a", "false").job("a", "true").yaml()))
                .isEqualTo(withoutCalls(STACK.job("a", "true").yaml()));
    }

    @Test
    void whatIsAboutMembersDoesNotRunItAgain() {
        assertThat(jobs(STACK.replicas(5).withoutEnv("LOG_LEVEL"))).isEqualTo(NAMES);
    }

    @Test
    void aLabelIsOnItsPodsSoItRunsAgain() {
        CustomStack labelled = STACK.label("cost-center", "data");
        assertThat(labelled.resources())
                .filteredOn(Job.class::isInstance)
                .hasSameSizeAs(NAMES)
                .allSatisfy(job -> assertThat(((Job) job)
                                .getSpec()
                                .getTemplate()
                                .getMetadata()
                                .getLabels())
                        .containsEntry("cost-center", "data"));
        assertThat(jobs(labelled)).doesNotContainAnyElementsOf(NAMES);
    }

    @Test
    void aNewImageRunsThoseAgainThatHaveIt() {
        List<String> names = jobs(STACK.image("registry.example.com/ledger:2.4.0"));
        assertThat(names.get(0)).startsWith("ledger-create-schema-").isNotEqualTo(NAMES.get(0));
        assertThat(names.get(1)).isEqualTo(NAMES.get(1));
    }

    @Test
    void aChangedFileRunsItAgain() {
        assertThat(jobs(STACK.file("/etc/ledger/schema.sql", "select 1;\n"))).doesNotContainAnyElementsOf(NAMES);
    }

    @Test
    void anEditRerunsItAndUsesTheNameWithoutTheChecksum() {
        List<String> names = jobs(edited(STACK));
        assertThat(names.get(0)).isEqualTo(NAMES.get(0));
        assertThat(names.get(1)).startsWith("ledger-load-rates-").isNotEqualTo(NAMES.get(1));
    }

    @Test
    @NeedsApiServer
    void noChangeIsRejected() {
        CustomStack after =
                edited(STACK.image("registry.example.com/ledger:2.4.0").memory("2Gi"));
        assertThat(ApiServer.NEWEST.apply(STACK.yaml(), after.yaml()))
                .isNotEmpty()
                .noneMatch(ApiServer.Answer::isRejected);
    }
}
