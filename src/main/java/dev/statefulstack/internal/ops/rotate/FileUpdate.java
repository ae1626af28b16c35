package dev.statefulstack.internal.ops.rotate;

import dev.statefulstack.internal.model.action.Action;
import dev.statefulstack.internal.model.action.Actions;
import dev.statefulstack.internal.model.action.Operation;
import dev.statefulstack.internal.model.action.ResourceType;
import dev.statefulstack.internal.model.action.Selection;
import dev.statefulstack.internal.model.action.Write;
import dev.statefulstack.internal.model.credential.Credential;
import dev.statefulstack.internal.model.credential.SecretUse;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.model.stack.Labels;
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
record FileUpdate(SecretUse use, String key, String file, Credential.@Nullable Reload reload) implements Delivery {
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
            Operation.Exec read = new Operation.Exec(pod, use.container(), List.of("cat", file), List.of());
            actions.add(Actions.of(set, new Operation.AwaitValue(read, new Operation.SecretKey(use.secret(), key))));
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
