package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.internal.manifest.Document;
import java.util.Collection;
import java.util.List;

/** Where Secrets are kept. Every method throws {@code UnusableInputException} if it cannot do its work. */
interface SecretStore {
    /** No cluster: nothing exists, and nothing can be written. */
    SecretStore OFFLINE = new SecretStore() {
        @Override
        public List<Secret> read(String namespace, Collection<String> names) {
            return List.of();
        }

        @Override
        public List<Document> claimsAndPods(String namespace) {
            return List.of();
        }

        @Override
        public String write(Secret secret) {
            throw new IllegalStateException("no cluster to write " + secret + " to");
        }
    };

    /** Returns those of the Secrets that exist. */
    List<Secret> read(String namespace, Collection<String> names);

    /** Whether the namespace is known not to exist. */
    default boolean lacksNamespace(String namespace) {
        return false;
    }

    /** Whether one person reads all Secrets. Separate keys would then protect nothing, and each takes a noticeable time to generate. */
    default boolean hasOneReader() {
        return false;
    }

    /** Returns the PersistentVolumeClaims, pods and Jobs of a namespace. */
    List<Document> claimsAndPods(String namespace);

    /**
     * Creates a new Secret or updates a stored one. Fails if somebody else has created or changed it since it was read.
     *
     * @return the namespace if it had to be created too, otherwise empty
     */
    String write(Secret secret);
}
