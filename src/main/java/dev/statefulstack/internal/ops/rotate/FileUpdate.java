package dev.statefulstack.internal.ops.rotate;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.SecretUse;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.ResourceType;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.action.Write;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Waits until each member has a changed file of a Secret, and then until it has loaded it.
 *
 * @param use of any key of that Secret
 * @param file where the container has the key
 * @param reload null if the servers read the file whenever they need it
 */
record FileUpdate(SecretUse use, String key, String file, Credential.@Nullable Reload reload) implements ReaderUpdate {
    /** The kubelet syncs a pod whose annotations change, instead of within the next minute. Source: Kubernetes documentation: ConfigMaps. */
    private static final String NUDGE = Labels.PREFIX + "rotated-at";

    @Override
    public String title() {
        return "Wait until the pods of " + use.workload().document() + " have " + (reload == null ? "" : "loaded ")
                + "the new " + key + ".";
    }

    @Override
    public List<Action> actions(String time) {
        Workload set = use.workload();
        List<Action> actions = new ArrayList<>();
        Selection pods = Selection.matching(set.labelSelector(), ResourceType.PODS);
        actions.add(Actions.of(set, new Write.Annotate(pods, Collections.singletonMap(NUDGE, time), false)));
        for (String pod : set.pods()) {
            ActionKind.Exec read = new ActionKind.Exec(pod, use.container(), List.of("cat", file), List.of());
            actions.add(Actions.of(set, new ActionKind.AwaitValue(read, new ActionKind.SecretKey(use.secret(), key))));
        }
        if (reload != null && !reload.program().isEmpty()) {
            for (String pod : set.pods()) {
                actions.add(
                        Actions.exec(set, pod, use.container(), reload.program().toArray(String[]::new)));
            }
        }
        if (reload != null && reload.seconds() > 0) {
            actions.add(Actions.sleep(reload.seconds()));
        }
        return actions;
    }
}
