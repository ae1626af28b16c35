package dev.statefulstack.internal.model;

/** A second container in a member's pod, with the member's image, variables and mounts. */
public record Sidecar(Container.OneShotCommand step, Resources resources) {}
