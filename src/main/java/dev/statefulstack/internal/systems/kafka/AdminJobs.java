package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.AdminClient;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.Member;
import dev.statefulstack.internal.model.PeerExpression;
import dev.statefulstack.internal.model.Resources;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** The Jobs that run Kafka's tools or the {@link AdminProgram}. They connect to the inter-broker listener as a broker, so they need no user of their own. */
record AdminJobs(Settings settings, KafkaDistribution image, NodeGroup brokers) {
    /** The maximum number of bootstrap servers, so that adding brokers does not change a Job. */
    private static final int BOOTSTRAP = 3;

    /** Returns the client for the {@link AdminProgram}, with mounts in addition to those of the listener. */
    AdminClient program(List<Storage.Files> more) {
        return client(
                AdminProgram.image(settings),
                Env.of("BOOTSTRAP_SERVERS", bootstrapServers()),
                more,
                List.of(AdminProgram.libraries(settings, image)));
    }

    private AdminClient client(String runsIn, Env variable, List<Storage.Files> more, List<Storage.Copy> copies) {
        Listener internal = brokers.ofJobs();
        List<Env> env = new ArrayList<>(List.of(Env.of("CLIENT_CONFIG", clientConfig(internal)), variable));
        if (KafkaSecurityMode.of(settings).keepsFormerUsers()
                && !Passwords.formerUsers(settings).isEmpty()) {
            env.add(Env.of(SecurePaths.TAKEN_USERS, String.join(" ", Passwords.formerUsers(settings))));
        }
        Container container = new Container(
                KafkaModeler.CONTAINER,
                runsIn,
                Container.Command.OF_IMAGE,
                env,
                new Resources("100m", null, "512Mi"),
                new Container.Security(settings.user(image.contract().user()), true));
        List<Storage.Files> files = new ArrayList<>(internal.files());
        files.addAll(more);
        Storage storage =
                new Storage(List.of(), List.of(new Storage.Scratch("tmp", "/tmp", "64Mi", false)), files, copies);
        // A scheduled Job of the phase before may still run, and needs the other listener.
        List<Port> ports = new ArrayList<>();
        for (Listener listener : brokers.listeners()) {
            if (listener.port().role() == Port.Role.PEER && !listener.isController()) {
                ports.add(listener.port());
            }
        }
        return new AdminClient(container, storage, ports);
    }

    /**
     * The task that runs the script template {@code kafka/<purpose>.sh}.
     *
     * @param env variables in addition to those that the tool needs
     */
    Task task(String purpose, List<String> arguments, List<Env> env, @Nullable String schedule) {
        String script = Template.load("kafka/" + purpose + ".sh")
                .fill("tool", image.contract().configs());
        Container.Command command = new Container.Command(List.of("bash", "-ec", script, purpose), arguments);
        // By default the tools create a log directory in the read-only installation.
        return client(settings.image(), Env.of("LOG_DIR", "/tmp"), List.of(), List.of())
                .task(purpose, command, env, List.of(), schedule);
    }

    /** Pod addresses, because the certificate covers them and the client Service lacks the inter-broker port. */
    String bootstrapServers() {
        List<Member> members = brokers.identity().members(settings.dns());
        return PeerExpression.of(address())
                .forAll(members.subList(0, Math.min(BOOTSTRAP, members.size())), brokers.ports(), ",");
    }

    /** A broker's address as a peer expression. */
    String address() {
        return "{host}:{port:" + brokers.ofJobs().port().name() + "}";
    }

    static String clientConfig(Listener internal) {
        StringJoiner lines = new StringJoiner("\n");
        for (Map.Entry<String, String> line : internal.peerConfig().entrySet()) {
            lines.add(line.getKey() + "=" + line.getValue());
        }
        return lines.toString();
    }
}
