package dev.statefulstack.internal.model.backup;

import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.plan.Port;
import java.util.List;

/** The names and paths of backups in manifests. The commands recognize backups by them. */
public final class BackupPaths {
    /** The purposes of the two CronJobs. Each is also the name of its container. */
    public static final String BACKUP = "backup";

    public static final String TEST = "restore-test";

    public static final String FIRST_BACKUP = "first-backup";

    /** The init container of the members, and the Job that follows it. */
    public static final String RESTORE = "restore";

    /** The init container that keeps members without a restore from starting empty beside their backups. */
    public static final String CHECK = "backup-check";

    /** The sidecar of the members. */
    public static final String AGENT = "backup-agent";

    public static final Port AGENT_PORT = new Port(AGENT, 24681, Port.Role.PEER, "http");

    /** All volumes that the scripts need for the stack's own store have a name that begins so. */
    public static final String VOLUME = "backup-";

    /** The volume and the directory of the scripts. */
    public static final String SCRIPTS_VOLUME = VOLUME + "scripts";

    public static final String SCRIPTS = SecurePaths.ROOT + "backup";
    public static final String SCRIPT = SCRIPTS + "/backup.sh";

    /** The file among the scripts that has the stack's settings. */
    public static final String SETTINGS = "settings.sh";

    /** Has a directory for each key of the Secrets of the stack's own store. */
    public static final String STORE = SecurePaths.ROOT + "backup-store";

    /** The same for the store that the stack is restored from. */
    public static final String SOURCE = SecurePaths.ROOT + "restore-source";

    public static final String TOOLS = "/opt/statefulstack/backup/";
    public static final String BUSYBOX = TOOLS + "shell/busybox";

    /** The scripts' scratch volume. */
    public static final String TMP = TOOLS + "tmp";

    /** Exists if an empty member was let through only to copy the others. Its bootstrap gate then never starts a new cluster. */
    public static final String ONLY_JOINS = TMP + "/only-joins";

    /** The script's exit code for a wrong bucket, key, CA or passphrase: EX_CONFIG of sysexits.h. */
    public static final String MISCONFIGURED = "78";

    /** Begins the error of a member that waits for a restore. */
    public static final String WOULD_START_EMPTY = "this stack would start empty";

    /** The Jobs of a stack that does not wait for a restore have one of these variables. */
    public static final String RESTORE_FROM = "RESTORE_FROM";

    public static final String STARTS_EMPTY = "STARTS_EMPTY";

    private BackupPaths() {}

    /** Returns the directory of the passphrase below {@link #STORE} or {@link #SOURCE}. */
    public static String passphraseIn(String store) {
        return store + "/" + BackupStore.PASSPHRASE;
    }

    /** Returns the words that run a command of the script. */
    public static List<String> command(String name) {
        return List.of(BUSYBOX, "sh", SCRIPT, name);
    }
}
