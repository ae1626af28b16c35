package dev.statefulstack.sweep;

import java.util.stream.Stream;

/** What simulated servers answer about their disks and copies: there is room, and all data is replicated. */
final class HealthyAnswers {
    private HealthyAnswers() {}

    /** Returns null unless the command is such a question. */
    static String to(String command) {
        if (command.startsWith("df -Pk ")) {
            return "/dev/sda 52428800 3145728 49283072 6% " + command.substring("df -Pk ".length());
        } else if (command.contains("memory.stat")) {
            return "anon 104857600\nshmem 524288000\nconnections 12\n";
        } else if (command.contains("printf mntr")) {
            return "zk_approximate_data_size\t1000\n";
        } else if (command.contains("stats/jvm")) {
            return "{\"heap_max_in_bytes\":1000,\"used_in_bytes\":100}";
        } else if (command.contains("endpoint status")) {
            return "[{\"Status\":{\"dbSize\":1000,\"leader\":1}}]";
        } else if (command.startsWith("etcdctl user get ")) {
            return "{\"header\":{},\"roles\":[\"statefulstack:orders\"]}";
        } else if (command.endsWith("-c CHECKPOINT")) {
            // It changes nothing that a user relies on.
            return "CHECKPOINT";
        } else if (command.matches("valkey-cli .*info")) {
            return "used_memory:1000\r\nrole:master\r\n";
        } else if (command.endsWith("info sentinel")) {
            return "master0:status=ok,sentinels=3";
        } else if (command.contains("describecluster")) {
            return "UN node\n".repeat(9) + "shop -> Replication class: SimpleStrategy {replication_factor=3}\nend";

        } else if (command.contains("_cat/shards?h=index,shard,state,node")) {
            return "orders 0 STARTED search-0\norders 0 STARTED search-1\n{\"cluster_name\":\"search\"}";
        }
        return command.startsWith("rabbitmqctl eval")
                ? Stream.of("listed", "joined", "unchanged")
                        .filter(command::contains)
                        .findFirst()
                        .orElse(null)
                : null;
    }
}
