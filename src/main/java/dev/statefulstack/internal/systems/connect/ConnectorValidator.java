package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.Connections;
import dev.statefulstack.internal.generate.ServerUse;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.text.values.ImageReference;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Validates the declared connectors. Only the workers know a plugin's own settings, so the Job reports mistakes in those. */
public final class ConnectorValidator extends ChecksBase {
    static final Rule ILLEGAL = Rule.fatal(
            "connector-illegal", "the connector would not run, or could miss records without failing", "statefulstack");

    private static final int LONGEST_TOPIC = 249;

    /** The kind of each connector, by name. */
    private final Map<String, String> kinds = new TreeMap<>();

    private final Set<String> extensions = new HashSet<>();
    private final ValueValidator values;
    private final ConnectSettings known;

    ConnectorValidator(Settings settings, Report report) {
        super(settings, report);
        values = new ValueValidator(settings, report);
        ImageReference image = settings.imageReference();
        known = new ConnectSettings(image == null ? null : image.version());
    }

    void run() {
        Connections connections = new Connections(settings);
        connections.wired(Capture.class).forEach(this::checkTables);
        // A server with errors has no variables and no connector, and reports them itself.
        if (connections.wired(ServerUse.class).size()
                < connections.purposes(ServerUse.class).size()) {
            return;
        }
        List<Connector> all = Connector.in(settings);
        for (Connector each : all) {
            Connector.items(each.setting("converters") + "," + each.setting("post.processors"))
                    .forEach(name -> extensions.add(each.name() + " " + name));
            if (kinds.put(each.name(), each.settings().getOrDefault(Connector.KIND, "")) != null) {
                add(
                        ILLEGAL,
                        null,
                        "two connectors are named " + each.name(),
                        "rename one. To change a capture or a mirror, call .connectorConfig(...)");
            }
        }
        for (Setting<Connector> call : settings.options().given(ConnectOptions.CONNECTOR)) {
            checkDeclaration(call, Connector.CLASS);
            call.get().settings().forEach((key, value) -> add(call, known.ofConnector("", key, value)));
        }
        for (Setting<Connector> call : settings.options().given(ConnectOptions.OUTSIDE_MIRROR)) {
            checkDeclaration(call, "bootstrap.servers");
            call.get()
                    .settings()
                    .forEach((key, value) -> add(call, known.ofSource(call.get().name(), key, value)));
        }
        settings.options().given(ConnectOptions.CONNECTOR_CONFIG).forEach(this::checkOverride);
        for (Setting<KeyValue> call : settings.options().given(ConnectOptions.CONFIG)) {
            values.check(call, call.get().key(), call.get().value());
            add(call, known.ofWorker(call.get().key(), call.get().value()));
        }
        new DeliveryValidator(settings, report).run(all);
    }

    private void checkTables(ServerUse.Wired<Capture> use) {
        if (use.purpose().tables().isEmpty()) {
            add(ILLEGAL, use.call(), "the call names no table", "add the tables, such as \"public.outbox\"");
        }
        for (String table : use.purpose().tables()) {
            if (!table.matches("[\\w-]{1,63}\\.[\\w-]{1,63}")) {
                add(
                        ILLEGAL,
                        use.call(),
                        "'" + table + "' is not a schema and a table",
                        table.matches("[\\w-]{1,63}")
                                ? "write \"public." + table + "\""
                                : "write schema.table with letters, digits, dashes and underscores, without quotes or wildcards");
            } else if (Capture.topicPrefix(
                                            settings.name(),
                                            use.server().name(),
                                            use.purpose().database())
                                    .length()
                            + table.length()
                    >= LONGEST_TOPIC) {
                add(
                        ILLEGAL,
                        use.call(),
                        "the topic of " + table + " would have more than " + LONGEST_TOPIC + " characters",
                        "give the stack a shorter name");
            }
        }
    }

    private void checkDeclaration(Setting<Connector> call, String required) {
        Connector connector = call.get();
        if (!connector.name().matches("\\w[\\w.-]{0,99}")) {
            add(
                    ILLEGAL,
                    call,
                    "'" + connector.name() + "' is not a valid name",
                    "use up to 100 letters, digits, dots, dashes and underscores");
        }
        if (connector.settings().getOrDefault(required, "").isBlank()) {
            add(ILLEGAL, call, required + " is missing", "add it to the call");
        }
        if (!connector.settings().getOrDefault("name", connector.name()).equals(connector.name())) {
            add(ILLEGAL, call, "the settings have another name", "remove the setting name");
        }
        connector.settings().forEach((key, value) -> values.check(call, key, value));
    }

    private void checkOverride(Setting<Connector> call) {
        String name = call.get().name();
        String kind = kinds.get(name);
        if (kind == null) {
            add(
                    ILLEGAL,
                    call,
                    "the stack has no connector '" + name + "'",
                    kinds.isEmpty()
                            ? "declare it, or remove the call"
                            : "name one of " + Counts.first(10, List.copyOf(kinds.keySet())));
            return;
        }
        if (kind.equals(Mirror.OFFSETS)) {
            add(
                    ILLEGAL,
                    call,
                    "both connectors of a mirror share their settings",
                    "name " + name.substring(0, name.lastIndexOf('.')));
        }
        String fixed = kind.equals(Capture.KIND) ? Capture.FIXED : kind.equals(Mirror.KIND) ? Mirror.FIXED : "";
        call.get().settings().forEach((key, value) -> {
            if (key.matches(fixed)
                    || List.of("name", Connector.CLASS, Connector.KIND).contains(key)) {
                add(
                        ILLEGAL,
                        call,
                        "the stack computes " + key,
                        "remove the call, or declare all settings yourself with .connector(...)");
            } else if (kind.equals(Capture.KIND) && key.equals("snapshot.mode") && !value.matches("initial|no_data")) {
                add(
                        ILLEGAL,
                        call,
                        "this snapshot.mode would hide a gap, or stream no changes",
                        "write initial or no_data");
            } else if (!isOfExtension(name, key)) {
                add(call, known.ofConnector(kind, key, value));
            }
            values.check(call, key, value);
        });
    }

    /** Debezium's converters and post processors have settings below names of their own. */
    private boolean isOfExtension(String connector, String key) {
        return extensions.contains(connector + " " + key.split("\\.", 2)[0]);
    }
}
