package dev.statefulstack.change;

import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.manifest.Description;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.stack.Labels;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Keeps the {@link Description} out of the verdicts. It follows from the rest of a change, and only needs to be applied. */
final class DescriptionChange {
    private static final Rule UNREADABLE = Rule.error(
            "description-unreadable",
            "a newer statefulstack has written the annotation, or somebody has edited it, so the steps could be wrong",
            "statefulstack");

    private DescriptionChange() {}

    static boolean differs(Document before, Document after) {
        return !Description.textIn(before.root()).equals(Description.textIn(after.root()));
    }

    /** Returns the old object with the description of the new one. */
    static Document aligned(Document before, Document after) {
        return differs(before, after)
                ? before.withAnnotation(Labels.DESCRIPTION, Description.textIn(after.root()))
                : before;
    }

    /** Reports unreadable descriptions, and stacks in which nothing else changes. It reads the other verdicts, so it runs after their checks. */
    static void check(List<Document> applied, Versions versions, Verdicts verdicts) {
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
                        "annotations." + Labels.DESCRIPTION + " changes on the objects of " + after.stackId());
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
