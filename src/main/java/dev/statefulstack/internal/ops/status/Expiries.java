package dev.statefulstack.internal.ops.status;

import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.secrets.PublicCertificates;
import dev.statefulstack.internal.plan.SystemComparison;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** When the certificates of a namespace's stacks expire. */
final class Expiries {
    private final Map<String, List<String>> secrets = new HashMap<>();
    private final Map<String, Instant> ends = new HashMap<>();
    private final String problem;

    Expiries(Kube kube, String namespace, List<LiveStack> stacks, List<SystemComparison> systems) {
        List<String> all = new ArrayList<>();
        for (LiveStack stack : stacks) {
            List<String> presented = PublicCertificates.presentedBy(stack.sets(), systems);
            secrets.put(stack.id(), presented);
            all.addAll(presented);
        }
        PublicCertificates read = PublicCertificates.read(kube, namespace, all);
        problem = read.problem();
        for (String secret : all) {
            read.of(secret).flatMap(PublicCertificates.Parts::end).ifPresent(end -> ends.put(secret, end));
        }
    }

    /** Reports a missing or expired certificate too. */
    StatusCell<Instant> first(LiveStack stack, Instant now, StatusFindings findings) {
        List<Instant> found = new ArrayList<>();
        for (String secret : Objects.requireNonNull(secrets.get(stack.id()))) {
            Instant end = ends.get(secret);
            if (end == null) {
                if (problem.isEmpty()) {
                    findings.problems.add("the Secret " + secret + " is missing, or has no certificate");
                } else {
                    findings.unseen.add("the certificates: " + problem);
                }
                return StatusCell.unknown();
            }
            if (end.isBefore(now)) {
                findings.problems.add("the certificate in the Secret " + secret + " has expired");
            }
            found.add(end);
        }
        return found.isEmpty() ? StatusCell.none() : StatusCell.of(Collections.min(found));
    }
}
