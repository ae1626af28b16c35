package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.monitoring.JmxAgent;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.Monitor;
import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.internal.model.Resources;
import dev.statefulstack.internal.model.Safeguards;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Computes the model of a Kafka stack.
 *
 * <p>The settings were tested on three combined nodes of Kafka 4.4.0, and on three controllers with five brokers of
 * 3.6.1 and 4.4.0.
 */
public final class KafkaModeler {
    /** The port that both image families expose for clients. */
    public static final int CLIENT_PORT = 9092;

    /** Strimzi's replication port, which neither image family uses. */
    public static final int INTERNAL_PORT = 9091;

    /** The controller port in Kafka's examples. */
    public static final int CONTROLLER_PORT = 9093;

    /** The port of the external listener, which neither image family uses. */
    public static final int EXTERNAL_PORT = 9094;

    /** The ports of a secure stack, which differ from all others here and in Bitnami's chart. */
    public static final int SECURE_PORT = 9096;

    public static final int MEMBERS_PORT = 9097;
    public static final int QUORUM_PORT = 9098;

    /** The first id of broker-only nodes, so that they do not collide with controller ids, which start at 0. */
    public static final int FIRST_BROKER = 100;

    static final String CONTROLLER = "controller";
    static final String BROKER = "broker";

    /** The name of the container that runs the server. */
    public static final String CONTAINER = "kafka";

    /** The names of the ports. */
    static final String CLIENT = "kafka";

    static final String INTERNAL = "internal";

    private final Settings settings;
    private final KafkaDistribution image;
    private final @Nullable ExternalAddresses external;
    private final List<Listener> listeners;
    private final @Nullable JmxAgent metrics;
    private final NodeFiles files;

    public KafkaModeler(Settings settings) {
        this.settings = settings;
        this.image = Objects.requireNonNull(image(settings));
        this.files = new NodeFiles(settings, image);
        this.external = ExternalAddresses.of(settings);
        this.listeners = Listener.all(settings);
        boolean isMeasured = settings.options().find(KafkaOptions.METRICS) != null || settings.monitoring() != null;
        this.metrics = isMeasured ? MetricsAgent.of(settings) : null;
    }

    /** The image family that the user declared, otherwise the one recognised from the image name, otherwise null. */
    static @Nullable KafkaDistribution image(Settings settings) {
        KafkaDistribution named = settings.contract(KafkaOptions.IMAGE);
        ImageReference reference = settings.imageReference();
        return named != null || reference == null ? named : KafkaDistribution.recognise(reference);
    }

    public List<String> certificateNames() {
        List<NodeGroup> brokers = brokers(nodes());
        String headless = brokers.getFirst().identity().headless();
        List<String> names = settings.dns().certificateNames(List.of(headless), settings.name());
        if (external != null) {
            names.addAll(external.certificateNames(identities(brokers)));
        }
        return names;
    }

    /** Dedicated controllers serve only the members' certificate. */
    private List<String> certificateNames(Listener listener) {
        if (!listener.security().isOfMembers()) {
            return certificateNames();
        }
        Set<String> headless = new LinkedHashSet<>();
        nodes().forEach(group -> headless.add(group.identity().headless()));
        return settings.dns().certificateNames(List.copyOf(headless));
    }

    AdminJobs adminJobs() {
        return new AdminJobs(settings, image, brokers(nodes()).getFirst());
    }

    /** The node groups, with the controllers first. */
    private List<NodeGroup> nodes() {
        Integer controllers = settings.options().find(KafkaOptions.CONTROLLERS);
        if (controllers != null) {
            Identity identity = part(BROKER, settings.replicas(), FIRST_BROKER);
            return List.of(controllers(controllers), brokers(identity));
        }
        Integer more = settings.options().find(KafkaOptions.MORE_BROKERS);
        return more == null ? List.of(combined()) : List.of(combined(), brokers(additionalBrokers(more)));
    }

    /** Additional brokers share the combined nodes' headless Service, so Services, policies and certificates do not change. */
    private Identity additionalBrokers(int count) {
        return new Identity(
                settings.name() + "-" + BROKER,
                PodRole.component(BROKER),
                Identity.headless(settings.name()),
                count,
                FIRST_BROKER);
    }

    /** The groups with the broker role. */
    private static List<NodeGroup> brokers(List<NodeGroup> all) {
        List<NodeGroup> brokers = new ArrayList<>();
        for (NodeGroup nodes : all) {
            if (nodes.kind().isBroker()) {
                brokers.add(nodes);
            }
        }
        return brokers;
    }

    private static List<Identity> identities(List<NodeGroup> all) {
        List<Identity> identities = new ArrayList<>();
        for (NodeGroup nodes : all) {
            identities.add(nodes.identity());
        }
        return identities;
    }

    public StackModel model() {
        List<NodeGroup> all = nodes();
        List<NodeGroup> brokers = brokers(all);
        NodeGroup serving = brokers.getFirst();
        List<Group> groups = new ArrayList<>();
        List<ServiceModel> accesses = new ArrayList<>();
        List<Safeguards> guards = new ArrayList<>();
        for (NodeGroup nodes : all) {
            Identity identity = nodes.identity();
            groups.add(group(nodes, all.getFirst()));
            if (nodes.kind().isBroker()
                    && !identity.group().equals(serving.identity().group())) {
                // The first broker group's Services, PodDisruptionBudget and NetworkPolicy also cover this one.
                continue;
            }
            accesses.add(new ServiceModel(
                    identity.headless(), ServiceModel.Kind.MEMBERS, identity.role(), internalPorts(nodes.ports())));
            guards.add(new Safeguards(identity.group(), identity.role(), nodes.ports(), 1));
        }
        accesses.add(new ServiceModel(
                settings.name(),
                ServiceModel.Kind.CLIENTS,
                serving.identity().role(),
                Port.withRole(internalPorts(serving.ports()), Port.Role.CLIENT)));
        if (external != null) {
            accesses.addAll(external.services(identities(brokers)));
        }
        StackModel model = settings.model(
                "kafka",
                String.valueOf(image.version()),
                new StackModel.Parts(
                        groups, accesses, guards, configs(serving), tasks(brokers), monitors(), certificates()));
        return KafkaGate.applyTo(model, all.getFirst(), image, listeners);
    }

    private List<Monitor> monitors() {
        List<Monitor> ofAgent = metrics == null ? List.of() : MetricsAgent.monitors(settings);
        return LagExporter.isEnabled(settings) ? List.of(LagExporter.addTo(ofAgent, settings)) : ofAgent;
    }

    /** One certificate per Secret, with the requirements of all listeners that use it. */
    private List<Certificate> certificates() {
        Map<String, Set<Certificate.Need>> needs = new LinkedHashMap<>();
        Map<String, Listener> first = new LinkedHashMap<>();
        for (Listener listener : listeners) {
            String secret = listener.security().secret();
            if (secret != null) {
                first.putIfAbsent(secret, listener);
                needs.computeIfAbsent(secret, name -> EnumSet.noneOf(Certificate.Need.class))
                        .addAll(listener.certificateNeeds());
            }
        }
        List<Certificate> certificates = new ArrayList<>();
        first.forEach((secret, listener) -> {
            Set<Certificate.Need> all = Objects.requireNonNull(needs.get(secret));
            if (KafkaSecurityMode.of(settings).hasSecureListeners()) {
                all.add(Certificate.Need.ISSUER);
            }
            if (listener.security().isOfMembers()) {
                all.add(Certificate.Need.OWN_CA);
            }
            certificates.add(
                    listener.security().isOfMembers()
                            ? new Certificate(secret, certificateNames(listener), all, null)
                            : settings.certificate(secret, certificateNames(listener), all));
        });
        certificates.addAll(CertificateLogins.certificates(settings));
        return certificates;
    }

    private List<ConfigData> configs(NodeGroup serving) {
        List<ConfigData> configs = new ArrayList<>();
        configs.add(files.config(serving));
        if (metrics != null) {
            configs.add(metrics.config());
        }
        if (LagExporter.isEnabled(settings)) {
            configs.add(LagExporter.config(settings));
        }
        return configs;
    }

    private List<Task> tasks(List<NodeGroup> brokers) {
        AdminJobs tool = adminJobs();
        List<Task> tasks = new ArrayList<>();
        KafkaOptions.Scram scram = settings.options().find(KafkaOptions.SCRAM);
        if (scram != null) {
            tasks.add(ScramUsers.task(tool, scram));
        }
        if (CertificateRenewal.isNeeded(brokers.getFirst())) {
            tasks.add(CertificateRenewal.task(tool, identities(brokers)));
        }
        return tasks;
    }

    /** The ports for internal Services. The external listener is left out, because it advertises external addresses. */
    private static List<Port> internalPorts(List<Port> ports) {
        List<Port> inside = new ArrayList<>();
        for (Port port : ports) {
            if (!port.name().equals(ExternalAddresses.PORT)) {
                inside.add(port);
            }
        }
        return inside;
    }

    private NodeGroup combined() {
        Identity identity = settings.release() == null
                ? Identity.only(settings.name(), settings.replicas(), settings.firstOrdinal())
                : BitnamiChart.identity(settings.name(), true, settings.replicas());
        return nodes(NodeGroup.Kind.COMBINED, identity, settings.resources(), settings.claim("data", ImageFamily.DATA));
    }

    private NodeGroup controllers(int count) {
        KafkaOptions.Size size = settings.options().get(KafkaOptions.CONTROLLER_SIZE);
        String storageClass = settings.options().find(KafkaOptions.CONTROLLER_STORAGE_CLASS);
        return nodes(
                NodeGroup.Kind.CONTROLLER,
                part(CONTROLLER, count, 0),
                new Resources(size.cpu(), null, size.memory()),
                new Storage.Claim(
                        "data",
                        ImageFamily.DATA,
                        size.storage(),
                        storageClass != null
                                ? storageClass
                                : settings.claim("data", ImageFamily.DATA).storageClass()));
    }

    private NodeGroup brokers(Identity identity) {
        return nodes(NodeGroup.Kind.BROKER, identity, settings.resources(), settings.claim("data", ImageFamily.DATA));
    }

    private Identity part(String component, int count, int firstOrdinal) {
        if (settings.release() != null) {
            return BitnamiChart.identity(settings.name(), component.equals(CONTROLLER), count);
        }
        String group = settings.name() + "-" + component;
        return new Identity(group, PodRole.component(component), Identity.headless(group), count, firstOrdinal);
    }

    private NodeGroup nodes(NodeGroup.Kind kind, Identity identity, Resources resources, Storage.Claim data) {
        return new NodeGroup(kind, identity, NodeGroup.listenersOf(kind, listeners), metrics, resources, data);
    }

    private Group group(NodeGroup nodes, NodeGroup voters) {
        boolean ordinalLabel = settings.target().kubernetes().isAtLeast(KubernetesVersion.POD_INDEX_LABEL)
                && nodes.identity().idBase() == 0;
        Container container = new Container(
                CONTAINER,
                settings.image(),
                nodes.identity().idBase() > 0 ? script("broker-id.sh") : command(nodes.kind(), ordinalLabel),
                new KafkaEnvironment(settings, image, nodes, listeners).variables(ordinalLabel, voters),
                nodes.resources(),
                new Container.Security(settings.user(image.contract().user()), true));
        return Group.stateful(
                nodes.identity(), nodes.ports(), container, nodes.storage(image, files.mount()), lifecycle(nodes));
    }

    /**
     * The client port opens only after the broker has registered, caught up and been unfenced. That needs the quorum, so
     * all pods must start in parallel. Log recovery after an unclean shutdown comes first and can take hours. The
     * other ports stay open without a quorum, so they are suitable for liveness only.
     */
    private Lifecycle lifecycle(NodeGroup nodes) {
        Lifecycle.Probes probes = new Lifecycle.Probes(
                Lifecycle.patient(Probe.tcp(nodes.kind().isBroker() ? INTERNAL : CONTROLLER)),
                files.readiness(nodes),
                Probe.tcp(nodes.kind().isController() ? CONTROLLER : INTERNAL, 10, 5, 6));
        return new Lifecycle(Lifecycle.Start.PARALLEL, probes, files.stop(), NodeFiles.MIN_READY);
    }

    /** The image's default command, wrapped in a script if variables must be set or unset first. */
    private Container.Command command(NodeGroup.Kind kind, boolean ordinalLabel) {
        boolean unset =
                kind == NodeGroup.Kind.CONTROLLER && image.leavesEmptyListeners(Objects.requireNonNull(image.kafka()));
        if (ordinalLabel && !unset) {
            return new Container.Command(List.of(), List.of(image.contract().run()));
        }
        return script(ordinalLabel ? "controller.sh" : unset ? "controller-node-id.sh" : "node-id.sh");
    }

    private Container.Command script(String template) {
        String script =
                Template.load("kafka/" + template).fill("run", image.contract().run());
        return new Container.Command(List.of("bash", "-ec", script), List.of());
    }
}
