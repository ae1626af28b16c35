package dev.statefulstack.change;

import dev.statefulstack.internal.model.action.Operation;
import dev.statefulstack.internal.model.action.Substitution;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.model.stack.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Keeps the settings of each {@link Remedy#secondRollout} out of the first apply. */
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
    List<Operation.Apply> split(Operation.Apply file, Set<String> notes) {
        List<Operation.Apply> parts = new ArrayList<>();
        List<Document> rest = new ArrayList<>(file.documents());
        StringJoiner instances = new StringJoiner(",");
        byStack.forEach((stack, substitution) -> {
            List<Document> own =
                    rest.stream().filter(each -> each.stackId().equals(stack)).toList();
            if (!Workload.statefulSetsIn(own).isEmpty()) {
                String instance = TurnOrder.instance(own.getFirst());
                instances.add(instance);
                String source = file.namespace() == null && hasNamesake(own.getFirst()) ? "" : file.source();
                notes.add("This rollout has " + substitution.replacement()
                        + (source.isEmpty() ? ", which statefulstack apply sets." : "."));
                rest.removeAll(own);
                parts.add(new Operation.Apply(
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
            parts.addFirst(new Operation.Apply(
                            isSelectable ? file.source() : "", narrowed(file, " notin (" + instances + ")"), rest)
                    .inNamespace(file.namespace()));
        }
        return List.copyOf(parts);
    }

    /** A label selector cannot exclude another stack with the same instance label, so no command is printed then. */
    private boolean hasNamesake(Document object) {
        return manifests.stream()
                .anyMatch(each -> TurnOrder.instance(each).equals(TurnOrder.instance(object))
                        && !each.stackId().equals(object.stackId())
                        && Procedure.file(each).equals(Procedure.file(object)));
    }

    private static String narrowed(Operation.Apply file, String condition) {
        return (file.selector().isEmpty() ? "" : file.selector() + ",") + Labels.INSTANCE + condition;
    }
}
