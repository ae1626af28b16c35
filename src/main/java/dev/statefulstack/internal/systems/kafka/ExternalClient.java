package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.plan.Env;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How a login in another Kubernetes cluster connects to the listener {@code EXTERNAL}. */
public final class ExternalClient {
    private final String address;
    private final Listener listener;
    private final ClientNeeds needs;
    private final ClientNeeds.@Nullable User user;

    private ExternalClient(Settings kafka, String address, String login) {
        this.address = address;
        listener = Listener.at(ExternalAddresses.PORT, Listener.all(kafka));
        needs = listener.clientNeeds(kafka);
        Map<String, ClientNeeds.User> users = needs.users();
        user = users == null ? null : users.get(login);
    }

    /** Returns null if the stack, whose options must be valid, has no external access. */
    public static @Nullable ExternalClient of(Settings kafka, String login) {
        ExternalAddresses external = ExternalAddresses.of(kafka);
        return external == null ? null : new ExternalClient(kafka, external.bootstrap(), login);
    }

    public String address() {
        return address;
    }

    /** Returns false for an address such as {@code localhost}, which means something else in another Kubernetes cluster. */
    public boolean isReachable() {
        ListenerAddress parsed =
                new ListenerAddress(listener.name(), address.substring(0, address.lastIndexOf(':')), "");
        return !parsed.isInCluster() && !parsed.isLoopbackOrWildcard() && !address.startsWith("127.");
    }

    /** Returns whether the listener asks for a certificate that belongs to no login. */
    public boolean needsOwnCertificate() {
        return listener.security().mutual();
    }

    public boolean authenticates() {
        return needs.users() != null;
    }

    public boolean takesCertificateLogins() {
        return listener.security().loginsTrust() != null;
    }

    public boolean acceptsLogin() {
        return user != null;
    }

    /** Returns the keys with the login's credentials, which are in one Secret. */
    public List<Env.SecretKey> credentials() {
        return user == null
                ? List.of()
                : Stream.concat(Stream.ofNullable(user.username()), Stream.of(user.password()))
                        .toList();
    }

    /** Returns null without TLS. */
    public Env.@Nullable SecretKey ca() {
        return needs.ca();
    }

    /** Adds the plain variables and the files, which read the {@link #credentials} and the {@link #ca} from copies of these names. */
    public Connection addTo(Connection empty, String loginCopy, String caCopy) {
        Connection plain = empty.with(Connection.ADDRESS, address).with(Connection.PROTOCOL, listener.protocol());
        Env.SecretKey ca = ca();
        if (ca != null) {
            plain = plain.withFile(Connection.CA_FILE, new Env.SecretKey(caCopy, ca.key()));
        }
        if (user == null) {
            return plain;
        }
        Env.SecretKey proof = new Env.SecretKey(loginCopy, user.password().key());
        String mechanism = user.mechanism();
        if (mechanism == null) {
            return plain.withFile(Connection.CERTIFICATE_FILE, proof);
        }
        Env.SecretKey username = user.username();
        Env.Source name =
                username == null ? new Env.Text(empty.login().name()) : new Env.SecretKey(loginCopy, username.key());
        return KafkaConnection.withSasl(
                plain.with(Connection.USERNAME, name).with(Connection.PASSWORD, proof), mechanism);
    }
}
