package dev.statefulstack.internal.ops.health;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServerContainer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a client outside Kubernetes connects to one member through {@code kubectl port-forward}.
 *
 * @param refusal why that cannot work; empty if it can
 * @param caSecret the Secret whose {@code ca.crt} verifies the server; empty without TLS
 * @param credentials what the user presents
 * @param advertised null unless the server redirects its clients
 */
public record Forwarding(
        String refusal,
        List<Endpoint> endpoints,
        String caSecret,
        List<SecretValue> credentials,
        @Nullable Advertised advertised) {
    /** In a URL or a client's command, this stands for the local port. */
    public static final String PORT = "{port}";

    /** This stands for the local file with the CA. */
    public static final String CA = "{ca}";

    public static final String LOOPBACK = "127.0.0.1";

    /** Stands for the administrator's password where only the stack's Jobs mount it. */
    public static final SecretValue ADMIN_OF_JOBS = new SecretValue("password", "{jobs}", "{key}");

    public Forwarding(String refusal, List<Endpoint> endpoints, String caSecret, List<SecretValue> credentials) {
        this(refusal, endpoints, caSecret, credentials, null);
    }

    /**
     * The address to which a member sends its clients. It must lead to the first endpoint, and no other member may serve clients.
     *
     * @param settings the lines of a client's configuration
     */
    public record Advertised(String host, int port, List<String> settings) {}

    /**
     * One forwarded port.
     *
     * @param client a command that connects, and verifies the certificate; may be empty. {@code {url}} stands for the URL
     * @param host the name that must resolve to {@link #LOOPBACK} for the URL to work; empty for none
     * @param jdbcUrl empty for a system without one
     */
    public record Endpoint(int port, String url, List<String> client, String host, String jdbcUrl) {
        public static final String URL = "{url}";

        public Endpoint(int port, String url, List<String> client, String host) {
            this(port, url, client, host, "");
        }
    }

    /** A key of a Secret, and what it is to the client, such as {@code password}. */
    public record SecretValue(String what, String secret, String key) {}

    public static Forwarding of(String caSecret, List<SecretValue> credentials, Endpoint... endpoints) {
        return new Forwarding("", List.of(endpoints), caSecret, credentials);
    }

    public static Forwarding refused(String why) {
        return new Forwarding(why, List.of(), "", List.of());
    }

    /** Returns the login's password, or else the one that a variable gets from a Secret; none if it does not. */
    public static List<SecretValue> passwordIn(ServerContainer server, String variable, @Nullable Account account) {
        if (account != null) {
            return List.of(account.key());
        }
        String secret = Nodes.text(server.variable(variable), "valueFrom", "secretKeyRef", "name");
        String key = Nodes.text(server.variable(variable), "valueFrom", "secretKeyRef", "key");
        return secret.isEmpty() ? List.of() : List.of(new SecretValue("password", secret, key));
    }
}
