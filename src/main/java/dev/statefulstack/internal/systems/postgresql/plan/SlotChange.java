package dev.statefulstack.internal.systems.postgresql.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.postgresql.FailoverSlots;
import dev.statefulstack.internal.systems.postgresql.Publication;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How a change affects logical replication slots. */
public record SlotChange(StatefulSetPair set, Versions versions, Verdicts verdicts) {
    private static final Rule WAL_LEVEL = Rule.warning(
            "postgres-wal-level-lowered",
            "logical replication ends, and a member that still has a logical slot does not start",
            "statefulstack");
    private static final Rule LOST = Rule.warning(
            "postgres-logical-slots-lost",
            "a rolling update moves the primary, and the consumer of a slot that does not follow fails or misses changes",
            "statefulstack");
    private static final Rule PAUSED = Rule.warning(
            "postgres-slot-consumer-stopped",
            "while its consumer is stopped, a move of the primary can use up one copy of a slot, and without a copy the primary cannot hand over",
            "statefulstack");
    private static final Rule LEFT = Rule.error(
            "postgres-capture-slot-left",
            "a slot without a consumer retains WAL, and keeps its member from starting with a lower wal_level",
            "statefulstack");
    private static final Rule DROPPED = Rule.warning(
            "postgres-capture-removed",
            "the changes that have not reached Kafka yet go with the slot",
            "statefulstack");

    /** Takes both versions of the members' configuration. A major upgrade looks for slots itself. */
    void check(MapNode was, MapNode is, boolean isSameMajor) {
        Spot spot = set.pair().spot("spec", "template");
        Set<String> removed = captures(versions.before());
        removed.removeAll(captures(versions.after()));
        String slots = String.join(", ", removed);
        boolean had = FailoverSlots.areIn(set.before());
        boolean has = FailoverSlots.areIn(set.after());
        if (!removed.isEmpty() && !has) {
            verdicts.add(
                    Effect.AT_RISK,
                    LEFT,
                    spot,
                    "the last capture is removed together with the Job that would drop its slot " + slots
                            + (isLogical(is) ? "" : ", and members that have the slot would not start"),
                    "call .failoverSlots() on " + set.after().name() + " in the same change");
        } else if (!removed.isEmpty()) {
            verdicts.add(
                    Effect.IN_PLACE,
                    DROPPED,
                    declaration().orElse(spot),
                    "the Job drops the slot " + slots,
                    Fix.steps()
                            .deletingData()
                            .before(
                                    "drop-slots",
                                    "This change drops the slot " + slots
                                            + ". If consumers need its last changes, stop the writers and let it catch up first.",
                                    List.of(Actions.notice())));
        } else if (isLogical(was) && !isLogical(is)) {
            verdicts.add(
                    Effect.AT_RISK,
                    WAL_LEVEL,
                    spot,
                    "wal_level: logical -> replica",
                    "keep " + (had ? ".failoverSlots() or " : "") + ".config(\"wal_level\", \"logical\")"
                            + ". Or retire the consumers, and drop the logical slots on every member first: a former primary keeps its own");
        } else if (isLogical(was) && !(had && has) && isSameMajor && movesPrimary()) {
            verdicts.add(
                    Effect.AT_RISK,
                    LOST,
                    spot,
                    "wal_level is logical, and the logical slots do not follow the primary in this change. plan --live names them",
                    "stop the writers, let the consumers catch up, and create their slots again afterwards."
                            + (has ? "" : " For later updates, call .failoverSlots()."));
        }
        if (had && has && isSameMajor && set.after().replicas() > 1 && movesPrimary()) {
            checkConsumers(spot);
        }
        if (had && !has) {
            verdicts.add(
                    Effect.IN_PLACE,
                    LOST,
                    spot,
                    "the members no longer maintain synchronized_standby_slots",
                    Fix.steps()
                            .after(
                                    "reset-standby-slots",
                                    "Reset synchronized_standby_slots on each member.",
                                    set.after().pods().stream()
                                            .map(pod -> Actions.exec(
                                                    set.after(),
                                                    pod,
                                                    Server.of(set.after()).text("name"),
                                                    "psql",
                                                    "-c",
                                                    "ALTER SYSTEM RESET synchronized_standby_slots",
                                                    "-c",
                                                    "SELECT pg_reload_conf()"))
                                            .toList()));
        }
    }

    private void checkConsumers(Spot spot) {
        Set<String> kept = captures(versions.before());
        kept.retainAll(captures(versions.after()));
        for (StatefulSetPair other : versions.sets()) {
            Workload workers = other.after();
            List<String> paused = kept.stream()
                    .filter(slot -> workers.replicas() == 0 && reads(workers, slot))
                    .toList();
            if (!paused.isEmpty()) {
                verdicts.add(
                        Effect.AT_RISK,
                        PAUSED,
                        spot,
                        "the primary moves while " + workers.name() + ", the consumer of the slot "
                                + String.join(", ", paused) + ", is stopped",
                        "let " + workers.name() + " run during this change");
            }
        }
    }

    /** Returns whether the stack of the workers has a connector for this server's slot. */
    private boolean reads(Workload workers, String slot) {
        List<Document> stack = versions.after().ofStack(workers.document().stackId());
        return Stream.of("\"slot.name\": \"" + slot + "\"", "." + set.after().namespace() + ".svc")
                .allMatch(text -> stack.stream().anyMatch(document -> Nodes.contains(document.root(), text)));
    }

    /** Applying this ConfigMap is what drops a slot. */
    private Optional<Spot> declaration() {
        return versions.pairs().stream()
                .filter(pair -> pair.kind().equals("ConfigMap")
                        && pair.document().namespace().equals(set.after().namespace())
                        && pair.name().equals(Task.name(set.after().name(), DesiredState.JOB)))
                .findFirst()
                .map(pair -> pair.spot("data", Publication.FILE));
    }

    private boolean movesPrimary() {
        return set.before().replicas() > 1 && (verdicts.restarts(set.pair()) || versions.movesVolumes(set.after()));
    }

    public static boolean isLogical(@Nullable MapNode file) {
        return Nodes.text(file, "shared", "postgresql", "parameters", "wal_level")
                .equals("logical");
    }

    private Set<String> captures(Documents manifests) {
        return manifests.named(set.after().namespace(), Task.name(set.after().name(), DesiredState.JOB)).stream()
                .flatMap(map -> Nodes.text(map.root(), "data", Publication.FILE).lines())
                .map(line -> line.split(" ", 2)[0])
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
