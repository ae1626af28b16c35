package dev.statefulstack.stack;

import dev.statefulstack.internal.model.stack.Framework;
import java.util.List;

/** The options of {@link ApplicationBase}. */
final class ApplicationOptions {
    static final Option<Use> USES = Option.of("uses");
    static final Option<String> LOGIN = Option.of("login");
    static final Option<Framework> FRAMEWORK = Option.of("springBoot");

    /** Set when the environment resolves {@link #USES}. */
    static final Option<Connections.Resolved> WIRING = Option.of("uses");

    /** Set on a server when the environment resolves {@link #USES}. */
    static final Option<List<Settings>> USED_BY = Option.of("uses");

    private ApplicationOptions() {}
}
