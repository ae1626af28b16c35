package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What {@code failoverSlots} adds to a stack. {@code templates/postgresql/slots.py} has the members' part. */
public final class FailoverSlots {
    public static final Option<Boolean> OPTION = Option.of("failoverSlots");
    public static final String SCRIPT = Patroni.FOLDER + "slots.py";

    /** The first major version that copies slots to its standbys. */
    public static final int SINCE = 17;

    private static final String JOB = "captures.sh";

    private FailoverSlots() {}

    /** Returns the call that enables them; null if there is none. */
    public static @Nullable Setting<?> call(Settings settings) {
        Setting<?> asked = explicitCall(settings.options());
        return asked != null || major(settings) < SINCE ? asked : implyingCall(settings.options());
    }

    /** Returns the call of {@code failoverSlots} or of a capture; null if there is none. */
    public static @Nullable Setting<?> explicitCall(Options options) {
        return Boolean.TRUE.equals(options.find(OPTION))
                ? options.setting(OPTION)
                : options.setting(Publication.OPTION);
    }

    /** Returns the call that sets {@code wal_level} to {@code logical}; null if there is none, or the user accepts lost slots. */
    public static @Nullable Setting<?> implyingCall(Options options) {
        if (options.find(OPTION) != null || PostgreSqlReplication.of(options) == PostgreSqlReplication.ASYNCHRONOUS) {
            return null;
        }
        for (Setting<KeyValue> line : options.given(PostgreSqlOptions.CONFIG)) {
            if (line.get().key().equals("wal_level") && line.get().value().equals("logical")) {
                return line;
            }
        }
        return null;
    }

    /** Returns the major version in the image's tag, or 0 if it has none. */
    public static int major(Settings settings) {
        Version version = settings.imageVersion();
        return version == null ? 0 : version.major();
    }

    public static boolean areIn(Settings settings) {
        return call(settings) != null;
    }

    public static boolean areIn(Workload set) {
        return Nodes.contains(set.mainContainer(), SCRIPT);
    }

    public static Map<String, String> parameters() {
        Map<String, String> all = new TreeMap<>();
        all.put("wal_level", "logical");
        all.put("sync_replication_slots", "on");
        all.put("hot_standby_feedback", "on");
        return all;
    }

    /** The Job has this part even without a capture, because it drops the slot of a removed one. */
    static DesiredState addTo(DesiredState logins, Options options) {
        Map<String, String> files = new TreeMap<>(logins.files());
        files.put(JOB, Template.load("postgresql/" + JOB).fill("password", SecurePaths.ADMIN_PASSWORD));
        files.put("capture.sql", Template.load("postgresql/capture.sql").fill());
        files.put("no-timeouts.sh", Timeouts.PRINT_OPTIONS);
        files.put(
                Publication.FILE,
                Publication.in(options).stream().map(Publication::line).collect(Collectors.joining()));
        List<String> command = new ArrayList<>(List.of("bash", DesiredState.path(JOB)));
        command.addAll(logins.command());
        return new DesiredState(logins.client(), files, command);
    }
}
