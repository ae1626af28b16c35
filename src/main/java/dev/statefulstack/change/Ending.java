package dev.statefulstack.change;

import dev.statefulstack.manifest.Workload;
import java.util.List;
import java.util.function.Predicate;

/**
 * A fatal log message that has one cause. For messages of a server that keeps running, see {@link LogMessage}.
 *
 * @param words a case-insensitive regular expression that is found in one log line
 * @param advice why it was logged, and how to fix it
 * @param question a command to run in another member as the first step of the fix; empty for none
 * @param condition what must be true of the StatefulSet for the advice to apply
 */
public record Ending(String words, Advice advice, List<String> question, Predicate<Workload> condition) {
    public Ending {
        question = List.copyOf(question);
    }

    /** With advice that destroys no data. */
    public Ending(String words, String why, String... question) {
        this(words, Advice.of(why), List.of(question), set -> true);
    }

    /** Adds a fix that destroys the member's data. See {@link Advice#destructive}. */
    public Ending destructive(String text) {
        return new Ending(words, new Advice(advice.text(), text), question, condition);
    }

    /** For other StatefulSets, the message is only quoted. */
    public Ending when(Predicate<Workload> applies) {
        return new Ending(words, advice, question, applies);
    }
}
