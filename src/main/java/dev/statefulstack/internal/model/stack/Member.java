package dev.statefulstack.internal.model.stack;

import dev.statefulstack.annotation.Internal;

/**
 * One member of a group.
 *
 * @param id its numeric ID
 * @param host its fully qualified DNS name
 */
@Internal
public record Member(String id, String name, String host) {}
