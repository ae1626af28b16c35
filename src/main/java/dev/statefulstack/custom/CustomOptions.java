package dev.statefulstack.custom;

import dev.statefulstack.internal.generate.options.Option;
import java.util.List;

/** The options that custom stacks have in addition to those of {@code ProcessBase}. */
final class CustomOptions {
    static final Option<String> DATA = Option.of("data");
    static final Option<Boolean> MAJORITY = Option.of("majority");
    static final Option<Boolean> IN_ORDER = Option.of("startInOrder");
    static final Option<Integer> MIN_READY = Option.of("minReady");
    static final Option<List<String>> BEFORE_STOP = Option.of("beforeStop");

    private CustomOptions() {}
}
