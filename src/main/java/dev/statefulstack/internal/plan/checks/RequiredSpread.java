package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.report.ShortList;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A running StatefulSet that newly requires its members on different Kubernetes nodes. The rolling update deletes a pod that shares its
 * node, and the scheduler then refuses that node, even if the pod's volume exists only there.
 */
public final class RequiredSpread {
    private static final String HOST = "kubernetes.io/hostname";

    private RequiredSpread() {}

    /** Whether the change needs the live pods, to see where they run. */
    public static boolean isAdded(Workload before, Workload after) {
        return before.replicas() > 0
                && after.replicas() > 0
                && selector(before).isEmpty()
                && selector(after).isPresent();
    }

    /** Returns the labels of the pods that must be apart, which can be those of several StatefulSets. */
    private static Optional<Map<String, String>> selector(Workload set) {
        Stream<MapNode> constraints = Nodes.maps(set.pod("topologySpreadConstraints")).stream()
                .filter(each -> Nodes.text(each, "whenUnsatisfiable").equals("DoNotSchedule"));
        List<MapNode> terms =
                Nodes.maps(set.pod("affinity"), "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution");
        return Stream.concat(terms.stream(), constraints)
                .filter(rule -> Nodes.text(rule, "topologyKey").equals(HOST))
                .map(rule -> Nodes.strings(rule, "labelSelector", "matchLabels"))
                .filter(labels -> !labels.isEmpty() && Workload.selects(labels, set.podLabels()))
                .findFirst();
    }

    /** Reports the risk as far as manifests show it. {@link #withPods} decides it. */
    static void check(ChangedObject subject, StatefulSetPair set, Spot spot) {
        if (isAdded(set.before(), set.after()) && formerMembers(subject.versions(), set) > 1) {
            subject.add(
                    Effect.AT_RISK,
                    TemplateChange.MAY_STAY_PENDING,
                    spot,
                    "the members must now run on different nodes, and it is unknown where they run",
                    Fix.of("plan --live shows whether members share a node. " + keep(set.after())));
        }
    }

    private static int formerMembers(Versions versions, StatefulSetPair set) {
        Map<String, String> selector = selector(set.after()).orElseThrow();
        return Workload.statefulSetsIn(versions.before().in(set.before().namespace())).stream()
                .filter(each -> Workload.selects(selector, each.podLabels()))
                .mapToInt(Workload::replicas)
                .sum();
    }

    /** Returns the verdict for the live pods: nothing if all members are known to have a node of their own. */
    public static Optional<Verdict> withPods(Verdict verdict, Collection<Document> pods) {
        Workload set = new Workload(verdict.spot().object().document());
        Map<String, String> selector = selector(set).orElseThrow();
        Map<String, List<String>> byNode = new TreeMap<>();
        List<String> unplaced = new ArrayList<>(new Workload(
                        Optional.ofNullable(verdict.spot().object().before()).orElseThrow())
                .pods());
        for (Document pod : pods) {
            String node = Nodes.text(pod.root(), "spec", "nodeName");
            if ((set.namespace().isEmpty() || pod.namespace().equals(set.namespace()))
                    && !node.isEmpty()
                    && Workload.selects(selector, Nodes.strings(pod.root(), "metadata", "labels"))) {
                Groups.add(byNode, node, pod.name());
                unplaced.remove(pod.name());
            }
        }
        List<String> facts = new ArrayList<>();
        byNode.forEach((node, names) -> {
            if (names.size() > 1 && names.stream().anyMatch(set.pods()::contains)) {
                facts.add(ShortList.of(names.stream().sorted().toList()) + " share the node " + node);
            }
        });
        if (!unplaced.isEmpty()) {
            facts.add("the node of " + ShortList.of(unplaced) + " is unknown");
        }
        if (facts.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Verdict(
                verdict.effect(),
                verdict.rule(),
                verdict.spot(),
                "the members must now run on different nodes, but " + String.join(", and ", facts),
                Fix.of("first move the members apart: restart one, or replace it if its volume is local. " + keep(set)),
                0));
    }

    private static String keep(Workload set) {
        return set.document().isGenerated()
                ? "Or keep the default spread, with .preferNodeSpread()"
                : "Or make the rule a preference";
    }
}
