package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.ServerSideApply;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.ActionKind.ApplyManifests.Side;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the printed commands use {@link ServerSideApply} for the files that have a large object, or had one before the change. */
final class LargeObjects {
    private final Map<String, List<Document>> files = new HashMap<>();
    private final Set<String> formerlyLarge;

    /** Only the files that a step applies are measured. */
    private final Map<String, Side> sides = new HashMap<>();

    LargeObjects(List<Verdict> verdicts, List<Document> manifests) {
        formerlyLarge = verdicts.stream()
                .flatMap(verdict -> Stream.ofNullable(verdict.spot().object().before()))
                .distinct()
                .filter(ServerSideApply::isNeeded)
                .map(Document::stackId)
                .collect(Collectors.toSet());
        manifests.forEach(manifest -> Groups.add(files, StepOrder.file(manifest), manifest));
    }

    private Side side(String file) {
        List<Document> manifests = files.getOrDefault(file, List.of());
        if (manifests.stream().anyMatch(ServerSideApply::isNeeded)) {
            return Side.SERVER;
        }
        return manifests.stream().map(Document::stackId).anyMatch(formerlyLarge::contains)
                ? Side.BACK_TO_CLIENT
                : Side.CLIENT;
    }

    List<Action> in(List<Action> actions) {
        return actions.stream()
                .map(action -> action.kind() instanceof ActionKind.ApplyManifests apply
                        ? action.onSide(sides.computeIfAbsent(apply.source(), this::side))
                        : action)
                .toList();
    }
}
