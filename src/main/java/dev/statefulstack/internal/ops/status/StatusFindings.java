package dev.statefulstack.internal.ops.status;

import java.util.LinkedHashSet;
import java.util.Set;

/** Collects what is wrong with one stack, and what could not be read. Members often report the same, so each line is kept once. */
final class StatusFindings {
    final Set<String> problems = new LinkedHashSet<>();
    final Set<String> warnings = new LinkedHashSet<>();
    final Set<String> unseen = new LinkedHashSet<>();
}
