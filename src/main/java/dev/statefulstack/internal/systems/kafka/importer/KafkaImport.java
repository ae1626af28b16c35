package dev.statefulstack.internal.systems.kafka.importer;

import dev.statefulstack.internal.importer.Calls;
import dev.statefulstack.internal.importer.ImportBase;
import dev.statefulstack.internal.importer.ImportedMember;
import dev.statefulstack.internal.importer.Input;
import dev.statefulstack.internal.importer.KnownCluster;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.systems.kafka.Kafka;
import dev.statefulstack.internal.systems.kafka.KafkaConfig;
import dev.statefulstack.internal.text.values.JavaProperties;
import dev.statefulstack.kafka.KafkaStack;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Translates existing Kafka manifests into stack options, for {@code import}. */
public final class KafkaImport extends ImportBase<KafkaStack> {
    /** Keys that the security options and {@code takesOver} compute, in addition to {@link Kafka#isComputed}. */
    private static final String COMPUTED =
            "(listener\\.name|sasl|ssl|controller\\.quorum|config\\.providers)(\\..*)?|logs\\.dir";

    private static final String MIN_IN_SYNC = "min.insync.replicas";

    /** The prefix of the Bitnami chart's variables for {@code server.properties}. */
    private static final String LINES = "KAFKA_CFG_";

    public KafkaImport() {
        super(
                Kafka.SPEC,
                KafkaStack::named,
                KafkaStack::takesOver,
                "KAFKA_.*",
                OptionMapping.of("CLUSTER_ID", "clusterId"),
                OptionMapping.heap("KAFKA_HEAP_OPTS"));
    }

    /** Combined nodes are the main StatefulSet, and broker-only nodes are additional. */
    @Override
    protected boolean isFirst(ImportedMember member) {
        String roles = member.env(LINES + "PROCESS_ROLES") + member.env("KAFKA_PROCESS_ROLES");
        return roles.contains("controller") && roles.contains("broker");
    }

    @Override
    protected KafkaStack beside(KafkaStack first, KnownCluster<KafkaStack> cluster) {
        ImportedMember controllers = cluster.set("controller");
        return controllers == null || controllers == cluster.main()
                ? first
                : first.dedicatedControllers(controllers.replicas());
    }

    @Override
    protected void part(KnownCluster<KafkaStack> cluster, ImportedMember part, Calls calls) {
        if (part == cluster.set("controller")) {
            calls.add("dedicatedControllers", part.replicas());
            calls.join("controllerSize", part.text("resources", "requests", "cpu"), part.memory(), part.storage());
        } else if (part == cluster.set("broker")) {
            calls.add("moreBrokers", part.replicas());
        } else {
            super.part(cluster, part, calls);
        }
    }

    /** Returns true: {@code .external(...)} sets the Service types. */
    @Override
    protected boolean convertsServiceTypes() {
        return true;
    }

    @Override
    protected @Nullable String line(String variable, boolean ofRelease) {
        return ofRelease && !variable.startsWith(LINES) ? null : Kafka.setting(variable.replace(LINES, "KAFKA_"));
    }

    @Override
    protected String configValue(String text) {
        return KafkaConfig.decode(text);
    }

    @Override
    protected boolean isComputed(String line) {
        return Kafka.isComputed(line) || line.matches(COMPUTED);
    }

    /** Reads the chart's {@code server.properties}. */
    @Override
    protected Map<String, String> linesOfRelease(
            ImportedMember member, ImportedMember usual, Input input, Calls calls) {
        Map<String, String> lines = new TreeMap<>();
        String name = member.set().name() + "-configuration";
        Document file = input.inNamespaceOf(member.set(), "ConfigMap", name);
        if (file == null) {
            calls.note("the settings in server.properties: also pass the ConfigMap " + name + " to import");
            return lines;
        }
        input.replace(file);
        for (String line :
                Nodes.text(file.root(), "data", "server.properties").lines().toList()) {
            String[] words = line.split("=", 2);
            if (words.length == 2 && !line.startsWith("#")) {
                lines.put(words[0].strip(), JavaProperties.unescape(words[1].strip()));
            }
        }
        // Kafka's default is 1, while the stack derives the value from the number of brokers.
        String now = usual.env("KAFKA_MIN_INSYNC_REPLICAS");
        if (lines.getOrDefault(MIN_IN_SYNC, "1").equals("1") && !now.equals("1")) {
            calls.note(MIN_IN_SYNC + "=1, because the stack uses " + now
                    + ": before you migrate, set it on each topic that"
                    + " has one or two replicas. Otherwise these topics reject writes while a broker restarts");
        }
        return lines;
    }

    @Override
    protected void addExtraCalls(ImportedMember member, Map<String, String> lines, Input input, Calls calls) {
        String protocols = lines.getOrDefault("listener.security.protocol.map", "") + ",";
        boolean internal = protocols.contains("INTERNAL:PLAINTEXT,");
        boolean controller = protocols.contains("CONTROLLER:PLAINTEXT,");
        boolean ofChart = member.isBitnami();
        if (ofChart && protocols.contains("CLIENT:PLAINTEXT,")) {
            calls.add("withoutPlain");
        }
        if (ofChart && internal && controller) {
            calls.add("withoutMemberPasswords");
        } else if (ofChart && (internal || controller)) {
            calls.note(
                    "SASL on only one of INTERNAL and CONTROLLER: first use the chart to give both the same protocol");
        }
        if (protocols.contains("EXTERNAL:")) {
            calls.note("external access: call .external(ExternalAccess.loadBalancers(hosts)), or nodePorts");
        }
        if (!member.env("KAFKA_CLIENT_USERS").matches("|user1")) {
            calls.note("the users " + member.env("KAFKA_CLIENT_USERS")
                    + ": create a Secret with a key for each, and call .plain(secret, users...)");
        }
        if (protocols.contains("SSL")) {
            calls.note("TLS: .tls(secret) needs one Secret with a PEM key and certificate for all brokers");
        }
    }

    @Override
    protected void others(Set<String> settings, Calls calls) {
        if (settings.contains("CLUSTER_ID")) {
            calls.note("the cluster id: call .clusterId(id) with the id in meta.properties on the volumes");
        }
    }
}
