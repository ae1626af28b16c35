package dev.statefulstack.sequence;

import dev.statefulstack.sequence.Event.Incident;
import dev.statefulstack.sequence.Installation.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Plays the user in one sequence. After its last event, the user follows the printed advice until the stacks are healthy. */
public final class Trial {
    private static final int MOST_COMMANDS = 3;
    private static final Pattern RISK = Pattern.compile("as the plan says, or add --accept-risk ([\\w-]+)");
    private static final Incident TIME_PASSES = new Incident(Incident.Kind.TIME_PASSES, "");

    private final Sequence sequence;
    private final Function<List<Declaration>, Installation> installer;
    private final Referee referee;
    private final Script script;

    /** The events, with each interruption at the write that it has struck. */
    private final List<Event> played = new ArrayList<>();

    /** The UID of each lost or corrupt PVC, by pod. */
    private final Map<String, String> damaged = new TreeMap<>();

    /** What the latest command has advised. */
    private Optional<Advice> advice = Optional.empty();

    private String lastMessage = "";
    private int lastExitCode;

    /** The latest {@code apply} of the whole script if it was interrupted, or null. The user repeats it even if nothing says so. */
    private Command interruptedApply;

    private Trial(Sequence sequence, Function<List<Declaration>, Installation> installer) {
        this.sequence = sequence;
        this.installer = installer;
        referee = new Referee(installer.apply(sequence.installed()));
        script = new Script(sequence.installed());
    }

    /** Plays a sequence on a new installation. */
    public static Trial of(Sequence sequence, Function<List<Declaration>, Installation> installer) {
        Trial trial = new Trial(sequence, installer);
        trial.playAndRecover(sequence.events());
        return trial;
    }

    /** Continues with more events on the same installation. */
    public void playAndRecover(List<Event> events) {
        events.forEach(event -> played.add(play(event)));
        recover();
        if (interruptedApply != null) {
            run(interruptedApply, Interruption.NONE);
            recover();
        }
    }

    /** Continues a command that has paused, and returns whether the latest command has then succeeded. */
    public boolean finishes() {
        for (int i = 0; i < MOST_COMMANDS && lastExitCode == Result.PAUSED; i++) {
            advice.ifPresent(this::follow);
        }
        return lastExitCode == 0;
    }

    public Map<Invariant, String> violations() {
        return referee.violations;
    }

    /** Returns the sequence without the interruptions and incidents that have not happened. */
    public Sequence played() {
        return new Sequence(sequence.installed(), played);
    }

    public String transcript() {
        return referee.transcript.toString();
    }

    /** Returns the trial of the simplest sequence that still breaks the invariant. */
    public Trial shrunk(Invariant invariant) {
        return of(
                Shrinker.shrink(
                        played(), simpler -> of(simpler, installer).violations().containsKey(invariant)),
                installer);
    }

    private Event play(Event event) {
        switch (event) {
            case Event.Edit edit -> script.edit(edit);
            case Event.Revert _ -> script.revert();
            case Event.Run run -> {
                return new Event.Run(
                        run.command(),
                        run.interruption()
                                .anchored(run(run.command(), run.interruption()).writes()));
            }
            case Incident incident -> {
                return suffer(incident);
            }
            case Event.Fix _ ->
                advice.or(() -> adviceOf(referee.status(script.stacks("")))).ifPresent(this::follow);
        }
        return event;
    }

    /** A disk fails only while the other members are healthy, because no command can help a stack that has lost several. */
    private Incident suffer(Incident incident) {
        if (incident.kind() == Incident.Kind.DISK_IS_LOST || incident.kind() == Incident.Kind.DATA_IS_CORRUPT) {
            referee.suffer(TIME_PASSES);
            StackState stack = referee.state(incident.stack());
            if (!damaged.isEmpty()
                    || !stack.problems().isEmpty()
                    || !stack.members().contains(incident.target())) {
                return TIME_PASSES;
            }
            damaged.put(incident.target(), stack.volume(incident.target()));
        } else if (incident.kind() == Incident.Kind.MEMBER_GOES_DOWN
                && !referee.state(incident.stack()).members().contains(incident.target())) {
            return suffer(TIME_PASSES);
        }
        referee.suffer(incident);
        return incident;
    }

    private Result run(Command command, Interruption interruption) {
        script.commit();

        List<Declaration> stacks = script.stacks(command.stack());
        Map<Declaration, List<String>> before = stacks.stream()
                .collect(Collectors.toMap(stack -> stack, stack -> state(stack).fingerprint()));
        Result result = referee.run(command, stacks, interruption);
        if (command.verb().equals("apply") && command.target().isEmpty()) {
            interruptedApply = !result.isSuccess() && interruption.strikes(result.writes()) ? command : null;
        }
        for (Declaration stack : command.verb().equals("apply") ? stacks : List.<Declaration>of()) {
            if (state(stack).differences(stack).isEmpty()
                    && state(stack).leftovers().isEmpty()) {
                script.finished(stack);
            } else if (!state(stack).fingerprint().equals(before.get(stack))
                    // That run has only cleaned up after the earlier one.
                    && !result.message().contains("or finish the earlier apply")) {
                script.began(stack);
            }
        }
        lastMessage = result.message().lines().findFirst().orElse("");
        lastExitCode = result.exitCode();
        int instead = result.output().lastIndexOf("What to do instead");
        advice = Advice.in(
                (instead < 0 ? "" : result.output().substring(instead)) + result.message(),
                command,
                replacement()
                        .filter(needed -> needed.command().target().equals(command.target()))
                        .isPresent());
        Matcher risk = RISK.matcher(result.message());
        if (risk.find() && hasAccepted(risk.group(1))) {
            advice = Optional.of(new Advice(Script.Version.CURRENT, command.with("--accept-risk " + risk.group(1))));
        }
        if (lastMessage.contains("must not be applied")) {
            // The reason may mention apply, but no user repeats what was just refused.
            advice = advice.filter(
                    next -> next.version() != Script.Version.CURRENT || !command.includes(next.command()));
        }
        return result;
    }

    private boolean hasAccepted(String risk) {
        return played.stream()
                .anyMatch(event -> event instanceof Event.Run run
                        && run.command().values("--accept-risk").contains(risk));
    }

    private void follow(Advice next) {
        script.restore(next.version());
        run(next.command(), Interruption.NONE);
    }

    private void recover() {
        referee.suffer(TIME_PASSES);
        replacement().ifPresent(this::follow);
        Map<String, Integer> commands = new HashMap<>();
        Set<String> paused = new TreeSet<>();
        while (true) {
            Result status = referee.status(script.stacks(""));
            if (status.isSuccess()
                    && script.stacks("").stream()
                            .allMatch(stack -> state(stack).problems().isEmpty())) {
                return;
            }
            Advice next = advice.or(() -> adviceOf(status))
                    .or(this::replacement)
                    .or(this::repetition)
                    .orElse(null);
            if (next == null) {
                referee.report(Invariant.NO_DEAD_END, "nothing says what to do: " + lastMessage);
                return;
            }
            for (Declaration stack : script.stacks(next.command().stack())) {
                if (commands.merge(stack.name(), 1, Integer::sum) > MOST_COMMANDS) {
                    referee.report(Invariant.NO_DEAD_END, "three commands have not helped: " + lastMessage);
                    return;
                }
            }
            follow(next);
            if (lastExitCode == Result.PAUSED && paused.add(lastMessage)) {
                // No advice may skip a consent or a manual step, so the first pause before each does not count.
                script.stacks(next.command().stack()).forEach(stack -> commands.merge(stack.name(), -1, Integer::sum));
            }
            referee.suffer(TIME_PASSES);
        }
    }

    /** Returns what the manual says about an interrupted {@code apply}, which may have had no time to print anything. */
    private Optional<Advice> repetition() {
        return Optional.ofNullable(interruptedApply).map(command -> new Advice(Script.Version.CURRENT, command));
    }

    /** Returns what the manual says about a damaged disk. */
    private Optional<Advice> replacement() {
        return damaged.keySet().stream()
                .filter(pod -> {
                    StackState stack = referee.state(Command.stackOf(pod));
                    return stack.members().contains(pod) && stack.volume(pod).equals(damaged.get(pod));
                })
                .map(pod -> new Advice(
                        Script.Version.CURRENT, Command.parse("replace " + pod).approved()))
                .findFirst();
    }

    private static Optional<Advice> adviceOf(Result status) {
        return Advice.in(status.output() + status.message(), Command.parse("apply"), false);
    }

    private StackState state(Declaration stack) {
        return referee.state(stack.name());
    }
}
