package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.Exporter;
import dev.statefulstack.internal.model.Monitor;
import dev.statefulstack.internal.model.Resources;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;

/** The Deployment of {@code consumerLag}. It runs the {@link AdminProgram} as a client, so it has no credentials of a member. */
public final class LagExporter {
    static final String PURPOSE = "lag";

    /** The port of kafka_exporter. */
    private static final Port PORT = new Port(PURPOSE, 9308, Port.Role.METRICS, "http");

    private static final String DIRECTORY = SecurePaths.ROOT + PURPOSE;

    private LagExporter() {}

    public static boolean isEnabled(Settings settings) {
        return settings.options().find(KafkaOptions.CONSUMER_LAG) != null;
    }

    static boolean hasUser(Settings settings) {
        return isEnabled(settings) && KafkaSecurityMode.of(settings).hasSecureListeners();
    }

    static ConfigData config(Settings settings) {
        return new ConfigData(
                Task.name(settings.name(), PURPOSE),
                AdminProgram.files("LagServer", "LagMetrics", "Groups", "Clients"));
    }

    /** Adds the exporter to the monitor of {@code metrics}, if there is one. */
    static Monitor addTo(List<Monitor> monitors, Settings settings) {
        Monitor base = monitors.isEmpty()
                ? new Monitor(List.of(), List.of(), List.of(), null, List.of())
                : monitors.getFirst();
        List<Monitor.Endpoint> endpoints = new ArrayList<>(base.endpoints());
        endpoints.add(new Monitor.Endpoint(PURPOSE, null));
        return new Monitor(endpoints, List.of(of(settings)), base.scrapers(), base.labels(), base.ruleGroups());
    }

    public static Exporter of(Settings settings) {
        String name = hasUser(settings) ? Listener.SECURE : Listener.CLIENT;
        Listener listener = Listener.all(settings).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        KafkaDistribution image = Objects.requireNonNull(KafkaModeler.image(settings));
        List<Storage.Files> files = new ArrayList<>(List.of(new Storage.Files(
                "program", DIRECTORY, Storage.Files.Source.CONFIG_MAP, Task.name(settings.name(), PURPOSE))));
        if (listener.isEncrypted()) {
            files.add(settings.security().caFiles());
        }
        if (listener.usesSasl()) {
            files.add(settings.security().monitoringFiles());
        }
        Container container = new Container(
                PURPOSE,
                AdminProgram.image(settings),
                new Container.Command(
                        AdminProgram.command(DIRECTORY, "LagServer", Integer.toString(PORT.number())), List.of()),
                List.of(
                        Env.of("CLIENT_CONFIG", clientConfig(listener)),
                        Env.of(
                                "BOOTSTRAP_SERVERS",
                                settings.dns().service(settings.name()) + ":"
                                        + listener.port().number())),
                new Resources("50m", null, "256Mi"),
                new Container.Security(settings.user(image.contract().user()), true));
        Storage storage = new Storage(
                List.of(),
                List.of(new Storage.Scratch("tmp", "/tmp", "64Mi", false)),
                files,
                List.of(AdminProgram.libraries(settings, image)));
        return new Exporter(new Task(PURPOSE, container, storage, List.of(listener.port()), null), PORT);
    }

    private static String clientConfig(Listener listener) {
        Map<String, String> config = new LinkedHashMap<>();
        config.put("security.protocol", listener.protocol());
        if (listener.isEncrypted()) {
            config.put("ssl.truststore.type", "PEM");
            config.put("ssl.truststore.location", SecurePaths.CA + "/ca.crt");
        }
        if (listener.usesSasl()) {
            Listener.addFileProvider(config);
            config.put("sasl.mechanism", Sasl.SCRAM_MECHANISMS.getFirst());
            config.put(
                    "sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required username=\""
                            + Security.MONITORING_USER + "\" password=\""
                            + Listener.file(SecurePaths.MONITORING, SecurePaths.PASSWORD) + "\";");
        }
        StringJoiner lines = new StringJoiner("\n");
        config.forEach((key, value) -> lines.add(key + "=" + value));
        return lines.toString();
    }
}
