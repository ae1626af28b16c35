package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The end of one container's log, to read with {@code kubectl logs}. */
public final class Log {
    private static final int MAX_BYTES = 2_000_000;

    /** For a ready pod, only this many seconds are read: a server that cannot write keeps logging the error. */
    private static final int RECENT = 60;

    /** How many seconds a cause may precede the failed probe or the exit. */
    private static final int LEAD = 120;

    private static final Pattern TIMESTAMP = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+(?:Z|[+-]\\d\\d:\\d\\d) ");

    private final Document set;
    private final LivePod pod;
    private final MapNode status;
    private final boolean isPrevious;

    private Log(Document set, LivePod pod, MapNode status, boolean isPrevious) {
        this.set = set;
        this.pod = pod;
        this.status = status;
        this.isPrevious = isPrevious;
    }

    /** At most two for each container: the current one, and the previous one until the pod has recovered. */
    static List<Log> of(DiagnosedSet members) {
        List<Log> logs = new ArrayList<>();
        Document set = members.set().document();
        for (LivePod pod : members.pods()) {
            if (pod.isBeingDeleted() || members.live().hasLostNode(pod)) {
                continue;
            }
            for (MapNode status : pod.containers()) {
                if (pod.hasCompleted(status)) {
                    continue;
                }
                boolean hasExited = Nodes.find(status, "state", "terminated") != null;
                if (hasExited || Nodes.find(status, "state", "running") != null) {
                    logs.add(new Log(set, pod, status, false));
                }
                if (!hasExited && members.live().isLastExitCurrent(pod, status)) {
                    logs.add(new Log(set, pod, status, true));
                }
            }
        }
        return logs;
    }

    Document set() {
        return set;
    }

    String pod() {
        return pod.name();
    }

    String container() {
        return Nodes.text(status, "name");
    }

    boolean isPrevious() {
        return isPrevious;
    }

    boolean hasExited() {
        return isPrevious || Nodes.find(status, "state", "terminated") != null;
    }

    /** The arguments for {@code kubectl}. */
    public List<String> arguments() {
        List<String> words = new ArrayList<>(
                pod.document().namespace().isEmpty()
                        ? List.of()
                        : List.of("-n", pod.document().namespace()));
        words.addAll(List.of("logs", pod(), "-c", container(), "--timestamps"));
        words.addAll(List.of("--tail=" + ExitMessages.LOG_LINES, "--limit-bytes=" + MAX_BYTES));
        if (isPrevious) {
            words.add("--previous");
        } else if (pod.isReady()) {
            words.add("--since=" + RECENT + "s");
        }
        return words;
    }

    /** The second of the oldest line that counts as evidence. */
    private long start() {
        if (hasExited()) {
            return LivePod.second(Nodes.text(status, isPrevious ? "lastState" : "state", "terminated", "finishedAt"))
                    - LEAD;
        }
        return pod.readinessChanged() - (pod.isReady() ? 0 : LEAD);
    }

    /** What kubectl printed. */
    public record Text(Log log, String text) {
        /** The lines that are still relevant, without their timestamps. */
        String current() {
            return since(log.start());
        }

        /** A line without a timestamp belongs to the one before it. */
        String since(long second) {
            StringBuilder lines = new StringBuilder();
            boolean counts = true;
            for (String line : text.lines().toList()) {
                Matcher timestamp = TIMESTAMP.matcher(line);
                int start = timestamp.lookingAt() ? timestamp.end() : 0;
                counts = start == 0 ? counts : LivePod.second(line.substring(0, start - 1)) >= second;
                if (counts) {
                    lines.append(line, start, line.length()).append('\n');
                }
            }
            return lines.toString();
        }
    }
}
