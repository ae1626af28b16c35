package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.internal.generate.Connections;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.AdminClient;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Resources;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.systems.kafka.AdminProgram;
import dev.statefulstack.internal.systems.kafka.DeclaredTopics;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Peers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The Job that maintains the connectors, with the program in {@code templates/connect/admin}. */
public final class ConnectState {
    public static final String FILE = "connectors.json";

    private static final String DRIVER = "/opt/statefulstack/jdbc";

    private static final List<String> CLASSES = List.of(
            "Api",
            "Capture",
            "Connector",
            "Connectors",
            "Copies",
            "Cutover",
            "Database",
            "Difference",
            "Digest",
            "Mirror",
            "MirrorTopics",
            "Plugin",
            "Progress",
            "Records",
            "Snapshots",
            "Tables",
            "TopicSettings");

    private ConnectState() {}

    public static DesiredState of(Settings settings) {
        ConnectModeler workers = new ConnectModeler(settings);
        ConnectSecurityMode mode = ConnectSecurityMode.of(settings);
        Settings kafka = ConnectOptions.kafka(settings).getFirst().server();
        Map<String, Object> connectors = new TreeMap<>();
        // Connect adds the name, and the Job compares all settings.
        Connector.in(settings)
                .forEach(each -> connectors.put(
                        each.name(), each.with("name", each.name()).settings()));
        Map<String, String> client =
                WorkerConfig.client(ConnectOptions.kafka(settings).getFirst().connection());
        List<Env> env = env(settings, connectors.toString());

        Map<String, String> files = AdminProgram.files("Clients", "Groups");
        for (String name : CLASSES) {
            files.put(
                    name + ".java",
                    Template.load("connect/admin/" + name + ".java").fill());
        }
        files.put(
                FILE,
                Json.write(Json.object(
                        "kafka",
                        kafka.target().namespace() + "/" + kafka.name(),
                        "workers",
                        workers.identity().members(settings.dns()).stream()
                                .map(each -> mode.advertised().name() + "://" + each.host() + ":"
                                        + mode.advertised().number())
                                .toList(),
                        "masked",
                        env.stream()
                                .filter(each -> each.source() instanceof Env.SecretKey key
                                        && !key.key().equals(SecurePaths.USERNAME))
                                .map(Env::name)
                                .toList(),
                        "client",
                        client,
                        "declaredTopics",
                        Mirror.isIn(settings) ? List.copyOf(new DeclaredTopics(kafka).names()) : List.of(),
                        "connectors",
                        connectors)));

        List<Storage.Copy> libraries = libraries(settings);
        Container container = new Container(
                DesiredState.JOB,
                AdminProgram.image(kafka),
                Container.Command.OF_IMAGE,
                env,
                new Resources("100m", null, "384Mi"),
                ConnectModeler.RESTRICTED);
        Storage storage = new Storage(
                List.of(), List.of(new Storage.Scratch("tmp", "/tmp", "64Mi", false)), workers.secrets(), libraries);
        return new DesiredState(
                new AdminClient(container, storage, mode.ports()),
                files,
                AdminProgram.command(
                        libraries.stream().map(Storage.Copy::mountPath).toList(),
                        SecurePaths.DESIRED_STATE,
                        "Connectors",
                        DesiredState.path(FILE),
                        SecurePaths.MEMBERS,
                        "/dev/termination-log"));
    }

    /** The Job connects as the connectors do, and masks their secrets in Connect's messages. */
    private static List<Env> env(Settings settings, String connectors) {
        List<Env> env = new ArrayList<>(new Connections(settings).env());
        for (Setting<Env> call : settings.envSettings()) {
            Env own = call.get().source() instanceof ClientView view
                    ? Env.of(call.get().name(), view.address())
                    : call.get();
            if (own.source() instanceof Env.Text
                    ? connectors.contains(WorkerConfig.reference(own.name()))
                    : !(own.source() instanceof Peers || own.source() instanceof Env.Self)) {
                env.add(own);
            }
        }
        return env;
    }

    private static List<Storage.Copy> libraries(Settings settings) {
        Storage.Copy kafka =
                AdminProgram.apacheLibraries(settings, "jackson-core", "jackson-databind", "jackson-annotations");
        ConnectOptions.Plugin debezium = ConnectOptions.plugins(settings).get(Capture.DEBEZIUM.name());
        return debezium == null || !Capture.isIn(settings)
                ? List.of(kafka)
                : List.of(
                        kafka,
                        new Storage.Copy(
                                "jdbc-driver",
                                DRIVER,
                                "16Mi",
                                debezium.image(),
                                debezium.directory() + "/postgresql-*.jar"));
    }
}
