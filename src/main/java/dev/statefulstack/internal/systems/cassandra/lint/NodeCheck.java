package dev.statefulstack.internal.systems.cassandra.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.systems.cassandra.CassandraConfig;
import dev.statefulstack.internal.systems.cassandra.CassandraDistribution;
import dev.statefulstack.internal.systems.cassandra.CassandraModeler;
import dev.statefulstack.internal.systems.cassandra.CassandraNode;
import dev.statefulstack.internal.systems.cassandra.CassandraValidator;
import dev.statefulstack.internal.systems.cassandra.Memory;
import dev.statefulstack.internal.systems.cassandra.SedSafety;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks each Cassandra node's addresses, rack, memory and directories in manifests. */
public final class NodeCheck implements ManifestCheck {
    public static final Rule HEAP_OVER_LIMIT = Rule.fatal(
                    "cassandra-heap-over-limit",
                    "threads, off-heap memory and the page cache need the rest; without it, the container is"
                            + " OOMKilled",
                    CassandraValidator.START_SCRIPT + "; bitnami/charts issue 3104")
            .fixInJava("call .memory(size): it gives the heap half of it and direct memory a quarter");

    private static final Rule HEAP_UNSET = Rule.error(
                    "cassandra-heap-unset",
                    "the start script then sizes the heap from the Kubernetes node's memory, not the pod's limit, and"
                            + " the container is OOMKilled",
                    CassandraValidator.START_SCRIPT
                            + "; docker-library/cassandra issue 289; bitnami/charts pull request 25153")
            .fixInJava("call .heap(size) or .memory(size), and keep the computed variable");
    private static final Rule RACK_IGNORED = Rule.error(
            "cassandra-rack-without-gpfs",
            "SimpleSnitch does not read datacenter and rack, so all replicas may end up in one zone",
            "docker-library/cassandra issue 57; bitnami/charts issue 4408");
    private static final Rule OWN_TOPOLOGY = Rule.info(
            "cassandra-location-from-snitch",
            "this snitch finds the datacenter and rack itself, such as from the cloud's region and zone",
            "Apache Cassandra documentation: snitch");

    private static final Rule LOCALHOST = Rule.error(
                    "cassandra-listen-localhost",
                    "an empty address leaves localhost in the configuration, and other nodes cannot connect to a"
                            + " wildcard address",
                    CassandraValidator.ENTRYPOINT + "; apache/cassandra conf/cassandra.yaml")
            .fixInJava("keep the computed value: the pod's IP address");
    private static final Rule CONFIG_MOUNT = Rule.error(
                    "cassandra-config-mount",
                    "the image's entrypoint rewrites these files in place, so the container exits",
                    CassandraValidator.ENTRYPOINT + "; docker-library/cassandra issue 165; helm/charts issue 14098")
            .fixInJava("call .config(key, value) for settings of cassandra.yaml; mount other files elsewhere");
    private static final Rule COMMAND = Rule.warning(
            "cassandra-command-override",
            "the entrypoint reads its variables only if it runs cassandra, so seeds and names are missing",
            CassandraValidator.ENTRYPOINT);
    private static final Rule NO_FSGROUP = Rule.warning(
                    "cassandra-no-fsgroup",
                    "a new volume belongs to root, and the image's user cannot write to it",
                    "bitnami/containers issue 19069")
            .replacing("fsgroup-missing");
    private static final Rule DATA_LOST = Rule.warning(
            "cassandra-emptydir-data", "the data is lost when the pod is deleted or rescheduled", "statefulstack");
    /** Variables that the entrypoint writes into the configuration with sed. */
    private static final List<String> WRITTEN_BY_SED = List.of(
            CassandraConfig.SEEDS,
            CassandraConfig.CLUSTER_NAME,
            CassandraConfig.DATA_CENTER,
            CassandraConfig.RACK,
            CassandraConfig.SNITCH,
            CassandraConfig.NUM_TOKENS,
            CassandraConfig.LISTEN_ADDRESS,
            CassandraConfig.RPC_ADDRESS);

    private static final List<String> NO_ADDRESS = List.of("", "localhost", "127.0.0.1", "::1");

    private static final String WITH_OWN_TOPOLOGY =
            "(Ec2|Ec2MultiRegion|GoogleCloud|Azure|AlibabaCloud|Cloudstack|PropertyFile|RackInferring)Snitch";

    @Override
    public List<Rule> rules() {
        return Rule.in(NodeCheck.class, SedSafety.class);
    }

    @Override
    public void check(Inventory all) {
        List<Document> documents = all.documents();
        for (CassandraNode node : CassandraNode.in(documents)) {
            values(node);
            snitch(node);
            addresses(node);
            heap(node);
            directories(node);
            command(node);
        }
    }

    private static void values(CassandraNode node) {
        for (String variable : WRITTEN_BY_SED) {
            String value = node.env(variable);
            // References are replaced before sed sees the text.
            if (!value.isEmpty() && EnvReferences.in(value).isEmpty()) {
                node.reportEnv(variable, SedSafety.checkVariable(variable, value));
            }
        }
    }

    private static void snitch(CassandraNode node) {
        List<String> location = Stream.of(CassandraConfig.DATA_CENTER, CassandraConfig.RACK)
                .filter(variable -> !node.env(variable).isEmpty())
                .toList();
        String snitch = node.env(CassandraConfig.SNITCH).replace("org.apache.cassandra.locator.", "");
        if (location.isEmpty() || node.mayBeSetElsewhere(CassandraConfig.SNITCH)) {
            return;
        }
        if (snitch.matches(WITH_OWN_TOPOLOGY)) {
            String variables = String.join(" and ", location);
            node.reportEnv(
                    OWN_TOPOLOGY,
                    location.getFirst(),
                    snitch + " ignores " + variables,
                    "remove " + variables + ", and keep the snitch");
        } else if (snitch.isEmpty() || snitch.equals("SimpleSnitch")) {
            node.reportEnv(
                    RACK_IGNORED,
                    CassandraConfig.SNITCH,
                    "the snitch is " + (snitch.isEmpty() ? "the image's default, SimpleSnitch" : snitch),
                    "set " + CassandraConfig.SNITCH + " to " + CassandraConfig.RACK_AWARE_SNITCH);
        }
    }

    private static void addresses(CassandraNode node) {
        for (String variable : List.of(CassandraConfig.LISTEN_ADDRESS, CassandraConfig.RPC_ADDRESS)) {
            String value = node.variable(variable) == null ? null : node.env(variable);
            boolean wildcard = variable.equals(CassandraConfig.LISTEN_ADDRESS)
                    && value != null
                    && (value.equals("0.0.0.0") || value.equals("::"));
            if (value != null && (NO_ADDRESS.contains(value) || wildcard)) {
                node.reportEnv(
                        LOCALHOST,
                        variable,
                        variable + " is '" + value + "'",
                        "set it from the field status.podIP, or remove the variable");
            }
        }
    }

    private static void heap(CassandraNode node) {
        String heapText = node.env(CassandraConfig.MAX_HEAP);
        Long heap = jvmSize(heapText);
        if (node.mayBeSetElsewhere(CassandraConfig.MAX_HEAP)) {
            return;
        }
        if (heap == null) {
            node.reportEnv(
                    HEAP_UNSET,
                    CassandraConfig.MAX_HEAP,
                    heapText.isEmpty()
                            ? CassandraConfig.MAX_HEAP + " is not set"
                            : CassandraConfig.MAX_HEAP + " is '" + heapText + "'",
                    "set " + CassandraConfig.MAX_HEAP + " to half of the memory limit, such as 4096M");
            return;
        }
        String directText = node.env(CassandraConfig.MAX_DIRECT);
        Long direct = jvmSize(directText);
        String limitText = Nodes.text(node.container(), "resources", "limits", "memory");
        Long limit = Quantities.parseBytes(limitText);
        if (limit != null) {
            node.document()
                    .report(
                            "container " + CassandraModeler.CONTAINER + " resources",
                            checkHeap(heap + (direct == null ? 0 : direct), heapText, directText, limit, limitText));
        }
    }

    /**
     * Checks heap and direct memory against the memory limit. The strings are what the message shows.
     *
     * @param bytes of heap and direct memory together
     * @param direct empty if it is not set
     */
    public static @Nullable Violation checkHeap(long bytes, String heap, String direct, long limit, String limitText) {
        if (!Memory.isTooMuch(bytes, limit)) {
            return null;
        }
        return new Violation(
                HEAP_OVER_LIMIT,
                "a heap of " + heap + (direct.isEmpty() ? " is" : " and " + direct + " of direct memory are")
                        + " more than four fifths of " + limitText,
                "set the memory limit so that " + CassandraConfig.MAX_HEAP + " is half of it and "
                        + CassandraConfig.MAX_DIRECT + " a quarter");
    }

    /** Parses a {@code -Xmx} size into bytes; null if it is malformed. */
    private static @Nullable Long jvmSize(String text) {
        if (text.isEmpty()) {
            return null;
        }
        int unit = "kmg".indexOf(Character.toLowerCase(text.charAt(text.length() - 1)));
        String number = unit < 0 ? text : text.substring(0, text.length() - 1);
        return Names.isDecimal(number, 12) ? Long.parseLong(number) << (10 * (unit + 1)) : null;
    }

    private static void directories(CassandraNode node) {
        boolean claimed = false;
        for (MapNode mount : Nodes.maps(node.container(), "volumeMounts")) {
            String name = Nodes.text(mount, "name");
            String path = Nodes.text(mount, "mountPath");
            claimed |= path.equals(CassandraDistribution.DATA) && node.set().hasClaimTemplate(name);
            if (CassandraDistribution.REWRITTEN.contains(path) && isReadOnly(node, name)) {
                node.reportSet(
                        CONFIG_MOUNT,
                        "container " + CassandraModeler.CONTAINER + " volumeMounts",
                        "the volume '" + name + "' is mounted at " + path,
                        "copy the files with an init container into an emptyDir that is mounted there, or configure"
                                + " cassandra.yaml through the image's CASSANDRA_* variables");
            }
        }
        if (!claimed) {
            node.reportSet(
                    DATA_LOST,
                    "spec.volumeClaimTemplates",
                    "no PVC is mounted at " + CassandraDistribution.DATA,
                    "mount a PVC from volumeClaimTemplates there");
        }
        MapNode pod = node.document().root();
        // As root, the entrypoint changes the owner itself. Source: docker-library/cassandra docker-entrypoint.sh.
        boolean root = !Nodes.contains(pod, "runAsUser") && !Nodes.contains(pod, "runAsNonRoot");
        if (!root && node.lacksFsGroup()) {
            node.reportSet(
                    NO_FSGROUP,
                    "spec.template.spec.securityContext",
                    "the pod has no fsGroup",
                    "set fsGroup: " + CassandraDistribution.USER);
        }
    }

    private static boolean isReadOnly(CassandraNode node, String name) {
        MapNode volume = Nodes.named(node.set().volumes(), name);
        return volume != null
                && (volume.get("configMap") != null || volume.get("secret") != null || volume.get("projected") != null);
    }

    private static void command(CassandraNode node) {
        String program = node.command("command");
        String arguments = node.command("args");
        // A wrapper script may run before the entrypoint.
        if ((!program.isEmpty() && !program.contains("docker-entrypoint.sh cassandra"))
                || !(arguments.isEmpty() || (arguments + " ").startsWith("cassandra ") || arguments.startsWith("-"))) {
            node.reportSet(
                    COMMAND,
                    "container " + CassandraModeler.CONTAINER + " command",
                    "the container runs " + (program + " " + arguments).strip(),
                    "remove command, and start args with \"cassandra\", \"-f\"");
        }
    }
}
