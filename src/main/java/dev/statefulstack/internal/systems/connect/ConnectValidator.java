package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.Connections;
import dev.statefulstack.internal.generate.JvmOptions;
import dev.statefulstack.internal.generate.ServerUse;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.systems.kafka.DeclaredTopics;
import dev.statefulstack.internal.systems.kafka.Kafka;
import dev.statefulstack.internal.systems.kafka.MirrorAccess;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import java.util.stream.Stream;

/** Validates the workers and the servers that they use. */
public final class ConnectValidator extends ChecksBase {
    private static final Rule KAFKA = Rule.fatal(
            "connect-needs-one-kafka",
            "the workers keep their connectors and offsets in one Kafka cluster",
            "statefulstack");
    private static final Rule WORKER = Rule.fatal(
            "connect-worker-illegal", "the workers would not start, or the Job could not reach them", "statefulstack");
    static final Rule LOOP = Rule.fatal(
            "connect-mirror-loop",
            "mirrored topics keep their names, so each record would be copied forever",
            "statefulstack");
    static final Rule IMPAIRED = Rule.warning(
            "connect-setting-impairs-workers", "the workers or their Job depend on this setting", "statefulstack");

    private static final Version OLDEST = Version.of(4, 0, 0);

    public ConnectValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        new Connections(settings).check(report);
        JvmOptions.check(settings, report, "call .memory(size); the heap is half of it");
        reportNoEffect(settings.explicitStorage(), "workers keep their state in Kafka", "remove it");
        Stream.of(settings.clientsSetting(), settings.anywhereSetting())
                .forEach(call -> refuseInSecureStack(
                        call, "admits clients to the REST API, which accepts only workers and Jobs"));
        checkImage();
        settings.options().given(ConnectOptions.PLUGIN).forEach(this::checkPlugin);
        settings.options().given(ConnectOptions.SECRET_FILES).forEach(call -> secretName(call, call.get()));
        for (Setting<KeyValue> line : settings.options().given(ConnectOptions.CONFIG)) {
            if (!line.get().key().matches("[\\w.-]+")) {
                add(
                        WORKER,
                        line,
                        "'" + line.get().key() + "' is not the name of a setting",
                        "use letters, digits, dots, dashes and underscores");
            } else if (line.get().key().matches(WorkerConfig.FIXED)) {
                add(WORKER, line, "the stack computes this setting", "remove the call");
            }
        }
        boolean hasSources = RemoteMirrorValidator.run(settings, report);
        if (checkKafka() && hasSources) {
            settings.options().given(ConnectOptions.CONFIG).forEach(this::checkContract);
            new ConnectorValidator(settings, report).run();
        }
    }

    private void checkContract(Setting<KeyValue> line) {
        String key = line.get().key();
        String value = line.get().value().strip();
        if (key.endsWith(".storage.replication.factor")) {
            int brokers =
                    new DeclaredTopics(ConnectOptions.kafka(settings).getFirst().server()).brokers();
            if (ConfigContract.number(value, 0) > brokers) {
                add(
                        IMPAIRED,
                        line,
                        "Kafka has " + Counts.of(brokers, "broker") + ", so the workers cannot create their topic",
                        "remove the call, so that the brokers' default applies");
            }
        } else if (key.matches("topic\\.(creation|tracking)\\.enable") && value.equalsIgnoreCase("false")) {
            add(
                    IMPAIRED,
                    line,
                    key.contains("creation")
                            ? "a capture or source stalls at its first record for a topic that is not declared"
                            : "the Job cannot see the progress of a capture's snapshot",
                    "remove the call");
        }
    }

    private void checkImage() {
        ImageReference image = settings.imageReference();
        Version version = image == null ? null : image.version();
        if (image != null
                && (image.isBitnami()
                        || image.hasSegment("strimzi")
                        || !image.lastSegment().equals("kafka")
                        || version == null
                        || !version.isAtLeast(OLDEST))) {
            add(
                    WORKER,
                    settings.imageSetting(),
                    "'" + settings.imageText() + "' is not Apache's image of Kafka " + OLDEST + " or later",
                    "use " + Kafka.SPEC.defaultImage()
                            + " or a copy whose name ends in /kafka, and take connectors from other images with .plugin(...)");
        }
    }

    private void checkPlugin(Setting<ConnectOptions.Plugin> call) {
        image(call, call.get().image());
        if (!Names.isLabel(call.get().name()) || call.get().name().length() > 40) {
            add(
                    WORKER,
                    call,
                    "'" + call.get().name() + "' is not a valid plugin name",
                    "use up to 40 lower-case letters, digits and dashes");
        }
        if (!call.get().directory().matches("/[\\w.+@-][\\w.+@/-]*")
                || call.get().directory().endsWith(".jar")) {
            add(
                    WORKER,
                    call,
                    "'" + call.get().directory() + "' is not the absolute path of a directory",
                    "name the directory with the plugin's jars, without spaces or wildcards");
        }
    }

    /** Returns whether the workers have their Kafka. */
    private boolean checkKafka() {
        Connections connections = new Connections(settings);
        if (connections.purposes(ConnectOptions.Plain.class).stream().noneMatch(ConnectOptions.Plain::isKafka)) {
            add(KAFKA, null, "the workers use no Kafka stack", "call .uses(kafka)");
            return false;
        }
        List<ServerUse.Wired<ConnectOptions.Plain>> calls = ConnectOptions.kafka(settings);
        if (calls.isEmpty()) {
            if (report.findings().stream().allMatch(finding -> finding.rule().canBeSilenced())) {
                add(KAFKA, null, "the Kafka stack has errors", "fix those first");
            }
            return false;
        }
        Settings own = calls.getFirst().server();
        calls.stream()
                .filter(each -> !each.server().name().equals(own.name()))
                .forEach(each -> add(
                        KAFKA,
                        each.call(),
                        "the workers already use " + own.name(),
                        "keep one call. To copy topics from the other stack, call .mirrors(source)"));
        for (ServerUse.Wired<Mirror> source : connections.wired(Mirror.class)) {
            for (MirrorAccess access : source.server().options().values(MirrorAccess.OPTION)) {
                if (access.isTarget()
                        && own.options()
                                .values(MirrorAccess.OPTION)
                                .contains(new MirrorAccess(access.login(), false))) {
                    add(
                            LOOP,
                            source.call(),
                            access.login() + " mirrors " + own.name() + " into "
                                    + source.server().name(),
                            "mirror in one direction only: pass the target to .uses, and the source to .mirrors"
                                    + Mirror.OTHER_ENVIRONMENT);
                }
            }
        }
        return true;
    }
}
