package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServerContainer;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A StatefulSet of Kafka nodes, as read from manifests. Parsed values are cached. */
public final class KafkaServer extends ServerContainer {
    /** The cache key through which all checks of a run share the parsed servers. */
    public static final Function<List<Document>, List<KafkaServer>> READER = new Function<>() {
        @Override
        public List<KafkaServer> apply(List<Document> documents) {
            return in(documents);
        }
    };

    private final boolean isBitnami;
    private final boolean needsZooKeeper;
    private final List<String> roles;
    private @Nullable List<ListenerAddress> listeners;
    private @Nullable List<ListenerAddress> advertised;
    private @Nullable KafkaDistribution image;

    private KafkaServer(Workload set, MapNode container) {
        super(set, container);
        isBitnami = !set.document().isGenerated() && BitnamiImage.is(container);
        needsZooKeeper =
                variable(variableOf(ConfigKey.ROLES)) == null && variable(variableOf(ConfigKey.ZOOKEEPER)) != null;
        roles = needsZooKeeper ? List.of("broker") : items(ConfigKey.ROLES);
    }

    public static List<KafkaServer> in(List<Document> documents) {
        List<KafkaServer> servers = new ArrayList<>();
        for (Workload set : Workload.statefulSetsIn(documents)) {
            for (MapNode container : set.serverCandidates()) {
                if (Nodes.text(container, "name").equals(KafkaModeler.CONTAINER)
                        || (set.document().isFromFile()
                                && (Kafka.isKnownImage(container) || BitnamiImage.is(container))
                                && !Kafka.CONNECT.equals(set.document().system()))) {
                    servers.add(new KafkaServer(set, container));
                }
            }
        }
        return servers;
    }

    /** Returns the number of pods that are brokers. */
    public static int brokersIn(List<KafkaServer> servers) {
        int brokers = 0;
        for (KafkaServer server : servers) {
            brokers += server.isBroker() ? server.replicas() : 0;
        }
        return brokers;
    }

    /** The first container of the StatefulSet with known roles, or null. */
    public static @Nullable KafkaServer nodeOf(Document document) {
        for (KafkaServer server : in(List.of(document))) {
            if (server.isBroker() || server.isController()) {
                return server;
            }
        }
        return null;
    }

    /** The value of a {@code server.properties} key; empty if the manifests do not set it. */
    public String setting(ConfigKey key) {
        return KafkaConfig.decode(env(variableOf(key)));
    }

    public boolean isUnseenSetting(ConfigKey key) {
        return mayBeSetElsewhere(variableOf(key)) || (isBitnami && BitnamiImage.isUnseen(this, key));
    }

    /** The key's variable name in this container's image. */
    public String variableOf(ConfigKey key) {
        if (isBitnami) {
            return BitnamiImage.variableOf(this, key);
        }
        return variable(key.bitnamiVariable()) != null ? key.bitnamiVariable() : key.variable();
    }

    public List<String> items(ConfigKey key) {
        return Lists.tokens(setting(key), ", ");
    }

    public List<ListenerAddress> listeners() {
        if (listeners == null) {
            listeners = ListenerAddress.in(items(ConfigKey.LISTENERS));
            if (listeners.isEmpty() && isBroker() && ImageFamily.CONFLUENT.equals(contract())) {
                // confluentinc/kafka-images kafka/include/etc/confluent/docker/configure derives them from the
                // advertised ones.
                listeners = advertised();
            }
        }
        return listeners;
    }

    public List<ListenerAddress> advertised() {
        if (advertised == null) {
            advertised = ListenerAddress.in(items(ConfigKey.ADVERTISED));
        }
        return advertised;
    }

    /** Returns the name of the listener on which the broker replicates; empty if it is unknown. */
    public String interBrokerListener() {
        for (ConfigKey key : List.of(ConfigKey.INTER_BROKER_LISTENER, ConfigKey.INTER_BROKER_PROTOCOL)) {
            if (isUnseenSetting(key)) {
                return "";
            }
            if (!setting(key).isEmpty()) {
                return setting(key).toUpperCase(Locale.ROOT);
            }
        }
        // Without listeners in its variables, the broker probably has its settings in a file.
        return listeners().isEmpty() ? "" : "PLAINTEXT";
    }

    /** Whether the broker is known not to advertise a listener with this name. */
    public boolean lacksListener(String name) {
        List<ListenerAddress> known = advertised().isEmpty() ? listeners() : advertised();
        return !known.isEmpty() && known.stream().noneMatch(each -> each.name().equals(name));
    }

    public boolean isBitnami() {
        return isBitnami;
    }

    /** A listener's security protocol; the listener name if the protocol map has no entry. */
    public String protocol(String listener) {
        for (String item : items(ConfigKey.PROTOCOLS)) {
            int colon = item.indexOf(':');
            if (colon > 0 && item.substring(0, colon).equalsIgnoreCase(listener)) {
                return item.substring(colon + 1);
            }
        }
        return listener;
    }

    /** Whether the broker runs in ZooKeeper mode, without a KRaft quorum. */
    public boolean needsZooKeeper() {
        return needsZooKeeper;
    }

    /** The key of the node id. */
    public ConfigKey idKey() {
        return needsZooKeeper ? ConfigKey.BROKER_ID : ConfigKey.NODE_ID;
    }

    /** The node id of the pod with this ordinal, if the manifests set none. */
    public int idOf(int ordinal) {
        String base = env(KafkaEnvironment.ID_BASE);
        return Names.isDecimal(base, 9) ? Integer.parseInt(base) + ordinal : ordinal;
    }

    public boolean isBroker() {
        return roles.contains("broker");
    }

    public boolean isController() {
        return roles.contains("controller");
    }

    /** The recognised image, or null. */
    public @Nullable KafkaDistribution image() {
        if (image == null) {
            ImageReference reference = ImageReference.parse(text("image"));
            image = reference == null ? null : KafkaDistribution.recognise(reference);
        }
        return image;
    }

    /** The family and version of the image, also of a stack's custom one; null if either is unknown. */
    public @Nullable KafkaDistribution running() {
        Version version = Kafka.SPEC.exactVersion(this);
        ImageFamily family = family();
        if (version == null || family == null) {
            return null;
        }
        return family.equals(ImageFamily.APACHE)
                ? KafkaDistribution.apache(version.text())
                : KafkaDistribution.confluent(version.text());
    }

    /** The family whose start script a stack runs, or else that of the recognised image; null for neither. */
    public @Nullable ImageFamily family() {
        return ImageFamily.ALL.stream()
                .filter(each -> set().document().isGenerated() && Nodes.contains(container(), each.run()))
                .findFirst()
                .orElse(contract());
    }

    /** The recognised image family, or null. */
    public @Nullable ImageFamily contract() {
        KafkaDistribution image = image();
        return image == null ? null : image.contract();
    }

    /** The pod's own DNS name, without the cluster domain. */
    public String ownHost() {
        return hostOf("$(POD_NAME)");
    }

    /** The known prefix of that name: many charts leave the namespace unset. */
    public String knownHostPrefix() {
        return set().namespace().isEmpty() ? "$(POD_NAME)." + set().serviceName() : ownHost();
    }

    /** The DNS name of the pod with this ordinal, without the cluster domain. */
    public String host(int ordinal) {
        return hostOf(set().name() + "-" + ordinal);
    }

    private String hostOf(String pod) {
        return pod + "." + (set().serviceName().isEmpty() ? "<service>" : set().serviceName()) + "."
                + (set().namespace().isEmpty() ? "<namespace>" : set().namespace()) + ".svc";
    }

    /** Adds a finding about a setting. */
    public void reportSetting(Rule rule, ConfigKey key, String what, String fix) {
        reportEnv(rule, variableOf(key), what, fix);
    }

    /** Returns the node id of one of its pods. */
    public int idOfPod(String pod) {
        return idOf(Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1)));
    }
}
