package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.BackupSettingsFile;
import dev.statefulstack.internal.manifest.Document;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Checks the times of restores. That needs a clock, which neither generation nor the comparison of manifests has. */
public final class RestoreTimes {
    private RestoreTimes() {}

    /** Returns a warning for each restore to a time after now. */
    public static List<String> warnings(Snapshot manifests) {
        // Times in UTC compare as strings.
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        List<String> lines = new ArrayList<>();
        for (Document document : manifests.documents()) {
            String time = BackupSettingsFile.in(document).restoreTime();
            if (document.kind().equals("ConfigMap") && time.compareTo(now) > 0) {
                lines.add(
                        "warning: " + document.stack() + " is restored to " + time + ", but it is " + now
                                + ", so the restore fails until then: pass a time in UTC that statefulstack backups lists to .at");
            }
        }
        return lines;
    }
}
