package dev.statefulstack.internal.systems.valkey.plan;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.ops.health.Usage;
import dev.statefulstack.internal.systems.valkey.Valkey;
import dev.statefulstack.internal.systems.valkey.ValkeyDurability;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Asks a server for {@code INFO}, and reads its fields and its usage from the answer. */
public final class ValkeyInfo {
    public static final String MORE_CLIENTS = ".memory(size) and .config(\"maxclients\", number)";

    private ValkeyInfo() {}

    public static List<String> command(Server server) {
        List<String> program = Valkey.cli(server);
        program.addAll(Valkey.isSentinel(server) ? List.of("-p", "26379", "info", "sentinel") : List.of("info"));
        return program;
    }

    /** A fork is expected to copy as many pages as the last one did. */
    static List<Usage> usage(String answer, long containerLimit) {
        Map<String, String> info = fields(answer);
        boolean evicts = ValkeyDurability.evicts(info.getOrDefault("maxmemory_policy", ""));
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

    /** Returns the bytes that count against {@code maxmemory}. */
    public static long usedMemory(String answer) {
        Map<String, String> info = fields(answer);
        return number(info, "used_memory") - number(info, "mem_not_counted_for_evict");
    }

    public static long number(Map<String, String> info, String name) {
        String text = info.getOrDefault(name, "");
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }

    public static Map<String, String> fields(String answer) {
        Map<String, String> fields = new HashMap<>();
        answer.lines()
                .map(line -> line.strip().split(":", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> fields.put(parts[0], parts[1]));
        return fields;
    }
}
