package dev.statefulstack.internal.model.resources;

import dev.statefulstack.internal.model.Client;
import dev.statefulstack.internal.model.Clients;
import dev.statefulstack.internal.model.Exporter;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Monitor;
import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.internal.model.PrometheusSettings;
import dev.statefulstack.internal.model.Safeguards;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.text.values.PortRange;
import dev.statefulstack.plan.Port;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.networking.v1.IPBlock;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the PodDisruptionBudgets and NetworkPolicies. */
final class SafeguardObjects {
    private final ResourceFactory factory;
    private final StackModel model;

    SafeguardObjects(ResourceFactory factory, StackModel model) {
        this.factory = factory;
        this.model = model;
    }

    void addTo(List<HasMetadata> resources, Safeguards guard) {
        if (model.hasDisruptionBudget(guard)) {
            resources.add(budget(guard));
        }
        if (model.protection().networkPolicies()) {
            resources.add(networkPolicy(guard));
        }
    }

    private PodDisruptionBudget budget(Safeguards guard) {
        PodDisruptionBudgetSpec spec = new PodDisruptionBudgetSpec();
        spec.setMaxUnavailable(new IntOrString(guard.maxUnavailable()));
        spec.setSelector(factory.selector(guard.role()));
        PodDisruptionBudget budget = new PodDisruptionBudget();
        budget.setMetadata(factory.metadata(guard.name(), guard.role()));
        budget.setSpec(spec);
        return budget;
    }

    /**
     * Ingress only. An egress policy would have to allow the cluster's DNS, whose location is unknown here, and a mistake would break name
     * resolution for the members.
     */
    private NetworkPolicy networkPolicy(Safeguards guard) {
        List<NetworkPolicyIngressRule> rules = new ArrayList<>();
        List<Port> open = new ArrayList<>(Port.withRole(guard.ports(), Port.Role.CLIENT));
        List<Port> known = new ArrayList<>();
        Clients admitted = model.protection().clients();
        if (!admitted.areAnywhere()) {
            // External clients are not pods, so their ports stay open.
            known.addAll(open);
            open.retainAll(externalPorts());
            known.removeAll(open);
        }
        if (!open.isEmpty()) {
            rules.add(rule(open));
        }
        if (!known.isEmpty()) {
            NetworkPolicyIngressRule clients = rule(known);
            clients.setFrom(clients());
            rules.add(clients);
        }
        for (ServiceModel service : model.parts().services()) {
            if (!service.sourceRanges().isEmpty() && service.role().covers(guard.role())) {
                rules.add(fromRanges(service));
            }
        }
        List<Port> measured = model.scrapedPorts(guard.ports());
        if (!measured.isEmpty()
                && !(admitted.isSecure() && model.parts().monitors().isEmpty())) {
            rules.add(scrapes(measured));
        }
        List<Port> internal = Port.withRole(guard.ports(), Port.Role.PEER);
        if (!internal.isEmpty() || !guard.peerRanges().isEmpty()) {
            NetworkPolicyIngressRule peers = rule(internal);
            for (PortRange range : guard.peerRanges()) {
                peers.getPorts().add(new NetworkPolicyPort(range.last(), new IntOrString(range.first()), "TCP"));
            }
            peers.setFrom(new ArrayList<>(List.of(pods(factory.selector(PodRole.ALL)))));
            rules.add(peers);
        }
        List<Task> others = new ArrayList<>(model.parts().tasks());
        for (Exporter exporter : model.exporters()) {
            others.add(exporter.pod());
        }
        for (Task task : others) {
            List<Port> reached = new ArrayList<>(guard.ports());
            reached.retainAll(task.reaches());
            if (!reached.isEmpty()) {
                NetworkPolicyIngressRule tasks = rule(reached);
                tasks.setFrom(new ArrayList<>(List.of(pods(factory.selector(task)))));
                rules.add(tasks);
            }
        }
        return policy(factory.metadata(guard.name(), guard.role()), factory.selector(guard.role()), rules);
    }

    /** Closes the pods of the library's Jobs, which serve nobody. The dot keeps the name apart from those of other stacks. */
    void closeJobs(List<HasMetadata> resources) {
        List<String> names = model.parts().tasks().stream()
                .filter(Task::isOfLibrary)
                .map(task -> Task.name(model.labels().system(), task.purpose()))
                .toList();
        if (names.isEmpty() || !model.protection().networkPolicies()) {
            return;
        }
        LabelSelector pods = new LabelSelector();
        pods.getMatchLabels().put(Labels.INSTANCE, model.labels().instance());
        pods.getMatchExpressions().add(new LabelSelectorRequirement(Labels.NAME, "In", new ArrayList<>(names)));
        resources.add(policy(factory.metadata(model.labels().stack() + ".jobs", PodRole.ALL), pods, new ArrayList<>()));
    }

    /** Only Prometheus reaches an exporter. */
    NetworkPolicy networkPolicy(String name, Exporter exporter) {
        return policy(
                factory.metadata(name, PodRole.ALL),
                factory.selector(exporter.pod()),
                new ArrayList<>(List.of(scrapes(List.of(exporter.port())))));
    }

    private NetworkPolicyIngressRule scrapes(List<Port> ports) {
        List<NetworkPolicyPeer> scrapers = new ArrayList<>();
        for (Monitor monitor : model.parts().monitors()) {
            for (String namespace : monitor.scrapers()) {
                scrapers.add(namespace(namespace));
            }
        }
        // A rule without peers admits everybody.
        if (scrapers.isEmpty() && !model.protection().clients().opensMetrics()) {
            scrapers.addAll(clients());
            if (model.parts().monitors().stream().anyMatch(monitor -> monitor.labels() != null)) {
                scrapers.add(namespace(PrometheusSettings.DEFAULT_NAMESPACE));
            }
        }
        NetworkPolicyIngressRule scrapes = rule(ports);
        scrapes.setFrom(scrapers);
        return scrapes;
    }

    private static NetworkPolicy policy(ObjectMeta metadata, LabelSelector pods, List<NetworkPolicyIngressRule> rules) {
        NetworkPolicySpec spec = new NetworkPolicySpec();
        spec.setPodSelector(pods);
        spec.setPolicyTypes(new ArrayList<>(List.of("Ingress")));
        spec.setIngress(rules);
        NetworkPolicy policy = new NetworkPolicy();
        policy.setMetadata(metadata);
        policy.setSpec(spec);
        return policy;
    }

    private static NetworkPolicyIngressRule fromRanges(ServiceModel service) {
        NetworkPolicyIngressRule rule = rule(service.ports());
        for (String range : service.sourceRanges()) {
            NetworkPolicyPeer peer = new NetworkPolicyPeer();
            peer.setIpBlock(new IPBlock(range, new ArrayList<>()));
            rule.getFrom().add(peer);
        }
        return rule;
    }

    private List<Port> externalPorts() {
        List<Port> ports = new ArrayList<>();
        for (ServiceModel access : model.parts().services()) {
            if (access.kind() == ServiceModel.Kind.EXTERNAL
                    && access.sourceRanges().isEmpty()) {
                ports.addAll(access.ports());
            }
        }
        return ports;
    }

    /** Includes the members, because many connect to each other and to themselves on client ports. */
    private List<NetworkPolicyPeer> clients() {
        List<NetworkPolicyPeer> peers = new ArrayList<>();
        peers.add(pods(factory.selector(PodRole.ALL)));
        for (Client client : model.protection().clients().pods()) {
            NetworkPolicyPeer peer = namespace(client.namespace());
            if (!client.labels().isEmpty()) {
                peer.setPodSelector(new LabelSelector(new ArrayList<>(), new LinkedHashMap<>(client.labels())));
            }
            peers.add(peer);
        }
        return peers;
    }

    private static NetworkPolicyPeer pods(LabelSelector selector) {
        NetworkPolicyPeer peer = new NetworkPolicyPeer();
        peer.setPodSelector(selector);
        return peer;
    }

    /** The API server puts each namespace's name into this label. */
    private static NetworkPolicyPeer namespace(String name) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("kubernetes.io/metadata.name", name);
        NetworkPolicyPeer peer = new NetworkPolicyPeer();
        peer.setNamespaceSelector(new LabelSelector(new ArrayList<>(), labels));
        return peer;
    }

    private static NetworkPolicyIngressRule rule(List<Port> ports) {
        List<NetworkPolicyPort> policyPorts = new ArrayList<>();
        for (Port port : ports) {
            policyPorts.add(new NetworkPolicyPort(
                    null, new IntOrString(port.number()), port.protocol().toString()));
        }
        NetworkPolicyIngressRule rule = new NetworkPolicyIngressRule();
        rule.setPorts(policyPorts);
        return rule;
    }
}
