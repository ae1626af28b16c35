package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.plan.Env;
import java.util.List;
import java.util.regex.Pattern;

/** The options of a RabbitMQ stack, and the ports and paths of its servers. */
public final class RabbitMqOptions {
    public static final Option<Env.SecretKey> COOKIE = Option.of("cookie");
    public static final Option<String> ADMIN = Option.holding("admin", "users", List::of);
    public static final Option<String> DEFINITIONS =
            Option.holding("definitions", "definitions", RabbitMqOptions::namesIn);
    public static final Option<Boolean> ALSO_WITHOUT_TLS = Option.of("alsoWithoutTls");
    public static final Option<Boolean> RESTORES_LINKS =
            Option.<Boolean>of("definitionsAndLinksRestoredFrom").recordedAs(_ -> List.of());
    public static final Option<String> PLUGIN = Option.of("plugin");
    public static final Option<KeyValue> CONFIG = Option.of("config");
    public static final String EPMD = "epmd";
    public static final String DISTRIBUTION = "cluster-rpc";
    public static final int DISTRIBUTION_PORT = 25672;

    /** A shell command that succeeds if a node has run on the volume. */
    public static final String HAS_DATA = "ls -d \"$volume\"/*@*/ >/dev/null 2>&1";

    public static final int AMQPS = 5671;
    public static final int MANAGEMENT_TLS = 15671;
    public static final int MANAGEMENT_PLAIN = 15672;

    public static final String FOLDER = "/etc/rabbitmq/";
    public static final String TLS_FOLDER = FOLDER + "tls";
    public static final String DEFINITIONS_FOLDER = FOLDER + "definitions";
    public static final String DEFINITIONS_FILE = DEFINITIONS_FOLDER + "/1-definitions.json";

    private RabbitMqOptions() {}

    /** Virtual hosts, policies, exchanges and queues each have a {@code name}. */
    private static List<String> namesIn(String definitions) {
        return Pattern.compile("\"name\"\\s*:\\s*\"([^\"]*)\"")
                .matcher(definitions)
                .results()
                .map(name -> name.group(1))
                .toList();
    }

    /** Returns whether AMQP and the plugins have plaintext listeners. {@code alsoWithoutTls} does not apply to the management API. */
    public static boolean servesPlaintext(Settings settings) {
        return RabbitMqSecurityMode.of(settings.security()).clientTls().acceptsPlaintext()
                || settings.options().find(ALSO_WITHOUT_TLS) != null;
    }
}
