package dev.statefulstack.internal.model;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The labels that distinguish the pods of one group from those of the stack's other groups. Not an RBAC Role.
 *
 * <p>A role with fewer labels covers all roles that have the same ones and more: {@code dc=dc1} covers
 * {@code dc=dc1, rack=r1}.
 */
public record PodRole(Map<String, String> labels) {
    /** All pods of the stack. */
    public static final PodRole ALL = new PodRole(new TreeMap<>());

    public PodRole {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }

    /** The recommended label for a part of an application, such as {@code broker}. */
    public static PodRole component(String component) {
        return ALL.with(Labels.COMPONENT, component);
    }

    public PodRole with(String key, String value) {
        Map<String, String> more = new TreeMap<>(labels);
        more.put(key, value);
        return new PodRole(more);
    }

    public boolean covers(PodRole other) {
        return other.labels.entrySet().containsAll(Labels.withoutState(labels).entrySet());
    }
}
