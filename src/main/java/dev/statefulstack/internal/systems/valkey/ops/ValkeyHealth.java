package dev.statefulstack.internal.systems.valkey.ops;

import static dev.statefulstack.internal.systems.valkey.plan.ValkeyInfo.fields;
import static dev.statefulstack.internal.systems.valkey.plan.ValkeyInfo.number;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.systems.valkey.Valkey;
import dev.statefulstack.internal.systems.valkey.ValkeyDurability;
import dev.statefulstack.internal.systems.valkey.ValkeyFiles;
import dev.statefulstack.internal.systems.valkey.plan.ValkeyInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Derives facts from the output of {@code INFO}. */
final class ValkeyHealth {
    private static final String REFUSED = "max number of clients reached";

    /** A server that is loading answers too. */
    private static final String OF_SERVER = "(?m)^role:|" + REFUSED;

    /** The CLI may exit with code 0 after these errors. */
    private static final String REJECTED = "NOAUTH|WRONGPASS|NOPERM|ERR unknown command";

    /** The default of {@code min-replicas-max-lag}. A replica acknowledges its offset every second. */
    private static final long MAX_SILENT_SECONDS = 10;

    /** The default soft limit of a replica's output buffer. It is far more than a second of writes on a busy server. */
    private static final long MAX_LAG_MEGABYTES = 64;

    private static final Pattern REPLICA =
            Pattern.compile("(?m)^slave\\d+:ip=([^,]*),port=(\\d+),state=(\\w+),offset=(\\d{1,18}),lag=(\\d{1,18})");

    private ValkeyHealth() {}

    static HealthCheck question(Server server) {
        boolean isOfStack = ValkeyFiles.isMounted(server.container(), "lib.sh");
        List<String> program = ValkeyInfo.command(server);
        String container = server.text("name");
        HealthCheck check = Valkey.isSentinel(server)
                ? HealthCheck.of(
                        container,
                        program,
                        "(?m)^master0:",
                        ValkeyFiles.isMounted(server.container(), ValkeyDurability.SCRIPT)
                                ? ValkeyPromotion::ofSentinel
                                : ValkeyHealth::ofSentinel)
                : HealthCheck.of(
                        container,
                        program,
                        OF_SERVER,
                        answer -> ofServer(answer, server.set().pods()));
        return isOfStack ? check : check.unless(REJECTED).unlessToolFails();
    }

    static List<Fact> ofSentinel(String answer) {
        String primary = fields(answer).getOrDefault("master0", "status=ok");
        return primary.contains("status=ok") ? List.of() : List.of(Fact.degraded("master0:" + primary));
    }

    /** @param pods the pods of the server's StatefulSet */
    static List<Fact> ofServer(String answer, List<String> pods) {
        Map<String, String> info = fields(answer);
        boolean isPrimary = "master".equals(info.get("role"));
        List<Fact> facts = new ArrayList<>();
        if (answer.contains(REFUSED)) {
            facts.add(Fact.cause("all connection slots are in use")
                    .why("new clients are refused. Shrink the applications' connection pools, or raise maxclients"));
        }
        if ("err".equals(info.get("aof_last_write_status"))) {
            facts.add(Fact.problem("it cannot write its append-only file (aof_last_write_status:err)")
                    .why("it refuses writes until its volume is writable again"));
        }
        if ("1".equals(info.get("master_sync_in_progress"))) {
            facts.add(Fact.degraded("it is still syncing from the primary (master_sync_in_progress:1)")
                    .behind(bytesToLoad(info)));
        } else if ("1".equals(info.get("loading"))) {
            facts.add(Fact.degraded("it is still loading its data (loading:1)").behind(bytesToLoad(info)));
        } else if ("down".equals(info.get("master_link_status"))) {
            facts.add(Fact.degraded("master_link_status:down"));
        }
        facts.addAll(laggingReplicas(answer, number(info, "master_repl_offset"), pods));
        if (isPrimary && "0".equals(info.get("min_slaves_good_slaves"))) {
            facts.add(Fact.degraded("it refuses writes, because no replica is in sync (min_slaves_good_slaves:0)"));
        }
        long limit = number(info, "maxmemory");
        long used = ValkeyInfo.usedMemory(answer);
        if (isPrimary && limit > 0 && used > limit && "noeviction".equals(info.get("maxmemory_policy"))) {
            facts.add(
                    Fact.cause("it refuses writes, because it has reached maxmemory (" + limit + " bytes)")
                            .why(
                                    "raise the memory, with .memory(size) in a stack, or set a maxmemory-policy that evicts keys"));
        }
        return facts;
    }

    /** Returns a bound that shrinks while a replica loads its files, receives a copy of unknown size, and loads that. */
    private static long bytesToLoad(Map<String, String> info) {
        long receiveAndLoad = 2 * number(info, "maxmemory");
        if (!"1".equals(info.get("loading"))) {
            return Math.max(0, receiveAndLoad - number(info, "master_sync_read_bytes"));
        }
        long left = Math.max(0, number(info, "loading_total_bytes") - number(info, "loading_loaded_bytes"));
        return "0".equals(info.get("master_sync_in_progress")) ? left + receiveAndLoad : left;
    }

    /** The server's own role. A primary adds the lag of its replicas. */
    static List<Role> roles(String answer) {
        Map<String, String> info = fields(answer);
        if (!"master".equals(info.get("role"))) {
            return info.containsKey("role") ? List.of(Role.follower("replica")) : List.of();
        }
        List<Role> roles = new ArrayList<>(List.of(Role.leader("primary")));
        for (MatchResult replica : REPLICA.matcher(answer).results().toList()) {
            if (!replica.group(2).equals("0") && replica.group(3).equals("online")) {
                roles.add(Role.follower("replica")
                        .about(replica.group(1).replaceFirst("\\..*", ""))
                        .behind(Math.max(0, number(info, "master_repl_offset") - Long.parseLong(replica.group(4)))));
            }
        }
        return roles;
    }

    /** Only the primary knows how far a replica is behind. One that still syncs reports that itself. */
    private static List<Fact> laggingReplicas(String answer, long offset, List<String> pods) {
        List<Fact> facts = new ArrayList<>();
        for (MatchResult replica : REPLICA.matcher(answer).results().toList()) {
            // A backup with --rdb is listed too, without a port.
            if (replica.group(2).equals("0") || !replica.group(3).equals("online")) {
                continue;
            }
            String host = replica.group(1);
            String pod = host.replaceFirst("\\..*", "");
            String subject = pods.contains(pod) ? "it" : "the replica " + host;
            String about = pods.contains(pod) ? pod : Fact.CLUSTER;
            long acknowledged = Long.parseLong(replica.group(4));
            long megabytes = (offset - acknowledged) >> 20;
            long silence = Long.parseLong(replica.group(5));
            if (megabytes >= MAX_LAG_MEGABYTES) {
                facts.add(Fact.degraded(subject + " is " + megabytes + " MB behind the primary")
                        // A replica that loads its copy has acknowledged nothing, and reports its own progress.
                        .behind(acknowledged == 0 ? 0 : offset - acknowledged)
                        .about(about));
            } else if (silence > MAX_SILENT_SECONDS) {
                facts.add(Fact.degraded(subject + " has not acknowledged the primary's writes for " + silence + " s")
                        .about(about));
            }
        }
        return facts;
    }
}
