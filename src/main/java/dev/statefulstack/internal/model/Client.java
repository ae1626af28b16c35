package dev.statefulstack.internal.model;

import java.util.Collections;
import java.util.Map;

/**
 * Pods that may connect to the client ports.
 *
 * @param labels the labels that the pods must have; empty for all pods of the namespace
 */
public record Client(String namespace, Map<String, String> labels) {
    /** All pods of the namespace. */
    public static Client of(String namespace) {
        return new Client(namespace, Collections.emptyMap());
    }

    /** The pods of the namespace with this label. */
    public static Client of(String namespace, String key, String value) {
        return new Client(namespace, Collections.singletonMap(key, value));
    }
}
