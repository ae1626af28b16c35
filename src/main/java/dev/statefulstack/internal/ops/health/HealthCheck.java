package dev.statefulstack.internal.ops.health;

import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A health check for a member whose container runs, ready or not. {@code doctor --ask-servers} runs it with {@code kubectl exec}.
 * So does {@code apply}, which stops without an answer. A check that may not work in a healthy member needs {@link #unless}.
 *
 * @param container where the command runs
 * @param program a read-only command with its arguments
 * @param answer is found in every valid response, on standard output or standard error; other output is an error message
 * @param facts what a response proves
 * @param typed a short command that shows a person the same; empty if there is none
 * @param isSlow whether the program starts a JVM or an Erlang VM, which takes seconds
 * @param isOptional whether {@code apply} continues after an error that {@link #unless} accepts
 */
public record HealthCheck(
        String container,
        List<String> program,
        Pattern answer,
        Function<String, List<Fact>> facts,
        List<String> typed,
        boolean isSlow,
        boolean isOptional) {
    /** The messages of runc and crun, and those of shells, env and timeout. */
    private static final String NO_TOOL = "executable file (`.*` )?not found|exec: .*: no such file or directory"
            + "|(?m)^(\\S*sh|env|timeout): .*(not found|No such file or directory)$";

    /** kubectl prints this only if the command has run. */
    private static final String TOOL_FAILED = "command terminated with exit code \\d";

    public HealthCheck {
        program = List.copyOf(program);
        typed = List.copyOf(typed);
    }

    /** For responses that show whether the checked pod is a working member. An empty string means healthy. */
    public HealthCheck(String container, List<String> program, String answer, UnaryOperator<String> problem) {
        this(
                container,
                program,
                Pattern.compile(answer),
                text -> {
                    String what = problem.apply(text);
                    return what.isEmpty() ? List.of() : List.of(Fact.degraded(what));
                },
                List.of(),
                false,
                false);
    }

    /** For answers that prove any number of facts. */
    public static HealthCheck of(
            String container, List<String> program, String answer, Function<String, List<Fact>> facts) {
        return new HealthCheck(container, program, Pattern.compile(answer), facts, List.of(), false, false);
    }

    /** Sets what {@code doctor} suggests in place of a program that is a whole script. */
    public HealthCheck typedAs(String... command) {
        return new HealthCheck(container, program, answer, facts, List.of(command), isSlow, isOptional);
    }

    /** Marks a program that {@linkplain #isSlow takes seconds to start}. */
    public HealthCheck slow() {
        return new HealthCheck(container, program, answer, facts, typed, true, isOptional);
    }

    /** Marks a check that only adds to the others, and whose program may fail in a healthy member. */
    public HealthCheck optional() {
        return new HealthCheck(container, program, answer, facts, typed, isSlow, true).unlessToolFails();
    }

    /** Whether an error says that the image lacks the program. */
    public static boolean isMissingTool(String error) {
        return Pattern.compile(NO_TOOL).matcher(error).find();
    }

    /**
     * Accepts an error which shows that the check cannot work in this pod, however healthy the server is. {@code doctor} reports
     * it as no answer, and so does {@code apply}, except in third-party servers and during a rotation.
     */
    public HealthCheck unless(String error) {
        return new HealthCheck(
                container,
                program,
                Pattern.compile("(?:" + answer.pattern() + ")|(?:" + error + ")"),
                text -> answer.matcher(text).find() ? facts.apply(text) : List.of(Fact.unchecked()),
                typed,
                isSlow,
                isOptional);
    }

    /** The same for an image without the program. */
    public HealthCheck unlessToolIsMissing() {
        return unless(NO_TOOL);
    }

    /** The same for any failure of the program, where the server's port, TLS and passwords are unknown. Errors of kubectl still count. */
    public HealthCheck unlessToolFails() {
        return unless(TOOL_FAILED);
    }

    /** Whether the output says anything about the server. */
    public boolean isAnsweredBy(String text) {
        return answer.matcher(text).find() && !facts.apply(text).contains(Fact.unchecked());
    }

    /** What is wrong according to an answer, in one line; empty for nothing. */
    public UnaryOperator<String> problem() {
        return text -> facts.apply(text).stream()
                .filter(fact -> fact.kind() != Fact.Kind.EMPTY
                        && fact.kind() != Fact.Kind.WARNING
                        && fact.kind() != Fact.Kind.HAS_DATA
                        && fact.kind() != Fact.Kind.MEMBER_OF
                        && fact.kind() != Fact.Kind.UNCHECKED)
                .map(Fact::what)
                .collect(Collectors.joining("; "));
    }
}
