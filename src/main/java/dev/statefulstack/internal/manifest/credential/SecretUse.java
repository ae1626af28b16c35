package dev.statefulstack.internal.manifest.credential;

import dev.statefulstack.internal.manifest.Workload;
import org.jspecify.annotations.Nullable;

/**
 * A credential that a server or a Job reads from one key of a Secret in its namespace.
 *
 * @param container the name of the container that reads it
 */
public record SecretUse(Workload workload, String container, String secret, String key, Credential credential) {
    /** Returns whether a Job passes it to the servers. */
    public boolean isOfJob() {
        return credential.read() == Credential.Read.JOB;
    }

    /** Returns whether the servers keep their own copy, and ignore the Secret. */
    public boolean isStored() {
        return credential.read() == Credential.Read.BOOTSTRAP || credential.read() == Credential.Read.STORED_IN_SERVER;
    }

    /** Returns whether members also send it to each other. */
    public boolean isShared() {
        return credential.agreement() == Credential.Agreement.VALUE;
    }

    public boolean isOfClients() {
        return credential.isOfClients();
    }

    public boolean acceptsSpare() {
        return credential.acceptsSpare();
    }

    public boolean stopsLast() {
        return credential.isStoppedLast();
    }

    /** Returns whether it is a certificate that grants access. Only a new CA revokes such a one. */
    public boolean isIdentity() {
        return !credential.ca().equals("ca");
    }

    public boolean isOfBackups() {
        return BackupCredentials.ALL.contains(credential);
    }

    public Credential.@Nullable Reload reload() {
        return credential.reload();
    }

    public Credential.@Nullable Setter setter() {
        return credential.setter();
    }
}
