package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.tree.Position;

/**
 * One verdict, as the reports show it.
 *
 * @param isPlain whether the rule is self-explanatory, so that the details omit its id and explanation
 * @param what the old and new values, and their consequence; one or several lines
 * @param fix empty if there is none
 * @param allowed the reason in the annotation that allows it; empty if there is none
 */
public record ReportEntry(
        Place place, Outcome outcome, Rule rule, boolean isPlain, String what, String fix, String allowed) {
    /**
     * A field of an object, with its source position in both versions.
     *
     * @param path empty for the whole object
     * @param isPodTemplate whether the path is that of the whole pod template
     */
    public record Place(Document object, String path, boolean isPodTemplate, Position before, Position after) {}

    /**
     * The verdict's effect.
     *
     * @param id its name in JSON: {@code at-risk}
     * @param name its name in text: {@code at risk}
     * @param label its name in the details, which can be more specific: {@code delete}, {@code rolls 3 pods}
     * @param pods how many a rollout replaces
     */
    public record Outcome(String id, String name, String label, boolean isRollout, int pods) {}
}
