package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.internal.generate.Connections;
import dev.statefulstack.internal.generate.ServerUse;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.systems.kafka.MirrorAccess;
import dev.statefulstack.internal.systems.postgresql.Publication;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The Debezium connector of {@code captures}. Source: debezium/debezium aad55199 PostgresConnectorTask, postgresql.adoc. */
public record Capture(String database, List<String> tables) implements ServerUse {
    public static final String KIND = "capture";
    static final ConnectOptions.Plugin DEBEZIUM = new ConnectOptions.Plugin(
            "debezium-postgres", "quay.io/debezium/connect:3.8.0.Final", "/kafka/connect/debezium-connector-postgres");

    /** Matches the settings that the Jobs depend on, or that would hide a gap. */
    public static final String FIXED =
            "database\\.(hostname|port|dbname|user|password|ssl.*)|slot\\.(name|failover|drop.*)|publication\\..*|plugin\\.name"
                    + "|(table|schema)\\.(in|ex)clude\\.list|topic\\.prefix|signal\\.data\\.collection|heartbeat\\.action\\.query|offset\\.mismatch\\.strategy";

    public static final String INCLUDED_COLUMNS = "column.include.list";
    public static final String EXCLUDED_COLUMNS = "column.exclude.list";

    @Override
    public List<Demand<?>> demands(Settings worker) {
        return List.of(new Demand<>(Publication.OPTION, new Publication(worker.name(), database, tables)));
    }

    static boolean isIn(Settings settings) {
        return !new Connections(settings).purposes(Capture.class).isEmpty();
    }

    /** It begins with the login's name, so the login owns the topics. */
    public static String topicPrefix(String stack, String server, String database) {
        return stack + "." + server + "." + database;
    }

    static List<Connector> connectors(Settings settings) {
        Map<String, Wired<Capture>> servers = new TreeMap<>();
        new Connections(settings)
                .wired(Capture.class)
                .forEach(each -> servers.put(each.server().name(), each));
        Map<String, String> sizes = servers.isEmpty() ? Collections.emptyMap() : new RecordSizes(settings).ofCapture();
        return servers.values().stream()
                .flatMap(each -> Publication.in(each.server().options()).stream()
                        .filter(publication -> publication.login().equals(settings.name()))
                        .map(publication -> withSignals(
                                connector(publication, each).with(sizes).configured(settings))))
                .toList();
    }

    /** The Job requests snapshots through the signal table, and confirms them by notifications. No setting may hide either. */
    private static Connector withSignals(Connector configured) {
        String signals = configured.setting("slot.name") + "[.]signals[.]";
        Connector connector = configured.including("notification.enabled.channels", "sink");
        if (connector.settings().containsKey("signal.enabled.channels")) {
            connector = connector.including("signal.enabled.channels", "source");
        }
        if (!connector.setting(INCLUDED_COLUMNS).isBlank()) {
            connector = connector.including(INCLUDED_COLUMNS, signals + ".*");
        }
        List<String> excluded = new ArrayList<>(Connector.items(connector.setting(EXCLUDED_COLUMNS)));
        excluded.replaceAll(item -> Stream.of("id", "type", "data")
                        .anyMatch(column -> MirrorAccess.matches("(?i)" + item, signals.replace("[.]", ".") + column))
                ? "(?!" + signals + ")(?:" + item + ")"
                : item);
        return excluded.isEmpty() ? connector : connector.with(EXCLUDED_COLUMNS, String.join(",", excluded));
    }

    private static Connector connector(Publication publication, Wired<Capture> use) {
        String name = publication.name();
        Map<String, String> all = connection(use);
        all.putAll(Connector.topicCreation());
        all.put(Connector.KIND, KIND);
        all.put(Connector.CLASS, "io.debezium.connector.postgresql.PostgresConnector");
        all.put("database.dbname", publication.database());
        all.put("table.include.list", String.join(",", publication.tables()).replace(".", "[.]"));
        all.put("topic.prefix", topicPrefix(publication.login(), use.server().name(), publication.database()));
        all.put("plugin.name", "pgoutput");
        all.put("publication.name", name);
        all.put("publication.autocreate.mode", "disabled");
        all.put("slot.name", name);
        all.put("slot.failover", "true");
        all.put("offset.mismatch.strategy", "trust_offset");
        all.put("topic.heartbeat.prefix", publication.login() + ".heartbeat");
        all.put("heartbeat.interval.ms", "10000");
        all.put("heartbeat.action.query", "UPDATE " + name + ".heartbeat SET at = now()");
        all.put("signal.data.collection", name + ".signals");
        // A user's transforms that spare the heartbeats then spare this topic too.
        all.put(
                "notification.sink.topic.name",
                all.get("topic.heartbeat.prefix") + "." + all.get("topic.prefix") + ".notifications");
        all.put("incremental.snapshot.watermarking.strategy", "insert_delete");
        // The default encodes bytes, which are unreadable without the scale in a schema.
        all.put("decimal.handling.mode", "string");
        return new Connector(KIND + "-" + use.server().name() + "-" + publication.database(), all);
    }

    /** It bypasses the pooler. */
    private static Map<String, String> connection(Wired<Capture> use) {
        Connection login = use.connection();
        Map<String, String> all = new TreeMap<>();
        all.put("database.hostname", use.server().dns().service(use.server().name()));
        all.put("database.port", "5432");
        all.put("database.user", WorkerConfig.reference(login, Connection.USERNAME));
        all.put("database.password", WorkerConfig.reference(login, Connection.PASSWORD));
        if (login.has(Connection.CA_FILE)) {
            all.put("database.sslmode", "verify-full");
            all.put("database.sslrootcert", login.reference(Connection.CA_FILE));
        }
        all.put("driver.targetServerType", "primary");
        // A dead node closes no connection.
        all.put("driver.socketTimeout", "120");
        all.put(
                "driver.options",
                "-c statement_timeout=0 -c transaction_timeout=0 -c idle_session_timeout=0 -c idle_in_transaction_session_timeout=0");
        return all;
    }
}
