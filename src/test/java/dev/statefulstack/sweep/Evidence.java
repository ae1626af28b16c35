package dev.statefulstack.sweep;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** What simulated servers answer to preconditions and gauges. A pod's address is its name. */
record Evidence(Store store, Servers servers) {
    /** Returns null unless the command is such a question. */
    String answer(ObjectNode asked, String command) {
        List<String> pods = store.all("pod").stream()
                .filter(each -> Store.stack(each).equals(Store.stack(asked)))
                .map(Store::name)
                .toList();
        List<String> running = pods.stream()
                .filter(pod -> !servers.membership.hasLeft(pod) && !servers.down.contains(pod))
                .toList();
        if (command.endsWith("nodetool status && echo end")) {
            return running.stream().map(name -> "UN  " + name + "\n").collect(Collectors.joining("", "", "end\n"));
        } else if (command.contains("cluster_status --formatter json")) {
            return "{\"disk_nodes\":%s,\"running_nodes\":%s}"
                    .formatted(
                            nodes(pods.stream().filter(pod -> !servers.membership.isForgotten(pod))),
                            nodes(running.stream()));
        } else if (command.endsWith("SHOW server_version")) {
            return Store.text(asked, "/spec/containers/0/image").replaceFirst(".*:pg", "");
        } else if (command.contains("end of obstacles")) {
            return "end of obstacles\n";
        } else if (command.contains("_cat/health")) {
            return "green";
        }
        return command.contains("compactionstats") || command.contains("pg_stat_progress") ? "" : null;
    }

    private static List<String> nodes(Stream<String> pods) {
        return pods.map(name -> "\"rabbit@" + name + ".mq\"").toList();
    }
}
