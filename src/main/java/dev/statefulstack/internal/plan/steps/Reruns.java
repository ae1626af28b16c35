package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Unlisted;
import dev.statefulstack.internal.plan.checks.CommonRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the Jobs that run again. A Job's name has a checksum, so a rerun is one Job that is removed, and one that is created. */
public final class Reruns {
    private final Set<String> created = new HashSet<>();
    private final Set<String> removed = new HashSet<>();

    public Reruns(List<Verdict> verdicts) {
        for (Verdict verdict : verdicts) {
            Pair pair = verdict.spot().object();
            if (!pair.isKept() && !task(pair.document()).isEmpty()) {
                (pair.after() == null ? removed : created).add(task(pair.document()));
            }
        }
    }

    private static String task(Document document) {
        return document.kind().equals("Job") && document.isGenerated() ? Unlisted.task(document) : "";
    }

    /** Returns an object's name without its checksum. */
    public static String baseName(Document document) {
        return task(document).isEmpty()
                ? ConfigNames.baseName(document)
                : document.name().substring(0, document.name().length() - Task.CHECKSUM);
    }

    /** Returns whether the verdict deletes a Job that has a successor. */
    public boolean supersedes(Verdict verdict) {
        return verdict.isDeletion()
                && created.contains(task(verdict.spot().object().document()));
    }

    /** Returns whether the verdict creates a successor. */
    public boolean isRerun(Verdict verdict) {
        return verdict.rule().equals(CommonRules.CREATED)
                && removed.contains(task(verdict.spot().object().document()));
    }

    /** Returns the pairs with each Job and its successor as one. */
    public List<Pair> joined(List<Pair> pairs) {
        Map<String, Document> superseded = new HashMap<>();
        List<Pair> others = new ArrayList<>();
        for (Pair pair : pairs) {
            if (pair.after() == null && created.contains(task(pair.document()))) {
                superseded.put(task(pair.document()), pair.document());
            } else {
                others.add(pair);
            }
        }
        others.replaceAll(
                pair -> pair.before() == null ? new Pair(superseded.get(task(pair.document())), pair.after()) : pair);
        return others;
    }
}
