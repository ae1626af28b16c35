package dev.statefulstack.valkey;

import dev.statefulstack.internal.model.health.Fact;
import dev.statefulstack.internal.model.health.Role;
import dev.statefulstack.internal.model.health.Usage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Derives facts from the output of {@code INFO}. */
final class ValkeyHealth {
    static final String MORE_CLIENTS = ".memory(size) and .config(\"maxclients\", number)";

    private static final String REFUSED = "max number of clients reached";

    /** A server that is loading answers too. */
    static final String OF_SERVER = "(?m)^role:|" + REFUSED;

    /** The CLI may exit with code 0 after these errors. */
    static final String REJECTED = "NOAUTH|WRONGPASS|NOPERM|ERR unknown command";

    /** The default of {@code min-replicas-max-lag}. A replica acknowledges its offset every second. */
    private static final long MAX_SILENT_SECONDS = 10;

    /** The default soft limit of a replica's output buffer. It is far more than a second of writes on a busy server. */
    private static final long MAX_LAG_MEGABYTES = 64;

    private static final Pattern REPLICA =
            Pattern.compile("(?m)^slave\\d+:ip=([^,]*),port=(\\d+),state=(\\w+),offset=(\\d{1,18}),lag=(\\d{1,18})");

    private ValkeyHealth() {}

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
        long used = usedMemory(answer);
        if (isPrimary && limit > 0 && used > limit && "noeviction".equals(info.get("maxmemory_policy"))) {
            facts.add(
                    Fact.cause("it refuses writes, because it has reached maxmemory (" + limit + " bytes)")
                            .why(
                                    "raise the memory, with .memory(size) in a stack, or set a maxmemory-policy that evicts keys"));
        }
        return facts;
    }

    /** Returns the bytes that count against {@code maxmemory}. */
    private static long usedMemory(String answer) {
        Map<String, String> info = fields(answer);
        return number(info, "used_memory") - number(info, "mem_not_counted_for_evict");
    }

    /** A fork is expected to copy as many pages as the last one did. */
    static List<Usage> usage(String answer, long containerLimit) {
        Map<String, String> info = fields(answer);
        boolean evicts = ValkeyCapacities.evicts(info.getOrDefault("maxmemory_policy", ""));
        long copied = Math.max(number(info, "rdb_last_cow_size"), number(info, "aof_last_cow_size"));
        long resident = number(info, "used_memory_rss");
        return List.of(
                new Usage(
                        Usage.Resource.MEMORY,
                        usedMemory(answer),
                        number(info, "maxmemory"),
                        evicts ? "" : Usage.MORE_MEMORY),
                new Usage(
                        Usage.Resource.RESYNC,
                        resident + Math.min(resident, copied),
                        "master".equals(info.get("role")) ? containerLimit : 0,
                        Usage.MORE_MEMORY),
                new Usage(
                        Usage.Resource.CONNECTIONS,
                        number(info, "connected_clients"),
                        number(info, "maxclients"),
                        MORE_CLIENTS));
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

    private static long number(Map<String, String> info, String name) {
        String text = info.getOrDefault(name, "");
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }

    private static Map<String, String> fields(String answer) {
        Map<String, String> fields = new HashMap<>();
        answer.lines()
                .map(line -> line.strip().split(":", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> fields.put(parts[0], parts[1]));
        return fields;
    }
}
