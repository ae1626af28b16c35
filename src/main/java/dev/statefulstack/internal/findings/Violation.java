package dev.statefulstack.internal.findings;

import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;

/**
 * A {@link Finding} without its place. A rule that applies both to options and to manifests has one method that returns it: a
 * validator adds the user's call, and a manifest check adds the field.
 *
 * @param fix what to change in a manifest
 * @param fixOfCall what to change in a stack's calls
 * @param meant the probably intended name; empty if there is none
 */
public record Violation(Rule rule, String what, String fix, String fixOfCall, String meant) {
    public Violation(Rule rule, String what, String fix) {
        this(rule, what, fix, fix);
    }

    public Violation(Rule rule, String what, String fix, String fixOfCall) {
        this(rule, what, fix, fixOfCall, "");
    }

    /** Returns a copy whose fix suggests this name, in the form that the user would type. */
    public Violation meaning(String typed) {
        String question = "did you mean " + typed + "?";
        return new Violation(rule, what, question, question, typed);
    }

    /** Returns a copy with a variant of the rule. */
    public Violation as(Rule variant) {
        return new Violation(variant, what, fix, fixOfCall, meant);
    }

    /** Returns a copy with another severity. */
    public Violation as(Severity severity) {
        return as(rule.as(severity));
    }

    /** Returns a copy with the fix for a stack's call. */
    public Violation fixedInCall(String text) {
        return new Violation(rule, what, fix, text, meant);
    }
}
