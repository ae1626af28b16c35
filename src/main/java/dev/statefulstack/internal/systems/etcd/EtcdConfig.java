package dev.statefulstack.internal.systems.etcd;

import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.text.values.Version;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Computes the flags that the user can change: the corruption checks, the size of the Raft log, and those of {@code config}. */
public final class EtcdConfig {

    public static final Option<KeyValue> OPTION = Option.of("config");

    private static final String GATES = "feature-gates";
    private static final String COMPACTION_CHECK = "experimental-compact-hash-check-enabled";
    private static final String INITIAL_CHECK = "experimental-initial-corrupt-check";
    private static final String INTERVAL = "corrupt-check-time";
    private static final String FORMER_INTERVAL = "experimental-" + INTERVAL;

    public static final int METRICS_PORT = 8080;

    private EtcdConfig() {}

    public static List<String> flags(Settings settings) {
        Map<String, String> flags = corruptionChecks(settings);
        flags.putAll(raftLog(settings));
        settings.options().sorted(OPTION).forEach((key, value) -> {
            String own = key.equals(GATES) ? flags.get(GATES) : null;
            boolean addsGates = own != null && !value.contains(own.replace("true", ""));
            flags.put(key, addsGates ? own + "," + value : value);
        });
        return flags.entrySet().stream()
                .map(flag -> "--" + flag.getKey() + "=" + EnvReferences.escape(flag.getValue()))
                .toList();
    }

    /**
     * Members compare the hashes that compaction computes anyway. Before 3.5.5, they can only check the whole database, which blocks a
     * member's writes while it reads all its data.
     *
     * <p>etcd exits on an unknown flag and on an option that is set twice, so the flags are omitted if the version is unknown or the user
     * set the option.
     * Source: etcd-io/etcd server/embed/config.go.
     */
    private static Map<String, String> corruptionChecks(Settings settings) {
        Map<String, String> flags = new LinkedHashMap<>();
        Version version = settings.imageVersion();
        if (version == null) {
            return flags;
        }
        boolean hasGates = version.isAtLeast(Version.of(3, 6, 0));
        boolean isIncremental = version.isAtLeast(Version.of(3, 5, 5));
        String former = isIncremental ? COMPACTION_CHECK : INITIAL_CHECK;
        if (!hasVariable(settings, GATES) && !isSet(settings, former)) {
            flags.put(hasGates ? GATES : former, hasGates ? "CompactHashCheck=true" : "true");
        }
        if (!isIncremental && !isSet(settings, INTERVAL) && !isSet(settings, FORMER_INTERVAL)) {
            flags.put(FORMER_INTERVAL, "10m");
        }
        return flags;
    }

    private static Map<String, String> raftLog(Settings settings) {
        Map<String, String> flags = new LinkedHashMap<>();
        EtcdSizing sizing = new EtcdSizing(settings);
        flags.put(EtcdSizing.SNAPSHOT_COUNT, Long.toString(sizing.snapshotCount()));
        Version version = settings.imageVersion();
        if (version != null && version.isAtLeast(Version.of(3, 6, 0))) {
            flags.put(EtcdSizing.CATCH_UP_ENTRIES, Long.toString(sizing.catchUpEntries()));
        }
        flags.keySet().removeIf(flag -> isSet(settings, flag) || isSet(settings, "experimental-" + flag));
        return flags;
    }

    private static boolean isSet(Settings settings, String key) {
        return hasVariable(settings, key) || settings.options().sorted(OPTION).containsKey(key);
    }

    public static boolean hasVariable(Settings settings, String key) {
        return settings.hasEnv(Etcd.variable("--" + key));
    }
}
