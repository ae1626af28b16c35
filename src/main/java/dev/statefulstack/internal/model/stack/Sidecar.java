package dev.statefulstack.internal.model.stack;

import dev.statefulstack.annotation.Internal;

/** A second container in a member's pod, with the member's image, variables and mounts. */
@Internal
public record Sidecar(Container.Step step, Resources resources) {}
