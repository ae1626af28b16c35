package dev.statefulstack.internal.plan.input;

/** A version of the manifests cannot be read. {@code Snapshot} passes the message on to users, in the API's exception. */
public final class InputException extends RuntimeException {
    InputException(String message) {
        super(message);
    }
}
