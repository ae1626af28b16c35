package dev.statefulstack.change;

import dev.statefulstack.check.Printable;
import dev.statefulstack.manifest.Document;
import dev.statefulstack.manifest.Workload;
import dev.statefulstack.plan.Names;
import java.util.ArrayList;
import java.util.List;

/** Commands that a person can paste into a shell, whatever a manifest says. */
public final class Kubectl {
    /** No cluster bears more pods of one set; what a file says beyond that is not written out. */
    static final int MOST_PODS = 10_000;

    private Kubectl() {}

    /** {@code kubectl -n production} and the words; the namespace only where the object says it. */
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

    /** The pods of the set as it is, the highest ordinal first. */
    public static List<String> pods(Workload set) {
        List<String> pods = new ArrayList<>();
        for (int i = Math.min(set.replicas(), MOST_PODS) - 1; i >= 0; i--) {
            pods.add(set.name() + "-" + (set.firstOrdinal() + i));
        }
        return pods;
    }

    /** As a shell takes it for one word, on one line. */
    public static String word(String text) {
        if (!Printable.line(text).equals(text)) {
            return "$'" + Printable.line(text.replace("\\", "\\\\").replace("'", "\\'")) + "'";
        }
        return !text.isEmpty() && Names.holdsOnly(text, "._-/:=@,") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
