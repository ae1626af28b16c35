package dev.statefulstack.sequence;

import dev.statefulstack.sequence.Event.Incident;
import dev.statefulstack.sequence.Subject.Setting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Makes the operations of one long-lived stack from a seed, with the moves of the {@link Generator}.
 *
 * <p>A change of the memory comes first, and is not counted. The next six are an upgrade, scaling, a change of storage, a rotation,
 * {@code replace}, and a stop and start, in any order. Further ones take turns among all settings and commands. A third of them are
 * interrupted, and followed by a revert or by another command.
 */
public final class Year {
    private static final Incident TIME_PASSES = new Incident(Incident.Kind.TIME_PASSES, "");

    /** The events from one healthy state to the next. */
    public record Operation(String name, List<Event> events) {
        public boolean isInterrupted() {
            return events.contains(TIME_PASSES);
        }
    }

    private final Generator moves;
    private final Random order;
    private final Subject subject;
    private final List<String> rotations;

    private Year(long seed, Declaration installed, List<String> rotations) {
        long own = seed * Subject.ALL.size() + Subject.ALL.indexOf(installed.subject());
        moves = new Generator(own);
        moves.script.add(installed);
        order = new Random(moves.random.nextLong());
        subject = installed.subject();
        this.rotations = rotations.stream().map("secrets --rotate "::concat).toList();
    }

    /**
     * Returns the first change, and then this many operations.
     *
     * @param rotations the names of credentials that {@code secrets --rotate} takes
     */
    public static List<Operation> operations(long seed, Declaration installed, List<String> rotations, int count) {
        return new Year(seed, installed, rotations).generate(count);
    }

    private List<Operation> generate(int count) {
        List<String> names = shuffled(Stream.of(
                "version",
                scaling().name(),
                moves.pick(List.of("size", "class")),
                moves.pick(rotations),
                replace(),
                "stopped"));
        while (names.size() < count) {
            names.addAll(shuffled(Stream.of(
                            // An upgrade has no second target, and a factor of 1 would rule out replace.
                            subject.settings().stream()
                                    .map(Setting::name)
                                    .filter(name -> !name.matches("version|factor")),
                            subject.commands().stream(),
                            rotations.stream(),
                            Stream.of("restart " + subject.name(), replace()))
                    .flatMap(each -> each)
                    .distinct()));
        }
        List<Boolean> interrupted =
                shuffled(Stream.iterate(1, i -> i + 1).limit(count).map(i -> i % 3 == 0));
        List<Operation> operations = new ArrayList<>(List.of(operation("memory", false)));
        for (int i = 0; i < count; i++) {
            operations.add(operation(names.get(i), interrupted.get(i)));
        }
        return operations;
    }

    /** @param name a setting, or a command line */
    private Operation operation(String name, boolean isInterrupted) {
        moves.events.clear();
        if (name.contains(" ")) {
            command(Command.parse(name), isInterrupted);
        } else {
            change(subject.setting(name), isInterrupted);
        }
        return new Operation(
                name, moves.events.stream().map(event -> aimed(event, name)).toList());
    }

    /** Moves an interruption into the middle of its procedure. A year has few, and most writes only update the record. */
    private static Event aimed(Event event, String name) {
        if (!(event instanceof Event.Run run) || run.interruption().equals(Interruption.NONE)) {
            return event;
        }
        Interruption.Kind kind = run.interruption().kind();
        if (kind == Interruption.Kind.SLOW_FROM && !name.matches("memory|version|class|(replace|restart) .*")) {
            // Slow pods would not interrupt a command that waits for none.
            kind = Interruption.Kind.KILLED_AFTER;
        }
        return new Event.Run(
                run.command(),
                switch (name.split(" ", 2)[0]) {
                    case "class" -> new Interruption(kind, 2, "delete pvc data-");
                    case "replace" -> new Interruption(kind, 1, "delete pvc data-");
                    case "size" -> new Interruption(kind, 1, "delete statefulset");
                    case "restart" -> new Interruption(kind, 2, "delete pod");
                    case "brokers" -> new Interruption(kind, 1, "--verify");
                    // Only PostgreSQL's year is long enough to have one.
                    case "switchover" -> new Interruption(kind, 1, "--candidate");
                    case "secrets", "rebalance" ->
                        new Interruption(kind, run.interruption().number(), "");
                    default -> new Interruption(kind, 1, "apply statefulset");
                });
    }

    private void command(Command command, boolean isInterrupted) {
        moves.run(command.approved(), isInterrupted ? 100 : 0, Math.max(1, Generator.writes(command) / 2));
        if (isInterrupted) {
            moves.events.add(TIME_PASSES);
            moves.command(0, 0);
        }
    }

    private void change(Setting setting, boolean isInterrupted) {
        Declaration before = moves.script.get(0);
        String value = nextValue(before, setting);
        edit(setting, value, isInterrupted);
        if (isInterrupted) {
            moves.events.add(TIME_PASSES);
            if (moves.chance(50)) {
                moves.command(0, 0);
            } else {
                moves.events.add(new Event.Revert());
                moves.script.set(0, before);
                apply(setting, false);
                if (setting.name().equals("version")) {
                    // The later operations run on the new version.
                    edit(setting, value, false);
                }
            }
        }
        if (moves.script.get(0).isStopped()) {
            edit(setting, "no", false);
        }
    }

    private void edit(Setting setting, String value, boolean isInterrupted) {
        moves.edit(0, setting, value);
        apply(setting, isInterrupted);
    }

    private void apply(Setting setting, boolean isInterrupted) {
        moves.run(moves.applyCommand("").approved(), isInterrupted ? 100 : 0, setting.writes());
    }

    /** Scales by as few members as possible, because real servers take time and memory. */
    private String nextValue(Declaration stack, Setting setting) {
        return setting.values().stream()
                .filter(value -> !value.equals(stack.get(setting.name())))
                // PostgreSQL promises to keep writes only with synchronous replication, which needs three members.
                .filter(value -> !(subject.name().equals("db") && value.equals("2")))
                .min(Comparator.comparing((String value) -> setting.equals(scaling())
                        ? 10 * Math.abs(Integer.parseInt(value) - stack.number(setting.name()))
                                + Integer.parseInt(value)
                        : 0))
                .orElseThrow();
    }

    private Setting scaling() {
        return subject.settings().get(1);
    }

    /** Valkey may have only two members by then. */
    private String replace() {
        return "replace " + subject.name() + "-" + order.nextInt(2);
    }

    private <T> List<T> shuffled(Stream<T> items) {
        List<T> list = new ArrayList<>(items.toList());
        Collections.shuffle(list, order);
        return list;
    }
}
