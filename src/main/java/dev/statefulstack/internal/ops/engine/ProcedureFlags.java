package dev.statefulstack.internal.ops.engine;

import java.time.Duration;
import java.util.List;

/**
 * What the user has permitted.
 *
 * @param timeout for one command, and for a wait that makes no progress
 * @param done the ids of steps that a person has done, or wants to skip
 * @param acceptedRisks the ids of rules whose verdicts no step resolves
 * @param isRepair whether the change may disrupt an unhealthy system
 * @param skipsHealthChecks whether ready pods count as healthy without an answer from their servers
 * @param throttle the bytes per second at which a member may copy data
 */
public record ProcedureFlags(
        Duration timeout,
        boolean deletesData,
        boolean endsRollback,
        List<String> done,
        List<String> acceptedRisks,
        boolean isRepair,
        boolean skipsHealthChecks,
        boolean ignoresGitOps,
        long throttle) {

    public ProcedureFlags {
        done = List.copyOf(done);
        acceptedRisks = List.copyOf(acceptedRisks);
    }

    public ProcedureFlags withDone(List<String> ids) {
        return new ProcedureFlags(
                timeout,
                deletesData,
                endsRollback,
                ids,
                acceptedRisks,
                isRepair,
                skipsHealthChecks,
                ignoresGitOps,
                throttle);
    }
}
