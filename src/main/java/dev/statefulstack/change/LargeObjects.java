package dev.statefulstack.change;

import dev.statefulstack.internal.model.action.Action;
import dev.statefulstack.internal.model.action.Operation;
import dev.statefulstack.internal.model.action.Operation.Apply.Side;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.ServerSideApply;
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
                files.put(Procedure.file(manifest), Side.SERVER);
            } else if (formerlyLarge.contains(manifest.stackId())) {
                files.putIfAbsent(Procedure.file(manifest), Side.BACK_TO_CLIENT);
            }
        }
    }

    List<Action> in(List<Action> actions) {
        return actions.stream()
                .map(action -> action.kind() instanceof Operation.Apply apply
                        ? action.onSide(files.getOrDefault(apply.source(), Side.CLIENT))
                        : action)
                .toList();
    }
}
