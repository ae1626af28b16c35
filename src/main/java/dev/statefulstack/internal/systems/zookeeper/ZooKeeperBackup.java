package dev.statefulstack.internal.systems.zookeeper;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.text.values.Template;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Backs up ZooKeeper with {@code templates/zookeeper/backup.sh}. */
public final class ZooKeeperBackup {
    private ZooKeeperBackup() {}

    public static BackupMethod method(Settings settings, Group servers) {

        String script = Template.load("zookeeper/backup.sh")
                .fill("port", Integer.toString(new ZooKeeperTls(settings.security()).probePort()));
        Map<String, String> files = new TreeMap<>();
        files.put(BackupMethod.SCRIPT, script);
        files.put(BackupPaths.SETTINGS, BackupMethod.setting("test_heap", new ZooKeeperSizing(settings).knownHeap()));
        Storage tmp = new Storage(List.of(), List.of(new Storage.Scratch("tmp", "/tmp", "64Mi", false)));
        return new BackupMethod(
                "zookeeper",
                BackupMethod.clientOf(servers, new ZooKeeperConfig(settings).variablesOfRestoreTest(), tmp, List.of()),
                files,
                List.of(servers),
                // Like Cassandra's agent. With 256Mi, restic could not upload 500 MB.
                "768Mi",
                null,
                EnumSet.of(
                        BackupMethod.Need.RESTORE_BEFORE_START,
                        BackupMethod.Need.TEST_SERVER,
                        BackupMethod.Need.TEST_VOLUME));
    }
}
