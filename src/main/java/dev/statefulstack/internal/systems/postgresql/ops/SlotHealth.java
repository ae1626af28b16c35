package dev.statefulstack.internal.systems.postgresql.ops;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.systems.postgresql.FailoverSlots;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Asks the members about logical replication slots. */
final class SlotHealth {
    private static final String IDLE = ":idle";

    private SlotHealth() {}

    /** The primary answers for all members. */
    static List<HealthCheck> checks(Workload set) {
        return FailoverSlots.areIn(set)
                ? List.of(HealthCheck.of(
                        Server.of(set).text("name"),
                        List.of("python3", FailoverSlots.SCRIPT),
                        "slots checked",
                        SlotHealth::facts))
                : List.of();
    }

    static List<Fact> facts(String answer) {
        List<Fact> facts = new ArrayList<>();
        for (String line : answer.lines().toList()) {
            String[] words = line.split(" ", -1);
            if (words.length == 3 && words[0].equals("uncopied")) {
                // Not degraded: a former primary has no copy while the consumer pauses, and the rollout must still end.
                facts.add(
                        Fact.problem("it shows no usable copy of the logical slot " + words[1])
                                .about(words[2])
                                .why(
                                        "promoting it would lose the slot. A new copy becomes usable when the slot's consumer makes progress, so check that the consumer runs"));
            } else if (words.length == 3 && words[0].equals("invalid")) {
                facts.add(Fact.problem("the logical slot " + words[1] + " is invalidated (" + words[2] + ")")
                        .aboutCluster()
                        .why("its consumer has missed changes, and needs a new slot and a new snapshot"));
            } else if (line.equals("outdated")) {
                facts.add(
                        Fact.problem("synchronized_standby_slots differs from the synchronous standbys")
                                .why(
                                        "consumers stall, or get changes that a failover can lose. If it lasts, look for a rejected ALTER SYSTEM in the log"));
            }
        }
        return facts;
    }

    /** Names the primary's slots that no standby copies, and the failover slots without a consumer. */
    static HealthCheck lostWithPrimary(Workload set) {
        boolean follows = FailoverSlots.areIn(set);
        String query = "SELECT concat('slots:', string_agg(' ' || slot_name"
                + (follows ? " || CASE WHEN failover THEN '" + IDLE + "' ELSE '' END" : "")
                + ", '' ORDER BY slot_name)) FROM pg_replication_slots WHERE slot_type = 'logical' AND NOT temporary"
                + (follows ? " AND NOT (failover AND active)" : "");
        String fix = (follows ? "create" : "call .failoverSlots(), and create") + " the slot with the option failover";
        return HealthCheck.of(
                Server.of(set).text("name"),
                List.of("psql", "-XAt", "-c", query),
                "(?m)^slots:",
                answer -> answer.lines()
                        .filter(line -> line.startsWith("slots: "))
                        .flatMap(line -> Stream.of(line.split(" ", -1)).skip(1))
                        .map(slot -> slot.endsWith(IDLE)
                                ? idle(slot.replace(IDLE, ""))
                                : Fact.problem(
                                                "the logical slot " + slot
                                                        + " does not follow the primary, so its consumer fails or misses changes")
                                        .why(fix))
                        .toList());
    }

    private static Fact idle(String slot) {
        return Fact.problem("the logical slot " + slot
                        + " has no consumer, so a move of the primary can use up one of its copies")
                .why("start the consumer first, or drop the slot");
    }
}
