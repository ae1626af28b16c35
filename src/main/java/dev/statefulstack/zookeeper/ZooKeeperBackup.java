package dev.statefulstack.zookeeper;

import dev.statefulstack.internal.model.stack.BackupMethod;
import dev.statefulstack.internal.model.stack.BackupPaths;
import dev.statefulstack.internal.model.stack.Group;
import dev.statefulstack.internal.model.stack.Storage;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.stack.Settings;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Backs up ZooKeeper with {@code templates/zookeeper/backup.sh}. */
final class ZooKeeperBackup {
    private ZooKeeperBackup() {}

    static BackupMethod method(Settings settings, Group servers) {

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
