package dev.statefulstack.plan;

import org.jspecify.annotations.Nullable;

/**
 * A cert-manager Issuer or ClusterIssuer that signs a stack's TLS certificates.
 *
 * <pre>
 * {@code StatefulStack.kafka("kafka").tls("kafka-tls").certificateFrom(Issuer.named("company-ca"))
 * }</pre>
 */
public final class Issuer {
    private final boolean ofCluster;
    private final @Nullable String name;

    private Issuer(boolean ofCluster, @Nullable String name) {
        this.ofCluster = ofCluster;
        this.name = name;
    }

    /** Refers to the {@code Issuer} with this name in the stack's namespace. */
    public static Issuer named(String name) {
        return new Issuer(false, name);
    }

    /** Refers to the {@code ClusterIssuer} with this name. */
    public static Issuer ofCluster(String name) {
        return new Issuer(true, name);
    }

    /** Returns the Kubernetes kind: {@code Issuer} or {@code ClusterIssuer}. */
    public String kind() {
        return ofCluster ? "ClusterIssuer" : "Issuer";
    }

    /** Returns the issuer's name. */
    public String name() {
        return name == null ? "" : name;
    }

    /** Returns the Java expression that creates this value. */
    @Override
    public String toString() {
        return "Issuer." + (ofCluster ? "ofCluster" : "named") + "(" + (name == null ? "null" : '"' + name + '"') + ")";
    }
}
