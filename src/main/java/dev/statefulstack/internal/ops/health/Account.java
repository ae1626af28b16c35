package dev.statefulstack.internal.ops.health;

import dev.statefulstack.internal.model.Certificate;

/**
 * A login of a running stack, as its Secret has it now.
 *
 * @param login the declared name, which its database, keyspace or virtual host has too
 * @param user the user name, which a rotation changes
 * @param key where the Secret has the proof
 * @param proof the password, or the private key and certificate in PEM
 */
public record Account(String login, String user, Forwarding.SecretValue key, String proof) {
    public boolean hasCertificate() {
        return key.key().equals(Certificate.COMBINED_PEM);
    }

    /** Leaves out the proof. */
    @Override
    public String toString() {
        return login;
    }
}
