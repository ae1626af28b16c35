package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.systems.kafka.KafkaSecurityMode.Listeners;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A Kafka listener with its port and security settings.
 *
 * <p>Names describe who connects, never the protocol: if a name ends in {@code SSL} or contains {@code SASL_}, the images
 * require password-protected keystore files instead of PEM. Source: the scripts {@code configure} of apache/kafka
 * and confluentinc/kafka-images.
 */
public record Listener(String name, Port port, Security security) {
    public static final String CLIENT = "CLIENT";
    static final String INTERNAL = "INTERNAL";
    static final String CONTROLLER = "CONTROLLER";

    /** The listeners of a secure stack have other names and ports, so that both sets can be open during a migration. */
    public static final String SECURE = "SECURE";

    private static final String MEMBERS = "MEMBERS";
    private static final String QUORUM = "QUORUM";

    static final List<String> OF_SECURE = List.of(SECURE, MEMBERS, QUORUM);

    /** The prefix of per-listener keys. */
    static final String CONFIG = "listener.name.";

    /** The names of built-in listeners and of other ports. */
    static final List<String> RESERVED =
            List.of(CLIENT, INTERNAL, CONTROLLER, ExternalAddresses.LISTENER, "KAFKA", "METRICS");

    /** Outside every image's own directories: /etc/kafka is an emptyDir for Confluent's image. */
    public static final String TLS = "/etc/statefulstack/tls/";

    /** The prefix of a config provider's file reference. Source: KIP-297. */
    private static final String FILE = "${dir:";

    /**
     * A listener's encryption and authentication.
     *
     * @param secret the TLS Secret, or null for plaintext
     * @param mutual whether clients must present a certificate
     * @param sasl the SASL settings, or null without SASL
     * @param isOfMembers whether the Secret is the members' certificate of a secure stack
     * @param loginsTrust the Secret with the CA of the {@link CertificateLogins}; null if the listener is not for them
     */
    record Security(
            @Nullable String secret,
            boolean mutual,
            @Nullable Sasl sasl,
            boolean isOfMembers,
            @Nullable String loginsTrust) {
        Security(@Nullable String secret, boolean mutual, @Nullable Sasl sasl) {
            this(secret, mutual, sasl, false, null);
        }
    }

    /** All listeners of a stack, starting with that of the clients. */
    public static List<Listener> all(Settings settings) {
        KafkaSecurityMode mode = KafkaSecurityMode.of(settings);
        if (mode.standby() == null) {
            return ofOneKind(settings);
        }
        // The active set has the usual port names, which probes, hooks and the voters refer to.
        List<Listener> all = oneOfBothSets(mode.active(), settings);
        for (Listener other : oneOfBothSets(mode.standby(), settings)) {
            if (other.isStandard()) {
                String name = mode.standby() == Listeners.BASIC ? "old-" + other.port.name() : lowerCase(other.name);
                all.add(new Listener(other.name, port(name, other.port.number(), other.port.role()), other.security));
            }
        }
        return all;
    }

    /** While both sets are open, the options have the ports of the basic one. */
    private static List<Listener> oneOfBothSets(Listeners set, Settings settings) {
        if (set == Listeners.BASIC) {
            return ofOneKind(settings.withoutSecure());
        }
        List<Listener> secure = ofOneKind(settings);
        secure.replaceAll(listener -> switch (listener.name) {
            case SECURE -> listener.at(KafkaModeler.SECURE_PORT);
            case MEMBERS -> listener.at(KafkaModeler.MEMBERS_PORT);
            case QUORUM -> listener.at(KafkaModeler.QUORUM_PORT);
            default -> listener;
        });
        return secure;
    }

    private Listener at(int number) {
        return new Listener(name, port(port.name(), number, port.role()), security);
    }

    /** Either the secure listeners, or those of a stack without {@code secure}. */
    private static List<Listener> ofOneKind(Settings settings) {
        Options options = settings.options();
        List<Listener> all = new ArrayList<>();
        boolean isSecure = KafkaSecurityMode.of(settings).hasSecureListeners();
        Security ofMembers = new Security(settings.security().membersSecret(), true, null, true, null);
        Security ofClients = new Security(
                settings.security().tlsSecret(),
                options.find(KafkaOptions.CLIENT_CERTIFICATES) != null,
                Passwords.ofClients(settings));
        all.add(new Listener(
                isSecure ? SECURE : CLIENT,
                port(KafkaModeler.CLIENT, options.get(KafkaOptions.CLIENT_PORT), Port.Role.CLIENT),
                ofClients));
        if (isSecure && !CertificateLogins.of(settings).isEmpty()) {
            all.add(new Listener(
                    CertificateLogins.LISTENER, CertificateLogins.PORT, CertificateLogins.security(settings)));
        }
        // Sorted by name, so that reordering calls does not restart the pods.
        Map<String, KafkaOptions.ExtraListener> extras = new TreeMap<>();
        for (KafkaOptions.ExtraListener extra : options.values(KafkaOptions.LISTENER)) {
            extras.put(extra.name(), extra);
        }
        for (KafkaOptions.ExtraListener extra : extras.values()) {
            all.add(new Listener(
                    extra.name(),
                    port(lowerCase(extra.name()), extra.port(), Port.Role.CLIENT),
                    new Security(extra.secret(), false, null)));
        }
        // Any client of this listener is trusted as a broker, so TLS is always mutual.
        all.add(new Listener(
                isSecure ? MEMBERS : INTERNAL,
                port(KafkaModeler.INTERNAL, options.get(KafkaOptions.INTERNAL_PORT), Port.Role.PEER),
                isSecure
                        ? ofMembers
                        : new Security(options.find(KafkaOptions.INTERNAL_TLS), true, Passwords.ofBrokers(settings))));
        if (options.find(KafkaOptions.EXTERNAL) != null) {
            // External clients need at least the same security as internal ones.
            all.add(new Listener(
                    ExternalAddresses.LISTENER,
                    ExternalAddresses.port(options.get(KafkaOptions.EXTERNAL_PORT)),
                    CertificateLogins.areExternal(settings) ? CertificateLogins.security(settings) : ofClients));
        }
        all.add(new Listener(
                isSecure ? QUORUM : CONTROLLER,
                port(KafkaModeler.CONTROLLER, options.get(KafkaOptions.CONTROLLER_PORT), Port.Role.PEER),
                isSecure ? ofMembers : new Security(null, false, Passwords.ofControllers(settings))));
        return all;
    }

    /** The listener with this port name, which must be among them. */
    static Listener at(String port, List<Listener> all) {
        for (Listener listener : all) {
            if (listener.port.name().equals(port)) {
                return listener;
            }
        }
        throw new IllegalStateException("no listener has the port " + port);
    }

    /** The name in settings, ports and directories. */
    static String lowerCase(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** Compares by name: the first {@code equals} of a record takes a JVM tens of milliseconds. */
    boolean isAmong(List<Listener> listeners) {
        for (Listener listener : listeners) {
            if (listener.name.equals(name)) {
                return true;
            }
        }
        return false;
    }

    boolean isExternal() {
        return name.equals(ExternalAddresses.LISTENER);
    }

    /** Whether every cluster has it. */
    boolean isStandard() {
        return port.name().equals(KafkaModeler.CLIENT) || port.role() == Port.Role.PEER;
    }

    boolean isController() {
        return port.role() == Port.Role.PEER && (name.equals(CONTROLLER) || name.equals(QUORUM));
    }

    boolean isEncrypted() {
        return security.secret() != null;
    }

    boolean usesSasl() {
        return security.sasl() != null;
    }

    String securityFix() {
        if (security.isOfMembers()) {
            return "remove it: the members of a secure stack authenticate with their certificate";
        }
        if (security.loginsTrust() != null) {
            return "remove it: .certificateLogin(name) configures this listener";
        }
        return switch (name) {
            case CLIENT, ExternalAddresses.LISTENER ->
                "call .clientTls(secret) for TLS, or .scram(secret, users...) for SASL authentication";
            case INTERNAL -> "call .internalTls(secret) for mTLS between brokers, or .memberPasswords(secret) for SASL";
            case CONTROLLER ->
                "remove it: the controller listener is never encrypted; .memberPasswords(secret) adds SASL authentication";
            default -> "call .listener(\"" + name + "\", " + port.number() + ", secret) to encrypt";
        };
    }

    /** What clients need besides the address. */
    public ClientNeeds clientNeeds(Settings settings) {
        return ClientNeeds.of(
                protocol(),
                security.secret(),
                usesSasl()
                        ? Passwords.users(settings)
                        : security.loginsTrust() == null ? null : CertificateLogins.users(settings),
                KafkaSecurityMode.of(settings).hasSecureListeners()
                        ? "call .login(name)"
                        : securityFix() + (isStandard() ? "" : "; only the port 'kafka' supports SASL authentication"));
    }

    String protocol() {
        String transport = security.secret() == null ? "PLAINTEXT" : "SSL";
        return usesSasl() ? "SASL_" + transport : transport;
    }

    /**
     * The listener's {@code server.properties} settings. Kafka reads keys and certificates directly as PEM, which needs
     * no password and no keystore conversion. Source: KIP-651, KIP-421; tested on Kafka 3.6.1 to 4.4.0.
     */
    Map<String, String> config() {
        Map<String, String> config = new LinkedHashMap<>();
        if (security.secret() != null) {
            addTls(config, CONFIG + lowerCase(name) + ".");
        }
        if (security.sasl() != null) {
            config.putAll(security.sasl().config(CONFIG + lowerCase(name) + "."));
        }
        return config;
    }

    /** The client configuration for the stack's own pods: the same certificate, CA and SASL user as the server. */
    Map<String, String> peerConfig() {
        Map<String, String> config = new LinkedHashMap<>();
        config.put("security.protocol", protocol());
        if (security.secret() != null) {
            addTls(config, "");
        }
        if (security.sasl() != null) {
            config.putAll(security.sasl().peerConfig());
        }
        return config;
    }

    /** Enables the config provider that resolves file references. Every listener adds the same entries. */
    static void addFileProvider(Map<String, String> config) {
        config.put("config.providers", "dir");
        config.put("config.providers.dir.class", "org.apache.kafka.common.config.provider.DirectoryConfigProvider");
    }

    private void addTls(Map<String, String> config, String prefix) {
        addFileProvider(config);
        String ssl = prefix + "ssl.";
        config.put(ssl + "keystore.type", "PEM");
        config.put(ssl + "keystore.key", file("tls.key"));
        config.put(ssl + "keystore.certificate.chain", file("tls.crt"));
        if (security.loginsTrust() != null) {
            CertificateLogins.configure(config, ssl);
        }
        if (security.mutual()) {
            // Only mTLS needs a truststore, and public issuers omit ca.crt from the Secret.
            config.put(ssl + "truststore.type", "PEM");
            config.put(ssl + "truststore.certificates", file("ca.crt"));
            if (!prefix.isEmpty()) {
                config.put(ssl + "client.auth", "required");
            }
        }
        if (!prefix.isEmpty()) {
            // A renewed certificate may have different names, such as another external broker. Source: KIP-978.
            config.put(ssl + "allow.dn.changes", "true");
            config.put(ssl + "allow.san.changes", "true");
        }
    }

    /** The Secrets to mount. */
    List<Storage.Files> files() {
        List<Storage.Files> files = new ArrayList<>();
        if (security.secret() != null) {
            files.add(new Storage.Files(
                    security.isOfMembers() ? "members-tls" : "tls-" + lowerCase(name),
                    directory(),
                    Storage.Files.Source.SECRET,
                    security.secret()));
        }
        if (security.loginsTrust() != null) {
            files.add(new Storage.Files(
                    "logins-trust", SecurePaths.LOGINS_TRUST, Storage.Files.Source.SECRET, security.loginsTrust()));
        }
        if (security.sasl() != null) {
            files.addAll(security.sasl().files());
        }
        return files;
    }

    /**
     * The certificate's requirements. Kafka reads only PKCS#8 keys. Source: KIP-651; tested on Kafka 3.9.1.
     */
    Set<Certificate.Need> certificateNeeds() {
        Set<Certificate.Need> needs = EnumSet.of(Certificate.Need.PKCS8);
        if (security.mutual()) {
            needs.add(Certificate.Need.ISSUER);
        }
        if (port.role() == Port.Role.PEER) {
            needs.add(Certificate.Need.CLIENT);
        }
        return needs;
    }

    /** Whether a value of {@link #config} is read from a file. */
    static boolean isFile(String value) {
        return value.startsWith(FILE);
    }

    private String file(String key) {
        return file(directory(), key);
    }

    /** A config provider reference to a file's content. */
    static String file(String directory, String key) {
        return FILE + directory + ":" + key + "}";
    }

    private String directory() {
        return security.isOfMembers() ? SecurePaths.MEMBERS : TLS + lowerCase(name);
    }

    private static Port port(String name, int number, Port.Role role) {
        return new Port(name, number, role, "tcp");
    }
}
