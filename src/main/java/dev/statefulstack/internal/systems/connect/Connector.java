package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.internal.generate.options.CallText;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A connector's name, and some or all of its settings. */
public record Connector(String name, Map<String, String> settings) {
    public static final String CLASS = "connector.class";

    /** Tells the Job that the connector is declared, and what to check. */
    public static final String KIND = "statefulstack.kind";

    /** Stands for settings in a quoted call, because they may contain a password. */
    private enum Omitted {
        SETTINGS;

        @Override
        public String toString() {
            return "...";
        }
    }

    public Connector {
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    /** Returns null if an argument is or contains null. */
    public static @Nullable Connector of(@Nullable String name, @Nullable Map<String, String> settings) {
        return name == null || settings == null || quoted(settings) == null ? null : new Connector(name, settings);
    }

    /** Returns what findings show of a value or a map; null if it is or contains null. */
    public static @Nullable Object quoted(@Nullable Object argument) {
        boolean hasNull = argument == null
                || (argument instanceof Map<?, ?> map
                        && map.entrySet().stream().anyMatch(each -> each.getKey() == null || each.getValue() == null));
        return hasNull ? null : Omitted.SETTINGS;
    }

    /** Returns an empty string for a setting that it does not have. */
    public String setting(String key) {
        return settings.getOrDefault(key, "");
    }

    /** Splits a list at the commas that no backslash escapes. */
    public static List<String> items(String list) {
        return Stream.of(list.split("(?<!\\\\),", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** Returns a copy whose list has this item, too. */
    Connector including(String key, String item) {
        return items(setting(key)).contains(item)
                ? this
                : with(key, setting(key).isBlank() ? item : setting(key) + "," + item);
    }

    public Connector with(String key, String value) {
        return with(Collections.singletonMap(key, value));
    }

    Connector with(Map<String, String> more) {
        Map<String, String> all = new TreeMap<>(settings);
        all.putAll(more);
        return new Connector(name, all);
    }

    /** Returns a copy with the values of {@code connectorConfig}. */
    Connector configured(Settings stack) {
        Map<String, String> more = new TreeMap<>();
        stack.options().values(ConnectOptions.CONNECTOR_CONFIG).stream()
                .filter(each -> each.name.equals(name))
                .forEach(each -> more.putAll(each.settings));
        return with(more);
    }

    /** Returns the settings with which a source creates its topics, which the brokers do not do. -1 means their default. */
    static Map<String, String> topicCreation() {
        Map<String, String> all = new TreeMap<>();
        all.put("topic.creation.default.partitions", "-1");
        all.put("topic.creation.default.replication.factor", "-1");
        return all;
    }

    /** Returns all connectors of a stack that has its Kafka. */
    public static List<Connector> in(Settings stack) {
        List<Connector> all = new ArrayList<>(Capture.connectors(stack));
        all.addAll(Mirror.connectors(stack));
        Map<String, String> ofSources = topicCreation();
        ofSources.putAll(new RecordSizes(stack).ofProducer());
        for (Connector declared : stack.options().values(ConnectOptions.CONNECTOR)) {
            Map<String, String> own = declared.configured(stack).settings;
            // A sink's default group is outside the login's prefix.
            Map<String, String> defaults = own.containsKey("topics") || own.containsKey("topics.regex")
                    ? Collections.singletonMap("consumer.override.group.id", stack.name() + "." + declared.name)
                    : ofSources;
            all.add(new Connector(declared.name, defaults).with(own).with(KIND, "connector"));
        }
        return all;
    }

    /** Returns a line for each setting, for the stack's record of calls. */
    List<String> calls(String method) {
        return settings.entrySet().stream()
                .map(setting -> CallText.ofSetting(method, name, setting.getKey(), setting.getValue()))
                .toList();
    }
}
