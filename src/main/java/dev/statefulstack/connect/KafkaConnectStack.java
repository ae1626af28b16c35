package dev.statefulstack.connect;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.JvmOptions;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.credential.CredentialSource;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.systems.connect.Capture;
import dev.statefulstack.internal.systems.connect.ConnectModeler;
import dev.statefulstack.internal.systems.connect.ConnectOptions;
import dev.statefulstack.internal.systems.connect.ConnectSignals;
import dev.statefulstack.internal.systems.connect.ConnectSizing;
import dev.statefulstack.internal.systems.connect.ConnectState;
import dev.statefulstack.internal.systems.connect.ConnectValidator;
import dev.statefulstack.internal.systems.connect.Connector;
import dev.statefulstack.internal.systems.connect.ConnectorValidator;
import dev.statefulstack.internal.systems.connect.DeliveryValidator;
import dev.statefulstack.internal.systems.connect.KafkaConnect;
import dev.statefulstack.internal.systems.connect.Mirror;
import dev.statefulstack.internal.systems.connect.RemoteMirror;
import dev.statefulstack.internal.systems.connect.RemoteMirrorValidator;
import dev.statefulstack.internal.systems.connect.RemoteSource;
import dev.statefulstack.internal.systems.connect.ValueValidator;
import dev.statefulstack.internal.systems.kafka.Kafka;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.DevelopmentShape;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.KnownRules;
import dev.statefulstack.stack.Requirement;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.stack.StackValues;
import dev.statefulstack.stack.WorkerBase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Kafka Connect workers with declared connectors. They keep their state in the Kafka stack that they {@linkplain #uses use}. */
@CheckReturnValue
public final class KafkaConnectStack extends WorkerBase<KafkaConnectStack> {
    private KafkaConnectStack(Options options) {
        super(options);
    }

    /** Creates two workers. Their StatefulSet, their group and their logins get this name. */
    public static KafkaConnectStack named(String name) {
        return new KafkaConnectStack(options(name, Kafka.SPEC.defaultImage(), "500m", "2Gi"));
    }

    /**
     * Connects the workers to a server of their environment, with a login and these grants. They need exactly one Kafka stack. For other servers, connectors can refer to the variables that an application would get.
     */
    public KafkaConnectStack uses(ServerBase<?> server, Grant... grants) {
        return use("uses", server, listOf(grants), purposeOf(server), listOf(grants));
    }

    /** Connects the workers to a custom system, as an application is connected. A grant is an error. */
    public KafkaConnectStack uses(StackBase<?> system, Grant... grants) {
        return use("uses", system, listOf(grants), purposeOf(system), listOf(grants));
    }

    /** Connects the workers to a server or a custom system, and names its variables and files as if the server had this name. */
    public KafkaConnectStack uses(String name, StackBase<?> server, Grant... grants) {
        return useAs(name, server, listOf(grants), purposeOf(server));
    }

    private static ConnectOptions.Plain purposeOf(StackBase<?> server) {
        return new ConnectOptions.Plain(server instanceof KafkaStack);
    }

    /** Removes the connection and the grants that {@link #uses} added for this server. */
    public KafkaConnectStack withoutUses(ServerBase<?> server) {
        return withoutUse("withoutUses", server, ConnectOptions.Plain.class::isInstance, List.of());
    }

    /** Removes the connection that {@link #uses} added for this custom system. */
    public KafkaConnectStack withoutUses(StackBase<?> system) {
        return withoutUse("withoutUses", system, ConnectOptions.Plain.class::isInstance, List.of());
    }

    /**
     * Streams the rows and changes of these tables to Kafka, with the Debezium connector {@code capture-<server>-<database>}. It enables the server's {@code failoverSlots}. Calls add up.
     *
     * @param tables each with its schema and without quotes, such as {@code public.outbox}
     */
    public KafkaConnectStack captures(PostgreSqlStack server, String database, String... tables) {
        List<String> arguments = new ArrayList<>(listOf(tables));
        arguments.addFirst(database);
        return use("captures", server, List.of(Grant.read(database)), new Capture(database, listOf(tables)), arguments);
    }

    /** Removes the {@link #captures} of this database. */
    public KafkaConnectStack withoutCaptures(PostgreSqlStack server, String database) {
        return withoutUse(
                "withoutCaptures",
                server,
                purpose ->
                        purpose instanceof Capture capture && capture.database().equals(database),
                Collections.singletonList(database));
    }

    /** Returns the topic of a captured table, such as {@code connect.db.orders.public.outbox}. */
    public String topicOf(PostgreSqlStack server, String database, String table) {
        return Capture.topicPrefix(name(), server.name(), database) + "." + table;
    }

    /** Copies the topics and consumer offsets of another Kafka stack under the same names, with the connector {@code mirror-<source>}. */
    public KafkaConnectStack mirrors(KafkaStack source) {
        return use("mirrors", source, List.of(), new Mirror(), List.of());
    }

    /**
     * Mirrors a Kafka stack of another environment through its external listener, with the connector {@code mirror-<environment>-<source>}.
     * A secure source needs a {@code mirrorLogin}, and {@code requirements} lists the Secrets to copy.
     *
     * @param environment a named environment, with all its options
     * @param source identifies the stack of the same namespace and name in that environment
     */
    public KafkaConnectStack mirrors(Environment environment, KafkaStack source) {
        return add(
                RemoteMirror.OPTION,
                environment == null || source == null ? null : new RemoteMirror(environment, source),
                RemoteMirror.arguments(environment, source));
    }

    /** Mirrors a Kafka cluster that is no stack. The settings are those of a client, with at least {@code bootstrap.servers}. */
    public KafkaConnectStack mirrors(String name, Map<String, String> settings) {
        return put(ConnectOptions.OUTSIDE_MIRROR, Connector.of(name, settings), name, Connector.quoted(settings));
    }

    /** Removes the mirror of this stack. */
    public KafkaConnectStack withoutMirrors(KafkaStack source) {
        return withoutUse("withoutMirrors", source, Mirror.class::isInstance, List.of());
    }

    /** Removes the mirror of this stack of another environment. */
    public KafkaConnectStack withoutMirrors(Environment environment, KafkaStack source) {
        return unsetMatching(
                RemoteMirror.OPTION,
                each -> each instanceof RemoteMirror mirror && mirror.isOf(environment, source),
                "withoutMirrors",
                RemoteMirror.arguments(environment, source));
    }

    /** Removes the mirror of this outside cluster. */
    public KafkaConnectStack withoutMirrors(String name) {
        return unset(ConnectOptions.OUTSIDE_MIRROR, name, "withoutMirrors");
    }

    /** Declares a connector. A value can refer to a variable of {@link #envFromSecret} as <code>${env:NAME}</code>. */
    public KafkaConnectStack connector(String name, String connectorClass, Map<String, String> settings) {
        Connector connector = connectorClass == null ? null : Connector.of(name, settings);
        return put(
                ConnectOptions.CONNECTOR,
                connector == null ? null : connector.with(Connector.CLASS, connectorClass),
                name,
                connectorClass,
                Connector.quoted(settings));
    }

    /** Removes a {@link #connector}. It stops, and keeps its offsets. */
    public KafkaConnectStack withoutConnector(String name) {
        return discard(ConnectOptions.CONNECTOR_CONFIG, name).unset(ConnectOptions.CONNECTOR, name, "withoutConnector");
    }

    /** Sets or replaces one setting of a connector, also of a capture or a mirror. */
    public KafkaConnectStack connectorConfig(String connector, String key, String value) {
        return add(
                ConnectOptions.CONNECTOR_CONFIG,
                Connector.of(connector, Collections.singletonMap(key, value)),
                connector,
                key,
                Connector.quoted(value));
    }

    /** Removes a setting that {@link #connectorConfig} added. */
    public KafkaConnectStack withoutConnectorConfig(String connector, String key) {
        return unsetMatching(
                ConnectOptions.CONNECTOR_CONFIG,
                each -> key != null
                        && each.name().equals(connector)
                        && each.settings().containsKey(key),
                "withoutConnectorConfig",
                connector,
                key);
    }

    /**
     * Copies a plugin's directory from an image whenever a worker starts. The image needs {@code cp}. The name {@code debezium-postgres} replaces the plugin of {@link #captures}.
     */
    public KafkaConnectStack plugin(String name, String image, String directory) {
        return put(
                ConnectOptions.PLUGIN,
                name == null || image == null || directory == null
                        ? null
                        : new ConnectOptions.Plugin(name, image, directory),
                name,
                image,
                directory);
    }

    /** Removes a {@link #plugin}. */
    public KafkaConnectStack withoutPlugin(String name) {
        return unset(ConnectOptions.PLUGIN, name, "withoutPlugin");
    }

    /** Mounts the keys of an existing Secret as files in {@code /etc/secrets/<secret>}, for settings that take a path. */
    public KafkaConnectStack secretFiles(String secret) {
        return put(ConnectOptions.SECRET_FILES, secret, secret);
    }

    /** Removes a mount that {@link #secretFiles} added. */
    public KafkaConnectStack withoutSecretFiles(String secret) {
        return unset(ConnectOptions.SECRET_FILES, secret, "withoutSecretFiles");
    }

    /** Sets a setting of the workers, such as {@code value.converter}. Changing it restarts them. */
    public KafkaConnectStack config(String key, String value) {
        return put(ConnectOptions.CONFIG, entry(key, value), key, value);
    }

    /** Removes a setting that {@link #config} added. */
    public KafkaConnectStack withoutConfig(String key) {
        return unset(ConnectOptions.CONFIG, key, "withoutConfig");
    }

    /** Adds one option to the workers' JVM. Calls add up. */
    public KafkaConnectStack jvmOption(String option) {
        return put(JvmOptions.OPTION, option, option);
    }

    /** Removes an option that {@link #jvmOption} added. */
    public KafkaConnectStack withoutJvmOption(String option) {
        return unset(JvmOptions.OPTION, option, "withoutJvmOption");
    }

    /** A missing array becomes a null argument, which a finding reports. */
    private static <T> List<T> listOf(T[] values) {
        return values == null ? Collections.singletonList(null) : Arrays.asList(values.clone());
    }

    @Override
    protected List<Releases> releases() {
        return Kafka.SPEC.releases();
    }

    @Override
    protected KafkaConnectStack copy(Options options) {
        return new KafkaConnectStack(options);
    }

    @Override
    protected List<Rule> rules() {
        List<Rule> rules = new ArrayList<>(Rule.in(
                ConnectValidator.class,
                ConnectorValidator.class,
                ValueValidator.class,
                DeliveryValidator.class,
                RemoteMirrorValidator.class,
                SettingRules.class,
                JvmOptions.class));
        rules.addAll(KnownRules.ofConnections());
        return rules;
    }

    @Override
    protected void check(Settings settings, Report report) {
        new ConnectValidator(settings, report).run();
    }

    @Override
    protected List<Requirement> nodeRequirements(Inventory own) {
        return RemoteSource.requirements(new Settings(StackValues.options(this)));
    }

    @Override
    protected CredentialSource credentials() {
        return KafkaConnect.SPEC;
    }

    @Override
    protected DevelopmentShape development(DevelopmentShape shape) {
        return Mirror.neverLocally(shape.size("768Mi"));
    }

    @Override
    protected Sizing sizing(Settings settings) {
        return new ConnectSizing(settings);
    }

    @Override
    protected Signals signals(Settings settings) {
        return ConnectSignals.ALL;
    }

    @Override
    protected StackModel model(Settings settings) {
        return new ConnectModeler(settings).model();
    }

    @Override
    protected DesiredState desiredState(Settings settings) {
        return ConnectState.of(settings);
    }
}
