package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.text.redact.Redactor;

/**
 * One difference between a stack's declarations and its servers or PVCs.
 *
 * @param isError whether the servers have less than is declared; anything else is a warning
 */
public record DriftItem(boolean isError, String what, String fix) {

    /** Names and messages come from the servers, so both strings are redacted. */
    public DriftItem {
        what = Printable.line(Redactor.text(what).strip());
        fix = Printable.line(Redactor.text(fix).strip());
    }

    public String severity() {
        return isError ? "error" : "warning";
    }
}
