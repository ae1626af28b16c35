package dev.statefulstack.stack;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.generate.RemoteServer;
import dev.statefulstack.internal.generate.options.CallSite;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.plan.Env;
import java.util.function.Predicate;

/**
 * The options of a stack in a {@linkplain Environment#development() development environment}. It starts with one replica, and each
 * system changes what else depends on size. Immutable: each method returns a modified copy.
 */
@CheckReturnValue
@Internal
public final class DevelopmentShape {
    private static final String CPU = "100m";
    private static final String STORAGE = "5Gi";
    private static final String REASON = "development environment";

    private final Options options;

    /** The call of {@code development()}, which findings about these settings point to. */
    private final CallSite origin;

    private DevelopmentShape(Options options, CallSite origin) {
        this.options = options;
        this.origin = origin;
    }

    /** Returns the stack unchanged, unless its environment is for development. */
    static StackBase<?> applyTo(StackBase<?> stack) {
        Setting<Boolean> call = stack.options().setting(CommonOptions.DEVELOPMENT);
        if (call == null) {
            return stack;
        }
        DevelopmentShape shared = new DevelopmentShape(
                        stack.options().orElse(CommonOptions.FULL_SIZE, stack), call.origin())
                .set(CommonOptions.REPLICAS, 1)
                .set(CommonOptions.CPU, new CommonOptions.Cpu(CPU, null))
                // The nodes of a local Kubernetes cluster have no zone label.
                .reset(CommonOptions.ZONES)
                .reset(
                        CommonOptions.BACKUP,
                        CommonOptions.HELPER_RESOURCES,
                        LoadBalancer.OPTION,
                        LoadBalancer.OF_POOLER)
                // A company's rules are for its clusters, and the rest needs Kubernetes or a controller in it.
                .resetLocally(
                        CommonOptions.REQUIRE,
                        CommonOptions.MONITORING,
                        CommonOptions.ISSUER,
                        CommonOptions.RELEASE,
                        CommonOptions.STARTS_EMPTY,
                        CommonOptions.STOPPED,
                        CommonOptions.PULL_SECRET,
                        CommonOptions.SERVICE_ACCOUNT,
                        CommonOptions.OPEN_SHIFT,
                        CommonOptions.IPV6)
                .neverLocally(CommonOptions.RESTORE, _ -> true)
                .neverLocally(RemoteServer.OPTION, _ -> true);
        return stack.copy(stack.development(shared).options);
    }

    /** Returns the options so far. */
    public Options options() {
        return options;
    }

    /** Sets the member's memory, and a small volume of the stack's StorageClass. */
    public DevelopmentShape size(String memory) {
        CommonOptions.Disk disk = options.find(CommonOptions.STORAGE);
        // A default, because some systems warn about a call of .storage that has no effect.
        Options small = options.without(CommonOptions.STORAGE)
                .orElse(
                        CommonOptions.STORAGE,
                        new CommonOptions.Disk(STORAGE, disk == null ? null : disk.storageClass()));
        return with(small).reset(CommonOptions.MEMORY_REQUEST).set(CommonOptions.MEMORY, memory);
    }

    /** Replaces all values of the option. */
    public <T> DevelopmentShape set(Option<T> option, T value) {
        return with(options.without(option).set(option, value, origin, value));
    }

    /** Removes all values of these options. */
    public DevelopmentShape reset(Option<?>... unwanted) {
        Options kept = options;
        for (Option<?> option : unwanted) {
            kept = kept.without(option);
        }
        return with(kept);
    }

    /** Removes all values of these options if the stack runs in Compose. */
    public DevelopmentShape resetLocally(Option<?>... unwanted) {
        return isLocal() ? reset(unwanted) : this;
    }

    /** If the stack runs in Compose, removes the calls that would reach a real store or cluster. Each gets a finding. */
    public <T> DevelopmentShape neverLocally(Option<T> option, Predicate<T> matches) {
        if (!isLocal()) {
            return this;
        }
        Options kept = options;
        for (Setting<T> call : options.given(option)) {
            if (matches.test(call.get())) {
                kept = kept.withoutCalls(option, call::equals).note(CommonOptions.NOT_RUN_LOCALLY, call);
            }
        }
        return with(kept);
    }

    private boolean isLocal() {
        return options.find(CommonOptions.LOCAL) != null;
    }

    /** Removes the calls of an option, such as {@code config}, whose first argument matches the regular expression. */
    public DevelopmentShape resetKeys(Option<?> option, String keys) {
        Options kept = options;
        for (Setting<?> setting : options.all(option)) {
            if (setting.argument(0) instanceof String key && key.matches(keys)) {
                kept = kept.without(option, key);
            }
        }
        return with(kept);
    }

    /** Sets an environment variable, or replaces the stack's value. */
    public DevelopmentShape env(String name, String value) {
        return with(options.without(CommonOptions.ENV, name)
                .add(CommonOptions.ENV, Env.of(name, value), origin, name, value));
    }

    /** Silences a rule that this shape violates on purpose, also for {@code lint}. */
    public DevelopmentShape allow(String ruleId) {
        return with(options.put(CommonOptions.ALLOW, new KeyValue(ruleId, REASON), origin, ruleId, REASON));
    }

    private DevelopmentShape with(Options changed) {
        return new DevelopmentShape(changed, origin);
    }
}
