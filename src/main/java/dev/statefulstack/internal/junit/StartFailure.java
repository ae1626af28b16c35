package dev.statefulstack.internal.junit;

import org.jspecify.annotations.Nullable;

/** The servers did not start. The message is meant for users, and has no secret. */
final class StartFailure extends RuntimeException {
    StartFailure(String message) {
        super(message);
    }

    StartFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
