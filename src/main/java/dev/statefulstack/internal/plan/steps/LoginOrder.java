package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.PodReferences;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.ValueSource;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.checks.CommonRules;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Creates or updates an application only when its servers have its login. In the other order, its new pods fail, and a procedure that
 * waits for their rollout never reaches the step that creates the login. Some clients even stay up and never recover: a Kafka 4.4 producer
 * whose first authentication failed sends nothing until it is recreated.
 */
public final class LoginOrder {
    /** The Jobs and StatefulSets that this change runs or restarts, by the Secret of each login that they create. */
    private final Map<String, List<Document>> creators = new HashMap<>();

    private final Set<String> seen = new HashSet<>();

    private LoginOrder() {}

    /** Reads the verdicts, so it runs after those about workloads and reverts. */
    public static void check(Versions versions, Verdicts verdicts) {
        LoginOrder order = new LoginOrder();
        Map<String, Pair> applications = new LinkedHashMap<>();
        for (Pair pair : versions.pairs()) {
            if (pair.before() == null && List.of("Job", "StatefulSet").contains(pair.kind())) {
                order.addCreator(pair.document());
            } else if (pair.before() == null && pair.kind().equals("Deployment")) {
                applications.put(pair.document().key(), pair);
            }
        }
        for (Verdict verdict : verdicts.all()) {
            Pair pair = verdict.spot().object();
            verdict.remedy().reruns().forEach(order::addCreator);
            if (pair.isKept() && !verdict.remedy().then().isEmpty()) {
                if (pair.kind().equals("StatefulSet")) {
                    order.addCreator(pair.document());
                } else if (pair.kind().equals("Deployment")) {
                    applications.put(pair.document().key(), pair);
                }
            }
        }
        applications.values().forEach(application -> order.defer(application, verdicts));
    }

    private void addCreator(Document document) {
        if (!seen.add(document.key())) {
            return;
        }
        for (MapNode container : new Workload(document).containers()) {
            for (MapNode mount : Nodes.maps(container, "volumeMounts")) {
                String path = Nodes.text(mount, "mountPath");
                if (path.startsWith(SecurePaths.LOGINS + "/")) {
                    String secret =
                            Security.loginSecret(document.stack(), path.substring(SecurePaths.LOGINS.length() + 1));
                    creators.computeIfAbsent(secret, first -> new ArrayList<>()).add(document);
                }
            }
        }
    }

    private void defer(Pair application, Verdicts verdicts) {
        List<Document> first = new ArrayList<>();
        for (String secret : PodReferences.in(new Workload(application.document()).template(), ValueSource.SECRET)
                .keySet()) {
            first.addAll(creators.getOrDefault(secret, List.of()));
        }
        // A new exporter belongs to its server's stack, and is applied with it.
        String stack = application.document().stack();
        first.removeIf(creator -> !application.isKept() && creator.stack().equals(stack));
        if (first.isEmpty()) {
            return;
        }
        Fix fix = Fix.steps().clientsLast(first, List.of(application.document()));
        for (Document job : first) {
            if (job.kind().equals("Job")) {
                fix.awaitUsers(job);
            }
        }
        verdicts.add(
                application.isKept() ? Effect.IN_PLACE : Effect.CREATED,
                CommonRules.LOGIN_FIRST,
                application.spot(),
                "its logins are created or updated in the same change",
                fix);
    }
}
