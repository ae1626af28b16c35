package dev.statefulstack.postgresql;

import dev.statefulstack.change.Health;
import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.manifest.Server;
import dev.statefulstack.tree.MapNode;
import java.util.List;
import java.util.StringJoiner;

/** Asks Patroni for its members. Source: patroni/patroni patroni/utils.py cluster_as_json. */
final class PatroniHealth {
    private PatroniHealth() {}

    /** Every image with Patroni has Python. */
    static Health of(Server server) {
        String ask = "import http.client as h; c = h.HTTPConnection('127.0.0.1', " + Patroni.API_PORT
                + ", timeout=15); c.request('GET', '/cluster'); print(c.getresponse().read().decode())";
        return new Health(
                server.text("name"),
                List.of("python3", "-c", ask),
                "\"members\"",
                answer -> problem(answer, server.replicas()));
    }

    static String problem(String answer, int wanted) {
        MapNode cluster = Patroni.json(
                answer.lines().filter(line -> line.startsWith("{")).findFirst().orElse(""));
        List<MapNode> members = Nodes.maps(cluster, "members");
        if (members.stream().noneMatch(PatroniHealth::leads)) {
            return "no member is the primary. If the logs say 'waiting for leader to bootstrap', the volumes are empty: see"
                    + " 'Start again with empty volumes' on the page of PostgreSQL";
        }
        StringJoiner problems = new StringJoiner("; ");
        if (members.size() < wanted) {
            problems.add("Patroni sees " + members.size() + " of " + wanted + " members");
        }
        String scope = Nodes.text(cluster, "scope");
        for (MapNode member : members) {
            String name = Nodes.text(member, "name");
            String state = Nodes.text(member, "state");
            if (leads(member) && !state.matches("running|streaming|in archive recovery")) {
                problems.add("the primary " + name + " is " + state);
            } else if (!leads(member) && !state.equals("streaming")) {
                problems.add(name + " does not stream from the primary (" + state
                        + "). If its log says that WAL has been removed, run patronictl reinit " + scope + " " + name);
            } else if (Nodes.text(member, "pending_restart").equals("true")) {
                problems.add(
                        name + " has a parameter that needs a restart: run patronictl restart " + scope + " " + name);
            }
        }
        if (Nodes.text(cluster, "pause").equals("true")) {
            problems.add("failover is switched off: run patronictl resume");
        }
        return problems.toString();
    }

    private static boolean leads(MapNode member) {
        return Nodes.text(member, "role").endsWith("leader");
    }
}
