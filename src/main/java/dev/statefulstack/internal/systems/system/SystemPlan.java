package dev.statefulstack.internal.systems.system;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.ScaleContract;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.change.SystemComparison;
import dev.statefulstack.change.Verdicts;
import dev.statefulstack.change.Versions;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.credential.Credential;
import dev.statefulstack.internal.model.manifest.Server;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.tree.MapNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A system's rules for {@code plan}. Most systems only name the steps around a change, and {@link SharedVerdicts} reports them. Such a
 * method returns steps, which may be none; or only a fix if the system does not support the change; or null if only the general rules apply.
 *
 * <p>A system that overrides {@link #scaling} or {@link #check} replaces those verdicts with its own.
 */
@Internal
public interface SystemPlan extends SystemComparison {
    SystemSpec spec();

    default @Nullable Remedy scaleUp(StatefulSetPair set) {
        return Remedy.steps();
    }

    default @Nullable Remedy scaleDown(StatefulSetPair set) {
        return Remedy.steps();
    }

    /** Returns the steps to a newer minor or major version, where the {@linkplain SystemSpec#releases() releases} allow it. */
    default @Nullable Remedy upgrade(StatefulSetPair set) {
        return Remedy.steps();
    }

    /** Returns the steps to an older minor or major version. */
    default @Nullable Remedy downgrade(StatefulSetPair set) {
        return Remedy.steps();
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
