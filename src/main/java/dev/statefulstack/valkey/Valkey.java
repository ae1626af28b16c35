package dev.statefulstack.valkey;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.Relocation;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.Shutdown;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.change.Verdicts;
import dev.statefulstack.change.Versions;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.health.FatalMessage;
import dev.statefulstack.internal.model.health.HealthCheck;
import dev.statefulstack.internal.model.health.LogMessage;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Server;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.model.stack.Advisory;
import dev.statefulstack.internal.model.stack.Releases;
import dev.statefulstack.internal.systems.system.SystemRule;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The system spec of Valkey and Redis with the official images. */
@Internal
public final class Valkey {
    /** The variables of Bitnami's images that configure authentication, TLS and replication. */
    private static final Pattern BITNAMI_VARIABLES = Pattern.compile(
            "(REDIS|VALKEY)_(PASSWORD|PASSWORD_FILE|MASTER_HOST|PRIMARY_HOST|REPLICATION_MODE|ACLFILE|TLS_ENABLED)");

    private static final SystemRule IGNORED = new SystemRule(
            Rule.error(
                    "valkey-variable-ignored",
                    "the official images ignore these environment variables, so the server starts without authentication",
                    "docker-library/redis and valkey-io/valkey-container docker-entrypoint.sh"),
            Valkey::ignored,
            "the image ignores this variable",
            "pass the setting as an argument, such as --requirepass $(REDIS_PASSWORD)");

    private static final SystemRule CLUSTER_MODE = new SystemRule(
            Rule.warning(
                    "valkey-cluster-by-address",
                    "in cluster mode, nodes remember each other by IP address: if all pods restart at once, they cannot find"
                            + " each other, and the cluster stays down",
                    "Redis 7.0.15, tried; valkey-io/valkey-helm README.md declines cluster mode"),
            Valkey::inClusterMode,
            "the server runs in cluster mode",
            "use a primary with replicas and Sentinels, as StatefulStack.valkey(name) does; for sharding, use an operator that"
                    + " repairs the addresses");

    private static final SystemRule SECOND_PRIMARY = new SystemRule(
            Rule.warning(
                    "valkey-second-primary",
                    "after a failover, Sentinel has promoted another server; this one restarts as a primary too, and"
                            + " clients write to both",
                    "Redis documentation: Sentinel; bitnami/charts issue 5418"),
            Valkey::alwaysPrimary,
            "the server starts as a primary without querying the Sentinel in its pod",
            "query Sentinel for the primary first, and start with --replicaof if it is another server. StatefulStack.valkey(name)"
                    + " does so");

    static final Releases VALKEY_RELEASES = Releases.of("valkey/valkey:%s", "valkey", "7.2")
            .series("7.2.16", "2029-04-16")
            .series("8.0.13", "2027-09-15")
            .series("8.1.12", "2030-03-31")
            .series("9.0.8", "2028-10-21")
            .series("9.1.4", "")
            // Valkey's release notes, as third parties quote them.
            .advisory(Advisory.of("GHSA-fq2f-crmw-q97r", "use-after-free without authentication")
                    .since("9.1")
                    .fixedIn("9.1.2"))
            .advisory(Advisory.of("CVE-2026-130822", "use-after-free in client eviction")
                    .onlyWith("maxmemory-clients")
                    .fixedIn("7.2.16", "8.0.13", "8.1.12", "9.0.8", "9.1.4"));

    static final Releases REDIS_RELEASES = Releases.of("redis:%s", "redis", "7.0")
            .series("7.0.15", "2024-07-29")
            .series("7.2.17", "2029-12-01")
            .series("7.4.12", "2029-12-01")
            .series("8.0.6", "2026-12-01")
            .series("8.2.11", "2030-09-01")
            // docker-library/official-images pull request 22312, and third parties for 7.x.
            .advisory(Advisory.of("several advisories of 2026", "memory corruption and ACL bypasses")
                    .fixedIn("7.2.16", "7.4.11", "8.2.10"));

    /** The recommended image of the proxies. It names a patch release, because nodes keep old builds of a floating tag. */
    public static final String PROXY_IMAGE = "haproxy:3.2.27";

    public static final SystemSpec SPEC = spec("valkey", "valkey", "redis");

    /** The same spec for stacks whose objects are named after Redis. */
    static final SystemSpec REDIS = spec("redis", "redis", "valkey");

    private Valkey() {}

    private static SystemSpec spec(String name, String... images) {
        return SystemSpec.of(name, images)
                .titles("Valkey", "Redis")
                .matchingSettings(Valkey::security)
                .stoppingToSecure(server -> tls(server).isEmpty() ? "a port serves either TLS or plaintext" : "")
                .credentials(ValkeyCredentials::of)
                .health(Valkey::health)
                .administration(new ValkeyAdministration())
                // The line has no errno: each attempt fills the space that the previous one released.
                .logMessages(
                        LogMessage.volumeFull("Short write while writing to the AOF file")
                                .until("AOF write error looks solved"),
                        ValkeyPromotion.WAITING)
                .replicated(Valkey::isReplicated)
                // Clients of replicated servers ask the Sentinels.
                .clientServices((set, group) -> isReplicated(set) ? List.of() : List.of(group))
                // Sentinel promotes the survivor.
                .recovery(loss -> List.of())
                .releases(VALKEY_RELEASES, REDIS_RELEASES)
                .data("/data", "--dir", "dir ")
                .fatalMessages(
                        // redis/redis and valkey-io/valkey src/rdb.c, src/rdb.h.
                        new FatalMessage(
                                "Can't handle RDB format version",
                                "a newer server wrote the data, or Redis 7.4 or later did and this is Valkey 8. Roll back to"
                                        + " the old image: this one cannot read the files"),
                        // Tried with Redis 8.0.
                        new FatalMessage(
                                "The RDB file contains (AUX )?module data I can't load",
                                "the data needs a module that is not loaded. Add a loadmodule line for it, with"
                                        + " .config(\"loadmodule\", path) in a stack. The image of Redis 8 has its modules in "
                                        + RedisModules.FOLDER),
                        // redis/redis and valkey-io/valkey src/aof.c loadSingleAppendOnlyFile.
                        new FatalMessage(
                                        "Bad file format reading the append only file|Unexpected end of file reading the append only file",
                                        "the append-only file (AOF) is corrupt. Copy /data to a safe place, start the pod with the command"
                                                + " sleep infinity, and run redis-check-aof --fix: it discards everything after the damage",
                                        "redis-cli",
                                        "role")
                                .destructive(
                                        "Or, as {copy} has the data: delete {pod} and its PVC, and it does a full resync"))
                .projectDefaults("", ".memory(\"4Gi\")")
                .scaleDown(Valkey::shrink)
                .comparing(Valkey::compare, Rule.in(ValkeyCapacities.class, ValkeyAccessChange.class))
                .relocation(Valkey::relocation)
                .shutdown(Valkey::shutdown)
                .upgrading(Valkey::upgrade)
                .downgrading(
                        set -> Remedy.fix("keep the version: an older server cannot read the files of a newer one"))
                .otherImages("redis-stack(-server)?|valkey-bundle|(redis|valkey)-cluster")
                .check(new ValkeyCheck())
                .rules(IGNORED, CLUSTER_MODE, SECOND_PRIMARY);
    }

    private static void compare(Versions versions, Verdicts verdicts) {
        ValkeyCapacities.compare(versions, verdicts);
        ValkeyDurability.compare(versions, verdicts);
        ValkeyAccessChange.compare(versions, verdicts);
    }

    /** The directory of the server's certificate; empty without TLS. */
    static String tls(Server server) {
        for (SystemSpec system : List.of(SPEC, REDIS)) {
            String folder = ValkeyFiles.tls(system.name());
            if (Nodes.contains(server.container(), folder)) {
                return folder;
            }
        }
        return "";
    }

    /** Servers and Sentinels must agree on whether they use a password and TLS. */
    private static String security(Server server) {
        return (server.variable("REDISCLI_AUTH") == null ? "without" : "with") + " REDISCLI_AUTH, "
                + (tls(server).isEmpty() ? "without TLS" : "with TLS");
    }

    /** The image's CLI with its options for TLS, ready for more arguments. It reads the password from REDISCLI_AUTH. */
    static List<String> cli(Server server) {
        boolean isRedis = SPEC.officialName(server.set()).equals("redis");
        List<String> program = new ArrayList<>(List.of(isRedis ? "redis-cli" : "valkey-cli"));
        String tls = tls(server);
        if (!tls.isEmpty()) {
            program.addAll(List.of("--tls", "--cacert", tls + ValkeyFiles.CA_FILE));
        }
        return program;
    }

    static HealthCheck health(Server server) {
        boolean isOfStack = ValkeyFiles.isMounted(server.container(), "lib.sh");
        // The name of a stack or a login can contain the word too.
        boolean isSentinel = (isOfStack || ValkeyFiles.isMounted(server.container(), ValkeyFiles.USERS))
                ? ValkeyFiles.isMounted(server.container(), "sentinel.sh")
                : Nodes.contains(server.container(), "sentinel");
        List<String> program = cli(server);
        program.addAll(isSentinel ? List.of("-p", "26379", "info", "sentinel") : List.of("info"));
        String container = server.text("name");
        HealthCheck check = isSentinel
                ? HealthCheck.of(
                        container,
                        program,
                        "(?m)^master0:",
                        ValkeyFiles.isMounted(server.container(), ValkeyPromotion.SCRIPT)
                                ? ValkeyPromotion::ofSentinel
                                : ValkeyHealth::ofSentinel)
                : HealthCheck.of(
                        container,
                        program,
                        ValkeyHealth.OF_SERVER,
                        answer -> ValkeyHealth.ofServer(answer, server.set().pods()));
        return isOfStack ? check : check.unless(ValkeyHealth.REJECTED).unlessToolFails();
    }

    /** A stack's server becomes ready only as the primary, or as a fully synced replica. */
    private static boolean isReplicated(Workload set) {
        return set.containers().stream()
                .anyMatch(container -> Nodes.contains(container, "/etc/valkey/ready.sh")
                        || Nodes.contains(container, "/etc/redis/ready.sh"));
    }

    /** Source: valkey-io/valkey issue 645: the RDB formats diverge after Redis 7.2. */
    private static Remedy upgrade(StatefulSetPair set) {
        Version was = SPEC.version(set.before());
        boolean isOther = SPEC.officialName(set.before()).equals("redis")
                && SPEC.officialName(set.after()).equals("valkey");
        return isOther && was != null && was.isAtLeast(Version.of(7, 4, 0))
                ? Remedy.fix("keep Redis: Valkey cannot read the files of Redis " + was
                        + ". Create a new StatefulSet with Valkey, and copy the keys")
                : Remedy.steps();
    }

    /** Without Sentinels, nothing fails over while the servers stop, so the primary that they remember has the newest data. */
    private static Shutdown shutdown(Workload set) {
        return set.containers().stream().anyMatch(container -> ValkeyFiles.isMounted(container, "sentinel.sh"))
                ? Shutdown.EARLY
                : Shutdown.TOGETHER;
    }

    private static Relocation relocation(Workload set) {
        String copy = Relocation.restore(set, "load a fresh RDB file into the new primary");
        return set.replicas() == 1
                        && set.document().runtimeTexts().stream().noneMatch(text -> text.contains("sentinel."))
                ? Relocation.orReuseVolumes(copy, "")
                : Relocation.withNewVolumes(
                        copy,
                        "Sentinel's state has the old addresses, and without it, a stale replica can become the primary");
    }

    private static Remedy shrink(StatefulSetPair set) {
        return set.after().replicas() == 1
                ? Remedy.fix(
                        "create a new stack with one server, and replicate the data to it: the first server may lack the newest writes")
                : Remedy.steps();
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
