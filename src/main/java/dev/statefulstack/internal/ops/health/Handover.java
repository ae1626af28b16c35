package dev.statefulstack.internal.ops.health;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.action.Action;
import java.util.List;

/** How a system moves its primary or leader to another member, without losing an acknowledged write. */
@FunctionalInterface
public interface Handover {
    /** The primary's preStop hook hands over, to a member that the system chooses. */
    Handover ON_STOP = (set, primary, successor) -> List.of();

    /**
     * Returns the commands. They must do nothing if the primary has moved already. The members' roles confirm them, so they may
     * return early.
     *
     * @param set the primary's StatefulSet
     */
    List<Action> commands(Workload set, String primary, String successor);

    /** Whether deleting the primary's pod is the switchover, so that nobody can name the successor. */
    default boolean isOnStop() {
        return equals(ON_STOP);
    }
}
