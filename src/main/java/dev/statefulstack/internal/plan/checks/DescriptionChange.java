package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.CallRecord;
import dev.statefulstack.internal.manifest.Description;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Keeps the {@link Description} and the {@link CallRecord} out of the verdicts. They follow from the rest of a change, and only need to be applied. */
public final class DescriptionChange {
    private static final Rule UNREADABLE = Rule.error(
            "description-unreadable",
            "a newer statefulstack has written the annotation, or somebody has edited it, so the steps could be wrong",
            "statefulstack");

    private DescriptionChange() {}

    public static boolean differs(Document before, Document after) {
        return !differing(before, after).isEmpty();
    }

    private static List<String> differing(Document before, Document after) {
        return Stream.of(Labels.DESCRIPTION, Labels.CALLS)
                .filter(key -> !annotation(before, key).equals(annotation(after, key)))
                .toList();
    }

    private static String annotation(Document object, String key) {
        return Nodes.text(object.root(), "metadata", "annotations", key);
    }

    /** Returns the old object with these annotations of the new one. */
    public static Document aligned(Document before, Document after) {
        Document aligned = before;
        for (String key : differing(before, after)) {
            aligned = aligned.withAnnotation(key, annotation(after, key));
        }
        return aligned;
    }

    /** Reports unreadable descriptions, and stacks in which nothing else changes. It reads the other verdicts, so it runs after their checks. */
    public static void check(List<Document> applied, Versions versions, Verdicts verdicts) {
        Set<String> unreadable = new HashSet<>();
        for (Document after : applied) {
            Pair pair = versions.pairOf(after);
            if (pair.before() != null
                    && differs(pair.before(), after)
                    && verdicts.of(after.stackId()).stream().allMatch(each -> each.effect() == Effect.EDITED)) {
                verdicts.add(
                        Effect.NOTHING,
                        CommonRules.METADATA,
                        pair.spot("metadata"),
                        "annotations." + differing(pair.before(), after).getFirst() + " changes on the objects of "
                                + after.stackId());
            }
            if (!after.description().exists()
                    && !Description.textIn(after.root()).isEmpty()
                    && unreadable.add(after.stackId())) {
                verdicts.add(
                        Effect.AT_RISK,
                        UNREADABLE,
                        pair.spot("metadata"),
                        "this version cannot read the annotation " + Labels.DESCRIPTION,
                        "use the statefulstack that generated the manifests, or generate them again with this one");
            }
        }
    }
}
