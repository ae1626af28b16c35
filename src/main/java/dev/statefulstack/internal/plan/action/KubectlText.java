package dev.statefulstack.internal.plan.action;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.values.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** kubectl commands that are safe to paste into a shell, whatever the manifests contain. */
public final class KubectlText {
    /** The start of a command, as opposed to a sentence about kubectl or a quoted value. */
    private static final Pattern COMMAND =
            Pattern.compile("(?<![\\w'\"/-])(kubectl(?= (-n |--namespace|(apply|replace) -[fk] |exec .* -- "
                    + "|rollout (restart|status) |(annotate|cordon|create|delete|describe|edit|get|label|logs|patch|scale|taint|uncordon|wait) (?!failed)[\\w'-]))"
                    + "|flux(?= (suspend|resume|reconcile) ))");

    /** A command of ours that works without manifests, up to its namespace. Manifests bring their environment's context with them. */
    private static final Pattern OWN_COMMAND = Pattern.compile(
            "(?>\\bstatefulstack [a-z-]+( (?!--context|-- |kubectl|statefulstack)\\S*[^\\s.,:;]){0,12}? -n ([\\w-]+|'[^']*')"
                    + "|(?<=run |with )statefulstack (doctor|status)\\b)(?!( (?!kubectl|statefulstack)\\S+){0,12}? --context)");

    private KubectlText() {}

    /** Adds a context to those commands in a report that have none, so that a pasted one reaches the cluster that the report is about. */
    public static String inContext(String context, String report) {
        if (context.isEmpty()) {
            return report;
        }
        String withOption = "$0" + Matcher.quoteReplacement(" --context " + word(context));
        return OWN_COMMAND
                .matcher(COMMAND.matcher(report).replaceAll(withOption))
                .replaceAll(withOption)
                .replace("kubectl config set-context --current", "kubectl config set-context " + word(context));
    }

    /** Returns a command of statefulstack that needs no manifests. The namespace may be empty. */
    public static String statefulstack(String namespace, String... words) {
        return "statefulstack " + line(List.of(words)) + (namespace.isEmpty() ? "" : " -n " + word(namespace));
    }

    /** Quotes a program and its arguments. */
    public static String line(List<String> words) {
        return String.join(" ", words.stream().map(KubectlText::word).toList());
    }

    /** {@code kubectl -n production} with the arguments. The namespace is omitted if the object has none. */
    public static String call(Document document, String... words) {
        return ShellLine.PLAIN.kubectl(document.namespace(), List.of(words));
    }

    /** Waits until the rollout is over; nothing for the strategy OnDelete. */
    public static List<String> rolled(Workload set) {
        return ShellLine.PLAIN.of(Actions.rolled(set));
    }

    /** Runs a program in a container of a running pod. */
    public static String exec(Workload set, String pod, String container, String... words) {
        List<String> all = new ArrayList<>(List.of("exec", pod, "-c", container, "--"));
        all.addAll(List.of(words));
        return call(set.document(), all.toArray(String[]::new));
    }

    /** Quotes a string as one shell word, on one line. A control character needs bash. */
    public static String word(String text) {
        if (!Printable.line(text).equals(text)) {
            return "$'" + Printable.line(text.replace("\\", "\\\\").replace("'", "\\'")) + "'";
        }
        return ShellWords.quoteIfNeeded(text);
    }
}
