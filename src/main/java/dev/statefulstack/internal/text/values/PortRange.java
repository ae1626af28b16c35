package dev.statefulstack.internal.text.values;

/** TCP ports that members open as they need them. Only a NetworkPolicy names them, so a change restarts no pod. */
public record PortRange(int first, int last) {}
