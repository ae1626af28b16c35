package dev.statefulstack.change;

import dev.statefulstack.check.Counts;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Groups;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.plan.Labels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a change does to one stack, in a few words. A third-party workload counts as a stack, with the objects that share its
 * instance label or start with its name.
 */
record StackLine(Verb verb, String namespace, String name, String text) {
    /** In the order of the totals. */
    enum Verb {
        ADD('+'),
        CHANGE('~'),
        STOP('!'),
        REMOVE('-');

        final char sign;

        Verb(char sign) {
            this.sign = sign;
        }
    }

    private static final int MOST_ITEMS = 4;

    /** One line for each stack that changes, in the order of the manifests. */
    static List<StackLine> of(List<Pair> pairs, List<Verdict> verdicts, List<SystemComparison> systems) {
        Set<String> workloads = pairs.stream()
                .map(Pair::document)
                .filter(StackVersion::runsPods)
                .map(Document::stackId)
                .collect(Collectors.toSet());
        Map<String, List<Verdict>> changes = new HashMap<>();
        for (Verdict verdict : verdicts) {
            // Drift that the manifests overwrite has a second verdict.
            if (verdict.effect() != Effect.EDITED) {
                Groups.add(changes, stackOf(verdict.spot().object().document(), workloads), verdict);
            }
        }
        Map<String, List<Pair>> stacks = new LinkedHashMap<>();
        pairs.forEach(pair -> Groups.add(stacks, stackOf(pair.document(), workloads), pair));
        List<StackLine> lines = new ArrayList<>();
        stacks.forEach((id, objects) -> {
            List<Verdict> own = changes.get(id);
            if (own != null) {
                lines.add(of(id, objects, own, systems));
            }
        });
        return lines;
    }

    /** Without a label, {@code db-headless} belongs to the workload {@code db}. */
    private static String stackOf(Document document, Set<String> workloads) {
        String id = document.stackId();
        if (Nodes.text(document.root(), "metadata", "labels", Labels.INSTANCE).isEmpty()) {
            for (String part = id; part.length() > document.namespace().length(); ) {
                if (workloads.contains(part)) {
                    return part;
                }
                part = part.substring(0, Math.max(0, part.lastIndexOf('-')));
            }
        }
        return id;
    }

    private static StackLine of(String id, List<Pair> pairs, List<Verdict> verdicts, List<SystemComparison> systems) {
        StackVersion old = new StackVersion(
                pairs.stream().map(Pair::before).filter(Objects::nonNull).toList(), systems);
        StackVersion now = new StackVersion(
                pairs.stream().map(Pair::after).filter(Objects::nonNull).toList(), systems);
        Verb verb;
        List<String> items = new ArrayList<>();
        String outcome = "";
        if (!old.exists() && !now.exists()) {
            verb = pairs.stream().allMatch(pair -> pair.before() == null)
                    ? Verb.ADD
                    : pairs.stream().allMatch(pair -> pair.after() == null) ? Verb.REMOVE : Verb.CHANGE;
            items.addAll(limited(verdicts.stream()
                    .map(verdict -> verdict.spot().object().kind())
                    .distinct()
                    .toList()));
        } else if (now.exists()
                && verdicts.stream().anyMatch(verdict -> verdict.rule().equals(ClusterState.ADOPTS))) {
            verb = Verb.CHANGE;
            items.addAll(now.facts());
            outcome = "adopts its running pods, and may restart them";
        } else if (!old.exists()) {
            verb = Verb.ADD;
            items.addAll(now.facts());
        } else if (!now.exists()) {
            verb = Verb.REMOVE;
            old.facts().stream().limit(2).forEach(items::add);
            outcome = old.keepsVolumes(Workload::losesVolumesWhenDeleted) ? "the volumes stay" : "";
        } else if (old.pods() > 0 && now.pods() == 0) {
            verb = Verb.STOP;
            items.add("stops " + old.size());
            items.addAll(limited(StackDifferences.besidesStop(old, now, verdicts)));
            outcome = now.keepsVolumes(Workload::losesVolumesWhenScaled) ? "the volumes stay" : "";
        } else {
            verb = Verb.CHANGE;
            items.addAll(limited(StackDifferences.of(old, now, verdicts)));
            outcome = restarts(verdicts);
        }
        String text = String.join(", ", items);
        int slash = id.indexOf('/');
        return new StackLine(
                verb,
                id.substring(0, slash),
                id.substring(slash + 1),
                text + (text.isEmpty() || outcome.isEmpty() ? "" : "; ") + outcome);
    }

    private static String restarts(List<Verdict> verdicts) {
        Map<String, Integer> rolling = new HashMap<>();
        for (Verdict verdict : verdicts) {
            if (verdict.effect() == Effect.ROLLS) {
                rolling.merge(verdict.spot().object().document().key(), verdict.pods(), Math::max);
            }
        }
        int pods = rolling.values().stream().mapToInt(Integer::intValue).sum();
        return rolling.isEmpty() ? "" : "restarts " + (pods == 0 ? "its pods" : Counts.of(pods, "pod"));
    }

    private static List<String> limited(List<String> items) {
        return items.size() <= MOST_ITEMS + 1
                ? items
                : Stream.concat(
                                items.stream().limit(MOST_ITEMS),
                                Stream.of("and " + (items.size() - MOST_ITEMS) + " more"))
                        .toList();
    }
}
