package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.internal.generate.Connections;
import dev.statefulstack.internal.generate.ServerUse;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.systems.kafka.MirrorAccess;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The options of {@link KafkaConnectStack}. */
public final class ConnectOptions {
    public static final Option<Connector> CONNECTOR =
            Option.<Connector>of("connector").recordedAs(call -> call.get().calls("connector"));
    public static final Option<Connector> CONNECTOR_CONFIG = Option.<Connector>of(
                    "connectorConfig", Option.Order.LAST_WINS)
            .recordedAs(call -> call.get().calls("connectorConfig"));

    /** The name of the source, and the settings of its clients. */
    public static final Option<Connector> OUTSIDE_MIRROR =
            Option.<Connector>of("mirrors").recordedAs(call -> call.get().calls("mirrors"));

    public static final Option<Plugin> PLUGIN = Option.of("plugin");
    public static final Option<String> SECRET_FILES = Option.of("secretFiles");
    public static final Option<KeyValue> CONFIG = Option.of("config");

    public record Plugin(String name, String image, String directory) {}

    /** The purpose of {@code uses}. The workers' own Kafka is the target of their mirrors. */
    public record Plain(boolean isKafka) implements ServerUse {
        @Override
        public List<Demand<?>> demands(Settings worker) {
            return isKafka && Mirror.isIn(worker)
                    ? List.of(new Demand<>(MirrorAccess.OPTION, new MirrorAccess(worker.name(), true)))
                    : List.of();
        }
    }

    private ConnectOptions() {}

    /** Returns the calls of {@code uses} with a Kafka stack. With valid options, there are some, and they name the same. */
    public static List<ServerUse.Wired<Plain>> kafka(Settings settings) {
        return new Connections(settings)
                .wired(Plain.class).stream()
                        .filter(each -> each.purpose().isKafka())
                        .toList();
    }

    /** Returns the plugins by name. */
    static Map<String, Plugin> plugins(Settings settings) {
        Map<String, Plugin> all = new TreeMap<>();
        if (Capture.isIn(settings)) {
            all.put(Capture.DEBEZIUM.name(), Capture.DEBEZIUM);
        }
        settings.options().values(PLUGIN).forEach(plugin -> all.put(plugin.name(), plugin));
        return all;
    }
}
