package dev.statefulstack.internal.systems.valkey.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.systems.spec.SystemLint;
import dev.statefulstack.internal.systems.spec.SystemRule;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;
import java.util.regex.Pattern;

/** The lint rules of Valkey and Redis. */
public record ValkeyLint(SystemSpec spec) implements SystemLint {
    /** The variables of Bitnami's images that configure authentication, TLS and replication. */
    private static final Pattern BITNAMI_VARIABLES = Pattern.compile(
            "(REDIS|VALKEY)_(PASSWORD|PASSWORD_FILE|MASTER_HOST|PRIMARY_HOST|REPLICATION_MODE|ACLFILE|TLS_ENABLED)");

    private static final SystemRule IGNORED = new SystemRule(
            Rule.error(
                    "valkey-variable-ignored",
                    "the official images ignore these environment variables, so the server starts without authentication",
                    "docker-library/redis and valkey-io/valkey-container docker-entrypoint.sh"),
            ValkeyLint::ignored,
            "the image ignores this variable",
            "pass the setting as an argument, such as --requirepass $(REDIS_PASSWORD)");

    private static final SystemRule CLUSTER_MODE = new SystemRule(
            Rule.warning(
                    "valkey-cluster-by-address",
                    "in cluster mode, nodes remember each other by IP address: if all pods restart at once, they cannot find"
                            + " each other, and the cluster stays down",
                    "Redis 7.0.15, tried; valkey-io/valkey-helm README.md declines cluster mode"),
            ValkeyLint::inClusterMode,
            "the server runs in cluster mode",
            "use a primary with replicas and Sentinels, as StatefulStack.valkey(name) does; for sharding, use an operator that"
                    + " repairs the addresses");

    private static final SystemRule SECOND_PRIMARY = new SystemRule(
            Rule.warning(
                    "valkey-second-primary",
                    "after a failover, Sentinel has promoted another server; this one restarts as a primary too, and"
                            + " clients write to both",
                    "Redis documentation: Sentinel; bitnami/charts issue 5418"),
            ValkeyLint::alwaysPrimary,
            "the server starts as a primary without querying the Sentinel in its pod",
            "query Sentinel for the primary first, and start with --replicaof if it is another server. StatefulStack.valkey(name)"
                    + " does so");

    @Override
    public List<ManifestCheck> checks() {
        return List.of(new ValkeyCheck());
    }

    @Override
    public List<SystemRule> serverRules() {
        return List.of(IGNORED, CLUSTER_MODE, SECOND_PRIMARY);
    }

    /** A custom command or argument may pass the variable to the server. */
    private static String ignored(Server server) {
        boolean isStartedByImage =
                server.container().get("command") == null && server.container().get("args") == null;
        return isStartedByImage ? server.placeOfAny(BITNAMI_VARIABLES.asMatchPredicate()) : "";
    }

    private static String inClusterMode(Server server) {
        return server.replicas() > 1
                        && (server.command("command") + " " + server.command("args"))
                                .matches(".*cluster-enabled[ =]yes.*")
                ? "args"
                : "";
    }

    /** A start script may query the Sentinels, so a server with one is not reported. */
    private static String alwaysPrimary(Server server) {
        String words = server.command("command") + " " + server.command("args");
        boolean hasSentinel = false;
        for (MapNode container : server.set().containers()) {
            hasSentinel |=
                    !Nodes.text(container, "name").equals(server.text("name")) && Nodes.contains(container, "sentinel");
        }
        return hasSentinel && !words.matches(".*(sentinel|replicaof|slaveof|\\.sh|sh -e?c|\\.conf).*") ? "args" : "";
    }
}
