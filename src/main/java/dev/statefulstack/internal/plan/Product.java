package dev.statefulstack.internal.plan;

/**
 * What a workload runs, as the plan names it.
 *
 * @param name the system, such as {@code PostgreSQL}
 * @param series such as {@code 18}; empty if the image has no version
 * @param version such as {@code 18.7}; likewise
 */
public record Product(String name, String series, String version) {}
