package dev.statefulstack.sweep;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** What simulated servers answer to preconditions and gauges. A pod's address is its name. */
record Evidence(Store store, Membership membership) {
    /** Returns null unless the command is such a question. */
    String answer(ObjectNode asked, String command) {

        Stream<String> members = store.all("pod").stream()
                .filter(each -> Store.stack(each).equals(Store.stack(asked)))
                .map(Store::name)
                .filter(pod -> !membership.hasLeft(pod));
        if (command.endsWith("nodetool status && echo end")) {
            return members.map(name -> "UN  " + name + "\n").collect(Collectors.joining("", "", "end\n"));
        } else if (command.contains("cluster_status --formatter json")) {
            return "{\"disk_nodes\":%s,\"running_nodes\":%1$s}"
                    .formatted(members.map(name -> "\"rabbit@" + name + ".mq\"").toList());
        } else if (command.endsWith("SHOW server_version")) {
            return Store.text(asked, "/spec/containers/0/image").replaceFirst(".*:pg", "");
        } else if (command.contains("end of obstacles")) {
            return "end of obstacles\n";
        } else if (command.contains("_cat/health")) {
            return "green";
        }
        return command.contains("compactionstats") || command.contains("pg_stat_progress") ? "" : null;
    }
}
