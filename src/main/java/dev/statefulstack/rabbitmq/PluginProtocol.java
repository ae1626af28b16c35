package dev.statefulstack.rabbitmq;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The client protocols that plugins add to AMQP, with their ports. Source: RabbitMQ documentation, networking: ports. */
enum PluginProtocol {
    MQTT(1883, 8883),
    STOMP(61613, 61614),
    STREAM(5552, 5551);

    final int plain;
    final int encrypted;

    PluginProtocol(int plain, int encrypted) {
        this.plain = plain;
        this.encrypted = encrypted;
    }

    /** The name of its port, and the prefix of its configuration keys. */
    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    static List<PluginProtocol> of(List<String> plugins) {
        List<PluginProtocol> protocols = new ArrayList<>();
        for (PluginProtocol each : values()) {
            if (plugins.contains("rabbitmq_" + each.id())) {
                protocols.add(each);
            }
        }
        return protocols;
    }
}
