package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Substitution;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Keeps the settings of each {@link Fix#secondRollout} out of the first apply. */
final class WithheldSettings {
    private final Map<String, Substitution> byStack = new TreeMap<>();

    private final List<Document> manifests;

    WithheldSettings(List<Verdict> verdicts, List<Document> manifests) {
        this.manifests = manifests;
        for (Verdict verdict : verdicts) {
            Substitution substitution = verdict.remedy().withheld();
            if (substitution != null) {
                byStack.put(verdict.stackId(), substitution);
            }
        }
    }

    boolean isEmpty() {
        return byStack.isEmpty();
    }

    /** Returns a separate apply for each such stack, after one for the rest: other stacks of the file must keep the setting. */
    List<ActionKind.ApplyManifests> split(ActionKind.ApplyManifests file, Set<String> notes) {
        List<ActionKind.ApplyManifests> parts = new ArrayList<>();
        List<Document> rest = new ArrayList<>(file.documents());
        StringJoiner instances = new StringJoiner(",");
        byStack.forEach((stack, substitution) -> {
            List<Document> own =
                    rest.stream().filter(each -> each.stackId().equals(stack)).toList();
            if (!Workload.statefulSetsIn(own).isEmpty()) {
                String instance = StepGroupOrder.instance(own.getFirst());
                instances.add(instance);
                String source = file.namespace() == null && hasNamesake(own.getFirst()) ? "" : file.source();
                notes.add("This rollout has " + substitution.replacement()
                        + (source.isEmpty() ? ", which statefulstack apply sets." : "."));
                rest.removeAll(own);
                parts.add(new ActionKind.ApplyManifests(
                                source,
                                narrowed(file, "=" + instance),
                                own.stream().map(substitution::in).toList(),
                                substitution)
                        .inNamespace(file.namespace()));
            }
        });
        if (parts.isEmpty()) {
            return List.of(file);
        }
        if (!rest.isEmpty()) {
            boolean isSelectable =
                    parts.stream().noneMatch(part -> part.source().isEmpty());
            parts.addFirst(new ActionKind.ApplyManifests(
                            isSelectable ? file.source() : "", narrowed(file, " notin (" + instances + ")"), rest)
                    .inNamespace(file.namespace()));
        }
        return List.copyOf(parts);
    }

    /** A label selector cannot exclude another stack with the same instance label, so no command is printed then. */
    private boolean hasNamesake(Document object) {
        return manifests.stream()
                .anyMatch(each -> StepGroupOrder.instance(each).equals(StepGroupOrder.instance(object))
                        && !each.stackId().equals(object.stackId())
                        && StepOrder.file(each).equals(StepOrder.file(object)));
    }

    private static String narrowed(ActionKind.ApplyManifests file, String condition) {
        return (file.selector().isEmpty() ? "" : file.selector() + ",") + Labels.INSTANCE + condition;
    }
}
