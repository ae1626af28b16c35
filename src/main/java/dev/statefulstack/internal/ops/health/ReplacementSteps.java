package dev.statefulstack.internal.ops.health;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Console;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a system adds when a member is rebuilt on an empty volume. The methods are called in their order here, and again after an
 * interruption. The defaults suit members that each have all data, and copy it by themselves.
 */
public interface ReplacementSteps {
    /** The ID for {@code --accept-risk} that lets a member go although it has the only copy of some data. */
    String DATA_LOST = "data-lost";

    /** For members that each have all data and a vote. */
    ReplacementSteps OF_VOTERS = new ReplacementSteps() {
        @Override
        public @Nullable ReplacementObstacle obstacle(Workload set, List<Workload> sets) {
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
    record ReplacementObstacle(String reason, String fix, boolean canFixWhileDown) {
        private static ReplacementObstacle tooFewMembers(String reason) {
            return new ReplacementObstacle(reason, "add members", false);
        }
    }

    /** A member's pod. */
    record MemberPod(Workload set, String name) {
        /** Returns a program in the server's container. */
        public ActionKind.Exec exec(String... program) {
            return new ActionKind.Exec(name, Server.of(set).text("name"), List.of(program), List.of());
        }

        public ActionKind.Exec exec(HealthCheck check) {
            return new ActionKind.Exec(name, check.container(), check.program(), List.of());
        }
    }

    /**
     * One rebuild.
     *
     * @param isUp whether the member is ready; otherwise its disk may be lost
     * @param others all other members, first those that serve clients, and among them the ready ones
     */
    record ReplacementContext(Console console, MemberPod member, boolean isUp, List<MemberPod> others) {
        /** Returns the member to ask about the cluster. */
        public MemberPod peer() {
            return others.getFirst();
        }
    }

    /**
     * Returns why no member of this StatefulSet can be rebuilt; null if they can.
     *
     * @param sets all StatefulSets with members of the stack
     */
    default @Nullable ReplacementObstacle obstacle(Workload set, List<Workload> sets) {
        return withoutCopy(set.replicas());
    }

    /** Returns the size of the data on one of the member's volumes, in bytes. */
    default long usedBytes(ReplacementContext context, String path) {
        // du prints the total, but fails, if it cannot enter lost+found or if a file disappears.
        String total = context.console()
                .ask(context.member().exec("sh", "-c", "du -sk \"$0\" || true", path), "^\\d{1,15}\\s");
        return Long.parseLong(total.split("\\s", 2)[0]) * 1024;
    }

    /** Returns the data that no other member has, such as {@code the topic logs}. Fails if the others cannot do without the member. */
    default List<String> unreplicated(ReplacementContext context) {
        return List.of();
    }

    /** Runs before the member stops. */
    default void prepare(ReplacementContext context) {}

    /**
     * Whether the new pod waits until all others have the leader's log. An empty voter has forgotten what it acknowledged, and could
     * elect a member that lacks it.
     */
    default boolean isHeld(Workload set) {
        return false;
    }

    /** Runs while a member that {@link #isHeld} has no pod. */
    default void whileHeld(ReplacementContext context) {}

    /** Returns when the ready member has its data, as far as roles and health checks do not show that. */
    default void awaitData(ReplacementContext context) {}

    /** Returns the obstacle for this number of members with data. */
    static @Nullable ReplacementObstacle withoutCopy(int members) {
        return members < 2 ? ReplacementObstacle.tooFewMembers("a single member has no other to copy from") : null;
    }

    /** Returns the obstacle for this number of voters. */
    static @Nullable ReplacementObstacle withoutQuorum(int voters) {
        return voters == 2
                ? ReplacementObstacle.tooFewMembers("two voters have no quorum while one is rebuilt")
                : withoutCopy(voters);
    }

    /** Returns the number of pods in those StatefulSets that pass the test. */
    static int count(List<Workload> sets, Predicate<Workload> test) {
        return sets.stream().filter(test).mapToInt(Workload::replicas).sum();
    }
}
