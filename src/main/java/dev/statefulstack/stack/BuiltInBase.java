package dev.statefulstack.stack;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.plan.Probe;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options for the version, the start, the stop and the helpers of all built-in systems, including Kafka Connect.
 *
 * @param <S> the concrete stack type, which each option returns
 */
@CheckReturnValue
public abstract class BuiltInBase<S extends BuiltInBase<S>> extends StackBase<S> {

    BuiltInBase(Options options) {
        super(options);
    }

    /** Returns the name of a group of helpers, such as {@code sentinel}; null for members. */
    protected @Nullable String helperName(Settings settings, Group group) {
        return null;
    }

    /** Returns the release series of each of the system's images. */
    protected abstract List<Releases> releases();

    /**
     * Sets the image's tag from a server version. A series, such as {@code "17"} for PostgreSQL or {@code "4.3"} for Kafka, selects the
     * latest patch release that this library knows. An exact release, such as Kafka's {@code "4.3.2"}, stays fixed. The repository
     * and the variant of an earlier {@link #image}, such as {@code -alpine}, stay.
     */
    public S version(String version) {
        return record(VersionOption.OPTION, version == null ? null : VersionOption.image(this, version), version);
    }

    /** Replaces the members' startup probe, which restarts a member that has not started in time. */
    public S startup(Probe probe) {
        return set(CommonOptions.STARTUP, probe);
    }

    /** Undoes {@link #startup}. */
    public S withoutStartup() {
        return unset(CommonOptions.STARTUP);
    }

    /** Sets the members' termination grace period: the seconds for the handover and the shutdown, before a member is killed. */
    public S grace(int seconds) {
        return set(MemberTimes.GRACE, seconds);
    }

    /**
     * Sets the CPU request and the memory of one kind of helper: a sidecar, an exporter, a Job, or Valkey's Sentinels or proxies.
     *
     * @param helper such as {@code backup}, {@code backup-agent}, {@code metrics} or {@code sentinel}
     */
    public S helperResources(String helper, String cpu, String memory) {
        boolean isComplete = helper != null && cpu != null && memory != null;
        return put(
                CommonOptions.HELPER_RESOURCES,
                isComplete ? new CommonOptions.HelperSize(helper, cpu, memory) : null,
                helper,
                cpu,
                memory);
    }

    /** Undoes {@link #helperResources} for one helper. */
    public S withoutHelperResources(String helper) {
        return unset(CommonOptions.HELPER_RESOURCES, helper, "withoutHelperResources");
    }
}
