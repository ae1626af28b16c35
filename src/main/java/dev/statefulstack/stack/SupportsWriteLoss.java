package dev.statefulstack.stack;

import com.google.errorprone.annotations.CheckReturnValue;

/**
 * A stack that can trade the safety of acknowledged writes for speed or a quicker failover. By default, no single failure loses one.
 *
 * @param <S> the concrete stack type, which each option returns
 */
@CheckReturnValue
public interface SupportsWriteLoss<S> {
    /** Accepts that a single failure can lose acknowledged writes, in return for speed or a quicker failover. */
    S mayLoseWrites();

    /** Undoes {@link #mayLoseWrites}, also that of the stack's environment. */
    S withoutMayLoseWrites();
}
