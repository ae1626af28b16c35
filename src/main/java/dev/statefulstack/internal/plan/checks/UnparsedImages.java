package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reports images that cannot be parsed. Every other rule skips them, because it finds the system and its version in the image. */
public final class UnparsedImages {
    private static final Rule RULE = Rule.warning(
            "image-unparsed",
            "plan reads the system and its version from the image, so it can miss a downgrade; and a pod with an invalid"
                    + " image does not start",
            "distribution/reference regexp.go; kubernetes/kubernetes pkg/kubelet/images/types.go ErrInvalidImageName");

    /** The variables of Flux, envsubst and templates. */
    private static final Pattern VARIABLE = Pattern.compile("[$<{]");

    private UnparsedImages() {}

    /**
     * Reports each new image that cannot be parsed.
     *
     * @param applied the objects of the new version that are new or differ
     */
    public static void check(List<Document> applied, Versions versions, Verdicts verdicts) {
        for (Workload after : Workload.in(applied)) {
            Pair pair = versions.pairOf(after.document());
            Document before = pair.before();
            for (MapNode container : after.allContainers()) {
                MapNode old = before == null
                        ? null
                        : Nodes.named(new Workload(before).allContainers(), Nodes.text(container, "name"));
                check(pair, old, container, verdicts);
            }
        }
    }

    private static void check(Pair pair, @Nullable MapNode before, MapNode after, Verdicts verdicts) {
        String was = before == null ? "" : Nodes.text(before, "image");
        String is = Nodes.text(after, "image");
        boolean mayHaveData = pair.before() != null && pair.kind().equals("StatefulSet");
        boolean isInvalid = isUnparsed(is) && !VARIABLE.matcher(is).find();
        if (!isInvalid && !(mayHaveData && (isUnparsed(was) || isUnparsed(is)))) {
            return;
        }
        boolean changes = !was.equals(is);
        verdicts.add(
                changes ? Effect.AT_RISK : Effect.IN_PLACE,
                RULE,
                pair.partOf(
                        Nodes.text(after, "name"),
                        "image",
                        before == null ? null : before.get("image"),
                        after.get("image")),
                "'" + (isUnparsed(is) ? is : was) + "' is not a valid image reference, so "
                        + (changes ? "the change of the image is" : "the rules of its system are") + " not checked",
                isInvalid
                        ? "use the format registry/path/name:tag, with a path in lower case"
                        : "substitute the variables in both versions first, or check the change yourself");
    }

    /** A missing image has its own rule. */
    private static boolean isUnparsed(String image) {
        return !image.isEmpty() && ImageReference.parse(image) == null;
    }
}
