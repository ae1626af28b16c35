package dev.statefulstack.internal.plan.summary;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.checks.PolicyChange;
import dev.statefulstack.internal.plan.report.SummaryItem;
import dev.statefulstack.internal.plan.report.SummaryItem.Kind;
import dev.statefulstack.internal.plan.steps.Reruns;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the objects of a stack. What several of them share is one item, and an item says where it is unless all members have it. */
final class ObjectItems {
    /** The sum of the scratch volumes, and the init containers that copy files. */
    private static final Pattern COMPUTED =
            Pattern.compile(".*requests\\.ephemeral-storage|container copy-\\S+ (resources\\..*|command)");

    private final StackVersion now;
    private final Predicate<SummaryItem> isDerived;
    private final List<SummaryItem> items = new ArrayList<>();

    private ObjectItems(StackVersion now, Predicate<SummaryItem> isDerived) {
        this.isDerived = isDerived;
        this.now = now;
    }

    /** @param isDerived for the items of generated objects. No call explains a change of the others */
    static List<SummaryItem> of(
            List<Pair> pairs,
            StackVersion now,
            Predicate<SummaryItem> isDerived,
            Function<Pair, List<SummaryItem>> fieldsOf) {
        ObjectItems objects = new ObjectItems(now, isDerived);
        Map<SummaryItem, List<Document>> fields = new LinkedHashMap<>();
        // A new policy may be the successor of one with another name.
        List<Document> removedPolicies = pairs.stream()
                .filter(pair -> pair.after() == null && pair.kind().equals("NetworkPolicy"))
                .map(Pair::document)
                .toList();
        for (Pair pair : pairs) {
            objects.addObject(pair);
            if (pair.isKept()) {
                fieldsOf.apply(pair).stream().distinct().forEach(item -> Groups.add(fields, item, pair.document()));
            }
            if (pair.kind().equals("NetworkPolicy") && pair.after() != null) {
                objects.addTraffic(pair, pair.before() == null ? removedPolicies : List.of(pair.before()));
            }
        }
        fields.forEach(objects::addField);
        return objects.items;
    }

    private void addObject(Pair pair) {
        Document object = pair.document();
        String subject = pair.kind() + " " + Reruns.baseName(object);
        if (!pair.isKept()) {
            String detail = switch (pair.kind()) {
                case "StatefulSet", "Deployment" -> Counts.of(new Workload(object).replicas(), "pod");
                case "CronJob" -> Nodes.text(object.root(), "spec", "schedule");
                case "Certificate" -> "issuer " + Nodes.text(object.root(), "spec", "issuerRef", "name");
                default -> "";
            };
            boolean isHelper = FileItems.holdsFiles(object) || reconciles(object) || isPolicyOfJobs(object);
            add(
                    List.of(object),
                    SummaryItem.thing(
                            isHelper ? Kind.HELPER : StackVersion.runsPods(object) ? Kind.FEATURE : Kind.OBJECT,
                            subject,
                            pair.before() == null ? null : detail,
                            pair.after() == null ? null : detail));
        } else if (pair.kind().equals("Job") && pair.isRenamed()) {
            // The user's own Job, such as a migration, is news. The library's Jobs only make the other items true.
            items.add(SummaryItem.of(Kind.RERUN, subject, "reruns " + subject).derivedIf(now.isBuiltIn()));
        }
    }

    /** It lists the stack's Jobs, and so comes and goes with them. */
    static boolean isPolicyOfJobs(Document object) {
        return object.isGenerated()
                && object.kind().equals("NetworkPolicy")
                && object.name().equals(object.stack() + ".jobs");
    }

    private static boolean reconciles(Document object) {
        return object.isGenerated()
                && Stream.of(DesiredState.JOB, DesiredState.CRON_JOB)
                        .anyMatch(purpose -> Reruns.baseName(object).equals(Task.name(object.stack(), purpose)));
    }

    private void addTraffic(Pair pair, List<Document> predecessors) {
        String ownPods = ".../instance=" + pair.document().label(Labels.INSTANCE) + ",";
        for (String direction : List.of("ingress", "egress")) {
            Set<String> before = new LinkedHashSet<>();
            predecessors.forEach(policy -> before.addAll(PolicyChange.traffic(policy, direction)));
            Set<String> after = PolicyChange.traffic(pair.document(), direction);
            for (String traffic : Groups.union(after, before)) {
                boolean isNew = after.contains(traffic);
                if (isNew != before.contains(traffic) && (isNew || pair.isKept())) {
                    String words = traffic.replaceFirst("pods \\.{3}/instance=([^, ]+),\\.{3}/name=\\1(?= |$)", "$1");
                    boolean isInternal = traffic.contains(ownPods) && !traffic.contains(" in ");
                    items.add(SummaryItem.thing(
                                    isInternal ? Kind.HELPER : Kind.ACCESS, words, isNew ? null : "", isNew ? "" : null)
                            .worded((isNew ? "allows " : "no longer allows ") + words));
                }
            }
        }
    }

    private void addField(SummaryItem field, List<Document> objects) {
        SummaryItem item = objects.getFirst().isGenerated()
                        && COMPUTED.matcher(field.subject()).matches()
                ? field.as(Kind.HELPER)
                : field;
        List<String> members =
                objects.stream().filter(now::isMember).map(Document::name).toList();
        if (!members.isEmpty()) {
            add(
                    objects,
                    members.size() == now.workloads()
                            ? item
                            : item.worded(item.text() + " in " + String.join(", ", members)));
            return;
        }
        Document first = objects.getFirst();
        boolean isWiring = now.isBuiltIn()
                && Workload.templateOf(first.root()) != null
                && (item.kind() != Kind.FIELD
                        || item.subject()
                                .matches("(container \\S+ )?(mount|volume|command|args|pod annotation " + Labels.PREFIX
                                        + ").*"));
        add(
                objects,
                item.as(isWiring ? Kind.HELPER : item.kind())
                        .worded(item.text() + " in " + first.kind() + " " + Reruns.baseName(first)
                                + (objects.size() > 1 ? " and " + Counts.of(objects.size() - 1, "other object") : "")));
    }

    private void add(List<Document> objects, SummaryItem item) {
        items.add(item.derivedIf(objects.stream().allMatch(Document::isGenerated) && isDerived.test(item)));
    }
}
