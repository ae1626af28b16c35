package dev.statefulstack.internal.ops.rotate;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** One way in which a changed Secret reaches its readers. Each is safe to repeat. {@link ReaderUpdates} chooses them. */
interface ReaderUpdate {
    /**
     * What an update works with.
     *
     * @param time when the step began; the same if an interrupted one is repeated
     * @param oldPods returns the UIDs of the pods of a StatefulSet that may have started with the former value
     */
    record Context(
            ClusterSession session,
            Instant time,
            boolean isRepeated,
            List<SystemComparison> systems,
            Function<Workload, Set<String>> oldPods) {
        void run(Action action) {
            session.lock.check();
            session.runner().run(action, Actions.printed(List.of(action)));
        }
    }

    /** Returns a sentence that says what it does. */
    String title();

    /**
     * Returns what {@code --print-steps} prints, and {@link #run} runs.
     *
     * @param time differs for each step of each rotation
     */
    List<Action> actions(String time);

    default void run(Context context) {
        actions(context.time().toString()).forEach(context::run);
    }
}
