package dev.statefulstack.internal.systems.others;

import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.RemovedVolumes;
import dev.statefulstack.internal.plan.system.SystemPlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The steps and the health checks of an {@link OtherServerBase}. They are a class of their own, because custom stacks load the server's. */
public interface PlanAndOps extends SystemPlan, SystemOps {
    /** Returns a step before the apply and one after it, unless its sentence is empty. A sentence with {@code %s} is repeated for each pod. */
    default Fix manualSteps(StatefulSetPair set, String before, String after) {
        Fix fix = Fix.steps();
        lines(before, set).forEach((pod, line) -> fix.before("runbook-before" + pod, line, List.of()));
        lines(after, set).forEach((pod, line) -> fix.after("runbook-after" + pod, line, List.of()));
        return fix;
    }

    /** Returns a step before the apply, and deletes the PVCs afterwards: removed members must not return with their old data. */
    default Fix withoutVolumes(StatefulSetPair set, String before) {
        return RemovedVolumes.manually(manualSteps(set, before, ""), set);
    }

    /** Returns the sentences by the suffix of their step's key: one for each pod if the line has {@code %s}. */
    private static Map<String, String> lines(String line, StatefulSetPair set) {
        Map<String, String> lines = new LinkedHashMap<>();
        if (line.contains("%s")) {
            List<String> pods = set.addedPods().isEmpty() ? set.removedPods() : set.addedPods();
            pods.forEach(pod -> lines.put(":" + pod, line.replace("%s", pod)));
        } else if (!line.isEmpty()) {
            lines.put("", line);
        }
        return lines;
    }
}
