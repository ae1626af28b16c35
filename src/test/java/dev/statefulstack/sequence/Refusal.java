package dev.statefulstack.sequence;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The reasons for which a command may refuse to work on healthy stacks. Each holds only under its own condition. */
enum Refusal {
    STOPPED("stopped"),
    NOT_APPLIED("stopped|not-applied"),
    CHANGE_WITHOUT_PODS(
            "sts-change-needs-running-pods|sts-resized-while-stopped|storage-not-moved|kafka-brokers-removed"),
    SEVERAL_CHANGES("change-second-procedure|cassandra-scale-while-upgrading|members-version-refused"),
    NO_SUCH_MEMBER("no-such-pod"),
    ONLY_COPY("only-copy"),
    DOWNGRADE("image-goes-back|\\w+-image-older|members-version-refused"),
    SEVERAL_VOTERS("members-not-at-once");

    /** The messages that name no rule. */
    private static final Map<String, String> PHRASES = Map.of(
            " is stopped",
            "stopped",
            " differs from the manifests",
            "not-applied",
            "no running stack has a pod",
            "no-such-pod",
            "has data that no other member has",
            "only-copy");

    private static final Pattern RISK = Pattern.compile("(?:At risk|Rejected|Ignored): .*\\[([a-z-]+)]");

    /** What a command was asked to do with one stack. */
    record Request(Command command, Declaration declared, StackState stack) {}

    private final String names;

    Refusal(String names) {
        this.names = names;
    }

    private boolean holdsFor(Request request) {
        StackState stack = request.stack();
        Command command = request.command();
        return switch (this) {
            case STOPPED -> !command.verb().equals("apply") && stack.members().isEmpty();
            case NOT_APPLIED ->
                command.has("--rotate")
                        && !stack.differences(request.declared()).isEmpty();
            case CHANGE_WITHOUT_PODS ->
                stack.members().isEmpty() || request.declared().isStopped();
            case SEVERAL_CHANGES -> !stack.isOneEditFrom(request.declared());
            case NO_SUCH_MEMBER ->
                command.verb().equals("replace") && !stack.members().contains(command.target());
            case ONLY_COPY -> "1".equals(request.declared().values().get("factor"));
            case DOWNGRADE -> stack.isNewerThan(request.declared());
            case SEVERAL_VOTERS -> Math.abs(stack.growthTo(request.declared())) > 1;
        };
    }

    /** Whether the command has named a reason that holds for one of its stacks. */
    static boolean isExpected(Installation.Result result, List<Request> requests) {
        return reasons(result)
                .anyMatch(reason -> Stream.of(values())
                        .anyMatch(refusal -> reason.matches(refusal.names)
                                && requests.stream().anyMatch(refusal::holdsFor)));
    }

    private static Stream<String> reasons(Installation.Result result) {
        return Stream.concat(
                PHRASES.keySet().stream().filter(result.message()::contains).map(PHRASES::get),
                RISK.matcher(result.output())
                        .results()
                        .map(risk -> risk.group(1))
                        .filter(id -> result.message().contains(id)
                                || result.message().contains("must not be applied")));
    }
}
