package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.plan.action.Action;
import java.util.List;

/**
 * How one of a system's StatefulSets takes part in a full stop.
 *
 * @param isEarly whether its pods must be gone before the stack's other StatefulSets stop
 * @param preparation runs after the clients have stopped. It must leave no setting behind, because plain {@code kubectl apply} may
 *     start the pods again
 */
public record Shutdown(boolean isEarly, List<Action> preparation) {
    /** Its pods stop with all others, and need only their preStop hooks. */
    public static final Shutdown TOGETHER = new Shutdown(false, List.of());

    public static final Shutdown EARLY = new Shutdown(true, List.of());

    public Shutdown {
        preparation = List.copyOf(preparation);
    }
}
