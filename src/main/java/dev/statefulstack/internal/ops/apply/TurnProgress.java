package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.model.action.Actions;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.ops.apply.Resolution.Kind;
import dev.statefulstack.internal.ops.apply.StackProgress.Mark;
import dev.statefulstack.internal.ops.engine.Owners;
import dev.statefulstack.internal.ops.engine.Session;
import dev.statefulstack.internal.ops.live.StackName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Where each stack of a turn starts, and what its record says while the turn runs. */
final class TurnProgress {
    private final Schedule schedule;
    private final Owners owners;
    private final Journal journal;
    private final Map<StackName, Track> tracks;
    private final Map<StackName, Position> starts;
    private final Set<Position> pending = new TreeSet<>(Position.ORDER);

    /** A stack that only gets a correction is not among them: its record stays that of the operation. */
    private final Map<StackName, UnfinishedApply> operations = new TreeMap<>();

    private final Set<StackName> unsaved = new TreeSet<>();

    /** The operations that must be marked as abandoned before the new records delete their Secrets. */
    private final List<UnfinishedApply> superseded = new ArrayList<>();

    TurnProgress(Proposal proposal, Schedule schedule, Session session) {
        this.schedule = schedule;
        owners = proposal.owners();
        journal = new Journal(session.records);
        tracks = Track.all(schedule, owners);
        starts = proposal.starts(schedule, session.options);
        if (tracks.isEmpty()) {
            pending.addAll(schedule.positions());
        }
        tracks.forEach((stack, track) -> {
            pending.addAll(track.from(starts.getOrDefault(stack, Position.START)));
            Resolution resolution = proposal.resolutions().get(stack);
            if (resolution == null || resolution.kind() == Kind.ABANDON) {
                operations.put(
                        stack,
                        UnfinishedApply.begin(
                                stack, Objects.requireNonNull(proposal.goals().get(stack))));
                unsaved.add(stack);
                if (resolution != null && resolution.operation().progress().needsSecret()) {
                    superseded.add(resolution.operation());
                }
            } else if (resolution.kind() == Kind.CONTINUE) {
                operations.put(stack, resolution.operation());
            }
        });
    }

    /** Returns the stacks whose operations end with the turn. */
    Set<StackName> stacks() {
        return operations.keySet();
    }

    Position start() {
        return starts.values().stream().min(Position.ORDER).orElse(Position.START);
    }

    /** Returns where an object's stack starts. */
    Position start(@Nullable Document object) {
        return owners.of(object).map(starts::get).orElseGet(this::start);
    }

    /** Returns the actions of a step that some stack still needs. */
    List<Position> pending(int step) {
        return pending.stream().filter(each -> each.step() == step).toList();
    }

    /** Returns the manifests of the actions that earlier runs have finished. */
    List<Document> appliedEarlier() {
        return Actions.applied(schedule.positions().stream()
                .filter(each -> !pending.contains(each))
                .map(schedule::action)
                .toList());
    }

    /** Returns the manifests of the other actions. */
    List<Document> unapplied() {
        return Actions.applied(pending.stream().map(schedule::action).toList());
    }

    /** Confirms the locks, and writes the records that the position changes. */
    void save(Position position) {
        List<Journal.Entry> created = new ArrayList<>();
        List<Journal.Entry> changed = new ArrayList<>();
        operations.replaceAll((stack, operation) -> {
            Track track = Objects.requireNonNull(tracks.get(stack));
            boolean isNew = unsaved.remove(stack);
            if (!isNew
                    && (starts.getOrDefault(stack, position).isPast(position)
                            || track.progress(position).equals(operation.progress()))) {
                return operation;
            }
            Journal.Entry entry = Journal.Entry.at(position, track, operation);
            if (isNew && entry.operation().progress().is(Mark.COMMITTED)) {
                // Past its point of no return, a record without its Secret counts as damaged. So the Secret comes
                // first.
                created.add(Journal.Entry.at(Position.before(position.step()), track, operation));
                changed.add(entry);
            } else {
                (isNew ? created : changed).add(entry);
            }
            return entry.operation();
        });
        if (!created.isEmpty()) {
            superseded.forEach(journal::abandon);
            journal.create(created);
        }
        journal.update(changed);
    }
}
