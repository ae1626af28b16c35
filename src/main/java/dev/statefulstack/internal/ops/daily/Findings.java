package dev.statefulstack.internal.ops.daily;

import java.util.LinkedHashSet;
import java.util.Set;

/** Collects what is wrong with one stack, and what could not be read. Members often report the same, so each line is kept once. */
final class Findings {
    final Set<String> problems = new LinkedHashSet<>();
    final Set<String> warnings = new LinkedHashSet<>();
    final Set<String> unseen = new LinkedHashSet<>();
}
