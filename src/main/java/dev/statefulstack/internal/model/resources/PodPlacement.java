package dev.statefulstack.internal.model.resources;

import dev.statefulstack.internal.model.stack.Group;
import dev.statefulstack.internal.model.stack.NodeConstraints;
import dev.statefulstack.internal.model.stack.NodeLabel;
import dev.statefulstack.internal.model.stack.Placement;
import dev.statefulstack.internal.model.stack.PodRole;
import dev.statefulstack.internal.model.stack.Safeguards;
import dev.statefulstack.internal.model.stack.StackModel;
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
import java.util.ArrayList;
import java.util.List;

/** Sets the fields of a pod that choose its Kubernetes node. */
record PodPlacement(ResourceFactory factory, StackModel model) {
    static final String ZONE = "topology.kubernetes.io/zone";
    private static final String HOST = "kubernetes.io/hostname";

    void placeTask(PodSpec pod) {
        place(pod, model.placement().nodes());
    }

    void placeMember(PodSpec pod, Group group) {
        place(pod, model.placement().nodesOf(group));
        if (group.zone() != null) {
            pod.getNodeSelector().put(ZONE, group.zone());
        }
        pod.setTopologySpreadConstraints(spread(group));
        PodRole role = spreadRole(group);
        // A Deployment starts a new pod before it stops an old one, so its rollout would need a spare node.
        if (model.placement().requiresNodeSpread() && group.kind() == Group.Kind.STATEFUL && model.members(role) > 1) {
            affinity(pod).setPodAntiAffinity(onePerNode(role));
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

    /** Returns an anti-affinity, because even a required spread constraint lets members share a node once each node has one. */
    private PodAntiAffinity onePerNode(PodRole role) {
        PodAffinityTerm term = new PodAffinityTerm();
        term.setTopologyKey(HOST);
        term.setLabelSelector(factory.selector(role));
        return new PodAntiAffinity(new ArrayList<>(), new ArrayList<>(List.of(term)));
    }

    private static io.fabric8.kubernetes.api.model.Toleration toleration(Toleration wanted) {
        io.fabric8.kubernetes.api.model.Toleration toleration = new io.fabric8.kubernetes.api.model.Toleration();
        toleration.setKey(wanted.key());
        toleration.setOperator(wanted.value() == null ? "Exists" : "Equal");
        toleration.setValue(wanted.value());
        toleration.setEffect(wanted.effect().toString());
        return toleration;
    }

    /** Spreads members across nodes if possible, and across zones as configured. */
    private List<TopologySpreadConstraint> spread(Group group) {
        List<TopologySpreadConstraint> constraints = new ArrayList<>();
        PodRole role = spreadRole(group);
        if (model.members(role) > 1) {
            boolean required = model.placement().zones() == Placement.ZoneSpread.REQUIRED;
            if (group.zone() == null) {
                constraints.add(spread(role, ZONE, required));
            }
            constraints.add(spread(role, HOST, false));
        }
        return constraints;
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

    private TopologySpreadConstraint spread(PodRole role, String topology, boolean required) {
        TopologySpreadConstraint constraint = new TopologySpreadConstraint();
        constraint.setTopologyKey(topology);
        constraint.setMaxSkew(1);
        constraint.setWhenUnsatisfiable(required ? "DoNotSchedule" : "ScheduleAnyway");
        constraint.setLabelSelector(factory.selector(role));
        return constraint;
    }
}
