package dev.statefulstack.plan;

import java.util.List;

/**
 * An option value that references Secret keys. It supplies what manifests do not show: a description of each key, and the required keys
 * of a Secret that is mounted whole.
 */
public interface SecretKeys {
    /** Returns the referenced keys. */
    List<Env.SecretKey> secretKeys();
}
