package dev.statefulstack.internal.systems.postgresql.plan;

import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.postgresql.Timeouts;
import dev.statefulstack.internal.text.values.Template;

/** The scripts of a major upgrade. The rehearsal embeds those of later steps, so it fails where they would. */
final class UpgradeScripts {
    /** Matches the extensions that have no data and no update scripts, and are therefore dropped and created again. */
    private static final String RECREATED = "pgaudit|pg_repack";

    private UpgradeScripts() {}

    /** Returns the Python program of the Jobs. */
    static String ofJobs(String workDirectory) {
        return Template.load("postgresql/upgrade.py")
                .fill(
                        "work",
                        workDirectory,
                        "scripts",
                        Patroni.FOLDER,
                        "obstacles",
                        obstacles(),
                        "update-extensions",
                        updateExtensions(),
                        "recreated",
                        RECREATED,
                        Timeouts.PLACEHOLDER,
                        Timeouts.PRINT_OPTIONS);
    }

    /** Returns the query for what a member's schema does not show, and pg_upgrade would reject or lose. */
    static String obstacles() {
        return oneLine(Template.load("postgresql/obstacles.sql").fill());
    }

    static String updateExtensions() {
        return oneLine(Template.load("postgresql/update-extensions.sh").fill("recreated", RECREATED));
    }

    private static String oneLine(String script) {
        return script.replaceAll("(?m)^#.*", "").strip().replaceAll("\\s+", " ");
    }
}
