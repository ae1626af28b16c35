package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.SegmentStage.required;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The stages of {@link SecurityPhasesNodesTest}.
 *
 * @param hasTls whether the stack starts with {@code tls}. Otherwise it starts in plaintext, with backups and monitoring
 */
record PhaseStages(TestedSystem system, boolean hasTls) {
    boolean hasBackups() {
        return !hasTls && system != TestedSystem.KAFKA;
    }

    /** Returns the stack until the last phase. */
    ServerBase<?> before() {
        if (hasTls && after() instanceof KafkaStack kafka) {
            return kafka.scram("db-users", "legacy");
        }
        return !hasTls && after() instanceof ElasticsearchStack search ? search.insecure() : after();
    }

    /** Returns the stack that gets {@code secure()}. */
    ServerBase<?> after() {
        if (hasBackups()) {
            return system.row().backedUp().monitoring(Prometheus.withoutOperator());
        }
        return hasTls ? system.row().withTls() : system.stack();
    }

    /** @param inEachPhase runs once a phase before {@code secure()} is applied */
    List<SegmentStage> stages(Runnable inEachPhase) {
        // Backups leave superseded Jobs.
        String apply = hasBackups() ? "apply --yes --prune" : "apply --yes";
        List<SegmentStage> stages = new ArrayList<>();
        for (Phase phase : Phase.values()) {
            stages.add(required(phase.name(), run -> {
                        if (isFullStop(phase)) {
                            run.scenario.expecting(".*");
                        }
                        run.declare(before(), environment -> environment.secure(phase));
                        run.command(apply);
                        inEachPhase.run();
                    })
                    .within(isFullStop(phase) ? Budget.FULL_STOP : Budget.PLANNED));
        }
        stages.add(required("secure()", run -> {
            run.declare(after(), Environment::secure);
            // The flag is for the users of Kafka's .scram.
            run.command(apply + " --delete-data");
            checkGuessIsRefused(run.application);
        }));
        return stages;
    }

    /** These members cannot accept both kinds of connection from each other. */
    private boolean isFullStop(Phase phase) {
        return phase == Phase.SWITCH
                && (system == TestedSystem.RABBITMQ
                        || (!hasTls && system.isOneOf(TestedSystem.VALKEY, TestedSystem.ELASTICSEARCH)));
    }

    private static void checkGuessIsRefused(Application application) {
        Map<String, String> anonymous = application.values();
        assertThat(anonymous).containsKey("CA");
        anonymous.put("PASSWORD", "guessed");
        anonymous.remove("CERTIFICATE");
        assertThat(application.errorWith(anonymous)).isNotEmpty();
    }
}
