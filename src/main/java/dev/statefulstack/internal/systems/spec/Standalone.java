package dev.statefulstack.internal.systems.spec;

/**
 * Servers that run standalone unless clustering is configured: each additional pod is a separate data store.
 *
 * @param clusteringSetting a pattern for a setting that configures clustering, in the pod template or in a ConfigMap that it refers to
 * @param instead what to do instead of adding pods, in a sentence
 */
public record Standalone(String clusteringSetting, String instead) {}
