package dev.statefulstack.internal.systems.zookeeper;

import dev.statefulstack.internal.generate.Advisories;
import dev.statefulstack.internal.generate.JvmOptions;
import dev.statefulstack.internal.generate.ServerJvm;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.text.values.JavaProperties;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Computes the variables from which the image writes {@code zoo.cfg} and starts the JVM. */
public record ZooKeeperConfig(Settings settings) {

    public static final Option<KeyValue> OPTION = Option.of("config");

    public static final String ADMIN_SERVER = "admin.enableServer";
    static final String COMMANDS = "4lw.commands.whitelist";

    /** The four-letter commands of probes, health checks and backups. */
    static final List<String> NEEDED_COMMANDS = List.of("srvr", "ruok", "mntr");

    /** Unlike {@code JVMFLAGS}, it does not reach {@code zkCli.sh}. */
    private static final String JVM_FLAGS = "SERVER_JVMFLAGS";

    /** The variables that reach the server's JVM. */
    private static final List<String> JVM_VARIABLES =
            List.of(JVM_FLAGS, "JVMFLAGS", "JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS");

    /** The Prometheus metrics provider, which listens on port 7000. Source: ZooKeeper Monitor Guide. */
    private static final String METRICS =
            "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";

    /** Returns the lines that follow from other options. */
    List<String> computedLines() {
        List<String> lines = new ArrayList<>(List.of("quorumListenOnAllIPs=true"));
        lines.addAll(settings.monitoring() == null ? List.of() : List.of(METRICS));
        lines.addAll(new ZooKeeperTls(settings.security()).config());
        return lines;
    }

    public Map<String, String> variables() {
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put(ZooKeeper.EXTRA, String.join(" ", computedLines()));
        variables.put("ZOO_STANDALONE_ENABLED", "false");
        variables.put(variableOf(COMMANDS), String.join(",", NEEDED_COMMANDS));
        // The shortest interval: a busy server writes many snapshots in an hour.
        variables.put(variableOf("autopurge.purgeInterval"), "1");
        if (!settings.hasEnv(ZooKeeperSizing.HEAP)) {
            variables.put(ZooKeeperSizing.HEAP, Long.toString(new ZooKeeperSizing(settings).defaultHeap()));
        }
        ElectionDefaults.limits().forEach((key, ticks) -> {
            if (!settings.hasEnv(variableOf(key))) {
                variables.put(variableOf(key), ticks);
            }
        });
        if (value(ElectionDefaults.CONNECT_LIMIT) == null) {
            variables.merge(ZooKeeper.EXTRA, " " + ElectionDefaults.CONNECT_LIMIT + "=5", String::concat);
        }
        settings.options().sorted(OPTION).forEach((key, value) -> {
            String name = variableOf(key);
            String text = encode(value);
            variables.put(name, name.equals(ZooKeeper.EXTRA) ? variables.get(name) + " " + key + "=" + text : text);
        });
        List<String> flags = new ArrayList<>(ElectionDefaults.flags(this::setsProperty));
        flags.addAll(new ServerJvm(advisories(), null, JVM_VARIABLES).options(settings));
        if (!flags.isEmpty()) {
            variables.put(jvmVariable(), String.join(" ", flags));
        }
        return variables;
    }

    /** The image splits its variable at spaces, and copies the words into {@code zoo.cfg}, a properties file. */
    private static String encode(String value) {
        return EnvReferences.escape(JavaProperties.escape(value).replace(" ", "\\u0020"));
    }

    /** ZooKeeper turns each unknown key of {@code zoo.cfg} into a system property. */
    private boolean setsProperty(String name) {
        String flag = "-D" + name + "=";
        return settings.options().values(JvmOptions.OPTION).stream().anyMatch(option -> option.startsWith(flag))
                || settings.options().sorted(OPTION).keySet().stream().anyMatch(key -> name.equals("zookeeper." + key))
                || settings.envSettings().stream()
                        .anyMatch(call -> JVM_VARIABLES.contains(call.get().name())
                                && call.get().source() instanceof Env.Text value
                                && value.text().contains(flag));
    }

    /** Returns the first variable for JVM options that the user does not set. */
    private String jvmVariable() {
        List<String> free = new ArrayList<>(JVM_VARIABLES);
        settings.envSettings().forEach(call -> free.remove(call.get().name()));
        return free.isEmpty() ? JVM_FLAGS : free.getFirst();
    }

    /** Returns the image's advisories. An image without a version gets the mitigations of the oldest supported one. */
    Advisories advisories() {
        Version version = settings.imageVersion();
        return new Advisories(ZooKeeper.RELEASES, version == null ? ZooKeeper.RELEASES.first() : version);
    }

    /** Returns the mitigations, and the servers' limit for the size of a znode, without which another server could not load their data. */
    List<Env> variablesOfRestoreTest() {
        List<String> flags = new ArrayList<>();
        advisories().jvmFlags().forEach(flag -> flags.add(flag.toString()));
        settings.options().values(JvmOptions.OPTION).stream()
                .filter(flag -> flag.startsWith("-Djute.maxbuffer="))
                .forEach(flags::add);
        return flags.isEmpty() ? List.of() : List.of(Env.of(JVM_FLAGS, String.join(" ", flags)));
    }

    /** Returns the user's value of a setting, or null. */
    public @Nullable String value(String key) {
        return settings.options().sorted(OPTION).get(key);
    }

    /** Returns the image's variable for a setting. Most settings share one. */
    private static String variableOf(String key) {
        return switch (key) {
            case "tickTime" -> "ZOO_TICK_TIME";
            case "initLimit" -> "ZOO_INIT_LIMIT";
            case "syncLimit" -> "ZOO_SYNC_LIMIT";
            case "maxClientCnxns" -> "ZOO_MAX_CLIENT_CNXNS";
            case "autopurge.purgeInterval" -> "ZOO_AUTOPURGE_PURGEINTERVAL";
            case "autopurge.snapRetainCount" -> "ZOO_AUTOPURGE_SNAPRETAINCOUNT";
            case ADMIN_SERVER -> ZooKeeperValidator.ADMIN_SERVER_ENABLED;
            case COMMANDS -> "ZOO_4LW_COMMANDS_WHITELIST";
            default -> ZooKeeper.EXTRA;
        };
    }
}
