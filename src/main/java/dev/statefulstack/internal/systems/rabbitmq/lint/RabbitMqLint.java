package dev.statefulstack.internal.systems.rabbitmq.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMq;
import dev.statefulstack.internal.systems.spec.SystemLint;
import dev.statefulstack.internal.systems.spec.SystemRule;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;
import java.util.regex.Pattern;

/** The lint rules of RabbitMQ. */
public record RabbitMqLint(SystemSpec spec) implements SystemLint {
    /** Variables that stop the image's entrypoint. Source: docker-library/rabbitmq docker-entrypoint.sh. */
    private static final Pattern REMOVED = Pattern.compile("RABBITMQ_(DEFAULT_(PASS|USER)_FILE|VM_MEMORY_HIGH_WATERMARK"
            + "|(MANAGEMENT_)?SSL_(CACERTFILE|CERTFILE|DEPTH|FAIL_IF_NO_PEER_CERT|KEYFILE|VERIFY))");

    @Override
    public List<ManifestCheck> checks() {
        return List.of(new RabbitMqCheck());
    }

    @Override
    public List<SystemRule> serverRules() {
        return List.of(
                new SystemRule(
                        Rule.error(
                                "rabbitmq-variable-removed",
                                "the container exits: 'deprecated environment variables detected'",
                                "docker-library/rabbitmq docker-entrypoint.sh"),
                        server -> server.placeOfAny(REMOVED.asMatchPredicate()),
                        "the image no longer reads this variable",
                        "move the setting to a file in /etc/rabbitmq/conf.d"),
                new SystemRule(
                        Rule.warning(
                                "rabbitmq-short-node-name",
                                "nodes address each other as rabbit@POD, which does not resolve in DNS, so they do not form a cluster",
                                "RabbitMQ documentation: clustering, node names; docker-library/rabbitmq"
                                        + " docker-entrypoint.sh"),
                        server -> hasShortName(server) ? "env " + RabbitMq.NODE_NAME : "",
                        "the node's name has no domain",
                        "set " + RabbitMq.LONG_NAMES + "=true and " + RabbitMq.NODE_NAME
                                + "=rabbit@$(POD_NAME).HEADLESS-SERVICE.NAMESPACE.svc.cluster.local"),
                new SystemRule(
                        Rule.error(
                                "rabbitmq-long-name-refused",
                                "Erlang accepts fully qualified node names only with long names enabled, so the nodes do not form a cluster",
                                "RabbitMQ documentation: clustering, node names"),
                        server -> lacksLongNames(server) ? "env " + RabbitMq.NODE_NAME : "",
                        "the node's name has a domain, and " + RabbitMq.LONG_NAMES + " is not true",
                        "set " + RabbitMq.LONG_NAMES + "=true"),
                new SystemRule(
                        Rule.warning(
                                "rabbitmq-cookie-missing",
                                "each node generates its own cookie, and nodes with different cookies reject each"
                                        + " other",
                                "RabbitMQ documentation: clustering, Erlang cookie"),
                        server -> lacksCookie(server) ? "volumeMounts" : "",
                        "the nodes have no shared Erlang cookie",
                        "mount one at " + RabbitMq.COOKIE
                                + " with mode 0600, or set RABBITMQ_ERLANG_COOKIE from a Secret"));
    }

    private static boolean hasShortName(Server server) {
        return server.replicas() > 1
                && !server.mayBeSetElsewhere(RabbitMq.NODE_NAME)
                && !server.usesPodIp(RabbitMq.NODE_NAME)
                && !server.env(RabbitMq.NODE_NAME).contains(".")
                && !server.podText("setHostnameAsFQDN").equals("true");
    }

    private static boolean lacksLongNames(Server server) {
        return server.replicas() > 1
                && server.env(RabbitMq.NODE_NAME).contains(".")
                && !server.mayBeSetElsewhere(RabbitMq.LONG_NAMES)
                && !server.env(RabbitMq.LONG_NAMES).matches("true|yes|1");
    }

    /** An init container may write it to a volume of the home directory. */
    private static boolean lacksCookie(Server server) {
        boolean inHome = false;
        for (MapNode mount : Nodes.maps(server.container(), "volumeMounts")) {
            String path = Nodes.text(mount, "mountPath");
            inHome |= path.equals(RabbitMq.COOKIE)
                    || (path.equals(RabbitMq.HOME)
                            && !server.set().initContainers().isEmpty());
        }
        return server.replicas() > 1
                && !inHome
                && server.variable("RABBITMQ_ERLANG_COOKIE") == null
                && !server.mayBeSetElsewhere("RABBITMQ_ERLANG_COOKIE");
    }
}
