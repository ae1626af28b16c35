package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.internal.manifest.credential.SecretNeed;
import java.util.List;
import java.util.Set;

/**
 * One change of the Secrets during a rotation, and who must have it before the next.
 *
 * @param edits the change in words, for those whose Secrets another tool manages
 * @param secrets the Secrets whose values change for their readers, with the copies in other namespaces
 * @param keys the keys that the readers know these values by; the first is no private key
 */
public record RotationStep(
        Kind kind, String title, List<String> edits, List<SecretNeed> secrets, List<String> keys, Set<Reader> readers) {
    /** In the order of a rotation. Both credentials work between the first and the last, where the servers allow that. */
    public enum Kind {
        ADD,
        SWITCH,
        REVOKE
    }

    /** Who gets the change. */
    public enum Reader {
        /** The servers, by a Job, a reload or a restart. */
        SERVERS,

        /** The servers, by the command that stores the spare password in them. */
        SERVERS_BY_COMMAND,

        /** All other workloads that read these keys. */
        CLIENTS
    }
}
