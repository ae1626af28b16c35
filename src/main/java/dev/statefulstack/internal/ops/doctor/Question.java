package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.Usage;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.plan.action.KubectlText;
import java.util.ArrayList;
import java.util.List;

/** A read-only diagnostic command to run in a pod. */
public final class Question {
    enum Topic {
        NAMES,
        DISK_SPACE,
        USAGE,
        SYSTEM
    }

    private static final int MAX_WORD = 60;

    private final Workload set;
    private final String pod;
    private final HealthCheck health;
    private final Topic topic;
    private final List<UsageCheck> usage;

    Question(Workload set, String pod, HealthCheck health, Topic topic) {
        this(set, pod, health, topic, List.of());
    }

    Question(Workload set, String pod, HealthCheck health, Topic topic, List<UsageCheck> usage) {
        this.usage = usage;
        this.set = set;
        this.pod = pod;
        this.health = health;
        this.topic = topic;
    }

    Document set() {
        return set.document();
    }

    String pod() {
        return pod;
    }

    String container() {
        return health.container();
    }

    Topic topic() {
        return topic;
    }

    /** The arguments for {@code kubectl}. */
    public List<String> arguments() {
        List<String> words = new ArrayList<>(List.of("exec", pod, "-c", health.container(), "--"));
        words.addAll(health.program());
        if (!set.namespace().isEmpty()) {
            words.addAll(0, List.of("-n", set.namespace()));
        }
        return words;
    }

    String command() {
        return KubectlText.exec(set, pod, health.container(), health.program().toArray(String[]::new));
    }

    /** Returns the command, or a short equivalent of a script with several lines. */
    private String inOneLine() {
        boolean hasLines = health.program().stream().anyMatch(word -> word.contains("\n"));
        return hasLines && !health.typed().isEmpty() ? "the equivalent of " + next() : command();
    }

    /** Returns what a person should run to see the same. Nobody reads or types a whole script. */
    String next() {
        if (!health.typed().isEmpty()) {
            return KubectlText.exec(set, pod, health.container(), health.typed().toArray(String[]::new));
        }
        boolean isScript = health.program().stream().anyMatch(word -> word.length() > MAX_WORD && word.contains(" "));
        return isScript && set.document().isGenerated()
                ? KubectlText.statefulstack(set.namespace(), "status", set.name())
                : command();
    }

    /** A bare problem is often the program's own output, so it gets the program's name. */
    private Fact attributed(Fact fact) {
        if (!fact.equals(Fact.problem(fact.what())) && !fact.equals(Fact.degraded(fact.what()))) {
            return fact;
        }
        String what = (health.typed().isEmpty() ? health.program() : health.typed()).getFirst() + ": " + fact.what();
        return topic == Topic.NAMES ? Fact.cause(what) : Fact.problem(what);
    }

    /** The command's output, or kubectl's error. */
    public record Answer(Question question, String text, boolean hasTimedOut) {
        public Answer(Question question, String text) {
            this(question, text, false);
        }

        boolean isGiven() {
            return !hasTimedOut && question.health.isAnsweredBy(text);
        }

        /** Returns the general tool that the image lacks, as minimal images do; empty otherwise. */
        String absentTool() {
            return question.topic != Topic.SYSTEM
                            && question.topic != Topic.USAGE
                            && text.contains("executable file")
                            && text.contains("not found in $PATH")
                    ? question.health.program().getFirst()
                    : "";
        }

        List<Usage> usage() {
            return isGiven() ? UsageCheck.read(question.usage, question.health, text) : List.of();
        }

        List<Observation> observations() {
            return question.health.facts().apply(text).stream()
                    .map(fact -> new Observation(
                            question.attributed(fact), question.pod, question.container(), "", question.next()))
                    .toList();
        }

        /** The command, and the unexpected output. */
        DiagnosedProblem missing() {
            return new DiagnosedProblem(DiagnosedProblem.Kind.UNRELATED, question.pod, text, "", question.inOneLine());
        }
    }
}
