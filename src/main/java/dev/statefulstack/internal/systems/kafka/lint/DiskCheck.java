package dev.statefulstack.internal.systems.kafka.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.systems.kafka.ConfigKey;
import dev.statefulstack.internal.systems.kafka.ImageFamily;
import dev.statefulstack.internal.systems.kafka.KafkaDistribution;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the log directories and writable mounts of Kafka pods in manifests. */
final class DiskCheck implements ManifestCheck {
    private static final Rule IS_MOUNT = Rule.error(
            "kafka-log-dirs-is-mount",
            "a new ext4 volume contains the directory lost+found, which Kafka treats as an invalid partition, so it exits",
            "strimzi/strimzi-kafka-operator issue 1307");
    private static final Rule NOT_ON_VOLUME = Rule.error(
            "kafka-data-not-on-volume",
            "the data is lost with the pod, and a controller that loses its log and vote can undo committed metadata",
            "apache/kafka docker/jvm/Dockerfile; Apache Kafka documentation: log.dirs");
    private static final Rule NO_FSGROUP = Rule.warning(
                    "kafka-no-fsgroup",
                    "a new volume belongs to root, and the image's user cannot write to it",
                    "confluentinc/kafka-images issue 131")
            .replacing("fsgroup-missing");
    private static final Rule READ_ONLY = Rule.error(
            "kafka-scratch-read-only",
            "the image writes its configuration and logs there at startup, so the container exits",
            "confluentinc/kafka-images issues 127 and 197; apache/kafka docker/resources/common-scripts");

    private static final String LOST_AND_FOUND = "lost+found/";

    @Override
    public void check(Inventory all) {
        List<KafkaServer> servers = all.servers(KafkaServer.READER);
        for (KafkaServer server : servers) {
            if (!server.isUnseenSetting(ConfigKey.LOG_DIRS)) {
                logDirs(server);
            }
            scratch(server);
            if (server.lacksFsGroup() && !runsAsRoot(server.image())) {
                server.reportSet(
                        NO_FSGROUP,
                        "spec.template.spec.securityContext",
                        "the pod has no fsGroup",
                        "set fsGroup: " + ImageFamily.APACHE.user());
            }
        }
    }

    /** Confluent's image ran as root before 6.0 (Kafka 2.6). Source: confluentinc/kafka-images kafka/Dockerfile. */
    private static boolean runsAsRoot(@Nullable KafkaDistribution image) {
        Version version = image == null || !image.contract().equals(ImageFamily.CONFLUENT) ? null : image.kafka();
        return version != null && !version.isAtLeast(Version.of(2, 6, 0));
    }

    private static void logDirs(KafkaServer server) {
        List<String> directories = server.items(ConfigKey.LOG_DIRS);
        if (directories.isEmpty() && ImageFamily.CONFLUENT.equals(server.contract())) {
            // confluentinc/kafka-images kafka/include/etc/confluent/docker/configure.
            directories = List.of("/var/lib/kafka/data");
        }
        if (directories.isEmpty()) {
            add(server, NOT_ON_VOLUME, "log.dirs is not set, so Kafka writes to /tmp/kafka-logs");
        }
        for (String directory : directories) {
            MapNode mount = mountOf(server, directory);
            if (mount == null || !isPersistent(server, Nodes.text(mount, "name"))) {
                add(
                        server,
                        NOT_ON_VOLUME,
                        directory
                                + (mount == null
                                        ? " is not on a mounted volume"
                                        : " is on the volume '" + Nodes.text(mount, "name")
                                                + "', which is not persistent"));
            } else if (isWholeVolume(mount)
                    && withSlash(directory).equals(withSlash(Nodes.text(mount, "mountPath")))
                    && !removesLostAndFound(server, Nodes.text(mount, "name"))) {
                add(
                        server,
                        IS_MOUNT,
                        directory + " is the mount point of the volume '" + Nodes.text(mount, "name") + "'");
            }
        }
    }

    private static boolean isWholeVolume(MapNode mount) {
        return mount.get("subPath") == null && mount.get("subPathExpr") == null;
    }

    /** Whether an init container, or the server's own command, removes lost+found from the volume. */
    private static boolean removesLostAndFound(KafkaServer server, String volume) {
        List<MapNode> containers = new ArrayList<>(server.set().initContainers());
        containers.add(server.container());
        for (MapNode container : containers) {
            for (MapNode mount : Nodes.maps(container, "volumeMounts")) {
                if (Nodes.text(mount, "name").equals(volume)
                        && isWholeVolume(mount)
                        && removesLostAndFound(container, withSlash(Nodes.text(mount, "mountPath")))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether the container's command removes lost+found from the directory. A relative or computed path is assumed to be there. */
    private static boolean removesLostAndFound(MapNode container, String directory) {
        String script = Stream.of("command", "args")
                .flatMap(field -> Nodes.items(container, field).stream())
                .map(word -> Nodes.text(word))
                .collect(Collectors.joining(" "))
                // Comments, line continuations and quoting.
                .replaceAll("(?m)(^|\\s)#.*|\\\\\\n|[\"'\\\\]", "");
        return Pattern.compile("\\brm(?:dir)?[ \\t]([^;&|\\n]*)")
                .matcher(script)
                .results()
                .flatMap(removal -> Stream.of(removal.group(1).split("\\s+", -1)))
                .map(DiskCheck::withSlash)
                .filter(path -> path.endsWith(LOST_AND_FOUND))
                .anyMatch(path -> path.equals(directory + LOST_AND_FOUND) || !path.matches("/[^$*?{]*"));
    }

    private static void add(KafkaServer server, Rule rule, String what) {
        server.reportSetting(
                rule,
                ConfigKey.LOG_DIRS,
                what,
                "set " + ConfigKey.LOG_DIRS.variable() + " to a subdirectory of a PVC's mount point, such as "
                        + ImageFamily.LOG_DIRS);
    }

    private static void scratch(KafkaServer server) {
        ImageFamily contract = server.contract();
        if (contract == null
                || !server.text("securityContext", "readOnlyRootFilesystem").equals("true")) {
            return;
        }
        for (Storage.Scratch scratch : contract.scratch()) {
            if (mountOf(server, scratch.mountPath()) == null) {
                server.report(
                        READ_ONLY,
                        "volumeMounts",
                        "nothing is mounted at " + scratch.mountPath() + ", and the root file system is read-only",
                        "mount an emptyDir there");
            }
        }
    }

    /** The innermost mount that contains the path, or null. */
    private static @Nullable MapNode mountOf(KafkaServer server, String path) {
        MapNode innermost = null;
        int longest = 0;
        for (MapNode mount : Nodes.maps(server.container(), "volumeMounts")) {
            String mounted = withSlash(Nodes.text(mount, "mountPath"));
            if (withSlash(path).startsWith(mounted) && mounted.length() > longest) {
                innermost = mount;
                longest = mounted.length();
            }
        }
        return innermost;
    }

    private static boolean isPersistent(KafkaServer server, String name) {
        for (MapNode claim : server.set().claimTemplates()) {
            if (Nodes.text(claim, "metadata", "name").equals(name)) {
                return true;
            }
        }
        // Assume that any volume other than an emptyDir was chosen to be persistent.
        MapNode volume = Nodes.named(server.set().volumes(), name);
        return volume != null && volume.get("emptyDir") == null;
    }

    private static String withSlash(String path) {
        return path.endsWith("/") ? path : path + "/";
    }
}
