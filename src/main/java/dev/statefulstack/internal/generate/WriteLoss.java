package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.SupportsWriteLoss;
import org.jspecify.annotations.Nullable;

/** The option behind {@link SupportsWriteLoss} and {@link Environment#mayLoseWrites()}. */
public final class WriteLoss {
    /** True after {@code mayLoseWrites}. False is recorded too, because it overrides the environment's value. */
    public static final Option<Boolean> ACCEPTED = Option.of("mayLoseWrites");

    /** The same option under the name of the call that sets it to false. */
    public static final Option<Boolean> REFUSED = ACCEPTED.called("withoutMayLoseWrites");

    private WriteLoss() {}

    /** Returns the stack's own call that asks for the risk; null if there is none. */
    public static @Nullable Setting<?> ownCall(Options options) {
        Setting<Boolean> call = options.setting(ACCEPTED);
        return call != null && call.get() && !call.isShared() ? call : null;
    }

    /** Returns whether the stack or its environment has asked for the risk. */
    public static boolean isAccepted(Options options) {
        return Boolean.TRUE.equals(options.find(ACCEPTED));
    }
}
