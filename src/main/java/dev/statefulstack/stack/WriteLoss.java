package dev.statefulstack.stack;

import dev.statefulstack.annotation.Internal;

/** The option behind {@link SupportsWriteLoss} and {@link Environment#mayLoseWrites()}. */
@Internal
public final class WriteLoss {
    /** True after {@code mayLoseWrites}. False is recorded too, because it overrides the environment's value. */
    public static final Option<Boolean> ACCEPTED = Option.of("mayLoseWrites");

    /** The same option under the name of the call that sets it to false. */
    public static final Option<Boolean> REFUSED = ACCEPTED.called("withoutMayLoseWrites");

    private WriteLoss() {}

    /** Returns whether the stack or its environment has asked for the risk. */
    public static boolean isAccepted(Options options) {
        return Boolean.TRUE.equals(options.find(ACCEPTED));
    }
}
