package dev.statefulstack.internal.plan;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.ClientPod;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.plan.checks.LostClients;
import dev.statefulstack.internal.plan.steps.Fix;
import java.util.List;

/** Adds to a plan the running pods that a NetworkPolicy's default is going to block. */
public final class BlockedPods {
    private BlockedPods() {}

    /** Returns whether the plan has a risk for which the pods matter. */
    public static boolean matterIn(Change change) {
        return change.verdicts().stream().anyMatch(verdict -> verdict.rule().equals(LostClients.CLOSES));
    }

    /**
     * Returns the plan with the blocked ones among these pods.
     *
     * @param unread what could not be searched; empty for nothing
     */
    public static Change addTo(Change change, List<ClientPod> clients, List<Document> manifests, String unread) {
        Documents after = new Documents(manifests);
        return change.withVerdicts(verdict -> {
            if (!verdict.rule().equals(LostClients.CLOSES)) {
                return verdict;
            }
            Document policy = verdict.spot().object().document();
            List<ClientPod> blocked = clients.stream()
                    .filter(pod -> pod.service().namespace().equals(policy.namespace())
                            && pod.blockedBy(after).stream()
                                    .anyMatch(each -> each.key().equals(policy.key())))
                    .toList();
            String found = blocked.isEmpty()
                    ? "no blocked pod was found to have the address"
                    : "it blocks these pods, which have the address: "
                            + Counts.first(
                                    10,
                                    blocked.stream()
                                            .map(ClientPod::toString)
                                            .distinct()
                                            .toList());
            return new Verdict(
                    verdict.effect(),
                    verdict.rule(),
                    verdict.spot(),
                    verdict.what() + "\n" + found + "\nnot searched: Secrets, images"
                            + (unread.isEmpty() ? "" : ", " + unread),
                    Fix.of(LostClients.fix(
                            policy,
                            blocked.stream().map(ClientPod::namespace).sorted().toList())),
                    0);
        });
    }
}
