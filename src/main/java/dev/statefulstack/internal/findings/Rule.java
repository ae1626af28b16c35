package dev.statefulstack.internal.findings;

import dev.statefulstack.check.Severity;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;

/**
 * One kind of mistake or risk that is checked for.
 *
 * @param id stable, so that it can be silenced by name
 * @param why the consequence of ignoring a finding
 * @param source where the rule comes from
 * @param canBeSilenced false if no usable manifest can be generated while the rule is violated
 * @param fixInJava the fix to show instead if a stack generated the manifest; empty to always show the finding's own fix
 * @param replaced ids of general rules that this rule supersedes for the same object
 */
public record Rule(
        String id,
        Severity severity,
        String why,
        String source,
        boolean canBeSilenced,
        String fixInJava,
        List<String> replaced) {
    public static Rule error(String id, String why, String source) {
        return new Rule(id, Severity.ERROR, why, source, true, "", List.of());
    }

    public static Rule warning(String id, String why, String source) {
        return new Rule(id, Severity.WARNING, why, source, true, "", List.of());
    }

    public static Rule info(String id, String why, String source) {
        return new Rule(id, Severity.INFO, why, source, true, "", List.of());
    }

    /** Creates an error that cannot be silenced, because nothing can be generated from the value. */
    public static Rule fatal(String id, String why, String source) {
        return new Rule(id, Severity.ERROR, why, source, false, "", List.of());
    }

    /** Returns a copy with the fix for generated manifests, where an edit of the YAML would be overwritten. */
    public Rule fixInJava(String fix) {
        return new Rule(id, severity, why, source, canBeSilenced, fix, replaced);
    }

    /** Returns a copy with another severity. */
    public Rule as(Severity other) {
        return other == severity ? this : new Rule(id, other, why, source, canBeSilenced, fixInJava, replaced);
    }

    /** Returns a copy that is {@link #fatal}. */
    public Rule asFatal() {
        return new Rule(id, Severity.ERROR, why, source, false, fixInJava, replaced);
    }

    /** Returns a copy that supersedes the general rules with these ids. */
    public Rule replacing(String... ids) {
        return new Rule(id, severity, why, source, canBeSilenced, fixInJava, List.of(ids));
    }

    /**
     * Returns the rules that the classes declare as constants, in declaration order. Reflection is slow in a cold JVM, so
     * generating a stack does not call this method.
     */
    public static List<Rule> in(Class<?>... types) {
        List<Rule> rules = new ArrayList<>();
        for (Class<?> type : types) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getType() == Rule.class && Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    try {
                        rules.add((Rule) field.get(null));
                    } catch (IllegalAccessException e) {
                        throw new IllegalStateException(e);
                    }
                }
            }
        }
        return rules;
    }
}
