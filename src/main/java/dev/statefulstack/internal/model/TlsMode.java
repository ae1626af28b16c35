package dev.statefulstack.internal.model;

/** Which connections a server accepts from its clients. */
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
