package dev.statefulstack.internal.cli.project;

import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Printable;
import java.io.PrintStream;
import java.util.List;

/**
 * Warnings and infos. Infos are only counted, because they would repeat in every run. Those of a new stack are printed,
 * because the user has not seen them yet.
 */
final class Remarks {
    private final boolean infos;
    private final ProjectFindings printed;
    private final ProjectFindings counted;

    /**
     * Creates an empty collection.
     *
     * @param areNamed whether each finding names its environments
     * @param infos whether to print all infos
     */
    Remarks(boolean areNamed, boolean infos) {
        this.infos = infos;
        printed = new ProjectFindings(areNamed);
        counted = new ProjectFindings(areNamed);
    }

    void add(String environment, List<Finding> findings, boolean isNew) {
        for (Finding finding : findings) {
            boolean isCounted = finding.severity() == Severity.INFO && !infos && !isNew;
            (isCounted ? counted : printed).add(environment, List.of(finding));
        }
    }

    /** Adds a finding that already names its environments. */
    void add(Finding finding) {
        (finding.severity() == Severity.INFO && !infos ? counted : printed).add(finding);
    }

    void print(PrintStream err) {
        for (Finding finding : printed.all()) {
            err.println(Printable.text(String.valueOf(finding)));
        }
        int count = counted.all().size();
        if (count > 0) {
            err.println("info  " + Counts.of(count, "informational finding") + "; --infos lists "
                    + (count == 1 ? "it" : "them"));
        }
    }
}
