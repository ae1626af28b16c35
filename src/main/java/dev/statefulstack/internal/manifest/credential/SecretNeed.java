package dev.statefulstack.internal.manifest.credential;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Certificate;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * A Secret that pods cannot start without. {@link SecretNeeds} finds them.
 *
 * @param namespace empty for that of kubectl's context
 * @param keys empty where pods read all keys, and no system knows which there are
 * @param readers the workloads that refer to it
 * @param provider the kind of the object among the manifests that is the Secret or creates it; empty for none
 * @param certificate set where servers present {@code tls.crt} and {@code tls.key} of this Secret
 */
public record SecretNeed(
        String namespace,
        String name,
        NavigableMap<String, Key> keys,
        List<Workload> readers,
        String provider,
        @Nullable ServerCertificate certificate) {
    public static final String CERTIFICATE = "tls.crt";
    public static final String PRIVATE_KEY = "tls.key";
    public static final String CA = "ca.crt";
    public static final String COMBINED = Certificate.COMBINED_PEM;
    public static final String PULL_CREDENTIALS = ".dockerconfigjson";

    /**
     * One value.
     *
     * @param holds what it is, for a person
     * @param isBootstrap whether servers store it when they initialize their data, and ignore later changes
     * @param isShared whether members with different values reject each other
     * @param servers the StatefulSets of the stacks whose credential it is
     * @param original the namespace whose Secret of the same name has the value; empty where this is no copy
     * @param text the value, if the format is {@code TEXT}
     */
    public record Key(
            Credential.Format format,
            String holds,
            boolean isBootstrap,
            boolean isShared,
            List<Workload> servers,
            String original,
            String text) {
        static Key manual(String holds, String original) {
            return new Key(Credential.Format.MANUAL, holds, false, false, List.of(), original, "");
        }
    }

    /**
     * What a certificate needs.
     *
     * @param commonName the name of the stack, or of the user that it authenticates
     * @param ca the Secret with the CA that signs it, in the same namespace
     * @param names DNS names and IP addresses; empty for a user's certificate
     * @param required those of the names that clients and members are told to use; a certificate from elsewhere needs only these
     * @param reload how running servers get a renewed one; empty where they need a restart
     * @param days how long it lasts
     */
    public record ServerCertificate(
            String commonName, String ca, List<String> names, List<String> required, String reload, int days) {}

    /** Returns whether a key of this Secret is copied from the other. */
    public boolean isCopyOf(SecretNeed other) {
        return name.equals(other.name)
                && keys.values().stream()
                        .anyMatch(key ->
                                !key.original().isEmpty() && key.original().equals(other.namespace));
    }

    /** {@code shop/kafka-tls}. */
    @Override
    public String toString() {
        return namespace.isEmpty() ? name : namespace + "/" + name;
    }
}
