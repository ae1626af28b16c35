package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.manifest.Document;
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
    private final Map<String, Side> files = new HashMap<>();

    LargeObjects(List<Verdict> verdicts, List<Document> manifests) {
        Set<String> formerlyLarge = verdicts.stream()
                .flatMap(verdict -> Stream.ofNullable(verdict.spot().object().before()))
                .distinct()
                .filter(ServerSideApply::isNeeded)
                .map(Document::stackId)
                .collect(Collectors.toSet());
        for (Document manifest : manifests) {
            if (ServerSideApply.isNeeded(manifest)) {
                files.put(StepOrder.file(manifest), Side.SERVER);
            } else if (formerlyLarge.contains(manifest.stackId())) {
                files.putIfAbsent(StepOrder.file(manifest), Side.BACK_TO_CLIENT);
            }
        }
    }

    List<Action> in(List<Action> actions) {
        return actions.stream()
                .map(action -> action.kind() instanceof ActionKind.ApplyManifests apply
                        ? action.onSide(files.getOrDefault(apply.source(), Side.CLIENT))
                        : action)
                .toList();
    }
}
