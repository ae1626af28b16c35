package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.change.Step;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.StoppedWorkloads;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.StackDependencies;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Wait;
import dev.statefulstack.internal.plan.report.ShortList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Divides a change into {@link StepGroup}s, so that no stack waits halfway through its procedure for another stack.
 *
 * <ol>
 *   <li>Stacks whose steps change each other form a group, as do all that stop or start.
 *   <li>A group's level is the number of procedures on its longest chain of dependencies.
 *   <li>On each level, all plain changes come first, and then each procedure alone.
 * </ol>
 *
 * Objects of no stack are applied in the first step group, and deleted in the last.
 */
public final class StepGroupOrder {
    private static final String STOPS_OR_STARTS = "";

    private final List<Verdict> verdicts;
    private final List<Document> applied;
    private final List<Document> manifests;

    /** For each stack with a workload, another one of its group; the group's first has itself. */
    private final Map<String, String> parents = new HashMap<>();

    private final Set<String> procedures = new LinkedHashSet<>();
    private final Map<String, Set<String>> needs = new HashMap<>();
    private final Map<String, Integer> levels = new HashMap<>();

    /** Sorts the step groups. The group is empty for the plain changes of a level. */
    private record Rank(int level, boolean isProcedure, String group) {
        static final Comparator<Rank> ORDER = Comparator.comparingInt(Rank::level)
                .thenComparing(Rank::isProcedure)
                .thenComparing(Rank::group);
    }

    /**
     * Takes a change.
     *
     * @param applied those of the manifests that are new or differ
     */
    public StepGroupOrder(List<Verdict> verdicts, List<Document> applied, List<Document> manifests) {
        this.verdicts = verdicts;
        this.applied = applied;
        this.manifests = manifests;
    }

    public StepGroup inOne() {
        return stepGroup(verdicts, applied, Collections.emptyMap());
    }

    public List<StepGroup> stepGroups() {
        if (verdicts.stream().noneMatch(StepGroupOrder::isProcedure)) {
            return List.of(inOne());
        }
        findGroups();
        findDependencies();
        TreeMap<Rank, List<Document>> documents = new TreeMap<>(Rank.ORDER);
        Stream.concat(
                        applied.stream(),
                        verdicts.stream()
                                .filter(each -> each.remedy().hasSteps())
                                .map(StepGroupOrder::object))
                .filter(each -> parents.containsKey(each.stackId()))
                .forEach(each -> documents.putIfAbsent(place(each), new ArrayList<>()));
        if (documents.size() < 2) {
            return List.of(inOne());
        }
        Function<Document, Rank> placeOf =
                each -> parents.containsKey(each.stackId()) && documents.containsKey(place(each))
                        ? place(each)
                        : documents.firstKey();
        Map<Rank, List<Verdict>> fixes = new HashMap<>();
        for (Verdict verdict : verdicts) {
            boolean isLast = verdict.spot().object().after() == null
                    && !parents.containsKey(object(verdict).stackId());
            Groups.add(fixes, isLast ? documents.lastKey() : placeOf.apply(object(verdict)), verdict);
        }
        applied.forEach(each -> Groups.add(documents, placeOf.apply(each), each));
        boolean hasSeveralNamespaces = Workload.in(manifests).stream()
                        .map(Workload::namespace)
                        .filter(namespace -> !namespace.isEmpty())
                        .distinct()
                        .count()
                > 1;
        // Backwards, because a step group's kubectl apply must leave out the stacks of later step groups.
        List<StepGroup> stepGroups = new ArrayList<>();
        Map<String, List<Document>> later = new HashMap<>();
        documents.descendingMap().forEach((place, own) -> {
            StepGroup stepGroup = stepGroup(fixes.getOrDefault(place, List.of()), own, later);
            stepGroups.add(stepGroup.named(Counts.first(
                    ShortList.MAX_ITEMS,
                    stepGroup.objects().stream()
                            .filter(each -> parents.containsKey(each.stackId()))
                            .map(hasSeveralNamespaces ? Document::stackId : Document::stack)
                            .distinct()
                            .toList())));
            own.forEach(each -> Groups.add(later, StepOrder.file(each), each));
        });
        return List.copyOf(stepGroups.reversed());
    }

    private StepGroup stepGroup(List<Verdict> verdicts, List<Document> applied, Map<String, List<Document>> later) {
        List<Step> steps = StepOrder.steps(verdicts, applied, manifests, later);
        List<Document> objects = new ArrayList<>(applied);
        verdicts.stream().filter(each -> each.remedy().hasSteps()).forEach(each -> objects.add(object(each)));
        objects.addAll(changedBy(
                steps.stream().flatMap(step -> step.actions().stream()).toList()));
        return new StepGroup(objects, steps, verdicts.stream().anyMatch(StepGroupOrder::isProcedure));
    }

    private void findGroups() {
        parents.put(STOPS_OR_STARTS, STOPS_OR_STARTS);
        Workload.in(manifests)
                .forEach(each ->
                        parents.put(each.document().stackId(), each.document().stackId()));
        applied.stream().filter(StoppedWorkloads::is).forEach(each -> join(STOPS_OR_STARTS, each.stackId()));
        for (Verdict verdict : verdicts) {
            String stack = object(verdict).stackId();
            if (verdict.procedure().isPresent() && !isProcedure(verdict)) {
                join(STOPS_OR_STARTS, stack);
            }
            changedBy(verdict.remedy().actions()).forEach(other -> join(stack, other.stackId()));
            verdict.remedy()
                    .sequential()
                    .forEach(other -> join(stack, other.document().stackId()));
        }
        // Without the label, it is unknown which other objects belong to a StatefulSet.
        verdicts.stream()
                .filter(verdict ->
                        isProcedure(verdict) && !instance(object(verdict)).isEmpty())
                .forEach(verdict -> procedures.add(group(object(verdict).stackId())));
    }

    private void findDependencies() {
        StackDependencies addresses = StackDependencies.of(manifests);
        List.copyOf(parents.keySet()).forEach(stack -> addresses.needs(stack).forEach(server -> need(stack, server)));
        for (Verdict verdict : verdicts) {
            for (Document client : verdict.remedy().clients()) {
                verdict.remedy().servers().forEach(server -> need(client.stackId(), server.stackId()));
            }
        }
    }

    private void need(String client, String server) {
        if (!group(client).equals(group(server))) {
            needs.computeIfAbsent(group(client), first -> new TreeSet<>()).add(group(server));
        }
    }

    private void join(String one, String other) {
        if (parents.containsKey(one) && parents.containsKey(other)) {
            parents.put(group(other), group(one));
        }
    }

    private String group(String stack) {
        String parent = parents.getOrDefault(stack, stack);
        return parent.equals(stack) ? stack : group(parent);
    }

    private Rank place(Document document) {
        String group = group(document.stackId());
        return new Rank(level(group), procedures.contains(group), procedures.contains(group) ? group : "");
    }

    private int level(String group) {
        // The first value ends a cycle.
        Integer known = levels.putIfAbsent(group, 0);
        if (known != null) {
            return known;
        }
        int level = 0;
        for (String server : needs.getOrDefault(group, Collections.emptySet())) {
            level = Math.max(level, level(server) + (procedures.contains(server) ? 1 : 0));
        }
        levels.put(group, level);
        return level;
    }

    private static List<Document> changedBy(List<Action> actions) {
        return actions.stream()
                .filter(action -> !(action.kind() instanceof Wait || action.kind() instanceof ActionKind.CheckSecrets))
                .map(Action::target)
                .filter(Objects::nonNull)
                .toList();
    }

    private static boolean isProcedure(Verdict verdict) {
        return verdict.procedure().filter(StepGroup::isExclusive).isPresent();
    }

    private static Document object(Verdict verdict) {
        return verdict.spot().object().document();
    }

    /** Returns the instance label; empty for none. */
    public static String instance(Document document) {
        return Nodes.text(document.root(), "metadata", "labels", Labels.INSTANCE);
    }
}
