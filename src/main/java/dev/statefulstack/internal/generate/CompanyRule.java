package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.generate.options.CallSite;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.stack.AnyStack;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A call of {@code Environment.require}, for the stacks of one type. */
public record CompanyRule<T extends AnyStack>(String id, String why, Class<T> type, Predicate<? super T> condition) {
    /**
     * Adds a rule to an environment's options. Joined options keep one call for each first argument. That is the whole rule, so that
     * another rule with the same ID does not replace it.
     */
    public static <T extends AnyStack> Options addTo(
            Options shared,
            @Nullable String id,
            @Nullable String why,
            @Nullable Class<T> type,
            @Nullable Predicate<? super T> condition,
            CallSite line) {
        if (id == null || why == null || type == null || condition == null) {
            return type == AnyStack.class
                    ? shared.add(CommonOptions.REQUIRE, null, line, id, why, condition)
                    : shared.add(CommonOptions.REQUIRE, null, line, id, why, type, condition);
        }
        CompanyRule<T> rule = new CompanyRule<>(id, why, type, condition);
        return shared.add(CommonOptions.REQUIRE, rule, line, rule);
    }

    boolean isMetBy(AnyStack stack) {
        return !type.isInstance(stack) || condition.test(type.cast(stack));
    }

    /** Returns the call's arguments, as findings quote them. */
    @Override
    public String toString() {
        return '"' + id + "\", ...";
    }
}
