package dev.statefulstack.internal.model.resources;

import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.NodeConstraints;
import dev.statefulstack.internal.model.NodeLabel;
import dev.statefulstack.internal.model.Placement;
import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.internal.model.Safeguards;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.plan.Toleration;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import java.util.ArrayList;
import java.util.List;

/**
 * Sets the fields of a pod that choose its Kubernetes node.
 *
 * <p>By default, members are spread by scores, and never by a filter. A filter such as {@code DoNotSchedule} admits a pod only to the
 * nodes with the fewest members, whatever its volume is tied to (podtopologyspread/filtering.go). Members come to share a node while
 * another is cordoned or does not exist yet, and with local volumes they would then stay Pending at their next restart.
 *
 * <p>One score is too weak, so the pods get two. The default scheduler gives a node without a member up to 200 points for the spread
 * constraint, and as many for the anti-affinity. Free resources, their balance and cached images add up to at most 250
 * (kube-scheduler apis/config/v1/default_plugins.go).
 */
record PodPlacement(ResourceFactory factory, StackModel model) {
    static final String ZONE = "topology.kubernetes.io/zone";
    private static final String HOST = "kubernetes.io/hostname";
    private static final int MAX_WEIGHT = 100;

    void placeTask(PodSpec pod) {
        place(pod, model.placement().nodes());
    }

    void placeMember(PodSpec pod, Group group) {
        place(pod, model.placement().nodesOf(group));
        if (group.zone() != null) {
            pod.getNodeSelector().put(ZONE, group.zone());
        }
        PodRole role = spreadRole(group);
        if (model.members(role) > 1) {
            spread(pod, group, role);
        }
    }

    private void spread(PodSpec pod, Group group, PodRole role) {
        PodAntiAffinity apart = new PodAntiAffinity();
        affinity(pod).setPodAntiAffinity(apart);
        List<WeightedPodAffinityTerm> preferred = apart.getPreferredDuringSchedulingIgnoredDuringExecution();
        preferred.add(new WeightedPodAffinityTerm(sharing(HOST, role), MAX_WEIGHT));
        if (group.zone() == null && model.placement().zones() == Placement.ZoneSpread.REQUIRED) {
            pod.getTopologySpreadConstraints().add(constraint(role, ZONE, true));
        } else if (group.zone() == null) {
            // Not a spread constraint: a node that lacks the label of one gets no score from the others either.
            // Source: kube-scheduler podtopologyspread/scoring.go, requireAllTopologies.
            preferred.add(new WeightedPodAffinityTerm(sharing(ZONE, role), MAX_WEIGHT));
        }
        pod.getTopologySpreadConstraints().add(constraint(role, HOST, false));
        // A Deployment starts a new pod before it stops an old one, so its rollout would need a spare node.
        if (model.placement().requiresNodeSpread() && group.kind() == Group.Kind.STATEFUL) {
            // Even a required spread constraint lets members share a node once each node has one.
            apart.getRequiredDuringSchedulingIgnoredDuringExecution().add(sharing(HOST, role));
        }
    }

    private void place(PodSpec pod, NodeConstraints nodes) {
        pod.setPriorityClassName(model.placement().priorityClass());
        List<NodeSelectorRequirement> expressions = new ArrayList<>();
        for (NodeLabel label : nodes.labels()) {
            if (label.match() == NodeLabel.Match.EQUALS) {
                pod.getNodeSelector().put(label.key(), label.values().getFirst());
            } else {
                expressions.add(new NodeSelectorRequirement(
                        label.key(),
                        label.match() == NodeLabel.Match.IN ? "In" : "Exists",
                        new ArrayList<>(label.values())));
            }
        }
        if (!expressions.isEmpty()) {
            // One term, because a node needs to match only one of several.
            NodeSelectorTerm term = new NodeSelectorTerm(expressions, new ArrayList<>());
            affinity(pod)
                    .setNodeAffinity(
                            new NodeAffinity(new ArrayList<>(), new NodeSelector(new ArrayList<>(List.of(term)))));
        }
        for (Toleration toleration : nodes.tolerations()) {
            pod.getTolerations().add(toleration(toleration));
        }
    }

    private static Affinity affinity(PodSpec pod) {
        if (pod.getAffinity() == null) {
            pod.setAffinity(new Affinity());
        }
        return pod.getAffinity();
    }

    private PodAffinityTerm sharing(String topology, PodRole role) {
        PodAffinityTerm term = new PodAffinityTerm();
        term.setTopologyKey(topology);
        term.setLabelSelector(factory.selector(role));
        return term;
    }

    private static io.fabric8.kubernetes.api.model.Toleration toleration(Toleration wanted) {
        io.fabric8.kubernetes.api.model.Toleration toleration = new io.fabric8.kubernetes.api.model.Toleration();
        toleration.setKey(wanted.key());
        toleration.setOperator(wanted.value() == null ? "Exists" : "Equal");
        toleration.setValue(wanted.value());
        toleration.setEffect(wanted.effect().toString());
        return toleration;
    }

    /** Returns the members that should not fail together: those that share a PodDisruptionBudget, which can span groups. */
    private PodRole spreadRole(Group group) {
        for (Safeguards guard : model.parts().safeguards()) {
            if (guard.role().covers(group.identity().role())) {
                return guard.role();
            }
        }
        return group.identity().role();
    }

    private TopologySpreadConstraint constraint(PodRole role, String topology, boolean required) {
        TopologySpreadConstraint constraint = new TopologySpreadConstraint();
        constraint.setTopologyKey(topology);
        constraint.setMaxSkew(1);
        constraint.setWhenUnsatisfiable(required ? "DoNotSchedule" : "ScheduleAnyway");
        constraint.setLabelSelector(factory.selector(role));
        return constraint;
    }
}
