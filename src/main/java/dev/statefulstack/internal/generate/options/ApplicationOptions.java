package dev.statefulstack.internal.generate.options;

import dev.statefulstack.internal.generate.Connections;
import dev.statefulstack.internal.generate.Use;
import dev.statefulstack.internal.model.Framework;
import dev.statefulstack.stack.ApplicationBase;
import java.util.List;

/** The options of {@link ApplicationBase}. */
public final class ApplicationOptions {
    public static final Option<Use> USES = Option.of("uses");
    public static final Option<String> LOGIN = Option.of("login");
    public static final Option<Framework> FRAMEWORK = Option.of("springBoot");

    /** Set when the environment resolves {@link #USES}. */
    public static final Option<Connections.Resolved> WIRING = Option.of("uses");

    /** Set on a server when the environment resolves {@link #USES}. */
    public static final Option<List<Settings>> USED_BY = Option.of("uses");

    private ApplicationOptions() {}
}
