package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.CatchUp;
import dev.statefulstack.internal.ops.doctor.DiagnosedProblem.Kind;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Failed probes of a pod. */
record ProbeProblems(LiveObjects live, LivePod pod) {
    private static final Pattern KILLED = Pattern.compile("^Container (\\S+) failed (liveness|startup) probe");
    private static final Pattern TIMEOUT = Pattern.compile("(?i)timed out|timeout|deadline exceeded");

    /** Null unless a probe caused the container's last exit, and the pod has not recovered since. */
    @Nullable
    DiagnosedProblem killed(MapNode status) {
        String name = Nodes.text(status, "name");
        Matcher probe = KILLED.matcher(live.eventMessage(pod.document(), "Killing"));
        if (!probe.find() || !probe.group(1).equals(name) || !live.isLastExitCurrent(pod, status)) {
            return null;
        }
        long started = LivePod.second(Nodes.text(LivePod.lastExit(status), "startedAt"));
        long killed = live.lastEventSecond(pod.document(), "Killing");
        if (killed > 0 && killed < started) {
            return null;
        }
        long ran = started == 0 ? 0 : LivePod.second(Nodes.text(LivePod.lastExit(status), "finishedAt")) - started;
        return DiagnosedSet.problem(
                Kind.KNOWN_ERROR,
                pod,
                "the kubelet keeps restarting the container " + name + ", because its " + probe.group(2)
                        + " probe fails" + failure(),
                probe.group(2).equals("startup")
                        ? "if it only needs longer to start, raise the probe's failureThreshold"
                        : liveness(pod.containerSpec(name), ran),
                "logs",
                pod.name(),
                "-c",
                name,
                "--previous",
                "--tail=50");
    }

    /** A slow start is the cause only if the probe never succeeded. */
    private String liveness(MapNode container, long ran) {
        long timeout = Nodes.integer(container, 1, "livenessProbe", "timeoutSeconds");
        long firstKill = Nodes.integer(container, 0, "livenessProbe", "initialDelaySeconds")
                + (Nodes.integer(container, 3, "livenessProbe", "failureThreshold") + 1L)
                        * Math.max(timeout, Nodes.integer(container, 10, "livenessProbe", "periodSeconds"))
                + Nodes.integer(pod.document().root(), 30, "spec", "terminationGracePeriodSeconds");
        if (ran <= firstKill && Nodes.find(container, "startupProbe") == null) {
            return "if it only needs longer to start, add a startupProbe: the other probes wait until that succeeds";
        }
        String before = "the server had started" + (ran > 0 ? ", and ran for " + time(ran) : "");
        return TIMEOUT.matcher(failure()).find()
                ? before + "; then the probe timed out. Raise its timeoutSeconds from " + timeout
                        + ", use a lighter probe such as tcpSocket, or give the container more CPU"
                : before + "; its log may show why it stopped responding";
    }

    /** The last failure since the pod became unready, without its address so that lines merge; empty if there is none. */
    String failure() {
        String said = live.eventMessage(pod.document(), "Unhealthy").strip();
        for (String address : pod.addresses()) {
            said = address.isEmpty() ? said : said.replace(address, "<pod IP>");
        }
        boolean isOver = (said.startsWith("Startup") && pod.hasStarted()) || !live.isCurrent(pod, "Unhealthy");
        return said.isEmpty() || isOver ? "" : ": " + said.replaceFirst(":$", "");
    }

    /** Explains a member whose {@link CatchUp} probe fails; empty for any other. */
    String catchUp(Workload set) {
        if (!failure().contains(CatchUp.PREFIX)) {
            return "";
        }
        Action override =
                Actions.exec(set, pod.name(), Nodes.text(set.mainContainer(), "name"), "touch", CatchUp.MARKER);
        return "a restarted member becomes ready when it has caught up, and rollouts and drains wait for that. If its lag does not shrink,"
                + " look for a replication throttle, a full disk, or more writes than it can copy. To let them take the next member anyway, which can stop writes: "
                + Actions.printed(List.of(override));
    }

    static String time(long seconds) {
        return seconds < 120 ? Counts.of(seconds, "second") : seconds / 60 + " minutes";
    }
}
