package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Connection;
import java.util.List;

/** What a worker uses a server for. */
public interface ServerUse {
    /** A value that the environment adds to an option of the server. */
    record Demand<T>(Option<T> option, T value) {
        /** Findings about it point at the worker's call. */
        public Options addTo(Options server, Setting<?> call) {
            return server.addAll(option, List.of(new Setting<>(option, value, call.arguments(), call.origin(), true)));
        }
    }

    /** A call that the environment has resolved. */
    record Wired<P>(Setting<?> call, P purpose, Connection connection, Settings server) {}

    /** Returns what the server needs besides the worker's login. The worker's options may be invalid. */
    List<Demand<?>> demands(Settings worker);

    /** Returns a sentence for the error that the environment lacks the server, with a leading period; empty for none. */
    default String fixIfElsewhere() {
        return "";
    }
}
