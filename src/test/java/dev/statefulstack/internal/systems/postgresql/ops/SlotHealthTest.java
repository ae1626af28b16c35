package dev.statefulstack.internal.systems.postgresql.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import org.junit.jupiter.api.Test;

class SlotHealthTest {
    /** A former primary gets no copy while the consumer pauses. */
    @Test
    void aMissingCopyDoesNotHoldUpARollout() {
        assertThat(SlotHealth.facts("uncopied a db-1\ninvalid b wal_removed\nslots checked\n"))
                .extracting(Fact::kind, Fact::pod)
                .containsExactly(tuple(Fact.Kind.PROBLEM, "db-1"), tuple(Fact.Kind.PROBLEM, Fact.CLUSTER));
    }

    @Test
    void anErrorIsNoEvidenceThatNoSlotIsLost() {
        var documents = StatefulStack.lint()
                .text("db.yaml", StatefulStack.postgresql("db").yaml())
                .run()
                .documents();
        HealthCheck question =
                SlotHealth.lostWithPrimary(Workload.statefulSetsIn(documents).getFirst());

        assertThat(question.problem().apply("slots: a b\n")).contains("slot a does not", "slot b does not");
        assertThat(question.problem().apply("slots:\n")).isEmpty();
        assertThat(question.problem().apply("slots: a:idle\n")).contains("slot a has no consumer");
        assertThat(question.isAnsweredBy("error: " + question.program())).isFalse();
    }
}
