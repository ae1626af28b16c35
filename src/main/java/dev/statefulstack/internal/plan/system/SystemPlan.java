package dev.statefulstack.internal.plan.system;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.plan.ScaleContract;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A system's rules for {@code plan}. Most systems only name the steps around a change, and {@link SharedVerdicts} reports them. Such a
 * method returns steps, which may be none; or only a fix if the system does not support the change; or null if only the general rules apply.
 *
 * <p>A system that overrides {@link #scaling} or {@link #check} replaces those verdicts with its own.
 */
public interface SystemPlan extends SystemComparison {
    SystemSpec spec();

    default @Nullable Fix scaleUp(StatefulSetPair set) {
        return Fix.steps();
    }

    default @Nullable Fix scaleDown(StatefulSetPair set) {
        return Fix.steps();
    }

    /** Returns the steps to a newer minor or major version, where the {@linkplain SystemSpec#releases() releases} allow it. */
    default @Nullable Fix upgrade(StatefulSetPair set) {
        return Fix.steps();
    }

    /** Returns the steps to an older minor or major version. */
    default @Nullable Fix downgrade(StatefulSetPair set) {
        return Fix.steps();
    }

    /** Returns the settings that must match on all members, such as TLS. Passwords are among the spec's credentials instead. */
    default String matchingSettings(Server server) {
        return "";
    }

    /** Returns why a server with {@code Phase.PREPARE} needs a full stop for the next phase; empty if it does not. */
    default String stopToSecure(Server server) {
        return "";
    }

    /** Adds the system's own verdicts to the shared ones. Declare their rules in {@link #rules}. */
    default void compare(Versions versions, Verdicts verdicts) {}

    @Override
    default List<Rule> rules() {
        return SharedVerdicts.rulesWith();
    }

    @Override
    default void check(Versions versions, Verdicts verdicts) {
        compare(versions, verdicts);
        new SharedVerdicts(this).check(versions, verdicts);
    }

    @Override
    default @Nullable ScaleContract scaling(StatefulSetPair set, Versions versions) {
        return new SharedVerdicts(this).scaling(set, versions);
    }

    @Override
    default String switchDowntime(Workload set) {
        return new SharedVerdicts(this).switchDowntime(set);
    }

    /** The shared verdicts do not know which data formats are compatible. */
    @Override
    default boolean checksDowngrades() {
        return false;
    }

    @Override
    default boolean owns(Workload set) {
        return spec().owns(set);
    }

    @Override
    default List<Credential> credentials(Workload workload, MapNode container) {
        return spec().credentials(workload, container);
    }

    @Override
    default String onceRunning(Workload set) {
        return spec().onceRunning(set);
    }
}
