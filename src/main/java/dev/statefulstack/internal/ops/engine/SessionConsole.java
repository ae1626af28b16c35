package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Console;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a system's own procedure in a session, with its notes in one section of the stack's operation record.
 *
 * @param header is stored with the first note, so that a command that has changed nothing leaves no record
 */
public record SessionConsole(ClusterSession session, StackName stack, Section section, Map<String, String> header)
        implements Console {
    /** The pauses double, and add up to 45 seconds. */
    private static final int RECONNECTS = 4;

    public SessionConsole(ClusterSession session, StackName stack, Section section) {
        this(session, stack, section, Collections.emptyMap());
    }

    /** Runs an action that is a system's own procedure, and forgets its notes when it has finished. */
    public static void run(ClusterSession session, Action action) {
        ActionKind.SystemProcedure procedure = (ActionKind.SystemProcedure) action.kind();
        SessionConsole console = of(session, Objects.requireNonNull(action.target()), procedure.command());
        session.waiter.workOn(Stream.ofNullable(action.target()).toList());
        procedure.body().accept(console);
        if (procedure.ownsNotes()) {
            session.records.clear(List.of(console.stack), console.section);
        }
    }

    /** Asks the servers whether the action is {@linkplain Action#skippedIf skipped}. */
    public static boolean isNeedless(ClusterSession session, Action action) {
        Document set = action.target();
        return set != null
                && action.skip()
                        .filter(test -> test.test(of(session, set, List.of())))
                        .isPresent();
    }

    private static SessionConsole of(ClusterSession session, Document set, List<String> command) {
        String arguments = command.stream().skip(2).collect(Collectors.joining("\n"));
        return new SessionConsole(
                session,
                StackName.of(new Workload(set)),
                Section.REBALANCE,
                Collections.singletonMap(OperationRecord.ARGUMENTS, arguments));
    }

    @Override
    public String ask(ActionKind.Exec program, String complete) {
        session.lock.check();
        Kube.Result result = exec(program);
        for (int i = 0; i < RECONNECTS && isDropped(result, complete); i++) {
            session.cluster.timer().sleep(Waiter.POLL.multipliedBy(1L << i));
            session.lock.check();
            result = exec(program);
        }
        if (!result.isSuccess() || !OutputPatterns.matches(complete, result.out())) {
            throw new UnusableInputException("a command in " + program.pod() + " gave no complete answer:"
                    + new OutputPatterns(session.log::redacted).quoted(result.problem() + "\n" + result.out())
                    + (result.isUnfinished() ? "\n  fix: if it needs more time, add a flag such as --timeout 6h" : ""));
        }
        return result.out();
    }

    private Kube.Result exec(ActionKind.Exec program) {
        return session.kube.run(
                session.options.timeout(),
                String.join("\n", program.input()),
                Kube.in(stack.namespace(), program.arguments()));
    }

    /** Whether the connection has failed, rather than the program or its pod. */
    private static boolean isDropped(Kube.Result result, String complete) {
        return result.isSuccess() ? !OutputPatterns.matches(complete, result.out()) : result.isDisconnected();
    }

    @Override
    public Optional<Document> read(String object) {
        return session.kube.get(stack.namespace(), object).stream().findFirst();
    }

    @Override
    public void run(Action action) {
        session.run(action);
    }

    @Override
    public void await(Supplier<String> status) {

        session.waiter.until(session.options.timeout(), List.of(stack.namespace()), () -> {
            String text = status.get();
            if (!text.isEmpty()) {
                session.hadWork();
            }
            return new Waiter.Poll(text.isEmpty(), text);
        });
    }

    @Override
    public void say(String line) {
        session.log.line(line);
    }

    @Override
    public RuntimeException failure(String reason, String fix) {
        return StoppedException.failed(session.log.redacted(reason) + "\n  fix: " + fix);
    }

    @Override
    public String recall(String key) {
        return session.records.of(stack).get(section, key);
    }

    @Override
    public void remember(String key, String value) {
        Map<String, String> keys = new TreeMap<>(header);
        keys.put(key, value);
        session.records.add(stack, section, keys);
    }

    @Override
    public boolean accepts(String risk) {
        return session.options.acceptedRisks().contains(risk);
    }

    @Override
    public long throttle() {
        return session.options.throttle();
    }
}
