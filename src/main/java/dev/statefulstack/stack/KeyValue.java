package dev.statefulstack.stack;

import dev.statefulstack.annotation.Internal;

/** A key with its value, such as a label or a line of a configuration file. */
@Internal
public record KeyValue(String key, String value) {}
