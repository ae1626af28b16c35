package dev.statefulstack.internal.model;

/**
 * One member of a group.
 *
 * @param id its numeric ID
 * @param host its fully qualified DNS name
 */
public record Member(String id, String name, String host) {}
