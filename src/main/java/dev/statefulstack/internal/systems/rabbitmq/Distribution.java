package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.text.values.Template;

/**
 * Erlang distribution, which nodes and CLI tools use: its IP family, and mutual TLS. Stream replication takes over the TLS options.
 * Sources: rabbitmq/osiris src/osiris_util.erl; rabbitmq/cluster-operator, the example rabbit-ipv6.
 */
public final class Distribution {
    public static final String TLS_FILE = "inter-node-tls.config";

    private static final String SERVER_FLAGS = "RABBITMQ_SERVER_START_ARGS";

    /** The stack leaves this variable to the user. */
    private static final String USER_FLAGS = "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS";

    private static final String TLS_PATH = "/etc/rabbitmq/" + TLS_FILE;
    private static final String INETRC = "/etc/rabbitmq/erl_inetrc";

    private Distribution() {}

    public static String tlsOptions() {
        return Template.load("rabbitmq/" + TLS_FILE).fill("members", SecurePaths.MEMBERS);
    }

    /** Returns the flags of an Erlang VM that finds the {@link #tlsOptions} at this path. Empty for the default, TCP over IPv4. */
    static String flags(Settings settings, String tlsPath) {
        String protocol = "-proto_dist " + (settings.hasIpv6() ? "inet6" : "inet");
        if (RabbitMqSecurityMode.of(settings.security()).hasDistributionTls()) {
            return protocol + "_tls -ssl_dist_optfile " + tlsPath;
        }
        return settings.hasIpv6() ? protocol + "_tcp" : "";
    }

    public static CustomStack addTo(CustomStack node, Settings settings) {
        String flags = flags(settings, TLS_PATH);
        if (flags.isEmpty()) {
            return node;
        }
        boolean hasTls = RabbitMqSecurityMode.of(settings.security()).hasDistributionTls();
        CustomStack with = node;
        if (hasTls) {
            with = with.file(TLS_PATH, tlsOptions())
                    .secretFolder(SecurePaths.MEMBERS, settings.security().membersSecret());
        }
        String streams = "";
        if (settings.hasIpv6()) {
            with = with.file(INETRC, "{inet6, true}.\n").env("ERL_INETRC", INETRC);
            streams = " -osiris replica_ip_address_family inet6";
            if (hasTls) {
                with = with.file(
                        "/etc/rabbitmq/advanced.config",
                        Template.load("rabbitmq/stream-tls.config").fill("options", TLS_PATH));
            }
        }
        return with.env(SERVER_FLAGS, flags + streams).env("RABBITMQ_CTL_ERL_ARGS", flags);
    }

    /** Nodes with different protocols cannot connect to each other. Empty if the manifest does not show it. */
    public static String protocol(Server server) {
        String family = family(server);
        return !family.isEmpty() && (server.env(SERVER_FLAGS) + server.env(USER_FLAGS)).contains("_tls ")
                ? family + " with TLS"
                : family;
    }

    private static String family(Server server) {
        if ((server.env(SERVER_FLAGS) + server.env(USER_FLAGS)).contains("inet6_")) {
            return "distribution over IPv6";
        }
        return server.mayBeSetElsewhere(SERVER_FLAGS) || server.mayBeSetElsewhere(USER_FLAGS)
                ? ""
                : "distribution over IPv4";
    }
}
