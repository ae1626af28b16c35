package dev.statefulstack.check;

import java.util.Locale;

/** The severity of a finding. */
public enum Severity {
    /** The API server rejects the object, or the system cannot work. No manifests are generated. */
    ERROR,
    /** The system works, but is at risk during a failure or a change. */
    WARNING,
    /** Informational: never fails a run. */
    INFO;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
