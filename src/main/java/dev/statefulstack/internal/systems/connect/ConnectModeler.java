package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.internal.generate.Connections;
import dev.statefulstack.internal.generate.monitoring.JmxAgent;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.credential.SecretCopy;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.systems.kafka.Kafka;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Plans the workers. They are a StatefulSet without PVCs, because a worker gets its tasks back only under the same address. */
public record ConnectModeler(Settings settings) {
    static final String FOLDER = "/etc/kafka-connect";
    public static final String API = FOLDER + "/api.sh";
    public static final String CONTAINER = "worker";

    /** The user of Kafka's image, and a read-only root. */
    static final Container.Security RESTRICTED = new Container.Security(1000L, true);

    public StackModel model() {
        ConnectSecurityMode mode = ConnectSecurityMode.of(settings);
        ConfigData config = config();
        JmxAgent agent = settings.monitoring() == null
                ? null
                : new JmxAgent(
                        settings.name(),
                        JmxAgent.IMAGE,
                        JmxAgent.JAR,
                        JmxAgent.PORT,
                        Template.load("connect/metrics.yaml").fill());
        List<Port> ports = new ArrayList<>(mode.ports());
        Storage storage = storage(config);
        if (agent != null) {
            ports.add(agent.port());
            storage = agent.addTo(storage);
        }
        StackModel model = settings.model(
                        Kafka.CONNECT,
                        version().text(),
                        Group.stateful(identity(), ports, container(agent), storage, lifecycle(mode)))
                .withRollingConfig(config, config.checksum())
                .withCertificates(mode.acceptsHttps() ? List.of(certificate()) : List.of());
        return withCopies(agent == null ? model : model.withConfig(agent.config()));
    }

    /** Tells the commands which Secrets come from other environments. */
    private StackModel withCopies(StackModel model) {
        List<SecretCopy> copies = new ArrayList<>();
        RemoteMirror.sources(settings)
                .forEach(source -> copies.addAll(source.copies().keySet()));
        return copies.isEmpty()
                ? model
                : new StackModel(
                        model.target(),
                        model.labels().withAnnotation(Labels.SECRET_COPIES, SecretCopy.text(copies)),
                        model.placement(),
                        model.protection(),
                        model.parts());
    }

    private Version version() {
        return Objects.requireNonNull(
                Objects.requireNonNull(settings.imageReference()).version());
    }

    Identity identity() {
        return Identity.only(settings.name(), settings.replicas(), settings.firstOrdinal());
    }

    /** Returns the Secrets that both the workers and the Job mount. */
    List<Storage.Files> secrets() {
        List<Storage.Files> files = new ArrayList<>();
        for (String secret : new TreeSet<>(settings.options().values(ConnectOptions.SECRET_FILES))) {
            files.add(new Storage.Files(
                    "secret-" + files.size(), "/etc/secrets/" + secret, Storage.Files.Source.SECRET, secret));
        }
        files.addAll(new Connections(settings).files());
        if (ConnectSecurityMode.of(settings).acceptsHttps()) {
            files.add(settings.security().membersFiles());
        }
        return files;
    }

    private ConfigData config() {
        Map<String, String> files = new TreeMap<>();
        files.put("worker.properties", WorkerConfig.text(settings));
        files.put("log4j2.yaml", Template.load("connect/log4j2.yaml").fill());
        files.put(
                "start.sh",
                Template.load("connect/start.sh")
                        .fill(
                                "members",
                                SecurePaths.MEMBERS,
                                "mitigations",
                                Kafka.jvm(version()).advisories().jvmOptions(),
                                "stores",
                                WorkerConfig.STORES,
                                "kafka",
                                ConnectOptions.kafka(settings)
                                        .getFirst()
                                        .connection()
                                        .reference(Connection.ADDRESS)));
        files.put(
                "api.sh",
                Template.load("connect/api.sh")
                        .fill(
                                "members",
                                SecurePaths.MEMBERS,
                                "domain",
                                settings.dns().service(identity().headless()),
                                "http",
                                Integer.toString(ConnectSecurityMode.HTTP),
                                "https",
                                Integer.toString(ConnectSecurityMode.HTTPS)));
        return new ConfigData(settings.name() + "-config", files);
    }

    private Container container(@Nullable JmxAgent agent) {
        // Without its main thread, a worker would keep its port open.
        List<String> options = new ArrayList<>(List.of("-XX:+ExitOnOutOfMemoryError"));
        options.add(Kafka.DNS_CACHE);
        if (agent != null) {
            options.add(agent.flag());
        }
        options.addAll(Kafka.jvm(version()).options(settings));
        List<Env> env = new ArrayList<>(List.of(
                Env.podName(),
                Env.of(
                        "KAFKA_HEAP_OPTS",
                        "-Xmx" + (new ConnectSizing(settings).resident().bytes() >> 20) + "m"),
                Env.of("KAFKA_OPTS", String.join(" ", options)),
                Env.of("LOG_DIR", "/tmp")));
        env.addAll(new Connections(settings).env());
        return new Container(
                CONTAINER,
                settings.image(),
                new Container.Command(List.of("bash", FOLDER + "/start.sh"), List.of()),
                env,
                settings.resources(),
                RESTRICTED);
    }

    private Storage storage(ConfigData config) {
        List<Storage.Files> files = secrets();
        files.addFirst(new Storage.Files("config", FOLDER, Storage.Files.Source.CONFIG_MAP, config.name()));
        return new Storage(
                List.of(),
                List.of(
                        new Storage.Scratch("tmp", "/tmp", "256Mi", false),
                        Storage.Scratch.ofMemory("keystores", WorkerConfig.STORES, "1Mi")),
                files,
                ConnectOptions.plugins(settings).values().stream()
                        .map(plugin -> new Storage.Copy(
                                "plugin-" + plugin.name(),
                                WorkerConfig.PLUGINS + "/" + plugin.name(),
                                "1Gi",
                                plugin.image(),
                                plugin.directory() + "/."))
                        .toList());
    }

    /** The kubelet has no certificate for an HTTP probe. Only readiness depends on Kafka once the worker has started. */
    private static Lifecycle lifecycle(ConnectSecurityMode mode) {
        Probe listens = Probe.tcp(mode.advertised().name());
        return new Lifecycle(
                Lifecycle.Start.PARALLEL,
                new Lifecycle.Probes(
                        listens.every(5).failures(180),
                        Probe.exec("bash", API, "GET", "/health").timeout(10),
                        listens.failures(6)),
                new Lifecycle.Stop(60, null),
                10);
    }

    private Certificate certificate() {
        return new Certificate(
                settings.security().membersSecret(),
                settings.dns().certificateNames(List.of(identity().headless())),
                EnumSet.of(
                        Certificate.Need.PKCS8,
                        Certificate.Need.CLIENT,
                        Certificate.Need.ISSUER,
                        Certificate.Need.OWN_CA),
                null);
    }
}
