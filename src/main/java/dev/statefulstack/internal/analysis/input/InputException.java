package dev.statefulstack.internal.analysis.input;

import dev.statefulstack.annotation.Internal;

/** A version of the manifests cannot be read. {@code Snapshot} passes the message on to users, in the API's exception. */
@Internal
public final class InputException extends RuntimeException {
    InputException(String message) {
        super(message);
    }
}
