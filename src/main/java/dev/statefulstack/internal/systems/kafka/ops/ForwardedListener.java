package dev.statefulstack.internal.systems.kafka.ops;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.systems.kafka.ExternalAddresses;
import dev.statefulstack.internal.systems.kafka.KafkaConfig;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.Listener;
import dev.statefulstack.internal.systems.kafka.ListenerAddress;
import dev.statefulstack.internal.systems.kafka.Passwords;
import dev.statefulstack.internal.systems.kafka.Sasl;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the listener for {@code port-forward}. A client connects to the address that the broker advertises, and a running broker gets
 * no new listener. So the local port is the advertised one, and a listener that advertises the loopback address saves a hosts entry.
 */
final class ForwardedListener {
    private final KafkaServer broker;
    private final String pod;

    ForwardedListener(KafkaServer broker, String pod) {
        this.broker = broker;
        this.pod = pod;
    }

    /** Whether clients connect without credentials, so that no application has a login. */
    boolean admitsEveryone() {
        return ofClients(null).filter(each -> !usesSasl(each)).isPresent();
    }

    Forwarding forwarding(@Nullable Account account) {
        Optional<ListenerAddress> usual = ofClients(account);
        if (usual.isEmpty()) {
            return Forwarding.refused(
                    account == null
                            ? "its manifests do not show which address the broker advertises to clients"
                            : "the broker has no listener for the login " + account.login());
        }
        ListenerAddress listener = advertised()
                .filter(each -> each.isLoopback()
                        && protocol(each).equals(protocol(usual.get()))
                        && isForCertificates(each) == isForCertificates(usual.get()))
                .findFirst()
                .orElse(usual.get());
        boolean hasTls = protocol(listener).endsWith("SSL");
        String ca = BackupJobs.secretAt(broker.set(), Listener.TLS + lowerCase(listener));
        boolean isAdmin = account == null && usual.get().name().equals(Listener.SECURE);
        List<String> settings = new ArrayList<>(List.of("security.protocol=" + protocol(listener)));
        if (hasTls && !ca.isEmpty()) {
            settings.addAll(List.of("ssl.truststore.type=PEM", "ssl.truststore.location=" + Forwarding.CA));
        }
        if (isForCertificates(listener)) {
            settings.addAll(List.of("ssl.keystore.type=PEM", "ssl.keystore.location=KEYSTORE"));
        } else if (account != null || isAdmin) {
            settings.add("sasl.mechanism=" + Sasl.SCRAM_MECHANISMS.getFirst());
            settings.add("sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\""
                    + (account == null ? Passwords.ADMIN : account.user()) + "\" password=\"PASSWORD\";");
        }
        boolean isPlain = !hasTls && !usesSasl(listener);
        return new Forwarding(
                "",
                List.of(new Forwarding.Endpoint(
                        inPod(listener),
                        listener.host() + ":" + Forwarding.PORT,
                        isPlain
                                ? List.of("kafka-topics.sh", "--bootstrap-server", Forwarding.Endpoint.URL, "--list")
                                : List.of(),
                        listener.isLoopback() ? "" : listener.host())),
                ca,
                account != null ? List.of(account.key()) : isAdmin ? List.of(Forwarding.ADMIN_OF_JOBS) : List.of(),
                new Forwarding.Advertised(
                        listener.host(), Integer.parseInt(listener.port()), isPlain ? List.of() : settings));
    }

    /** Returns the listener that this user has inside the Kubernetes cluster. During the phases, the secure one comes first. */
    private Optional<ListenerAddress> ofClients(@Nullable Account account) {
        boolean hasCertificate = account != null && account.hasCertificate();
        return advertised()
                .filter(each -> isForCertificates(each) == hasCertificate)
                .filter(each -> account == null || hasCertificate || usesSasl(each))
                .min(Comparator.comparing((ListenerAddress each) -> !each.name().equals(Listener.SECURE))
                        .thenComparing(each -> !each.name().equals(Listener.CLIENT))
                        .thenComparing(each -> each.name().equals(broker.interBrokerListener()))
                        .thenComparing(each -> !each.isInCluster()));
    }

    /** Returns this pod's addresses, without those that only its start decides. kubectl listens on IPv4 only. */
    private Stream<ListenerAddress> advertised() {
        return broker.advertised().stream()
                .map(each -> new ListenerAddress(each.name(), expanded(each.host()), expanded(each.port())))
                .filter(each -> !each.hasReference() && each.port().matches("\\d{1,5}") && inPod(each) > 0)
                .filter(each -> each.host().matches("[\\w.-]*[a-zA-Z][\\w.-]*")
                        || each.host().equals(Forwarding.LOOPBACK));
    }

    private String expanded(String text) {
        return text.replace("$(POD_NAME)", pod)
                .replace(ExternalAddresses.NODE_ID_REFERENCE, Integer.toString(broker.idOfPod(pod)));
    }

    /** Returns the port on which the pod listens; 0 if it is unknown. */
    private int inPod(ListenerAddress advertised) {
        return broker.listeners().stream()
                .filter(each ->
                        each.name().equals(advertised.name()) && each.port().matches("\\d{1,5}"))
                .mapToInt(each -> Integer.parseInt(each.port()))
                .findFirst()
                .orElse(0);
    }

    private String protocol(ListenerAddress listener) {
        return broker.protocol(listener.name());
    }

    private boolean usesSasl(ListenerAddress listener) {
        return protocol(listener).startsWith("SASL");
    }

    private boolean isForCertificates(ListenerAddress listener) {
        String rules = "listener.name." + lowerCase(listener) + ".ssl.principal.mapping.rules";
        return broker.variable(KafkaConfig.variable(rules)) != null;
    }

    private static String lowerCase(ListenerAddress listener) {
        return listener.name().toLowerCase(Locale.ROOT);
    }
}
