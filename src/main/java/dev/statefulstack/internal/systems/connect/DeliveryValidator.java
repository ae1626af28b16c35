package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.systems.kafka.Acl;
import dev.statefulstack.internal.systems.kafka.DeclaredTopics;
import dev.statefulstack.internal.systems.kafka.MirrorAccess;
import dev.statefulstack.plan.Grant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** Warns of connectors that would run, and leave data out of their destination. */
public final class DeliveryValidator extends ChecksBase {
    private static final Rule FILTER = Rule.warning(
            "connector-filter-matches-nothing",
            "each item is a regular expression for a whole name, and one that matches nothing neither includes nor excludes",
            "statefulstack");
    private static final Rule SKIPS = Rule.warning(
            "connector-skips-records",
            "the task keeps running, and the record never reaches its destination",
            "Apache Kafka documentation: error reporting in Connect");
    private static final Rule KEEPS_LESS = Rule.warning(
            "connect-mirror-target-differs",
            "a mirror never changes a declared topic, and records keep their timestamps, so the target can delete them at once",
            "statefulstack");
    private static final Rule DENIED = Rule.warning(
            "connector-topic-not-granted",
            "the workers' login owns only the topics that begin with its name, so the task would fail",
            "statefulstack");
    private static final Rule NOT_CAPTURED =
            Rule.warning("connect-table-not-captured", "nothing writes to that topic", "statefulstack");

    /** A star after a letter or a dash repeats only that character. */
    private static final Pattern GLOB = Pattern.compile("[\\w.-]*[\\w-]\\*[\\w.-]*");

    private final Settings kafka;
    private final DeclaredTopics target;
    private final Map<String, Setting<?>> calls = new HashMap<>();
    private final Set<String> captured = new HashSet<>();

    DeliveryValidator(Settings settings, Report report) {
        super(settings, report);
        kafka = ConnectOptions.kafka(settings).getFirst().server();
        target = new DeclaredTopics(kafka);
        for (Option<Connector> option : List.of(ConnectOptions.CONNECTOR, ConnectOptions.CONNECTOR_CONFIG)) {
            for (Setting<Connector> call : settings.options().given(option)) {
                call.get()
                        .settings()
                        .keySet()
                        .forEach(key -> calls.put(call.get().name() + " " + key, call));
            }
        }
    }

    void run(List<Connector> connectors) {
        Map<String, Mirror.Source> sources = new HashMap<>();
        Mirror.sources(settings).forEach(each -> sources.put(Mirror.KIND + "-" + each.alias(), each));
        for (Connector connector : connectors) {
            switch (connector.setting(Connector.KIND)) {
                case Capture.KIND -> checkCapture(connector);
                case Mirror.KIND -> checkMirror(connector, sources.get(connector.name()));
                case Mirror.OFFSETS -> {}
                default -> checkPlugin(connector);
            }
        }
        checkGrants(connectors);
    }

    private @Nullable Setting<?> call(Connector connector, String key) {
        return calls.get(connector.name() + " " + key);
    }

    private void reportSkipping(Connector connector, String key, String values, String fix) {
        if (connector.setting(key).strip().matches("(?i)" + values)) {
            add(
                    SKIPS,
                    call(connector, key),
                    "with this " + key + ", " + connector.name() + " drops a record that it cannot send",
                    fix);
        }
    }

    private void checkCapture(Connector capture) {
        reportSkipping(
                capture,
                "errors.tolerance",
                "all",
                "remove the call. For large rows, raise message.max.bytes on " + kafka.name());
        reportSkipping(capture, "event.processing.failure.handling.mode", "warn|skip|ignore", "remove the call");
        String heartbeat = "heartbeat.interval.ms";
        if (!capture.setting(heartbeat).strip().matches("[1-9]\\d{0,4}")) {
            add(
                    ConnectValidator.IMPAIRED,
                    call(capture, heartbeat),
                    "without frequent heartbeats, the Job cannot confirm that the changes reach Kafka",
                    "remove the call");
        }
        List<String> tables =
                Connector.items(capture.setting("table.include.list").replace("[.]", "."));
        tables.forEach(table -> captured.add(capture.setting("topic.prefix") + "." + table));
        for (String key : List.of(Capture.INCLUDED_COLUMNS, Capture.EXCLUDED_COLUMNS)) {
            List<Pattern> patterns = patterns(capture, key, Pattern.CASE_INSENSITIVE);
            for (Pattern pattern : patterns) {
                if (tables.stream().noneMatch(table -> mayMatch(pattern, table + "."))) {
                    add(
                            FILTER,
                            call(capture, key),
                            "'" + pattern + "' in " + key + " matches no column of a captured table",
                            "write schema.table.column, such as " + tables.getFirst() + "."
                                    + pattern.pattern().replaceAll(".*\\W", ""));
                }
            }
            List<String> empty = tables.stream()
                    .filter(table -> patterns.stream().noneMatch(pattern -> mayMatch(pattern, table + ".")))
                    .toList();
            if (key.equals(Capture.INCLUDED_COLUMNS) && !patterns.isEmpty() && !empty.isEmpty()) {
                add(
                        FILTER,
                        call(capture, key),
                        key + " matches no column of " + Counts.first(10, empty),
                        "add their columns, such as " + empty.getFirst() + "[.].*");
            }
        }
    }

    /** @param source null for a cluster that is no stack */
    private void checkMirror(Connector mirror, Mirror.@Nullable Source source) {
        reportSkipping(
                mirror,
                "errors.tolerance",
                "all",
                "remove the call. For large records, raise the topic's max.message.bytes on " + kafka.name());
        DeclaredTopics declared = source == null ? null : new DeclaredTopics(source.server());
        List<String> owners = source == null
                ? List.of()
                : source.server().security().logins().stream()
                        .filter(login ->
                                !login.name().equals(source.connection().login().name()))
                        .map(login -> login.name() + ".")
                        .toList();
        for (String key : List.of("topics", "topics.exclude", "groups", "groups.exclude", Mirror.PARTIAL)) {
            for (Pattern pattern : patterns(mirror, key, 0)) {
                boolean isGlob = GLOB.matcher(pattern.pattern()).matches();
                boolean isUnknown = declared != null
                        && !key.startsWith("groups")
                        && !declared.names().isEmpty()
                        && declared.names().stream().noneMatch(pattern.asMatchPredicate())
                        && owners.stream().noneMatch(prefix -> mayMatch(pattern, prefix));
                if (isGlob || isUnknown) {
                    add(
                            FILTER,
                            call(mirror, key),
                            "'" + pattern + "' in " + key
                                    + (isGlob ? " is a glob" : " matches no declared topic of the source"),
                            isGlob
                                    ? "write " + pattern.pattern().replace("*", ".*")
                                    : "write a whole name, or " + pattern
                                            + ".* for a prefix. Or declare the topic on the source");
                }
            }
        }
        if (source != null && declared != null) {
            compareTopics(mirror, source.call(), declared);
        }
    }

    private void compareTopics(Connector mirror, @Nullable Setting<?> call, DeclaredTopics source) {
        Predicate<String> isCompared = topic -> MirrorAccess.matches(mirror.setting("topics"), topic)
                && !MirrorAccess.matches(mirror.setting("topics.exclude"), topic)
                && !MirrorAccess.matches(mirror.setting(Mirror.PARTIAL), topic);
        String accept = ". If that is intended, add the topic to the mirror's " + Mirror.PARTIAL;
        for (String topic : target.names()) {
            List<String> losses = target.lossesSince(source, topic);
            if (!losses.isEmpty() && isCompared.test(topic)) {
                add(
                        KEEPS_LESS,
                        call,
                        kafka.name() + " declares the topic " + topic + " with " + String.join(", ", losses),
                        "declare the source's settings, or remove the declaration so that the mirror creates it"
                                + accept);
            }
        }
        for (String topic : source.names()) {
            if (topic.endsWith("heartbeats") && isCompared.test(topic)) {
                add(
                        KEEPS_LESS,
                        call,
                        "MirrorMaker renames the topic " + topic + " to " + mirror.setting("source.cluster.alias") + "."
                                + topic,
                        "let its clients use that name on the target" + accept);
            }
        }
    }

    private void checkPlugin(Connector connector) {
        if (connector.setting("errors.deadletterqueue.topic.name").isBlank()) {
            reportSkipping(
                    connector,
                    "errors.tolerance",
                    "all",
                    "remove the setting, or give a sink errors.deadletterqueue.topic.name");
        }
        List<Login> logins = kafka.security().logins().stream()
                .filter(login -> login.name().equals(settings.name()))
                .toList();
        // A mirror's login can read all topics.
        boolean isLimited = target.hasAcls() && !Mirror.isIn(settings);
        for (String topic : isLimited ? Connector.items(connector.setting("topics")) : List.<String>of()) {
            boolean isGranted = topic.contains("${")
                    || (topic + ".").startsWith(settings.name() + ".")
                    || logins.stream().anyMatch(login -> Acl.mayRead(login, topic));
            if (!isGranted) {
                add(
                        DENIED,
                        call(connector, "topics"),
                        connector.name() + " cannot read the topic " + topic,
                        "call .uses(kafka, Grant.read(\"" + topic + "\"))");
            }
        }
    }

    /** Finds the results of {@code topicOf} for tables that are not captured. */
    private void checkGrants(List<Connector> connectors) {
        List<String> prefixes = connectors.stream()
                .filter(each -> each.setting(Connector.KIND).equals(Capture.KIND)
                        && each.setting("transforms").isBlank())
                .map(each -> each.setting("topic.prefix") + ".")
                .toList();
        for (String topic : target.names()) {
            if (!captured.contains(topic)
                    && prefixes.stream().anyMatch(topic::startsWith)
                    && !topic.matches(".*[.](signals|transaction|message)")) {
                add(
                        NOT_CAPTURED,
                        null,
                        kafka.name() + " declares the topic " + topic + ", whose table is not captured",
                        correction(topic));
            }
        }
        for (Setting<Login> call : kafka.loginSettings()) {
            for (Grant grant : call.get().grants()) {
                String topic = grant.name();
                if (!grant.isPrefix()
                        && !grant.isOfGroup()
                        && !captured.contains(topic)
                        && prefixes.stream()
                                .anyMatch(prefix ->
                                        topic.startsWith(prefix) && topic.indexOf('.', prefix.length()) > 0)) {
                    add(
                            NOT_CAPTURED,
                            call,
                            call.get().name() + " is granted " + topic + ", whose table is not captured",
                            correction(topic));
                }
            }
        }
    }

    private String correction(String topic) {
        String meant = Nearest.to(topic, new TreeSet<>(captured));
        return meant.isEmpty()
                ? "take the name from topicOf(...), and add the table to .captures(...)"
                : "did you mean " + meant + "?";
    }

    /** Returns the expressions that the user has given, and reports those that are invalid. */
    private List<Pattern> patterns(Connector connector, String key, int flags) {
        List<Pattern> patterns = new ArrayList<>();
        Setting<?> call = call(connector, key);
        String list = call != null && call.get() instanceof Connector given ? given.setting(key) : "";
        for (String item : list.contains("${") ? List.<String>of() : Connector.items(list)) {
            try {
                patterns.add(Pattern.compile(item, flags));
            } catch (PatternSyntaxException e) {
                add(
                        ConnectorValidator.ILLEGAL,
                        call,
                        "'" + item + "' in " + key + " is not a regular expression",
                        item.startsWith("*") ? "write ." + item : "correct it: " + e.getDescription());
            }
        }
        return patterns;
    }

    /** Whether the pattern can match a name that begins so. */
    @SuppressWarnings("JdkObsolete") // only hitEnd tells whether more input could match
    private static boolean mayMatch(Pattern pattern, String prefix) {
        Matcher matcher = pattern.matcher(prefix);
        return matcher.matches() || matcher.hitEnd();
    }
}
