package dev.statefulstack.internal.plan.action;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Measures how far a long command has come. Each new reading counts as progress.
 *
 * @param program only reads, and runs in the command's container
 * @param reading turns its output into a few words; empty for nothing
 */
public record Gauge(List<String> program, UnaryOperator<String> reading) {}
