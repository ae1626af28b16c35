package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.WriteLoss;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.Map;

/** Validates the user's settings for the {@link CommitLog}. */
public final class CommitLogValidator extends ChecksBase {
    private static final Rule CONFLICT = Rule.fatal(
            "cassandra-commitlog-conflict",
            "the server exits if a mode that syncs before it answers also has a period",
            "apache/cassandra config/DatabaseDescriptor.java");
    private static final Rule UNSAFE = Rule.warning(
            "cassandra-writes-unsafe",
            "a node acknowledges a write before it is on the disk, so a crash can lose the node's copy",
            "apache/cassandra conf/cassandra.yaml, commitlog_sync");

    public CommitLogValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        Map<String, String> config = settings.options().sorted(CassandraOptions.CONFIG);
        String mode = config.getOrDefault(CommitLog.SYNC, "");
        String period = CommitLog.periodKey(config);
        for (Setting<KeyValue> line : settings.options().given(CassandraOptions.CONFIG)) {
            String key = line.get().key();
            boolean choosesPeriodic =
                    mode.isEmpty() ? key.equals(period) : key.equals(CommitLog.SYNC) && mode.equals(CommitLog.PERIODIC);
            if (key.equals(period) && CommitLog.syncsFirst(mode)) {
                add(
                        CONFLICT,
                        line,
                        CommitLog.SYNC + " is " + mode + ", which takes no period",
                        "remove one of the two");
            } else if (choosesPeriodic && !WriteLoss.isAccepted(settings.options())) {
                add(
                        UNSAFE,
                        line,
                        "the commit log is synced periodically",
                        "remove it, or accept that with .mayLoseWrites()");
            }
        }
    }
}
