package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.doctor.Question.Answer;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What the logs and the answers of one StatefulSet's pods prove about the present. */
final class Evidence {
    private final DiagnosedSet members;
    private final List<Answer> answers;
    private final Map<List<Object>, Log.Text> logs = new HashMap<>();
    private final Map<String, GateLine> gateLines = new HashMap<>();
    private final List<Observation> observations = new ArrayList<>();
    private final Copies copies;

    Evidence(DiagnosedSet members, List<Log.Text> texts, List<Answer> answers) {
        this.members = members;
        this.answers = answers;
        for (Log.Text text : texts) {
            logs.put(
                    List.of(text.log().pod(), text.log().container(), text.log().hasExited()), text);
        }
        for (LivePod pod : members.pods()) {
            pod.containers().forEach(status -> readLogs(pod, status));
        }
        answers.stream().filter(Answer::isGiven).forEach(answer -> observations.addAll(answer.observations()));
        copies = new Copies(members, observations);
    }

    private void readLogs(LivePod pod, MapNode status) {
        String container = Nodes.text(status, "name");
        List<String> exited = ExitMessages.lines(beforeExit(pod, status));
        List<String> running = ExitMessages.lines(running(pod, container));
        List<String> lines = new ArrayList<>(exited);
        lines.addAll(running);
        for (SystemOps system : members.systems()) {
            for (LogMessage message : system.logMessages()) {
                int found = lastIndex(lines, message.pattern());
                Pattern over = message.resolvedBy();
                if (found >= 0 && (over == null || lastIndex(lines, over) < found)) {
                    String line = lines.get(found);
                    String shown = ExitMessages.excerpt(line, message.pattern());
                    String command = logCommand(pod, container, found < exited.size());
                    message.facts()
                            .apply(line)
                            .forEach(fact ->
                                    observations.add(new Observation(fact, pod.name(), container, shown, command)));
                }
            }
        }
        GateLine gate = pod.isReady() ? null : GateLine.last(running);
        if (gate != null) {
            gateLines.put(pod.name(), gate);
            for (Fact fact : gate.facts()) {
                observations.add(new Observation(fact, pod.name(), container, "", logCommand(pod, container, false)));
            }
        }
    }

    static int lastIndex(List<String> lines, Pattern words) {
        int index = lines.size() - 1;
        while (index >= 0 && !words.matcher(lines.get(index)).find()) {
            index--;
        }
        return index;
    }

    static String logCommand(LivePod pod, String container, boolean isPrevious) {
        return KubectlText.call(pod.document(), "logs", pod.name(), "-c", container) + (isPrevious ? " --previous" : "")
                + " --tail=50";
    }

    /** The end of the log and the termination message of the container's last exit; empty once the pod has recovered. */
    String beforeExit(LivePod pod, MapNode status) {
        if (!members.live().isLastExitCurrent(pod, status)) {
            return "";
        }
        Log.Text log = logs.get(List.of(pod.name(), Nodes.text(status, "name"), true));
        return (log == null ? "" : log.current()) + Nodes.text(LivePod.lastExit(status), "message");
    }

    /** The current part of a running container's log; empty if it was not read. */
    String running(LivePod pod, String container) {
        Log.Text log = logs.get(List.of(pod.name(), container, false));
        return log == null ? "" : log.current();
    }

    /** What a running container has logged since the objects were read. */
    String justLogged(LivePod pod, String container) {
        Log.Text log = logs.get(List.of(pod.name(), container, false));
        return log == null ? "" : log.since(members.live().now());
    }

    /** The line with which the bootstrap gate holds the pod back; null if it does not. */
    @Nullable
    GateLine gate(String pod) {
        GateLine gate = gateLines.get(pod);
        return gate != null && gate.isWaiting() ? gate : null;
    }

    List<Observation> observations() {
        return observations;
    }

    List<Answer> answers() {
        return answers;
    }

    Copies copies() {
        return copies;
    }
}
