package dev.statefulstack.internal.model.backup;

import dev.statefulstack.internal.model.AdminClient;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.values.ShellWords;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How one system is backed up and restored. {@code templates/backup} has the code that all share.
 *
 * @param format names what can restore these backups
 * @param client for the Jobs
 * @param files {@link #SCRIPT}, and what it needs. The lines of {@link BackupPaths#SETTINGS} are added to the shared ones
 * @param members the groups that have the data
 * @param agentMemory that of the sidecar through which Jobs reach the members' files; null if the client port is enough
 * @param dumpSize the room for the files that the backup Job writes; null if they are small
 */
public record BackupMethod(
        String format,
        AdminClient client,
        Map<String, String> files,
        List<Group> members,
        @Nullable String agentMemory,
        @Nullable String dumpSize,
        Set<Need> needs) {
    /** The file with the system's functions for {@code templates/backup/backup.sh}. */
    public static final String SCRIPT = "system.sh";

    /** What a system needs besides its two CronJobs. */
    public enum Need {
        /** An init container restores the members' data. */
        RESTORE_BEFORE_START,
        /** The server's own command restores its data, and asks the agents of the other members. */
        RESTORE_IN_SERVER,
        /** A Job restores, or completes the restore, when the servers run. */
        RESTORE_JOB,
        /** The backup Job's check loads each value whole, so it may need the memory of a member. */
        LARGE_VALUES,
        /** The restore test starts a server, with the memory of a member. */
        TEST_SERVER,
        /** The restore test gets a volume like a member's. */
        TEST_VOLUME,
        /** That volume is small, because the backup has none of a member's data. */
        SMALL_TEST_VOLUME,
        /** The restore test covers a sample of the backup's parts, with {@code templates/backup/sample.sh}. */
        SAMPLE
    }

    public BackupMethod {
        files = Collections.unmodifiableMap(new TreeMap<>(files));
        members = List.copyOf(members);
        needs = Collections.unmodifiableSet(EnumSet.copyOf(needs));
    }

    /** Returns a client with the image and the user of a member. */
    public static AdminClient clientOf(Group member, List<Env> env, Storage storage, List<Port> reaches) {
        Container server = member.container();
        return new AdminClient(
                new Container(
                        server.name(),
                        server.image(),
                        Container.Command.OF_IMAGE,
                        env,
                        server.resources(),
                        new Container.Security(server.security().user(), true)),
                storage,
                reaches);
    }

    /** Returns a line of {@link BackupPaths#SETTINGS}. */
    public static String setting(String name, Object value) {
        return name + "=" + ShellWords.quote(value.toString()) + "\n";
    }
}
