package dev.statefulstack.internal.systems.postgresql.ops;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlConfig;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlSecurityMode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Queries Patroni's REST API for the members. Source: patroni/patroni patroni/utils.py cluster_as_json, patroni/api.py. */
final class PatroniHealth {
    private static final long MEGABYTE = 1 << 20;

    /**
     * A replica lags if it exceeds both limits. A busy replica can be a WAL segment behind at any moment, but then its last commit
     * is recent. An idle one has an old commit, but nothing to replay.
     */
    private static final int MAX_LAG_MEGABYTES = 16;

    private static final int MAX_LAG_SECONDS = 10;

    /** The member is a running replica, except with the lag limit. The lag in /cluster is no substitute: it is up to loop_wait old. */
    private static final Pattern BEHIND = Pattern.compile("(?m)^replica 200 503 (\\d{1,12})$");

    private static final Pattern QUORUM_MODE = Pattern.compile("(?m)^synchronous_mode quorum$");

    /** Older versions report a streaming replica as running. Source: patroni/patroni docs/releases.rst. */
    private static final Version REPORTS_STREAMING = Version.of(3, 0, 4);

    private PatroniHealth() {}

    /** Every image with Patroni has Python. */
    static HealthCheck of(Server server) {
        boolean hasTls = Nodes.maps(server.container(), "volumeMounts").stream()
                .anyMatch(mount -> Nodes.text(mount, "mountPath").equals(SecurePaths.MEMBERS));
        List<String> program = new ArrayList<>(List.of(
                "python3",
                "-c",
                Template.load("postgresql/health.py").fill(),
                String.valueOf(Patroni.API_PORT),
                MAX_LAG_MEGABYTES + "MB"));
        if (hasTls) {
            program.add(PostgreSqlConfig.MEMBERS_CA);
            // When a phase is reverted, an old pod's probe shows what its StatefulSet no longer does.
            boolean isProbedByHttp = Nodes.find(server.container(), "livenessProbe", "httpGet") != null
                    && !Nodes.text(server.container(), "livenessProbe", "httpGet", "scheme")
                            .equals("HTTPS");
            if (isProbedByHttp || PostgreSqlSecurityMode.mayStillServeHttp(server.set())) {
                program.add("or-http");
            }
        }
        HealthCheck check = HealthCheck.of(
                        server.text("name"), program, "\"members\"", answer -> facts(answer, server.replicas()))
                .typedAs("patronictl", "list");
        return Patroni.ofStack(server.set()) == null ? check.unlessToolFails() : check;
    }

    /** @param answer the cluster on one line, the member's own status on the next, then two status codes and the last commit's age, then the mode */
    static List<Fact> facts(String answer, int wanted) {
        List<String> lines = answer.lines().filter(line -> line.startsWith("{")).toList();
        MapNode cluster = Patroni.json(lines.isEmpty() ? "" : lines.get(0));
        MapNode own = Patroni.json(lines.size() < 2 ? "" : lines.get(1));
        List<MapNode> members = Nodes.maps(cluster, "members");
        boolean hasPrimary = members.stream().anyMatch(PatroniHealth::isLeader);
        List<Fact> facts = new ArrayList<>();
        if (own != null && !Nodes.text(own, "database_system_identifier").isEmpty()) {
            facts.add(data(Nodes.named(members, Nodes.text(own, "patroni", "name")), own));
        } else if (Nodes.text(own, "role").equals("uninitialized")) {
            facts.add(Fact.empty());
        }
        String scope = Nodes.text(cluster, "scope");
        if (Nodes.text(cluster, "pause").equals("true")) {
            facts.add(
                    Fact.problem("automatic failover is paused").aboutCluster().why("run patronictl resume " + scope));
        }
        if (!hasPrimary) {
            Fact none = Fact.degraded("no member is the primary").aboutCluster().next("patronictl", "list");
            facts.add(
                    QUORUM_MODE.matcher(answer).find()
                            ? none.why(
                                    "Patroni promotes only a standby that is known to have every commit. If this lasts, bring the other"
                                            + " members back. If their disks are lost, force a failover as the manual's page 'Lost disks' shows")
                            : none);
            return facts;
        }
        if (members.size() < wanted) {
            facts.add(Fact.degraded("Patroni sees " + members.size() + " of " + Counts.of(wanted, "member"))
                    .aboutCluster()
                    .next("patronictl", "list"));
        }
        Version version = Version.parse(Nodes.text(own, "patroni", "version"));
        String streaming = version == null || version.isAtLeast(REPORTS_STREAMING) ? "streaming" : "running";
        for (MapNode member : members) {
            String name = Nodes.text(member, "name");
            String state = Nodes.text(member, "state");
            long lag =
                    Math.max(0, Math.max(number(Nodes.text(member, "lag")), number(Nodes.text(member, "replay_lag"))));
            if (isLeader(member) && !state.matches("running|streaming|in archive recovery")) {
                facts.add(Fact.degraded("it is the primary, but its state is " + state)
                        .about(name)
                        .next("patronictl", "list"));
            } else if (!isLeader(member) && !state.equals(streaming)) {
                facts.add(Fact.degraded("it does not stream from the primary (" + state + ")")
                        .behind(lag)
                        .about(name)
                        .next("patronictl", "list"));
            } else if (Nodes.text(member, "lag").equals("unknown")) {
                facts.add(Fact.degraded("its replication lag is unknown")
                        .about(name)
                        .next("patronictl", "list"));
            } else if (name.equals(Nodes.text(own, "patroni", "name")) && lags(answer)) {
                facts.add(Fact.degraded("it lags behind the primary by more than " + MAX_LAG_MEGABYTES
                                + " MB of WAL and " + MAX_LAG_SECONDS + " s")
                        .behind(lag)
                        .why(
                                "it needs that WAL before it can take over. Look for a slow disk or network, or long queries on the replica")
                        .next("patronictl", "list"));
            } else if (member.get("tags") == null && isOutside("quorum_standby", member, members, answer)) {
                facts.add(Fact.degraded("it is not yet a synchronous standby")
                        .about(name)
                        .why("it cannot take over or confirm commits until it is")
                        .next("patronictl", "list"));
            } else if (Nodes.text(member, "pending_restart").equals("true")) {
                facts.add(Fact.problem("it has a parameter that needs a restart")
                        .about(name)
                        .next("patronictl", "restart", scope, name, "--force"));
            }
        }
        return facts;
    }

    /** The primary holds the leader lock, and says so itself: the lock outlives a primary that has stopped. */
    static List<Role> role(String answer, String pod) {
        List<String> lines = answer.lines().filter(line -> line.startsWith("{")).toList();
        if (lines.size() < 2) {
            return List.of();
        }
        List<MapNode> members = Nodes.maps(Patroni.json(lines.get(0)), "members");
        MapNode member = Nodes.named(members, pod);
        MapNode own = Patroni.json(lines.get(1));
        String state = Nodes.text(own, "state");
        if (!state.equals("running")) {
            return state.isEmpty() ? List.of() : List.of(Role.other(state));
        }
        if (Nodes.text(own, "role").matches("primary|master|standby_leader")) {
            return List.of(member != null && isLeader(member) ? Role.leader("primary") : Role.other("no leader lock"));
        }
        String role = Nodes.text(member, "role");
        Role standby = Role.follower(role.endsWith("_standby") ? role.replace('_', ' ') : "replica")
                .behind(number(Nodes.text(member, "lag")));
        // Patroni refuses a switchover to these. Source: patroni/patroni patroni/ha.py get_failover_candidates.
        if (Nodes.text(member, "tags", "nofailover").equals("true")) {
            return List.of(standby.unfitToLead("it has Patroni's tag nofailover. Choose another member"));
        }
        return List.of(
                isOutside("(quorum|sync)_standby", member, members, answer)
                        ? standby.unfitToLead(
                                "it is not a synchronous standby. Wait until it is, or choose another member")
                        : standby);
    }

    /** Returns whether the member is an asynchronous standby, although the cluster wants standbys with these roles. */
    private static boolean isOutside(String roles, @Nullable MapNode member, List<MapNode> members, String answer) {
        return Nodes.text(member, "role").equals("replica")
                && (QUORUM_MODE.matcher(answer).find()
                        || members.stream()
                                .anyMatch(other -> Nodes.text(other, "role").matches(roles)));
    }

    private static boolean lags(String answer) {
        Matcher behind = BEHIND.matcher(answer);
        return behind.find() && Long.parseLong(behind.group(1)) > MAX_LAG_SECONDS;
    }

    /** Patroni measures the lag from the last WAL position that a primary stored, even if that primary is gone. */
    private static Fact data(@Nullable MapNode member, MapNode status) {
        long position = Math.max(
                number(Nodes.text(status, "xlog", "location")),
                number(Nodes.text(status, "xlog", "received_location")));
        long lag = number(Nodes.text(member, "lag"));
        if (lag < 0) {
            return Fact.hasData(Math.max(position, 0), "");
        }
        String size = lag < MEGABYTE ? lag + " bytes" : Math.round((double) lag / MEGABYTE) + " MB";
        return Fact.hasData(Math.max(position, 0), size + " of WAL behind the last known position of the primary");
    }

    /** Negative for "unknown". */
    private static long number(String text) {
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
    }

    private static boolean isLeader(MapNode member) {
        return Nodes.text(member, "role").endsWith("leader");
    }
}
