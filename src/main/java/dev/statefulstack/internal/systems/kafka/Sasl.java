package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.model.Storage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A listener's SASL settings. PLAIN passwords are read from mounted Secrets at startup; SCRAM credentials are stored in
 * the cluster metadata. Source: KIP-297, KIP-43; tested on Kafka 3.9.1 to 4.4.0.
 *
 * @param users the user options of the PLAIN login module; null if the listener does not offer PLAIN
 * @param login the login module options with which Kafka nodes authenticate; empty for client listeners
 * @param scram the SCRAM mechanisms that the listener offers
 * @param protocolKey the key that selects the mechanism between Kafka nodes; null for client listeners
 */
public record Sasl(
        @Nullable String users,
        String login,
        List<String> scram,
        List<Storage.Files> files,
        @Nullable String protocolKey) {
    /** The mechanism of the users that the stack's Job creates. */
    public static final List<String> SCRAM_MECHANISMS = List.of("SCRAM-SHA-512");

    static final String PLAIN = "PLAIN";
    private static final String MODULE = "org.apache.kafka.common.security.";

    /** SCRAM only, for the users that the stack's Job creates. */
    static Sasl scramOnly() {
        return new Sasl(null, "", SCRAM_MECHANISMS, List.of(), null);
    }

    /** PLAIN, and also the given SCRAM mechanisms. */
    static Sasl clients(KafkaOptions.Plain users, List<String> scram, Storage.Files passwords) {
        StringBuilder plain = new StringBuilder();
        users.users().forEach((user, key) -> plain.append(user(user, passwords, key)));
        return new Sasl(plain.toString(), "", scram, List.of(passwords), null);
    }

    /** PLAIN with one user that all Kafka nodes share. */
    static Sasl members(String user, Storage.Files passwords, String key, String protocolKey) {
        String own = " username=\"" + user + "\" password=" + password(passwords, key);
        return new Sasl(user(user, passwords, key), own, List.of(), List.of(passwords), protocolKey);
    }

    private static String user(String name, Storage.Files passwords, String key) {
        return " user_" + name + "=" + password(passwords, key);
    }

    private static String password(Storage.Files passwords, String key) {
        return '"' + Listener.file(passwords.mountPath(), key) + '"';
    }

    /** The {@code server.properties} settings, with the prefix on the per-listener keys. */
    Map<String, String> config(String prefix) {
        Map<String, String> config = new LinkedHashMap<>();
        List<String> mechanisms = new ArrayList<>();
        if (users != null) {
            Listener.addFileProvider(config);
            mechanisms.add(PLAIN);
        }
        mechanisms.addAll(scram);
        if (protocolKey != null) {
            config.put(protocolKey, PLAIN);
        }
        config.put(prefix + "sasl.enabled.mechanisms", String.join(",", mechanisms));
        if (users != null) {
            config.put(prefix + "plain.sasl.jaas.config", module(login + users));
        }
        for (String mechanism : scram) {
            config.put(
                    prefix + Listener.lowerCase(mechanism) + ".sasl.jaas.config",
                    MODULE + "scram.ScramLoginModule required;");
        }
        return config;
    }

    /** The client configuration for the stack's own pods. */
    Map<String, String> peerConfig() {
        Map<String, String> config = new LinkedHashMap<>();
        Listener.addFileProvider(config);
        config.put("sasl.mechanism", PLAIN);
        config.put("sasl.jaas.config", module(login));
        return config;
    }

    private static String module(String options) {
        return MODULE + "plain.PlainLoginModule required" + options + ";";
    }
}
