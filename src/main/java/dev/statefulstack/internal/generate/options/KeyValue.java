package dev.statefulstack.internal.generate.options;

/** A key with its value, such as a label or a line of a configuration file. */
public record KeyValue(String key, String value) {}
