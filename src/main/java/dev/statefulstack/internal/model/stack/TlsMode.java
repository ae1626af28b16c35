package dev.statefulstack.internal.model.stack;

import dev.statefulstack.annotation.Internal;

/** Which connections a server accepts from its clients. */
@Internal
public enum TlsMode {
    /** Only plaintext. */
    OFF,

    /** Both TLS and plaintext. */
    OPTIONAL,

    /** Only TLS. */
    REQUIRED;

    public boolean acceptsTls() {
        return this != OFF;
    }

    public boolean acceptsPlaintext() {
        return this != REQUIRED;
    }
}
