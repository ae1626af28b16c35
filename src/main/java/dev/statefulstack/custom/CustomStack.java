package dev.statefulstack.custom;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ProcessValidator;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.QuorumRules;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.stack.ProcessBase;
import dev.statefulstack.stack.StackValues;
import java.util.List;

/**
 * A StatefulSet with its Services, for a system that statefulstack has no built-in support for. Each pod has a stable name and ordinal.
 * Only {@code .image(...)} and {@code .port(...)} are required.
 */
@CheckReturnValue
public final class CustomStack extends ProcessBase<CustomStack> {
    private static final String DEFAULT_CPU = "500m";
    private static final String DEFAULT_MEMORY = "1Gi";

    /** The value of the label {@code app.kubernetes.io/name}. */
    private final String system;

    private final PodRole role;
    private final List<ManifestCheck> checks;

    /** @param role the labels that distinguish these pods from the system's other pods */
    CustomStack(Options options, String system, PodRole role, List<ManifestCheck> checks) {
        super(options);
        this.system = system;
        this.role = role;
        this.checks = checks;
    }

    /**
     * Creates a custom stack. The client Service and the StatefulSet get this name.
     *
     * @param checks the checks of the built-in systems, which apply if the stack runs one of their images
     */
    public static CustomStack named(String name, List<ManifestCheck> checks) {
        return new CustomStack(options(name, DEFAULT_CPU, DEFAULT_MEMORY), String.valueOf(name), PodRole.ALL, checks);
    }

    /**
     * Sets the mount path of each pod's persistent volume. Set its size with {@code .storage(size)}. Default: no volume.
     *
     * @param path an absolute path. Keep the data in a subdirectory, because a new ext4 volume contains {@code lost+found}
     */
    public CustomStack data(String path) {
        return set(CustomOptions.DATA, path);
    }

    /** Declares that the pods form a majority quorum, which enables findings such as an even replica count. Default: no quorum. */
    public CustomStack majority() {
        return record(CustomOptions.MAJORITY, true);
    }

    /**
     * Starts each pod only after the previous one is ready ({@code OrderedReady}). Default: all pods start in parallel, which also works
     * if they wait for each other.
     */
    public CustomStack startInOrder() {
        return record(CustomOptions.IN_ORDER, true);
    }

    /** Sets {@code minReadySeconds}: how long a pod must be ready before a rolling update replaces the next. Default: 10. */
    public CustomStack minReady(int seconds) {
        return set(CustomOptions.MIN_READY, seconds);
    }

    /** Sets the {@code preStop} hook: a command that runs in the container before SIGTERM, within the grace period. */
    public CustomStack beforeStop(String... command) {
        return setCommand(CustomOptions.BEFORE_STOP, command);
    }

    /** Undoes {@link #beforeStop}. */
    public CustomStack withoutBeforeStop() {
        return unset(CustomOptions.BEFORE_STOP);
    }

    @Override
    public boolean hasData() {
        return StackValues.options(this).find(CustomOptions.DATA) != null;
    }

    @Override
    protected CustomStack copy(Options options) {
        return new CustomStack(options, system, role, checks);
    }

    @Override
    protected List<Rule> rules() {
        return ProcessValidator.rulesWith(CustomValidator.class, QuorumRules.class);
    }

    @Override
    protected List<ManifestCheck> checks() {
        return checks;
    }

    @Override
    protected void check(Settings settings, Report report) {
        new CustomValidator(settings, report).run();
    }

    @Override
    protected StackModel model(Settings settings) {
        return CustomModeler.model(settings, system, role);
    }
}
