package dev.statefulstack.internal.model;

import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.PortRange;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The complete, computed description of a stack, between its options and its Kubernetes objects. Unrelated to the command {@code plan}. */
public record StackModel(TargetCluster target, Labels labels, Placement placement, Protection protection, Parts parts) {
    /**
     * The components of the stack.
     *
     * @param services the Services in output order: headless first, then client Services
     * @param safeguards the PodDisruptionBudgets and NetworkPolicies
     */
    public record Parts(
            List<Group> groups,
            List<ServiceModel> services,
            List<Safeguards> safeguards,
            List<ConfigData> configMaps,
            List<Task> tasks,
            List<Monitor> monitors,
            List<Certificate> certificates) {
        /** Without tasks, monitors and certificates. */
        public Parts(
                List<Group> groups, List<ServiceModel> accesses, List<Safeguards> guards, List<ConfigData> configs) {
            this(groups, accesses, guards, configs, List.of(), List.of(), List.of());
        }

        public Parts {
            groups = List.copyOf(groups);
            services = List.copyOf(services);
            safeguards = List.copyOf(safeguards);
            configMaps = List.copyOf(configMaps);
            tasks = List.copyOf(tasks);
            monitors = List.copyOf(monitors);
            certificates = List.copyOf(certificates);
        }
    }

    /**
     * Which safeguards are enabled.
     *
     * @param disruptionBudgets whether to generate PodDisruptionBudgets
     * @param networkPolicies whether to generate NetworkPolicies
     */
    public record Protection(boolean disruptionBudgets, boolean networkPolicies, Clients clients) {}

    public List<Group> groups() {
        return parts.groups();
    }

    /** Returns the exporters of all monitors. */
    public List<Exporter> exporters() {
        List<Exporter> exporters = new ArrayList<>();
        for (Monitor monitor : parts.monitors()) {
            exporters.addAll(monitor.exporters());
        }
        return exporters;
    }

    /** Returns the given ports that Prometheus scrapes. */
    public List<Port> scrapedPorts(List<Port> ports) {
        List<Port> measured = new ArrayList<>();
        for (Port port : ports) {
            boolean isRead = port.role() == Port.Role.METRICS;
            for (Monitor monitor : parts.monitors()) {
                isRead |= monitor.scrapes(port);
            }
            if (isRead) {
                measured.add(port);
            }
        }
        return measured;
    }

    /** Returns whether the pods get a PodDisruptionBudget. For a single pod, it would either block every drain or protect nothing. */
    public boolean hasDisruptionBudget(Safeguards guard) {
        return protection.disruptionBudgets() && members(guard.role()) > 1;
    }

    /** Returns a copy with only this monitor, and with additional ConfigMaps that restart no pod. */
    public StackModel withMonitor(Monitor monitor, List<ConfigData> configs) {
        Parts with = new Parts(
                parts.groups(),
                parts.services(),
                parts.safeguards(),
                Lists.concat(parts.configMaps(), configs),
                parts.tasks(),
                List.of(monitor),
                parts.certificates());
        return new StackModel(target, labels, placement, protection, with);
    }

    /** Returns a copy with each exporter's pod changed. */
    public StackModel withExporters(UnaryOperator<Task> change) {
        List<Monitor> monitors = parts.monitors().stream()
                .map(monitor -> monitor.withExporters(change))
                .toList();
        Parts with = new Parts(
                groups(),
                parts.services(),
                parts.safeguards(),
                parts.configMaps(),
                parts.tasks(),
                monitors,
                parts.certificates());
        return new StackModel(target, labels, placement, protection, with);
    }

    /** Returns the number of members that the role covers. */
    public int members(PodRole role) {
        int members = 0;
        for (Group group : groups()) {
            members += role.covers(group.identity().role()) ? group.identity().replicas() : 0;
        }
        return members;
    }

    /**
     * Returns a copy with one more ConfigMap, and its checksum in the pod template, so that a change triggers a rolling restart.
     * Otherwise a subPath mount, or a file that is read only at startup, would take effect whenever a pod happens to restart.
     *
     * @param checksum the checksum of all content that requires a restart
     */
    public StackModel withRollingConfig(ConfigData config, String checksum) {
        List<ConfigData> configs = new ArrayList<>(parts.configMaps());
        configs.add(config);
        StackModel with = with(groups(), parts.services(), configs, parts.tasks(), parts.certificates());
        return new StackModel(
                target, labels.withPodAnnotation(Labels.CONFIG_CHECKSUM, checksum), placement, protection, with.parts);
    }

    /** Returns a copy with more labels on its objects and pods. The user's own values win. */
    public StackModel withLabels(Map<String, String> more) {
        return new StackModel(target, labels.withExtra(more), placement, protection, parts);
    }

    /** Returns a copy with one more ConfigMap, which restarts no pod. */
    public StackModel withConfig(ConfigData config) {
        List<ConfigData> configs = Lists.concat(parts.configMaps(), List.of(config));
        return with(groups(), parts.services(), configs, parts.tasks(), parts.certificates());
    }

    /** Merges another model into this one. Their names and roles must differ. */
    public StackModel with(StackModel other) {
        Parts more = other.parts;
        List<Group> groups = new ArrayList<>(parts.groups());
        // Each model keeps its config checksum, so that a changed file restarts only its own pods.
        more.groups().forEach(group -> groups.add(group.withLabels(labels.forMembersOf(other.labels))));
        Parts all = new Parts(
                groups,
                Lists.concat(parts.services(), more.services()),
                Lists.concat(parts.safeguards(), more.safeguards()),
                Lists.concat(parts.configMaps(), more.configMaps()),
                Lists.concat(parts.tasks(), more.tasks()),
                Lists.concat(parts.monitors(), more.monitors()),
                Lists.concat(parts.certificates(), more.certificates()));
        return new StackModel(target, labels, placement, protection, all);
    }

    /** The same model without Services of the kind. */
    public StackModel without(ServiceModel.Kind kind) {
        List<ServiceModel> accesses = new ArrayList<>(parts.services());
        accesses.removeIf(access -> access.kind() == kind);
        return with(groups(), accesses, parts.configMaps(), parts.tasks(), parts.certificates());
    }

    /** Returns a copy whose members' DNS names resolve only to IPv6 addresses. */
    public StackModel withIpv6Members() {
        List<ServiceModel> services = new ArrayList<>();
        for (ServiceModel service : parts.services()) {
            services.add(service.kind() == ServiceModel.Kind.MEMBERS ? service.ipv6Only() : service);
        }
        return with(groups(), services, parts.configMaps(), parts.tasks(), parts.certificates());
    }

    /** Returns a copy whose groups run as Deployments. */
    public StackModel stateless() {
        List<Group> alike = new ArrayList<>();
        groups().forEach(group -> alike.add(group.stateless()));
        return withGroups(alike).without(ServiceModel.Kind.MEMBERS);
    }

    /** Returns a copy whose only group runs as a Job, or as a CronJob if there is a schedule. */
    public StackModel asTask(@Nullable String schedule, @Nullable Integer deadline) {
        Group group = groups().getFirst();
        Task task = new Task(Task.MAIN, group.container(), group.storage(), List.of(), schedule, false, deadline);
        Parts with = new Parts(
                List.of(),
                List.of(),
                List.of(),
                parts.configMaps(),
                Lists.concat(List.of(task), parts.tasks()),
                parts.monitors(),
                parts.certificates());
        return new StackModel(target, labels.withPodAnnotationsOnTasks(), placement, protection, with);
    }

    /** The same model with one more Service. */
    public StackModel withService(ServiceModel service) {
        return with(
                groups(),
                Lists.concat(parts.services(), List.of(service)),
                parts.configMaps(),
                parts.tasks(),
                parts.certificates());
    }

    /**
     * Returns a copy whose members have these RBAC permissions. Without grants, pods name the default ServiceAccount explicitly, because
     * removing the field would keep the previous one.
     */
    public StackModel withRbac(List<Rbac.Grant> grants) {
        return new StackModel(
                target,
                labels,
                placement.withRbac(grants.isEmpty() ? "default" : labels.stack(), grants),
                protection,
                parts);
    }

    /** Returns a copy whose first group, that of the dedicated controllers or masters, runs on these nodes; null changes nothing. */
    public StackModel withFirstGroupOn(@Nullable NodeConstraints nodes) {
        return nodes == null
                ? this
                : new StackModel(target, labels, placement.withNodes(groups().getFirst(), nodes), protection, parts);
    }

    /** Returns a copy whose NetworkPolicies also let members reach each other on these ports. */
    public StackModel withPeerPorts(PortRange range) {
        List<Safeguards> guards = new ArrayList<>();
        for (Safeguards guard : parts.safeguards()) {
            List<PortRange> ranges = Lists.concat(guard.peerRanges(), List.of(range));
            guards.add(new Safeguards(guard.name(), guard.role(), guard.ports(), ranges, guard.maxUnavailable()));
        }
        Parts with = new Parts(
                groups(),
                parts.services(),
                guards,
                parts.configMaps(),
                parts.tasks(),
                parts.monitors(),
                parts.certificates());
        return new StackModel(target, labels, placement, protection, with);
    }

    /** Returns a copy in which these groups have one more port, also in their headless Services: service meshes route only those. */
    public StackModel withMemberPort(Port port, List<Group> members) {
        List<Port> added = List.of(port);
        List<Group> groups = new ArrayList<>();
        for (Group group : groups()) {
            groups.add(
                    covers(group.identity().role(), members)
                            ? new Group(
                                    group.kind(),
                                    group.identity(),
                                    Lists.concat(group.ports(), added),
                                    group.container(),
                                    group.storage(),
                                    group.lifecycle(),
                                    group.zone(),
                                    group.labels(),
                                    group.wave())
                            : group);
        }
        List<ServiceModel> services = new ArrayList<>();
        for (ServiceModel service : parts.services()) {
            services.add(
                    service.kind() == ServiceModel.Kind.MEMBERS && covers(service.role(), members)
                            ? new ServiceModel(
                                    service.name(),
                                    service.kind(),
                                    service.role(),
                                    Lists.concat(service.ports(), added),
                                    service.external(),
                                    service.isIpv6Only())
                            : service);
        }
        List<Safeguards> guards = new ArrayList<>();
        for (Safeguards guard : parts.safeguards()) {
            List<Port> ports = covers(guard.role(), members) ? Lists.concat(guard.ports(), added) : guard.ports();
            guards.add(new Safeguards(guard.name(), guard.role(), ports, guard.peerRanges(), guard.maxUnavailable()));
        }
        Parts with = new Parts(
                groups, services, guards, parts.configMaps(), parts.tasks(), parts.monitors(), parts.certificates());
        return new StackModel(target, labels, placement, protection, with);
    }

    private static boolean covers(PodRole role, List<Group> members) {
        for (Group group : members) {
            if (role.covers(group.identity().role())) {
                return true;
            }
        }
        return false;
    }

    /** The same model with these tasks. */
    public StackModel withTasks(List<Task> tasks) {
        return with(groups(), parts.services(), parts.configMaps(), tasks, parts.certificates());
    }

    /** The same model with these certificates. */
    public StackModel withCertificates(List<Certificate> certificates) {
        return with(groups(), parts.services(), parts.configMaps(), parts.tasks(), certificates);
    }

    /** The same model with other groups. */
    public StackModel withGroups(List<Group> changed) {
        return with(changed, parts.services(), parts.configMaps(), parts.tasks(), parts.certificates());
    }

    private StackModel with(
            List<Group> groups,
            List<ServiceModel> accesses,
            List<ConfigData> configs,
            List<Task> tasks,
            List<Certificate> certificates) {
        Parts with = new Parts(groups, accesses, parts.safeguards(), configs, tasks, parts.monitors(), certificates);
        return new StackModel(target, labels, placement, protection, with);
    }
}
