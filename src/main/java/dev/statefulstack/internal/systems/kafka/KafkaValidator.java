package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.generate.Advisories;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.ImageVersions;
import dev.statefulstack.internal.generate.monitoring.JmxAgent;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.AmountRules;
import dev.statefulstack.internal.lint.checks.PortRules;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.systems.kafka.lint.HeapCheck;
import dev.statefulstack.internal.systems.kafka.lint.QuorumCheck;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates the options of a Kafka stack. */
public final class KafkaValidator extends ChecksBase {
    private static final Rule IMAGE_UNKNOWN = Rule.fatal(
            "kafka-image-unknown",
            "environment variables, directories and user depend on the image, and configuration keys on the Kafka version",
            "apache/kafka docker/jvm/Dockerfile and docker/resources/common-scripts");
    private static final Rule VERSION_OLD = Rule.fatal(
            "kafka-version-too-old",
            "older versions of the image do not exist or are configured differently",
            "apache/kafka images, published from 3.7.0 on");
    private static final Rule VERSION_UNTESTED = Rule.warning(
            "kafka-version-untested",
            "Kafka's configuration keys and their validation change between versions",
            "statefulstack, tested up to Kafka " + KafkaDistribution.RELEASES.newest());
    private static final Rule TOO_MANY = Rule.error(
                    "kafka-too-many-voters",
                    "every metadata change waits for a majority of the controllers, and the size of a static KRaft quorum"
                            + " cannot change",
                    "Apache Kafka documentation, KRaft: combined nodes are not for large or critical clusters")
            .replacing("quorum-even");
    private static final Rule CONTROLLERS = Rule.fatal(
            "kafka-controllers-out-of-range",
            "a KRaft quorum needs at least one controller, and broker ids start at " + KafkaModeler.FIRST_BROKER,
            "Apache Kafka documentation, KRaft: three or five controllers");
    private static final Rule ORDINAL = Rule.fatal(
            "kafka-first-ordinal-with-controllers",
            "node ids must be unique, and each node id is the pod's ordinal",
            "Kafka's own checks in kafka.server.KafkaConfig");
    private static final Rule MORE_BROKERS = Rule.fatal(
            "kafka-more-brokers-out-of-range",
            "node ids must be unique, and each node id is the pod's ordinal",
            "Kafka's own checks in kafka.server.KafkaConfig");
    private static final Rule FEW_BROKERS = Rule.warning(
            "kafka-few-brokers",
            "restarting one broker leaves partitions without a spare replica, or stops writes",
            "Apache Kafka documentation: min.insync.replicas");
    private static final Rule SINGLE = Rule.info(
            "kafka-single-node",
            "nothing is replicated, every restart causes downtime, and a static KRaft quorum cannot grow later",
            "tested on Kafka 3.6.1 to 4.4.0: the voters in the quorum state file must match the configuration");
    private static final Rule CLUSTER_ID = Rule.fatal(
            "kafka-cluster-id-illegal",
            "tools and later versions expect 16 bytes in URL-safe Base64",
            "org.apache.kafka.common.Uuid");
    private static final Rule CLUSTER_ID_CANONICAL = Rule.warning(
            "kafka-cluster-id-not-canonical",
            "it encodes more than 16 bytes, so tools that decode and encode it print a different id",
            "org.apache.kafka.common.Uuid");
    static final Rule HEAP_LARGE = Rule.warning(
            "kafka-heap-leaves-little",
            "Kafka serves reads from the page cache, which gets only the memory that the heap does not use",
            "Strimzi: heap is 50 percent of the memory, at most 5 GiB");
    static final Rule HEAP_SMALL = Rule.error(
            "kafka-heap-too-small",
            "log compaction alone needs a buffer of 128 MiB in the heap, and the server dies with an OutOfMemoryError",
            "tested on Kafka 4.4.0 with 128 and 256 MiB; Apache Kafka documentation: log.cleaner.dedupe.buffer.size");

    private static final ImageVersions VERSIONS = new ImageVersions(
            "Kafka", new ImageVersions.Rules(IMAGE_UNKNOWN, VERSION_OLD, VERSION_UNTESTED), KafkaDistribution.RELEASES);

    /** The largest supported quorum: more voters slow down every metadata change. */
    private static final int MAX_VOTERS = 5;

    /** A higher number is most likely a typo. */
    private static final int MAX_BROKERS = 900;

    /** In bytes. */
    private static final long MIN_HEAP = 256L << 20;

    private final @Nullable KafkaDistribution image;

    public KafkaValidator(Settings settings, Report report) {
        super(settings, report);
        this.image = KafkaModeler.image(settings);
    }

    public void run() {
        image();
        voters();
        clusterId();
        heap();
        ports();
        zoneLabel(
                settings.options().setting(KafkaOptions.RACKS),
                ", or remove the call: older versions expose the zone only to pods with RBAC access to nodes");
        moreBrokers();
        optionalFeatures();
        unread();
    }

    /** Checks optional features only if they are used, so that other stacks do not load those classes. */
    private void optionalFeatures() {
        Options options = settings.options();
        if (options.setting(KafkaOptions.EXTERNAL) != null) {
            ExternalValidator.check(settings, report);
        }
        Setting<MetricsSettings> metrics = options.setting(KafkaOptions.METRICS);
        if (metrics != null && metrics.value() != null) {
            new MetricsValidator(settings, report, metrics).check(metrics.value());
        }
        if (options.setting(KafkaOptions.TOPIC) != null
                || options.setting(KafkaOptions.TOPIC_CONFIG) != null
                || options.setting(KafkaOptions.QUOTA) != null
                || options.setting(KafkaOptions.JDK_IMAGE) != null
                || !settings.loginSettings().isEmpty()) {
            new TopicValidator(settings, report, image).run();
            new QuotaValidator(settings, report).run();
        }
        if (!settings.loginSettings().isEmpty() || options.setting(KafkaOptions.EXTERNAL_CERTIFICATES) != null) {
            new CertificateLoginValidator(settings, report).run();
        }
        if (KafkaReplication.isCustom(settings)) {
            new ReplicationValidator(settings, report).run();
        }
        if (hasSecurityOptions(options)) {
            new KafkaSecurityValidator(settings, report).run();
        }
        if (options.setting(KafkaOptions.CONFIG) != null
                || !settings.envSettings().isEmpty()) {
            new KafkaConfigValidator(settings, report, image).run();
        }
    }

    private boolean hasSecurityOptions(Options options) {
        for (Option<?> option : List.of(
                KafkaOptions.CONSUMER_LAG,
                KafkaOptions.LISTENER,
                KafkaOptions.INTERNAL_TLS,
                KafkaOptions.CLIENT_CERTIFICATES,
                KafkaOptions.PLAIN,
                KafkaOptions.MEMBER_PASSWORDS,
                KafkaOptions.SCRAM)) {
            if (options.setting(option) != null) {
                return true;
            }
        }
        return settings.secureSetting() != null || settings.adminPasswordSetting() != null;
    }

    private void moreBrokers() {
        Setting<Integer> setting = settings.options().setting(KafkaOptions.MORE_BROKERS);
        Integer count = setting == null ? null : setting.value();
        if (setting == null || count == null) {
            return;
        }
        long next = (long) settings.firstOrdinal() + settings.replicas();
        if (settings.options().setting(KafkaOptions.CONTROLLERS) != null) {
            reportNoEffect(setting, "the stack has dedicated controllers", "raise .replicas(n), the number of brokers");
        } else if (settings.release() != null) {
            add(
                    ChecksBase.OTHER_PODS,
                    setting,
                    "a stack that takes over a release supports either combined nodes only, or dedicated controllers",
                    "first reassign the partitions of the release's broker-only nodes, and remove those nodes");
        } else if (count < 1 || count > MAX_BROKERS) {
            add(MORE_BROKERS, setting, Counts.of(count, "more broker"), "use a number from 1 to " + MAX_BROKERS);
        } else if (next > KafkaModeler.FIRST_BROKER) {
            add(
                    MORE_BROKERS,
                    setting,
                    "the combined nodes have ids up to " + (next - 1) + ", and the ids of additional brokers start at "
                            + KafkaModeler.FIRST_BROKER,
                    "use a lower .firstOrdinal(n)");
        }
    }

    /** Reports options for features that are not enabled. */
    private void unread() {
        if (settings.options().setting(KafkaOptions.CONTROLLERS) == null) {
            for (Option<?> option : List.of(
                    KafkaOptions.CONTROLLER_SIZE,
                    KafkaOptions.CONTROLLER_NODES,
                    KafkaOptions.CONTROLLER_STORAGE_CLASS)) {
                reportNoEffect(
                        settings.options().explicit(option),
                        "the stack has no dedicated controllers",
                        "call .dedicatedControllers(3), or remove the call");
            }
        }
        if (settings.options().setting(KafkaOptions.EXTERNAL) == null) {
            reportNoEffect(
                    settings.options().explicit(KafkaOptions.EXTERNAL_PORT),
                    "the stack has no external access",
                    "call .external(...), or remove the call");
        }
        ExternalSettings access = settings.options().find(KafkaOptions.EXTERNAL);
        if (access == null
                || access.firstPort() == null
                || settings.options().setting(KafkaOptions.MORE_BROKERS) == null
                || settings.options().setting(KafkaOptions.CONTROLLERS) != null) {
            reportNoEffect(
                    settings.options().explicit(KafkaOptions.MORE_NODE_PORT),
                    "it needs combined nodes, .moreBrokers(n) and ExternalAccess.nodePorts(...)",
                    "remove the call");
        }
    }

    private void image() {
        String text = settings.imageText();
        // Confluent has its own patch releases, which Apache's advisories do not list.
        Version apache = image != null && image.contract().equals(ImageFamily.APACHE) ? image.kafka() : null;
        if (apache != null && apache.isAtLeast(ImageFamily.APACHE.first())) {
            new Advisories(KafkaDistribution.RELEASES, apache).check("Kafka", settings, report);
        }
        VERSIONS.check(
                settings,
                report,
                image == null ? null : image.kafka(),
                image == null
                        ? KafkaDistribution.RELEASES.first()
                        : image.contract().first(),
                image == null ? unrecognised(text) : "no version can be read from " + image,
                image == null && isBitnami()
                        ? "use apache/kafka with the tag of the same version; for a running cluster, call"
                                + " .takesOver(BitnamiRelease.named(\"" + settings.name()
                                + "\")) too, which keeps its data"
                        : "call .image(\"" + text
                                + "\", KafkaImage.apache(\"" + KafkaDistribution.RELEASES.newest()
                                + "\")) or KafkaImage.confluent(\"8.0.0\")"
                                + " with the image's version, if it is compatible with one of these images");
    }

    private boolean isBitnami() {
        ImageReference reference = settings.imageReference();
        return reference != null && reference.isBitnami();
    }

    private String unrecognised(String text) {
        return isBitnami()
                ? "'" + text
                        + "' is a Bitnami image: it reads KAFKA_CFG_ variables, runs as user 1001 and stores data in"
                        + " /bitnami/kafka, and its free tags no longer get updates"
                : "'" + text
                        + "' is not recognised: its path ends in neither /kafka (Apache) nor /cp-kafka (Confluent), or it has"
                        + " no tag";
    }

    private void voters() {
        Setting<Integer> controllers = settings.options().setting(KafkaOptions.CONTROLLERS);
        Setting<Integer> setting = controllers == null ? settings.replicasSetting() : controllers;
        Integer voters = setting == null ? null : setting.value();
        if (voters == null) {
            return;
        }
        String call = controllers == null ? ".replicas(" : ".dedicatedControllers(";
        if (controllers != null && (voters < 1 || voters > KafkaModeler.FIRST_BROKER)) {
            add(CONTROLLERS, setting, Counts.of(voters, "controller"), "use .dedicatedControllers(3)");
        } else if (voters == 1) {
            add(SINGLE, setting, "the KRaft quorum has one voter", "use " + call + "3) for anything but development");
        } else if (voters > MAX_VOTERS) {
            add(
                    TOO_MANY,
                    setting,
                    "the KRaft quorum has " + voters + " voters",
                    controllers == null
                            ? "separate the controllers from the brokers: .dedicatedControllers(3)"
                            : "use .dedicatedControllers(3) or .dedicatedControllers(5)");
        } else {
            Violation even = QuorumCheck.checkCount(voters);
            String fix =
                    "use " + call + (voters == 2 ? "3), or " + call + "1) for development" : "3) or " + call + "5)");
            add(setting, even == null ? null : even.fixedInCall(fix));
        }
        if (controllers != null) {
            brokers();
        }
    }

    private void brokers() {
        Setting<Integer> ordinal = settings.firstOrdinalSetting();
        if (ordinal != null && ordinal.value() != null && ordinal.value() != 0) {
            add(
                    ORDINAL,
                    ordinal,
                    "brokers are numbered from " + KafkaModeler.FIRST_BROKER + " and controllers from 0",
                    "remove the call");
        }
        Setting<Integer> replicas = settings.replicasSetting();
        if (replicas != null && replicas.value() != null && replicas.value() < 3) {
            add(
                    FEW_BROKERS,
                    replicas,
                    Counts.of(replicas.value(), "broker holds", "brokers hold")
                            + " fewer than three replicas of each partition",
                    "use .replicas(3) or more");
        }
        for (Setting<String> name : settings.options().given(KafkaOptions.CONTROLLER_STORAGE_CLASS)) {
            storageClass(name, name.get());
        }
        Setting<KafkaOptions.Size> setting = settings.options().setting(KafkaOptions.CONTROLLER_SIZE);
        KafkaOptions.Size size = setting == null ? null : setting.value();
        if (size != null) {
            controllerSize(setting, AmountRules.checkSize(size.memory(), "2Gi"));
            controllerSize(setting, AmountRules.checkSize(size.storage(), "10Gi"));
            controllerSize(setting, AmountRules.checkCpu(size.cpu(), true));
        }
    }

    /** Adds an example to the fix, because the arguments are easily swapped. */
    private void controllerSize(@Nullable Setting<?> setting, @Nullable Violation violation) {
        if (violation != null) {
            String fix = violation.fixOfCall() + ", as in .controllerSize(\"500m\", \"2Gi\", \"10Gi\")";
            add(violation.rule(), setting, violation.what(), fix);
        }
    }

    private void clusterId() {
        Setting<Env.Source> setting = settings.options().setting(KafkaOptions.CLUSTER_ID);
        if (setting == null || !(setting.value() instanceof Env.Text text)) {
            return;
        }
        String id = text.text();
        Violation shared = QuorumCheck.checkNotPublic(id);
        if (!ClusterId.isLegal(id)) {
            add(
                    CLUSTER_ID,
                    setting,
                    "'" + id + "' is not a valid cluster id",
                    "use the output of kafka-storage.sh random-uuid, or remove the call to derive the id from namespace and"
                            + " name");
        } else if (shared != null) {
            add(setting, shared);
        } else if (!ClusterId.isCanonical(id) && settings.release() == null) {
            add(
                    CLUSTER_ID_CANONICAL,
                    setting,
                    id + " does not end in A, Q, g or w",
                    "use the output of kafka-storage.sh random-uuid");
        }
    }

    private void heap() {
        Setting<String> setting = settings.options().setting(KafkaOptions.HEAP);
        String text = setting == null ? null : setting.value();
        Setting<String> memorySetting = settings.memorySetting();
        String memoryText = memorySetting == null ? null : memorySetting.value();
        Long memory = memoryText == null ? null : Quantities.parseBytes(memoryText);
        if (text == null) {
            if (setting == null && memory != null && memory / 2 < MIN_HEAP && !Quantities.lacksUnit(memory)) {
                add(
                        HEAP_SMALL,
                        memorySetting,
                        "the heap is half of the memory of " + memoryText,
                        "use .memory(\"1Gi\") or more");
            }
            return;
        }
        Long heap = Quantities.parseBytes(text);
        if (heap == null) {
            add(setting, AmountRules.checkBytes(text, "4Gi"));
            return;
        }
        Violation over = memory == null ? null : HeapCheck.checkFit(heap, text, memory, String.valueOf(memoryText));
        if (heap < MIN_HEAP) {
            add(
                    HEAP_SMALL,
                    setting,
                    "the heap is " + text + (Quantities.lacksUnit(heap) ? ", which is " + Counts.of(heap, "byte") : ""),
                    "use .heap(\"256Mi\") or more, and 1Gi or more in production");
        } else if (over != null) {
            add(setting, over.fixedInCall("use a heap of about half of the memory, or raise .memory(size)"));
        } else if (memory != null && heap > memory / 4 * 3) {
            add(
                    HEAP_LARGE,
                    setting,
                    "the heap is " + text + " of " + memoryText,
                    "use a heap of about half of the memory, or raise .memory(size)");
        }
    }

    private void ports() {
        Map<Integer, Setting<?>> seen = new HashMap<>();
        List<Option<Integer>> options = new ArrayList<>(
                List.of(KafkaOptions.CLIENT_PORT, KafkaOptions.INTERNAL_PORT, KafkaOptions.CONTROLLER_PORT));
        if (settings.options().setting(KafkaOptions.EXTERNAL) != null) {
            options.add(KafkaOptions.EXTERNAL_PORT);
        }
        for (Option<Integer> option : options) {
            Setting<Integer> setting = settings.options().setting(option);
            if (setting != null && setting.value() != null) {
                port(setting, setting.value(), seen);
            }
        }
        for (Setting<KafkaOptions.ExtraListener> setting : settings.options().given(KafkaOptions.LISTENER)) {
            port(setting, setting.get().port(), seen);
        }
        for (Setting<Login> login : settings.loginSettings()) {
            if (login.get().hasCertificate()) {
                port(login, CertificateLogins.PORT.number(), seen);
                break;
            }
        }
        Setting<MetricsSettings> metrics = settings.options().setting(KafkaOptions.METRICS);
        if (metrics != null && metrics.value() != null) {
            port(metrics, metrics.value().port().number(), seen);
        } else if (settings.monitoring() != null) {
            port(settings.monitoring(), JmxAgent.PORT.number(), seen);
        }
    }

    private void port(Setting<?> setting, int port, Map<Integer, Setting<?>> seen) {
        Setting<?> other = seen.putIfAbsent(port, setting);
        Violation invalid = PortRules.checkNumber(port);
        if (invalid != null) {
            add(setting, invalid);
        } else if (other != null) {
            add(PortRules.DUPLICATE, setting, other + " is the same port", "use a different port for each listener");
        }
    }
}
