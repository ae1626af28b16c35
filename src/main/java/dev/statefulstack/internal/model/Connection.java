package dev.statefulstack.internal.model;

import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What an application gets from a server that it uses. Shared code derives the address, protocol, credentials and CA from the
 * {@link ClientView}, and the system adds the rest. Immutable: each method returns a modified copy.
 *
 * @param server the server's name, or the one under which the application uses it, from which the plain variables get their prefix
 * @param login the application's login, which also names the data that it owns
 * @param variables the plain variables by their names after the prefix, in order
 * @param properties the configuration properties of each framework that supports the system
 * @param gaps what these properties cannot express
 */
public record Connection(
        String server,
        Login login,
        ClientView view,
        Map<String, Env.Source> variables,
        List<Storage.Files> files,
        Map<Framework, Map<String, String>> properties,
        List<Gap> gaps) {
    public static final String ADDRESS = "ADDRESS";
    public static final String HOST = "HOST";
    public static final String PORT = "PORT";
    public static final String URL = "URL";
    public static final String PROTOCOL = "PROTOCOL";
    public static final String USERNAME = "USERNAME";
    public static final String PASSWORD = "PASSWORD";
    public static final String CA_FILE = "CA_FILE";
    public static final String CERTIFICATE_FILE = "CERTIFICATE_FILE";

    /**
     * Something that the application must configure itself.
     *
     * @param framework null if the server refuses every application that lacks it
     * @param property the one that the user can set with {@code env} to close the gap; empty if there is none
     */
    public record Gap(@Nullable Framework framework, String property, String what, String fix) {}

    /** Returns the part that is the same for all systems. */
    public static Connection of(String server, Login login, ClientView view) {
        Connection connection = new Connection(
                        server, login, view, Collections.emptyMap(), List.of(), Collections.emptyMap(), List.of())
                .with(ADDRESS, view.address());
        ClientNeeds needs = view.needs();
        if (needs.protocol() != null) {
            connection = connection.with(PROTOCOL, needs.protocol());
        }
        if (needs.users() != null && needs.users().containsKey(login.name())) {
            connection = needs.hasCertificates()
                    ? connection.withFile(CERTIFICATE_FILE, view.certificate(login.name()))
                    : connection
                            .with(USERNAME, view.username(login.name()))
                            .with(PASSWORD, view.password(login.name()));
        }
        return needs.ca() == null ? connection : connection.withFile(CA_FILE, needs.ca());
    }

    /** Adds or replaces a plain variable. */
    public Connection with(String suffix, String text) {
        return with(suffix, new Env.Text(text));
    }

    public Connection with(String suffix, Env.Source source) {
        Map<String, Env.Source> all = new LinkedHashMap<>(variables);
        all.put(suffix, source);
        return new Connection(server, login, view, all, files, properties, gaps);
    }

    /** Mounts one key of a Secret, which the kubelet keeps up to date, and adds a plain variable with the file's path. */
    public Connection withFile(String suffix, Env.SecretKey key) {
        String name = suffix.replace("_FILE", "").replace('_', '-').toLowerCase(Locale.ROOT);
        String directory = SecurePaths.SERVERS + "/" + server + "/" + name;
        List<Storage.Files> all = new ArrayList<>(files);
        all.add(new Storage.Files(
                server + "-" + name, directory, Storage.Files.Source.WATCHED_SECRET, key.secret(), key.key()));
        return new Connection(server, login, view, variables, all, properties, gaps)
                .with(suffix, directory + "/" + key.key());
    }

    /** Sets a framework's property. The value can contain a {@link #reference}. */
    public Connection with(Framework framework, String property, String value) {
        Map<Framework, Map<String, String>> all = new EnumMap<>(Framework.class);
        all.putAll(properties);
        Map<String, String> own = new LinkedHashMap<>(all.getOrDefault(framework, Collections.emptyMap()));
        own.put(property, value);
        all.put(framework, own);
        return new Connection(server, login, view, variables, files, all, gaps);
    }

    /** Adds {@link #HOST} and {@link #PORT}. Several hosts have the same port, and are separated by commas. */
    public Connection withHostAndPort() {
        String address = view.address();
        String port = address.substring(address.lastIndexOf(':') + 1);
        return with(HOST, address.replace(":" + port, "")).with(PORT, port);
    }

    /** Adds a {@link #URL} with only the protocol and the address. */
    public Connection withUrl() {
        return with(URL, view.protocol() + "://" + view.address());
    }

    /** Sets a framework's property to a plain variable, if the connection has that. */
    public Connection pass(Framework framework, String property, String suffix) {
        return has(suffix) ? with(framework, property, reference(suffix)) : this;
    }

    /** Sets the framework's properties {@code username} and {@code password} after this prefix, if the server authenticates. */
    public Connection passCredentials(Framework framework, String prefix) {
        return pass(framework, prefix + "username", USERNAME).pass(framework, prefix + "password", PASSWORD);
    }

    /**
     * Defines a Spring Boot SSL bundle that trusts the CA, and sets the property to its name. Does nothing without TLS.
     *
     * @param bundle only lower-case letters: Spring Boot derives a map key from a variable's name, which keeps neither case nor dashes
     */
    public Connection withSslBundle(String property, String bundle) {
        return has(CA_FILE)
                ? with(Framework.SPRING_BOOT, property, bundle)
                        .with(
                                Framework.SPRING_BOOT,
                                "spring.ssl.bundle.pem." + bundle + ".truststore.certificate",
                                "file:" + reference(CA_FILE))
                : this;
    }

    /** Defines a Quarkus TLS configuration that trusts the CA, and sets the property to its name. Does nothing without TLS. */
    public Connection withTlsConfiguration(String property, String name) {
        String prefix = "quarkus.tls." + name + ".";
        return has(CA_FILE)
                ? with(Framework.QUARKUS, property, name)
                        .pass(Framework.QUARKUS, prefix + "trust-store.pem.certs", CA_FILE)
                        // It has no default, and Vert.x's TCP client does not connect without one.
                        .with(Framework.QUARKUS, prefix + "hostname-verification-algorithm", "HTTPS")
                : this;
    }

    public Connection with(Gap gap) {
        List<Gap> all = new ArrayList<>(gaps);
        all.add(gap);
        return new Connection(server, login, view, variables, files, properties, all);
    }

    /**
     * Records that the framework's client cannot be given the CA's file. Does nothing without TLS.
     *
     * @param where completes "load the PEM file"
     */
    public Connection withoutCaProperty(Framework framework, String where) {
        return has(CA_FILE)
                ? with(new Gap(
                        framework,
                        "",
                        "the application cannot connect to " + server
                                + " until it trusts the CA, and no property takes a PEM file",
                        "load the PEM file in " + variable(CA_FILE) + " " + where))
                : this;
    }

    /**
     * For systems in which a connection reaches only one database or virtual host: records that the property names the login's own.
     * Switching to that of a grant would move an application away from its data when it gets its first grant.
     *
     * @param value returns the property's value for the name in a grant
     */
    public Connection withOwnDataIn(Framework framework, String property, UnaryOperator<String> value) {
        List<String> shared = sharedData();
        return shared.isEmpty()
                ? this
                : with(new Gap(
                        framework,
                        property,
                        "the connection to " + server + " reaches the data of " + login.name() + ", and not that of "
                                + String.join(" or ", shared),
                        "open a second connection, or redirect this one with .env(\"" + framework.variable(property)
                                + "\", \"" + value.apply(shared.getFirst()) + "\")"));
    }

    /** Returns the names in the login's grants, without its own. */
    public List<String> sharedData() {
        return login.namedGrants().stream()
                .map(Grant::name)
                .filter(name -> !name.equals(login.name()))
                .distinct()
                .toList();
    }

    /** Returns the keys that the variables and files read from Secrets in the application's namespace. */
    public List<Env.SecretKey> secretKeys() {
        List<Env.SecretKey> keys = new ArrayList<>();
        for (Env.Source source : variables.values()) {
            if (source instanceof Env.SecretKey key) {
                keys.add(key);
            }
        }
        for (Storage.Files file : files) {
            String key = file.key();
            if (key != null) {
                keys.add(new Env.SecretKey(file.object(), key));
            }
        }
        return keys;
    }

    public boolean has(String suffix) {
        return variables.containsKey(suffix);
    }

    /** Returns the name of a plain variable, such as {@code ORDERS_DB_PASSWORD}. */
    public String variable(String suffix) {
        return variable(server, suffix);
    }

    public static String variable(String server, String suffix) {
        return server.replace('-', '_').toUpperCase(Locale.ROOT) + "_" + suffix;
    }

    /** Returns the literal value of a plain variable, or else the text that Kubernetes replaces with its value. */
    public String reference(String suffix) {
        return variables.get(suffix) instanceof Env.Text literal ? literal.text() : "$(" + variable(suffix) + ")";
    }
}
