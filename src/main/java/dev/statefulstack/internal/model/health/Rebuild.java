package dev.statefulstack.internal.model.health;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.model.action.Console;
import dev.statefulstack.internal.model.action.Operation;
import dev.statefulstack.internal.model.manifest.Server;
import dev.statefulstack.internal.model.manifest.Workload;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a system adds when a member is rebuilt on an empty volume. The methods are called in their order here, and again after an
 * interruption. The defaults suit members that each have all data, and copy it by themselves.
 */
@Internal
public interface Rebuild {
    /** The ID for {@code --accept-risk} that lets a member go although it has the only copy of some data. */
    String DATA_LOST = "data-lost";

    /** For members that each have all data and a vote. */
    Rebuild OF_VOTERS = new Rebuild() {
        @Override
        public @Nullable Obstacle obstacle(Workload set, List<Workload> sets) {
            return withoutQuorum(set.replicas());
        }

        @Override
        public boolean isHeld(Workload set) {
            return true;
        }
    };

    /**
     * Why members cannot be rebuilt.
     *
     * @param fix what to do first, such as {@code add members}
     * @param canFixWhileDown whether that is possible while a member is down
     */
    record Obstacle(String reason, String fix, boolean canFixWhileDown) {
        private static Obstacle tooFewMembers(String reason) {
            return new Obstacle(reason, "add members", false);
        }
    }

    /** A member's pod. */
    record Pod(Workload set, String name) {
        /** Returns a program in the server's container. */
        public Operation.Exec exec(String... program) {
            return new Operation.Exec(name, Server.of(set).text("name"), List.of(program), List.of());
        }

        public Operation.Exec exec(HealthCheck check) {
            return new Operation.Exec(name, check.container(), check.program(), List.of());
        }
    }

    /**
     * One rebuild.
     *
     * @param isUp whether the member is ready; otherwise its disk may be lost
     * @param others all other members, first those that serve clients, and among them the ready ones
     */
    record Scene(Console console, Pod member, boolean isUp, List<Pod> others) {
        /** Returns the member to ask about the cluster. */
        public Pod peer() {
            return others.getFirst();
        }
    }

    /**
     * Returns why no member of this StatefulSet can be rebuilt; null if they can.
     *
     * @param sets all StatefulSets with members of the stack
     */
    default @Nullable Obstacle obstacle(Workload set, List<Workload> sets) {
        return withoutCopy(set.replicas());
    }

    /** Returns the size of the data on one of the member's volumes, in bytes. */
    default long usedBytes(Scene context, String path) {
        // du prints the total, but fails, if it cannot enter lost+found or if a file disappears.
        String total =
                context.console().ask(context.member().exec("sh", "-c", "du -sk \"$0\" || true", path), "^\\d{1,15}\\s");
        return Long.parseLong(total.split("\\s", 2)[0]) * 1024;
    }

    /** Returns the data that no other member has, such as {@code the topic logs}. Fails if the others cannot do without the member. */
    default List<String> unreplicated(Scene context) {
        return List.of();
    }

    /** Runs before the member stops. */
    default void prepare(Scene context) {}

    /**
     * Whether the new pod waits until all others have the leader's log. An empty voter has forgotten what it acknowledged, and could
     * elect a member that lacks it.
     */
    default boolean isHeld(Workload set) {
        return false;
    }

    /** Runs while a member that {@link #isHeld} has no pod. */
    default void whileHeld(Scene context) {}

    /** Returns when the ready member has its data, as far as roles and health checks do not show that. */
    default void awaitData(Scene context) {}

    /** Returns the obstacle for this number of members with data. */
    static @Nullable Obstacle withoutCopy(int members) {
        return members < 2 ? Obstacle.tooFewMembers("a single member has no other to copy from") : null;
    }

    /** Returns the obstacle for this number of voters. */
    static @Nullable Obstacle withoutQuorum(int voters) {
        return voters == 2
                ? Obstacle.tooFewMembers("two voters have no quorum while one is rebuilt")
                : withoutCopy(voters);
    }

    /** Returns the number of pods in those StatefulSets that pass the test. */
    static int count(List<Workload> sets, Predicate<Workload> test) {
        return sets.stream().filter(test).mapToInt(Workload::replicas).sum();
    }
}
