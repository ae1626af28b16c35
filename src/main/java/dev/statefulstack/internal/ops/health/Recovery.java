package dev.statefulstack.internal.ops.health;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.action.KubectlText;
import java.util.List;

/**
 * How a cluster is rebuilt when at least half of its members are empty and another one has data. {@link Fact#empty}, {@link Fact#hasData} and the bootstrap gate's log line show that.
 */
@FunctionalInterface
public interface Recovery {
    /**
     * The shell lines for {@code recover:}, which must work as printed; build them with {@link KubectlText}. They may wipe the empty
     * members, and never a survivor.
     *
     * @return an empty list if the system recovers automatically from this state
     */
    List<String> commands(Loss loss);

    /**
     * The state that {@code doctor} observed. All lists contain pod names.
     *
     * @param survivors the members with data, most up-to-date first
     * @param empty the members without data, by ordinal
     * @param gated the empty members that the bootstrap gate still blocks
     * @param ready the members whose pods are ready
     */
    record Loss(Workload set, List<String> survivors, List<String> empty, List<String> gated, List<String> ready) {
        /** The member to rebuild the cluster from. */
        public String survivor() {
            return survivors.getFirst();
        }
    }
}
