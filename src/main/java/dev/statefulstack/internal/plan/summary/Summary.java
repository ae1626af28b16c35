package dev.statefulstack.internal.plan.summary;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.CallRecord;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.ExternalPods;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.ClusterState;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.checks.CommonRules;
import dev.statefulstack.internal.plan.report.StackLine;
import dev.statefulstack.internal.plan.report.StackLine.Verb;
import dev.statefulstack.internal.plan.report.SummaryItem;
import dev.statefulstack.internal.plan.report.SummaryItem.Kind;
import dev.statefulstack.internal.plan.steps.Reruns;
import dev.statefulstack.internal.text.redact.Redactor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The user's change, with which every format of {@code plan} opens. It has no secret values.
 *
 * <p>Each stack is compared by its {@linkplain ShapeItems shape} and its recorded {@linkplain CallItems calls}, and by the fields of its
 * {@linkplain ObjectItems objects} and {@linkplain FileItems files}. Where changed calls explain the fields, only the details list those.
 *
 * @param stacks those that change, in the order of the manifests
 * @param newImages the images that no old object has, sorted
 */
public record Summary(List<StackLine> stacks, List<String> newImages) {
    private static final Pattern PRIVILEGE =
            Pattern.compile("securityContext|host(Path|Network|PID|IPC)|[sS]erviceAccount");

    private static final Pattern WIRING = Pattern.compile(
            "(adds |removes )?(container copy-|(container \\S+ )?(mount|command) |volume \\S+ \\((configMap|emptyDir))");

    public static Summary of(
            List<Pair> pairs, List<Verdict> verdicts, List<SystemComparison> systems, Redactor redactor) {
        Set<String> workloads = pairs.stream()
                .map(Pair::document)
                .filter(StackVersion::runsPods)
                .map(Document::stackId)
                .collect(Collectors.toSet());
        Map<String, List<Verdict>> changes = new HashMap<>();
        Set<String> changed = new HashSet<>();
        for (Verdict verdict : verdicts) {
            // Drift that the manifests overwrite has a second verdict.
            if (verdict.effect() != Effect.EDITED) {
                Document object = verdict.spot().object().document();
                Groups.add(changes, stackOf(object, workloads), verdict);
                changed.add(object.key());
            }
        }
        Map<String, List<Pair>> stacks = new LinkedHashMap<>();
        for (Pair pair : new Reruns(verdicts).joined(pairs)) {
            String id = stackOf(pair.document(), workloads);
            // A cluster also has earlier versions of ConfigMaps, which stay.
            if (changes.containsKey(id)
                    && (pair.after() != null || changed.contains(pair.document().key()))) {
                Groups.add(stacks, id, pair);
            }
        }
        List<StackLine> lines = new ArrayList<>();
        OwnerItems owners = new OwnerItems(pairs);
        stacks.forEach((id, objects) ->
                lines.add(line(id, objects, changes.getOrDefault(id, List.of()), systems, owners, redactor)));
        Set<String> images = images(pairs, Pair::after);
        images.removeAll(images(pairs, Pair::before));
        return new Summary(lines, images.stream().map(redactor::message).toList());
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

    private static List<Document> documents(List<Pair> pairs, Function<Pair, @Nullable Document> version) {
        return pairs.stream().map(version).filter(Objects::nonNull).toList();
    }

    private static Set<String> images(List<Pair> pairs, Function<Pair, @Nullable Document> version) {
        Set<String> images = new TreeSet<>();
        for (Workload workload : Workload.in(documents(pairs, version))) {
            workload.allContainersWithAgent().forEach(container -> images.add(Nodes.text(container, "image")));
            workload.volumes().forEach(volume -> images.add(Nodes.text(volume, "image", "reference")));
        }
        images.remove("");
        return images;
    }

    private static StackLine line(
            String id,
            List<Pair> pairs,
            List<Verdict> verdicts,
            List<SystemComparison> systems,
            OwnerItems owners,
            Redactor redactor) {
        StackVersion old = new StackVersion(documents(pairs, Pair::before), systems);
        StackVersion now = new StackVersion(documents(pairs, Pair::after), systems);
        Verb verb = Verb.CHANGE;
        List<SummaryItem> items = new ArrayList<>();
        String outcome = "";
        if (now.exists() && verdicts.stream().anyMatch(verdict -> verdict.rule().equals(ClusterState.ADOPTS))) {
            items.add(facts(now.facts().stream()));
            items.addAll(allCalls(now));
            outcome = "adopts its running pods, and may restart them";
        } else if (!old.exists() && now.exists()) {
            verb = Verb.ADD;
            items.add(facts(now.facts().stream()));
            items.addAll(allCalls(now));
        } else if (old.exists() && !now.exists()) {
            verb = Verb.REMOVE;
            items.add(facts(old.facts().stream().limit(2)));
            outcome = old.keepsVolumes(Workload::losesVolumesWhenDeleted) ? "the volumes stay" : "";
        } else if (old.isEmpty() || now.isEmpty()) {
            verb = old.isEmpty() ? Verb.ADD : Verb.REMOVE;
            items.add(facts(pairs.stream()
                    .map(pair -> ExternalPods.areIn(pair.document()) ? "external application" : pair.kind())
                    .distinct()));
            items.addAll(allCalls(now));
        } else {
            items.addAll(differences(pairs, old, now, verdicts, redactor));
            items.addAll(owners.of(id, old, now));
            items.sort(Comparator.comparing(SummaryItem::kind));
            if (old.pods() > 0 && now.pods() == 0) {
                verb = Verb.STOP;
                outcome = now.keepsVolumes(Workload::losesVolumesWhenScaled) ? "the volumes stay" : "";
            } else {
                outcome = restarts(verdicts);
            }
        }
        if (!outcome.isEmpty()) {
            items.add(SummaryItem.of(Kind.OUTCOME, outcome));
        }
        items.replaceAll(item -> item.redacted(redactor));
        int slash = id.indexOf('/');
        return new StackLine(verb, id.substring(0, slash), id.substring(slash + 1), items);
    }

    private static SummaryItem facts(Stream<String> facts) {
        return SummaryItem.of(Kind.STACK, "stack", facts.collect(Collectors.joining(", ")));
    }

    /** Lists the calls of a stack that is new to statefulstack. Its facts have the size, and the new images follow the lines. */
    private static List<SummaryItem> allCalls(StackVersion now) {
        return CallItems.of(CallRecord.EMPTY, Objects.requireNonNullElse(now.calls(), CallRecord.EMPTY)).stream()
                .filter(call -> !now.exists() || !call.subject().matches("\\.(replicas|image)\\([^,]*"))
                .map(call -> call.worded(call.text().replaceFirst("^adds ", "")))
                .sorted(Comparator.comparing(SummaryItem::kind))
                .toList();
    }

    private static List<SummaryItem> differences(
            List<Pair> pairs, StackVersion old, StackVersion now, List<Verdict> verdicts, Redactor redactor) {
        CallRecord before = old.calls();
        CallRecord after = now.calls();
        boolean isTakeover = !old.isGenerated() && now.isGenerated();
        boolean isUpgrade = !isTakeover && before == null && pairs.stream().anyMatch(Summary::getsFirstRecord);
        List<SummaryItem> calls = isTakeover ? allCalls(now) : List.of();
        boolean isExplained = isTakeover;
        if (before != null && after != null) {
            calls = CallItems.of(before, after);
            isExplained = !calls.isEmpty()
                    && before.isComplete()
                    && after.isComplete()
                    && calls.stream().noneMatch(CallItems::hasDigest)
                    && !old.hasOverlay()
                    && !now.hasOverlay();
        }
        Predicate<SummaryItem> isDerived = isExplained
                ? Summary::followsFromCalls
                : item -> isUpgrade && now.isBuiltIn() && followsFromUpgrade(item);

        List<SummaryItem> shape = now.exists() ? ShapeItems.of(old, now, !calls.isEmpty()) : List.of();
        Set<SummaryItem> all = new LinkedHashSet<>(calls);
        if (isUpgrade) {
            all.add(SummaryItem.of(Kind.LIBRARY, "statefulstack upgrade"));
        }
        FileItems.of(old, now, redactor).forEach(item -> all.add(item.derivedIf(isDerived.test(item))));
        all.addAll(ObjectItems.of(pairs, now, isDerived, pair -> FieldItems.of(pair, redactor)));
        all.removeIf(item -> shape.stream().anyMatch(fact -> ShapeItems.covers(fact, item)));
        all.addAll(shape);
        List<SummaryItem> items = new ArrayList<>(all);
        items.sort(Comparator.comparing(SummaryItem::kind));
        if (items.stream().anyMatch(item -> !item.isDerived() && item.kind() != Kind.HELPER)) {
            items.replaceAll(item -> item.derivedIf(item.kind() == Kind.HELPER));
        }
        if (items.stream().allMatch(SummaryItem::isDerived)) {
            // No field differs, as in a Kubernetes upgrade, or none that has a name here.
            Reruns reruns = new Reruns(verdicts);
            verdicts.stream()
                    .filter(verdict -> !reruns.supersedes(verdict))
                    .map(verdict -> {
                        Document object = verdict.spot().object().document();
                        String subject = object.kind() + " " + Reruns.baseName(object);
                        return SummaryItem.of(
                                Kind.OBJECT,
                                subject,
                                reruns.isRerun(verdict)
                                        ? "reruns " + subject
                                        : CommonRules.isPlain(verdict.rule()) || verdict.effect() == Effect.IN_PLACE
                                                ? "changes " + subject
                                                : verdict.id());
                    })
                    .distinct()
                    .forEach(items::add);
        }
        return items;
    }

    /** Manifests have no version of the library, because it would change every file. But 0.3.0 recorded no calls. */
    private static boolean getsFirstRecord(Pair pair) {
        return pair.before() != null
                && pair.after() != null
                && pair.before().isGenerated()
                && CallRecord.textIn(pair.before()).isEmpty()
                && !CallRecord.textIn(pair.after()).isEmpty();
    }

    /** The library's programs, and how pods get and start them. New defaults stay visible, because they look like the user's changes. */
    private static boolean followsFromUpgrade(SummaryItem item) {
        return item.kind() == Kind.PROGRAM
                || (item.kind() == Kind.FIELD && WIRING.matcher(item.text()).lookingAt());
    }

    /** Images, privileges, network access, workloads and removed objects are worth reading whatever causes them. */
    private static boolean followsFromCalls(SummaryItem item) {
        return switch (item.kind()) {
            case SETTING, PROGRAM, HELPER -> true;
            case OBJECT -> item.after() != null;
            case FIELD ->
                !FieldItems.isImage(item)
                        && !PRIVILEGE
                                .matcher(item.subject() + " " + item.after())
                                .find();
            default -> false;
        };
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
}
