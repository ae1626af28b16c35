package dev.statefulstack.change;

/** The manifests cannot be read, or the two versions are unrelated. The message is meant for users. */
public final class UnusableInputException extends RuntimeException {
    public UnusableInputException(String message) {
        super(message);
    }
}
