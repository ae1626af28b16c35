package dev.statefulstack.rabbitmq;
import java.util.regex.Pattern;
import java.util.List;
import dev.statefulstack.stack.Settings;
import dev.statefulstack.stack.Option;
import dev.statefulstack.stack.KeyValue;
import dev.statefulstack.plan.Env;

/** The options of a RabbitMQ stack, and the ports and paths of its servers. */
final class RabbitMqOptions {
    static final Option<Env.SecretKey> COOKIE = Option.of("cookie");
    static final Option<String> ADMIN = Option.holding("admin", "users", List::of);
    static final Option<String> DEFINITIONS = Option.holding("definitions", "definitions", RabbitMqOptions::namesIn);
    static final Option<Boolean> ALSO_WITHOUT_TLS = Option.of("alsoWithoutTls");
    static final Option<Boolean> RESTORES_LINKS =
            Option.<Boolean>of("definitionsAndLinksRestoredFrom").recordedAs(_ -> List.of());
    static final Option<String> PLUGIN = Option.of("plugin");
    static final Option<KeyValue> CONFIG = Option.of("config");
    static final String EPMD = "epmd";
    static final String DISTRIBUTION = "cluster-rpc";
    static final int DISTRIBUTION_PORT = 25672;

    /** A shell command that succeeds if a node has run on the volume. */
    static final String HAS_DATA = "ls -d \"$volume\"/*@*/ >/dev/null 2>&1";

    static final int AMQPS = 5671;
    static final int MANAGEMENT_TLS = 15671;
    static final int MANAGEMENT_PLAIN = 15672;

    static final String FOLDER = "/etc/rabbitmq/";
    static final String TLS_FOLDER = FOLDER + "tls";
    static final String DEFINITIONS_FOLDER = FOLDER + "definitions";
    static final String DEFINITIONS_FILE = DEFINITIONS_FOLDER + "/1-definitions.json";

    private RabbitMqOptions() {}


    /** Virtual hosts, policies, exchanges and queues each have a {@code name}. */
    private static List<String> namesIn(String definitions) {
        return Pattern.compile("\"name\"\\s*:\\s*\"([^\"]*)\"")
                .matcher(definitions)
                .results()
                .map(name -> name.group(1))
                .toList();
    }


    /** Returns whether AMQP and the plugins have plaintext listeners. {@link #alsoWithoutTls} does not apply to the management API. */
    static boolean servesPlaintext(Settings settings) {
        return RabbitMqSecurityMode.of(settings.security()).clientTls().acceptsPlaintext()
                || settings.options().find(ALSO_WITHOUT_TLS) != null;
    }
}
