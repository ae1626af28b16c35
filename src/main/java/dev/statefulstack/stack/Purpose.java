package dev.statefulstack.stack;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.model.stack.Connection;
import java.util.List;

/** What a {@linkplain WorkerBase worker} uses a server for. */
@Internal
public interface Purpose {
    /** A value that the environment adds to an option of the server. */
    record Demand<T>(Option<T> option, T value) {
        /** Findings about it point at the worker's call. */
        Options addTo(Options server, Setting<?> call) {
            return server.addAll(option, List.of(new Setting<>(option, value, call.arguments(), call.origin(), true)));
        }
    }

    /** A call that the environment has resolved. */
    record Wired<P>(Setting<?> call, P purpose, Connection connection, Settings server) {}

    /** Returns what the server needs besides the worker's login. The worker's options may be invalid. */
    List<Demand<?>> demands(Settings worker);
}
