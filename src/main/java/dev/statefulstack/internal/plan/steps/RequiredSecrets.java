package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.change.Step;
import dev.statefulstack.internal.manifest.PodReferences;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.ValueSource;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Rotations;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A pod whose Secret is missing does not start, and the rollout or the Job waits for it. */
public final class RequiredSecrets {
    private static final String CHECK = "New pods start only if ";

    private final List<Step> steps;

    private RequiredSecrets(List<Step> steps) {
        this.steps = steps;
    }

    /** Whether the step only confirms that Secrets exist. */
    public static boolean isCheck(Step step) {
        return step.actions().getFirst().kind() instanceof ActionKind.CheckSecrets;
    }

    /** {@code apply} has created the Secrets before its first step. Journals sign the title of the step, so that one stays. */
    public static String titleInApply(Step step) {
        if (!(step.actions().getFirst().kind() instanceof ActionKind.CheckSecrets secrets)) {
            return step.title();
        }
        return "Check that "
                + (secrets.keys().isEmpty() ? "the Secrets of the new pods exist." : step.printable(hasKeys(secrets)));
    }

    private static String hasKeys(ActionKind.CheckSecrets check) {
        return "the Secret " + check.names().getFirst() + " has "
                + (check.keys().size() == 1 ? "the key " : "the keys ") + String.join(", ", check.keys()) + ".";
    }

    /** Finds the Secrets and keys that are new in a workload, unless the manifests provide them. It reads the whole workload. */
    public static RequiredSecrets of(Pair pair, Rotations rotations) {
        Workload before = rotations.predecessor(pair);
        if (before == null && rotations.of(pair.document()).isEmpty()) {
            return new RequiredSecrets(List.of());
        }
        return of(before, new Workload(pair.document()), rotations);
    }

    /** Finds all Secrets of a workload without a predecessor, unless the manifests provide them. */
    public static RequiredSecrets ofNew(Workload workload, Rotations rotations) {
        return of(null, workload, rotations);
    }

    private static RequiredSecrets of(@Nullable Workload before, Workload after, Rotations rotations) {
        Map<String, Set<String>> known = before == null ? Collections.emptyMap() : references(before, rotations);
        List<String> missing = new ArrayList<>();
        List<Step> steps = new ArrayList<>();
        references(after, rotations).forEach((secret, keys) -> {
            Set<String> knownKeys = known.get(secret);
            if (rotations.isProvided(after.namespace(), secret)) {
                return;
            }
            if (knownKeys == null) {
                missing.add(secret);
                return;
            }
            keys.removeAll(knownKeys);
            if (!keys.isEmpty()) {
                ActionKind.CheckSecrets check = new ActionKind.CheckSecrets(List.of(secret), List.copyOf(keys));
                steps.add(new Step(
                        "check-secret-keys:" + secret + ":" + String.join(",", keys),
                        CHECK + hasKeys(check),
                        List.of(Actions.of(after, check))));
            }
        });
        if (!missing.isEmpty()) {
            steps.addFirst(new Step(
                    "check-secrets",
                    CHECK + "these Secrets exist. Create those that are not found.",
                    List.of(Actions.of(after, new ActionKind.CheckSecrets(missing, List.of())))));
        }
        return new RequiredSecrets(steps);
    }

    /** Returns a new fix with the steps that check them. */
    public Fix check() {
        Fix fix = Fix.steps();
        steps.forEach(step -> fix.before(step.key(), step.title(), step.actions()));
        return fix;
    }

    private static Map<String, Set<String>> references(Workload workload, Rotations rotations) {
        Map<String, Set<String>> references = PodReferences.in(workload.template(), ValueSource.SECRET);
        Map<String, Set<String>> mounted = rotations.secretKeys(workload);
        references.forEach((secret, keys) -> keys.addAll(mounted.getOrDefault(secret, new TreeSet<>())));
        return references;
    }
}
