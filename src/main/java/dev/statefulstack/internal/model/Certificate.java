package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.SecretKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A TLS certificate and its private key, which members read from a Secret of type {@code kubernetes.io/tls}.
 *
 * @param names the subject alternative names: DNS names and IP addresses
 * @param needs the server's additional requirements
 * @param issuer the issuer of the generated cert-manager Certificate; null if the user creates the Secret
 */
public record Certificate(
        String secret,
        List<String> names,
        Set<Need> needs,
        @Nullable Issuer issuer) implements SecretKeys {
    /** The Secret key of the CA certificate, as cert-manager names it. */
    static final String CA = "ca.crt";

    /** The Secret key with the private key followed by the certificate chain, as cert-manager names it. */
    public static final String COMBINED_PEM = "tls-combined.pem";

    private static final String OF_OWN_CA = ", from a CA that signs nothing else";
    private static final String OF_LOGINS = ", from the CA of the stack's logins";

    /** Returns whether {@code certificateFrom} can issue the certificate that {@link #secretKeys} describes so. */
    public static boolean takesIssuer(String description) {
        return !description.contains(OF_OWN_CA) && !description.contains(OF_LOGINS);
    }

    /** A server's requirement for its certificate. */
    public enum Need {
        /** The private key must be in PKCS#8 format. */
        PKCS8,
        /** Members authenticate to each other with it (mTLS), so it needs the client auth extended key usage. */
        CLIENT,
        /** The Secret must also contain the CA certificate, to verify peers. */
        ISSUER,
        /** The server reads the key and the certificate from one file, {@link #COMBINED_PEM}. */
        COMBINED,
        /** Members trust every certificate of its CA, so no issuer of the user's signs it. */
        OWN_CA,
        /** It authenticates a user. Its only name is not an alternative name, but the common name of its subject. */
        LOGIN
    }

    public Certificate {
        names = List.copyOf(names);
        needs = Collections.unmodifiableSet(needs);
    }

    @Override
    public List<Env.SecretKey> secretKeys() {
        List<Env.SecretKey> keys = new ArrayList<>();
        String use =
                needs.contains(Need.CLIENT) ? "a certificate for server and client authentication" : "a certificate";
        String holds = needs.contains(Need.LOGIN)
                ? "a client certificate for CN=" + names.getFirst() + OF_LOGINS
                : use + (needs.contains(Need.OWN_CA) ? OF_OWN_CA + "," : "") + " with the names "
                        + String.join(", ", names);
        keys.add(new Env.SecretKey(secret, "tls.crt", holds));
        keys.add(new Env.SecretKey(
                secret,
                "tls.key",
                "its private key" + (needs.contains(Need.PKCS8) ? " in PKCS#8: BEGIN PRIVATE KEY" : "")));
        if (needs.contains(Need.ISSUER)) {
            keys.add(new Env.SecretKey(secret, CA, "the CA certificate"));
        }
        if (needs.contains(Need.COMBINED)) {
            keys.add(new Env.SecretKey(secret, COMBINED_PEM, "tls.key followed by tls.crt"));
        }
        return keys;
    }
}
