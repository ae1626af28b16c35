package dev.statefulstack.internal.text.redact;

/**
 * A secret part of a string.
 *
 * @param end exclusive
 * @param name of the setting or flag, or a description such as {@code a URL}
 * @param isCertain whether it is certain enough for a warning; output leaves out the doubtful ones too
 */
public record Span(int start, int end, String name, boolean isCertain) {
    /** The name of a password in an ACL rule of Redis or Valkey. */
    public static final String ACL_RULE = "an ACL rule";
}
