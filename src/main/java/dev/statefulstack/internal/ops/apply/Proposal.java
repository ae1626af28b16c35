package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.check.Printable;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a run is going to do.
 *
 * @param resumed where an earlier run of the same manifests stopped; null for a new procedure
 * @param superseded the journal entries of unfinished procedures that this one replaces
 */
record Proposal(
        Survey survey,
        Change change,
        Schedule schedule,
        Journal journal,
        @Nullable Position resumed,
        List<Document> superseded) {
    Position start() {
        return resumed == null ? Position.START : resumed;
    }

    /** Whether neither an object nor a journal needs a change. Secrets are not compared, so they always count. */
    boolean isEmpty() {
        return resumed == null
                && superseded.isEmpty()
                && schedule.steps().isEmpty()
                && schedule.unplanned().stream()
                        .noneMatch(document -> document.kind().equals("Secret"));
    }

    /** Throws if the procedure must not start. */
    void check(Options options) {
        if (!change.isApplicable()) {
            throw StoppedException.failed("nothing was changed, because this change must not be applied; see above");
        }
        if (change.isIncomplete()) {
            throw StoppedException.failed(
                    "nothing was changed, because a part of the manifests cannot be compared; see above");
        }
        for (Document document : survey.target().documents()) {
            if (document.placeholders().needDecryption()) {
                throw StoppedException.failed(
                        "nothing was changed, because " + document + " has encrypted values or Vault"
                                + " paths, which would replace the real values\n  fix: decrypt the manifests first, or leave this object"
                                + " to the tool that does");
            }
        }

        checkDone(options);
        checkDroppedMoves(options);
        List<String> risks = change.of(List.of(Effect.AT_RISK)).stream()
                .filter(verdict -> !verdict.remedy().removesRisk())
                .map(Verdict::id)
                .filter(id -> !options.acceptedRisks().contains(id))
                .distinct()
                .toList();
        if (resumed == null && !risks.isEmpty()) {
            throw StoppedException.failed("nothing was changed, because no step removes the risk "
                    + String.join(", ", risks) + "\n  fix: change the manifests as the plan says, or add --accept-risk "
                    + String.join(",", risks));
        }
    }

    private void checkDroppedMoves(Options options) {
        List<String> dropped = superseded.stream()
                .flatMap(entry -> Journal.moves(entry).stream())
                .filter(move -> !schedule.movesFrom(0).contains(move))
                .toList();
        if (!dropped.isEmpty() && !options.acceptedRisks().contains("unfinished-move")) {
            throw StoppedException.failed(
                    "nothing was changed, because an unfinished apply has yet to move "
                            + Printable.line(String.join(" and ", dropped))
                            + "\n  fix: finish it with its own manifests. Or add --accept-risk unfinished-move, and later run statefulstack replace or rebalance for the rest");
        }
    }

    private void checkDone(Options options) {
        for (String id : options.done()) {
            boolean isKnown = false;
            for (int step = 0; step < schedule.steps().size(); step++) {
                isKnown |= schedule.id(step).equals(id);
            }
            if (!isKnown) {
                throw StoppedException.failed("--done " + id + " is not a step of this plan, so nothing was changed"
                        + "\n  fix: remove it; apply prints the id of a step when it stops there");
            }
        }
    }
}
