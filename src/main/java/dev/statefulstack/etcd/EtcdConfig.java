package dev.statefulstack.etcd;

import dev.statefulstack.plan.ImageReference;
import dev.statefulstack.plan.Version;
import dev.statefulstack.stack.KeyValue;
import dev.statefulstack.stack.Option;
import dev.statefulstack.stack.Settings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Computes the flags that the user can change: the corruption checks, and those of {@code config}. */
final class EtcdConfig {

    static final Option<KeyValue> OPTION = Option.of("config");

    private static final String GATES = "feature-gates";
    private static final String INITIAL_CHECK_GATE = "InitialCorruptCheck=";
    private static final String INITIAL_CHECK = "experimental-initial-corrupt-check";
    private static final String INTERVAL = "corrupt-check-time";
    private static final String FORMER_INTERVAL = "experimental-" + INTERVAL;

    private EtcdConfig() {}

    static List<String> flags(Settings settings) {
        Map<String, String> flags = corruptionChecks(settings);
        settings.options().sorted(OPTION).forEach((key, value) -> {
            boolean addsGates = key.equals(GATES) && flags.containsKey(GATES) && !value.contains(INITIAL_CHECK_GATE);
            flags.put(key, addsGates ? flags.get(GATES) + "," + value : value);
        });
        return flags.entrySet().stream()
                .map(flag -> "--" + flag.getKey() + "=" + flag.getValue())
                .toList();
    }

    /**
     * Each member compares its hash with its peers' at startup, and the leader compares all periodically. etcd exits on an unknown
     * flag and on an option that is set twice, so the flags are omitted if the version is unknown or the user set the option.
     * Source: etcd-io/etcd server/embed/config.go.
     */
    private static Map<String, String> corruptionChecks(Settings settings) {
        Map<String, String> flags = new LinkedHashMap<>();
        ImageReference image = settings.imageReference();
        Version version = image == null ? null : image.version();
        if (version == null) {
            return flags;
        }
        boolean hasGates = version.isAtLeast(Version.of(3, 6, 0));
        if (!hasVariable(settings, GATES) && !isSet(settings, INITIAL_CHECK)) {
            flags.put(hasGates ? GATES : INITIAL_CHECK, hasGates ? INITIAL_CHECK_GATE + "true" : "true");
        }
        if (!isSet(settings, INTERVAL) && !isSet(settings, FORMER_INTERVAL)) {
            flags.put(hasGates ? INTERVAL : FORMER_INTERVAL, "10m");
        }
        return flags;
    }

    private static boolean isSet(Settings settings, String key) {
        return hasVariable(settings, key) || settings.options().sorted(OPTION).containsKey(key);
    }

    static boolean hasVariable(Settings settings, String key) {
        String name = Etcd.variable("--" + key);
        return settings.envSettings().stream()
                .anyMatch(variable -> variable.get().name().equals(name));
    }
}
