package dev.statefulstack.internal.importer;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.FieldTypes;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** Converts existing manifests to the script whose stacks match them most closely. */
public final class Adoption {
    private Adoption() {}

    /**
     * Returns a script for {@code run}, or an empty string if the manifests have no StatefulSet.
     *
     * @param unread the input that could not be read, with locations; the script lists it in a comment
     * @param systems the importers of the systems that have a stack
     */
    public static String script(List<Document> manifests, List<String> unread, List<ImportBase<?>> systems) {
        List<Document> readable = new ArrayList<>();
        IdentityHashMap<Document, List<String>> unclear = new IdentityHashMap<>();
        List<String> missing = new ArrayList<>(unread);
        for (Document manifest : manifests) {
            List<FieldTypes.Mismatch> misfits = FieldTypes.rejected(manifest);
            Document meant = FieldTypes.withIntendedTypes(manifest, misfits);
            readable.add(meant);
            for (FieldTypes.Mismatch misfit : misfits) {
                if (misfit.meant() == null && manifest.kind().equals("StatefulSet")) {
                    unclear.computeIfAbsent(meant, document -> new ArrayList<>())
                            .add(misfit.field() + ": " + misfit.what() + ". Correct it, and run import again");
                } else if (misfit.meant() == null) {
                    missing.add(misfit.value().position() + ": " + misfit.field() + ": " + misfit.what());
                }
            }
        }
        return script(readable, unclear, missing, systems);
    }

    /** @param unclear the invalid fields of each StatefulSet, by document */
    private static String script(
            List<Document> manifests,
            Map<Document, List<String>> unclear,
            List<String> unread,
            List<ImportBase<?>> systems) {
        Map<String, List<ImportedMember>> clusters = new LinkedHashMap<>();
        for (Workload set : Workload.statefulSetsIn(manifests)) {
            ImportedMember member = ImportedMember.of(set, systems);
            if (member.isGenerated() && member.label("component").equals("metrics")) {
                // The stack's monitoring option generates this StatefulSet.
                continue;
            }
            ImportBase<?> system = member.system();
            // The StatefulSets of one cluster share a release label. Without it, each is a separate cluster.
            String cluster = system == null || member.label("instance").isEmpty()
                    ? String.valueOf(clusters.size())
                    : set.namespace() + " " + member.label("instance") + " " + system.name();
            clusters.computeIfAbsent(cluster, sets -> new ArrayList<>()).add(member);
        }
        Input input = new Input(manifests);
        clusters.values()
                .forEach(sets -> sets.stream()
                        .filter(member -> (member.isBitnami() && member.system() != null) || hasNoMembers(member.set()))
                        .forEach(member -> input.names().keep(member.set())));
        StringJoiner script = new StringJoiner("\n");
        for (List<ImportedMember> sets : clusters.values()) {
            if (sets.stream().allMatch(member -> hasNoMembers(member.set()))) {
                sets.forEach(member -> script.add(JavaText.comment(
                        "// ",
                        "StatefulSet " + member.set().name()
                                + " has 0 replicas, but a stack needs at least one: keep"
                                + " its YAML, or set spec.replicas and run import again")));
                continue;
            }
            StringBuilder stack = new StringBuilder();
            for (ImportedMember member : sets) {
                String chart = Nodes.text(member.set().document().root(), "metadata", "labels", "helm.sh/chart");
                String maker = chart.isEmpty() ? "" : (member.isBitnami() ? ", Bitnami's chart " : ", chart ") + chart;
                stack.append(JavaText.comment(
                        "// Source: ", "StatefulSet " + member.set().name() + maker));
            }
            Calls calls = calls(sets, input);
            for (ImportedMember member : sets) {
                unclear.getOrDefault(member.set().document(), List.of()).forEach(calls::note);
            }
            script.add(stack.append(calls));
        }
        return clusters.isEmpty() ? "" : missing(unread) + script + input.rest();
    }

    private static boolean hasNoMembers(Workload set) {
        return Nodes.text(set.document().root(), "spec", "replicas").equals("0");
    }

    private static Calls calls(List<ImportedMember> sets, Input input) {
        ImportBase<?> system = sets.getFirst().system();
        return system != null && system.supports(sets)
                ? system.calls(sets, input)
                : AnySystem.calls(sets.getFirst(), input);
    }

    private static String missing(List<String> unread) {
        StringBuilder out = new StringBuilder();
        if (!unread.isEmpty()) {
            out.append("// This script is incomplete. Fix these input errors, and run import again:\n");
            unread.forEach(each -> out.append(JavaText.comment("// - ", each)));
            out.append('\n');
        }
        return out.toString();
    }
}
