package dev.statefulstack.sequence;

import dev.statefulstack.sequence.Event.Incident;
import dev.statefulstack.sequence.Subject.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes a sequence from a seed, without looking at a cluster:
 *
 * <ol>
 *   <li>Two stacks are installed.
 *   <li>The user applies a change or a pair of changes, or runs another command, and is interrupted. Or the user applies a bad template,
 *       and takes it back.
 *   <li>Up to three times, there may be an incident, and the user reverts, edits, runs another command or follows the advice.
 * </ol>
 */
public final class Generator {
    /** The risks that the user accepts, by the edit that has them. */
    private static final Map<String, String> RISKS = new TreeMap<>(Map.of(
            "bucket=",
            "backup-location-changed",
            "factor=",
            "kafka-replication-factor-changed",
            "zk replicas=",
            "sts-even-voters"));

    private final SplittableRandom random;
    private final List<Declaration> script = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();

    /** Roughly how many writes the edits so far take. */
    private int writes = 1;

    private Generator(long seed) {
        random = new SplittableRandom(seed);
    }

    public static Sequence sequence(long seed) {
        return new Generator(seed).generate();
    }

    /** Returns one sequence for each setting and command of each stack, without a fault. None of them may be refused. */
    public static List<Sequence> plainOperations() {
        List<Sequence> all = new ArrayList<>();
        for (Subject subject : Subject.ALL) {
            Declaration stack = new Declaration(subject.name(), Map.of());
            subject.settings()
                    .forEach(setting ->
                            all.add(change(stack, setting, setting.values().get(1))));
            all.add(change(stack.with("stopped", "yes"), subject.setting("stopped"), "no"));
            Stream.concat(
                            subject.commands().stream(),
                            Stream.of("restart " + stack.name(), "replace " + stack.name() + "-1"))
                    .forEach(line -> all.add(new Sequence(
                            List.of(stack),
                            List.of(new Event.Run(Command.parse(line).approved(), Interruption.NONE)))));
        }
        return all;
    }

    private static Sequence change(Declaration stack, Setting setting, String value) {
        Generator moves = new Generator(0);
        moves.script.add(stack);
        moves.edit(0, setting, value);
        moves.run(moves.applyCommand("").approved(), 0, 0);
        return new Sequence(List.of(stack), moves.events);
    }

    private Sequence generate() {
        // PostgreSQL and Kafka have the longest procedures.
        Subject first = chance(40) ? Subject.named(pick(List.of("db", "kafka"))) : pick(Subject.ALL);
        install(first);
        install(pick(Subject.ALL.stream().filter(other -> !other.equals(first)).toList()));
        List<Declaration> installed = List.copyOf(script);
        if (chance(10) && !script.getFirst().isStopped()) {
            rollBackBadTemplate();
        } else if (chance(75)) {
            edit(0);
            if (chance(35)) {
                edit(random.nextInt(2));
            }
            apply("", 95);
        } else {
            command(0, 100);
        }
        for (int left = pick(List.of(1, 1, 2, 2, 3)); left > 0; left--) {
            incident();
            react();
        }
        return new Sequence(installed, List.copyOf(events));
    }

    private void install(Subject subject) {
        Declaration stack = new Declaration(subject.name(), Map.of());
        Setting setting = pick(subject.settings());
        script.add(chance(50) ? stack : stack.with(setting.name(), otherValue(stack, setting)));
    }

    /** The user finds the rollout held, may try something else, and then takes the template back. */
    private void rollBackBadTemplate() {
        edit(0, Subject.TEMPLATE, "bad");
        apply("", 40);
        incident();
        if (chance(30)) {
            apply("", 25);
        }
        edit(0, Subject.TEMPLATE, "good");
        apply("", 40);
    }

    private void react() {
        switch (random.nextInt(10)) {
            case 0, 1, 2 -> {
                // Nobody goes back to a bad template.
                if (events.stream().noneMatch(event -> event.toString().endsWith("=bad"))) {
                    events.add(new Event.Revert());
                }
                apply("", 25);
            }
            case 3, 4 -> {
                edit(mostlyFirst());
                apply("", 25);
            }
            case 5 -> apply(script.get(1).name(), 10);
            case 6, 7, 8 -> command(mostlyFirst(), 25);
            default -> events.add(new Event.Fix());
        }
    }

    private void edit(int index) {
        Declaration stack = script.get(index);
        List<Setting> settings = stack.subject().settings();
        // The version and the number of members come first, and their procedures differ most between systems.
        Setting setting = stack.isStopped() && chance(70)
                ? stack.subject().setting("stopped")
                : pick(chance(40) ? settings.subList(0, 2) : settings);
        edit(index, setting, otherValue(stack, setting));
    }

    private void edit(int index, Setting setting, String value) {
        Declaration stack = script.get(index);
        script.set(index, stack.with(setting.name(), value));
        events.add(new Event.Edit(stack.name(), setting.name(), value));
        writes = Math.max(writes, setting.writes()) + Math.min(writes, setting.writes()) / 2;
    }

    private String otherValue(Declaration stack, Setting setting) {
        return pick(setting.values().stream()
                .filter(value -> !value.equals(stack.get(setting.name())))
                .toList());
    }

    /** Returns the command that accepts the risks of the edits so far. */
    private Command applyCommand(String only) {
        Command command = Command.parse("apply " + only);
        for (String edit : RISKS.keySet()) {
            if (events.stream().anyMatch(event -> event.toString().contains(edit))) {
                command = command.with("--accept-risk " + RISKS.get(edit));
            }
        }
        return command;
    }

    private void apply(String only, int percentInterrupted) {
        Command command = applyCommand(only);
        if (chance(10)) {
            // Without the flags, a procedure pauses by itself.
            run(command, 0, writes);
        } else {
            run(command.approved(), percentInterrupted, writes);
        }
    }

    private void command(int index, int percentInterrupted) {
        Declaration stack = script.get(index);
        List<String> lines = new ArrayList<>(stack.subject().commands());
        lines.addAll(List.of("restart " + stack.name(), "replace " + pod(stack), "replace " + pod(stack)));
        Command command = Command.parse(pick(lines));
        run(command.approved(), percentInterrupted, writes(command));
    }

    /** Returns roughly how many writes a command other than {@code apply} takes. */
    private static int writes(Command command) {
        return command.verb().equals("switchover") ? 1 : 8;
    }

    private void run(Command command, int percentInterrupted, int length) {
        events.add(
                new Event.Run(command, chance(percentInterrupted) ? interruption(command, length) : Interruption.NONE));
    }

    /** A quarter of those of {@code apply} strike between the servers' commands and the manifests, where the two disagree most. */
    private Interruption interruption(Command command, int length) {
        Interruption.Kind kind = pick(List.of(Interruption.Kind.values()));
        return command.verb().equals("apply") && chance(25)
                ? new Interruption(kind, 1, "apply statefulset")
                : new Interruption(kind, 1 + random.nextInt(length), "");
    }

    private void incident() {
        Declaration stack = script.get(mostlyFirst());
        if (chance(60)) {
            events.add(new Incident(Incident.Kind.TIME_PASSES, ""));
        }
        if (stack.name().equals("kafka") && chance(50)) {
            events.add(new Incident(Incident.Kind.PARTITION_IS_CREATED, stack.name()));
        }
        if (chance(15)) {
            events.add(new Incident(Incident.Kind.POD_IS_EVICTED, pod(stack)));
        }
        if (chance(20)) {
            events.add(new Incident(
                    pick(List.of(
                            Incident.Kind.MEMBER_GOES_DOWN, Incident.Kind.DISK_IS_LOST, Incident.Kind.DATA_IS_CORRUPT)),
                    pod(stack)));
        }
    }

    private String pod(Declaration stack) {
        return stack.name() + "-" + random.nextInt(3);
    }

    private int mostlyFirst() {
        return chance(75) ? 0 : 1;
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
