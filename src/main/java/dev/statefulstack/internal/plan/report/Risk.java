package dev.statefulstack.internal.plan.report;

/**
 * An entry that the reports show before the steps.
 *
 * @param label such as {@code at risk}, {@code needs steps} or {@code warning}
 * @param fix empty if there is none, or if it is one of the steps
 * @param isDrift whether the object was edited in the cluster
 */
public record Risk(ReportEntry entry, String label, String why, String fix, boolean isDrift) {}
