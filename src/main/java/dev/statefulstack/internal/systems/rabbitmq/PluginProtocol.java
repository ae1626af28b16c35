package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.internal.generate.options.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The client protocols that plugins add to AMQP, with their ports. Source: RabbitMQ documentation, networking: ports. */
public enum PluginProtocol {
    MQTT(1883, 8883),
    STOMP(61613, 61614),
    STREAM(5552, 5551),
    WEB_MQTT(15675, 15676),
    WEB_STOMP(15674, 15673);

    public final int plain;
    public final int encrypted;

    PluginProtocol(int plain, int encrypted) {
        this.plain = plain;
        this.encrypted = encrypted;
    }

    /** Returns the prefix of its configuration keys. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name of its plaintext port. That of the TLS port ends in {@code s}. */
    public String portName() {
        return id().replace('_', '-');
    }

    boolean isWebSocket() {
        return this == WEB_MQTT || this == WEB_STOMP;
    }

    public String tlsPortKey() {
        return id() + (isWebSocket() ? ".ssl.port" : ".listeners.ssl.default");
    }

    /** Returns the key whose value {@code none} closes the plaintext port. */
    String plaintextKey() {
        return id() + (isWebSocket() ? ".tcp.listener" : ".listeners.tcp");
    }

    /**
     * Returns the protocols whose listeners the stack manages. Only a secure stack manages those for WebSockets: elsewhere, users have
     * their own settings and Services for them. A WebSocket plugin also starts the plugin of its protocol.
     */
    public static List<PluginProtocol> of(Settings settings) {
        List<String> plugins = settings.options().values(RabbitMqOptions.PLUGIN);
        boolean isSecure = RabbitMqSecurityMode.of(settings.security()).refusesAnonymous();
        List<PluginProtocol> protocols = new ArrayList<>();
        for (PluginProtocol each : values()) {
            boolean isNamed = plugins.contains("rabbitmq_" + each.id());
            if (isSecure ? isNamed || plugins.contains("rabbitmq_web_" + each.id()) : isNamed && !each.isWebSocket()) {
                protocols.add(each);
            }
        }
        return protocols;
    }
}
