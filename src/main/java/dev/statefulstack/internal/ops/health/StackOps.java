package dev.statefulstack.internal.ops.health;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.spec.StackSpec;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What {@code status}, {@code shell}, {@code port-forward} and the procedures also need from a system that has its own stack. Every method
 * derives commands from a live StatefulSet, and runs nothing.
 */
public interface StackOps extends SystemOps {
    /** What the leading member of a system is to its clients. */
    enum Leader {
        /** All members are equal. */
        NONE,
        /** The members elect a leader, but clients may connect to any of them. */
        ELECTED,
        /** Only the primary accepts writes. */
        PRIMARY
    }

    @Override
    StackSpec spec();

    @Override
    default List<String> clientServices(Workload set, String group) {
        return List.of(group);
    }

    @Override
    default List<UsageCheck> usageOf(Workload set) {
        return spec().isStackMember(set) ? usage(set) : List.of();
    }

    /** See {@link StackSpec#isMember}. */
    default boolean isMember(Workload set) {
        return spec().isMember(set);
    }

    /** Whether clients connect to these members. Sentinels and dedicated controllers serve none. */
    default boolean servesClients(Workload set) {
        return true;
    }

    Leader leader();

    /**
     * Returns how to ask a member for roles and lag; null if this member cannot tell.
     *
     * @param sets all StatefulSets with members of the stack
     */
    default @Nullable RoleCheck roles(Workload set, String pod, List<Workload> sets) {
        return null;
    }

    /** Returns how to ask a member how full it is. */
    default List<UsageCheck> usage(Workload set) {
        return List.of(ContainerUsage.of(set));
    }

    /** Returns what lag counts, in the plural, such as {@code bytes}; empty if the system reports no lag. */
    default String lagUnit() {
        return "";
    }

    /** Returns the lag between two {@linkplain Role#position positions}. They are read at slightly different times. */
    default long lag(long leader, long follower) {
        return Math.max(0, leader - follower);
    }

    /** Returns how to ask a member for the lag of consumer groups; null if it cannot tell. */
    default @Nullable ConsumerCheck consumers(Workload set, String pod) {
        return null;
    }

    /** Returns how to ask a member for declared work that has failed, and that the resync Job restarts; null if the system has none. */
    default @Nullable HealthCheck failedWork() {
        return null;
    }

    /** Returns how to read the requests that a member has denied; null if it records none. */
    default @Nullable DenialCheck denials(Workload set) {
        return null;
    }

    /** Returns how to move the leader; null if the system has no command for that. */
    default @Nullable Handover handover() {
        return null;
    }

    /** Returns how this member replaces an unavailable primary; null if it cannot, or if the stack does that by itself. */
    default @Nullable Promotion promotion(Workload set, String pod) {
        return null;
    }

    /** Returns how to ask the primary what would not follow it to another member; null if everything does. */
    default @Nullable HealthCheck lostWithPrimary(Workload set) {
        return null;
    }

    /** Whether the configuration in these manifests allows anything that {@link #lostWithPrimary} could find. */
    default boolean mayLoseWithPrimary(Workload set, Documents manifests) {
        return false;
    }

    /** Returns how a member is rebuilt from the others. */
    default ReplacementSteps replacementSteps() {
        return new ReplacementSteps() {};
    }

    /**
     * Returns the procedure that spreads the data over the members; null if the system has none.
     *
     * @param leaving the pods that must end up without data
     * @param factors new replication factors by name. If there are any, nothing moves for balance alone
     */
    default @Nullable Action rebalance(List<Workload> sets, List<String> leaving, Map<String, Integer> factors) {
        return null;
    }

    /** Returns how to ask a member for data with too few replicas, which {@link #rebalance} adds; null if the servers do that. */
    default @Nullable HealthCheck missingReplicas(Workload set) {
        return null;
    }

    /**
     * Undoes the temporary settings of an interrupted procedure, according to the console's notes. It is safe to run twice, and asks no
     * server if nothing is owed.
     *
     * @param sets all live StatefulSets with members of the stack
     */
    default void abandon(List<Workload> sets, Console console) {}

    /** Returns how to compare the users of a login; null if no rotation changes a user name. */
    default @Nullable UserComparison users() {
        return null;
    }

    /** Whether members store data. Workers keep theirs in other stacks, and lose nothing without a volume. */
    default boolean storesData() {
        return true;
    }

    /** Whether the image has {@code df}. */
    default boolean measuresDisks() {
        return true;
    }

    /** Returns the administrator's client in a pod that {@link #servesClients}. */
    ClientShell shell(Workload set, String pod);

    /** Returns the client that connects to such a pod as a login. */
    LoginShell shellAs(Workload set, String pod, Account account);

    /** Returns how a client outside Kubernetes reaches such a pod: as a login, or with null as the administrator. */
    Forwarding forwarding(Workload set, String pod, @Nullable Account account);

    /** Whether the stack has no logins, and its applications connect without credentials. */
    default boolean admitsEveryone(Workload set) {
        return false;
    }

    /** Returns the objects of a stack with one member as Compose runs them: without Kubernetes, and for clients on the host. */
    default List<Document> local(List<Document> stack, LocalHost host) {
        return stack;
    }

    /** Returns a regular expression for the variables by which frameworks configure their client; empty if there are none to forward. */
    default String frameworkVariables() {
        return "";
    }

    /** Returns an application's variables for a direct connection to one member. Their addresses are replaced afterwards. */
    default Map<String, String> withoutDiscovery(Map<String, String> variables) {
        return variables;
    }
}
