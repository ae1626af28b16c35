package dev.statefulstack.internal.text.values;

import dev.statefulstack.annotation.Internal;

/** TCP ports that members open as they need them. Only a NetworkPolicy names them, so a change restarts no pod. */
@Internal
public record PortRange(int first, int last) {}
