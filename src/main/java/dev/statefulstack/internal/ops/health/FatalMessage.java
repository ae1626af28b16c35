package dev.statefulstack.internal.ops.health;

import dev.statefulstack.internal.manifest.Workload;
import java.util.List;
import java.util.function.Predicate;

/**
 * A fatal log message that has one cause. For messages of a server that keeps running, see {@link LogMessage}.
 *
 * @param regex a case-insensitive regular expression that is found in one log line
 * @param advice why it was logged, and how to fix it
 * @param diagnosticCommand a command to run in another member as the first step of the fix; empty for none
 * @param condition what must be true of the StatefulSet for the advice to apply
 */
public record FatalMessage(String regex, Advice advice, List<String> diagnosticCommand, Predicate<Workload> condition) {
    public FatalMessage {
        diagnosticCommand = List.copyOf(diagnosticCommand);
    }

    /** With advice that destroys no data. */
    public FatalMessage(String words, String why, String... question) {
        this(words, Advice.of(why), List.of(question), set -> true);
    }

    /** Adds a fix that destroys the member's data. See {@link Advice#destructive}. */
    public FatalMessage destructive(String text) {
        return new FatalMessage(regex, new Advice(advice.text(), text), diagnosticCommand, condition);
    }

    /** For other StatefulSets, the message is only quoted. */
    public FatalMessage when(Predicate<Workload> applies) {
        return new FatalMessage(regex, advice, diagnosticCommand, applies);
    }
}
