package dev.statefulstack.internal.systems.kafka.lint;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.systems.kafka.ConfigKey;
import dev.statefulstack.internal.systems.kafka.KafkaDistribution;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.ListenerAddress;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks {@code listeners} and {@code advertised.listeners} in manifests. */
final class ListenerCheck implements ManifestCheck {
    private static final String CONFIG = "Kafka's own checks in kafka.server.KafkaConfig";

    private static final Rule NOT_OWN = Rule.error(
            "kafka-advertised-not-own",
            "clients connect to the address that each broker advertises; if it is not that broker's own address, they"
                    + " reach the wrong broker or none",
            "bitnami/charts issues 5483 and 28536");
    private static final Rule PORT = Rule.error(
            "kafka-advertised-port",
            "a pod's DNS name resolves directly to the pod, so no Service translates the port",
            "Kubernetes DNS specification; bitnami/charts pull request 3209");
    private static final Rule TWICE = Rule.error(
            "kafka-listener-address-twice",
            "the server does not start with two listeners on one port; with two equal advertised addresses it"
                    + " starts, and clients of one listener reach the other",
            CONFIG + "; tested on Kafka 3.6.1 to 4.4.0");
    private static final Rule CONTROLLER = Rule.error(
            "kafka-controller-advertised",
            "the images do not start a dedicated controller that advertises a listener, and Kafka before 3.9 does not"
                    + " start any node that advertises the controller listener",
            CONFIG + "; confluentinc/kafka-images kafka/include/etc/confluent/docker/configure");
    private static final Rule EMPTY = Rule.error(
            "kafka-advertised-empty",
            "the image sets the variable to an empty string in every container, and Kafka does not start with an"
                    + " empty list",
            "confluentinc/kafka-images kafka/Dockerfile; tested on Kafka 4.4.0: 'advertised.listeners' must not be empty");
    private static final Rule UNMAPPED = Rule.error(
            "kafka-listener-unmapped",
            "the server does not start if a listener has no protocol",
            CONFIG + "; bitnami/containers issue 70995");
    private static final Rule ROLE = Rule.error(
                    "kafka-listener-role",
                    "the server does not start: only controllers may have the controller listener, and every"
                            + " advertised listener must be in listeners",
                    CONFIG + "; bitnami/containers issue 80579")
            .fixInJava("keep the computed listeners, advertised listeners and roles");
    /** Listener names that Kafka maps by default if there is no protocol map. Source: kafka.server.KafkaConfig. */
    private static final List<String> DEFAULT_PROTOCOLS = List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");

    /** The first version that accepts the controller listener in {@code advertised.listeners}. */
    private static final Version ADVERTISES_CONTROLLER = Version.of(3, 9, 0);

    @Override
    public void check(Inventory all) {
        List<KafkaServer> servers = all.servers(KafkaServer.READER);
        for (KafkaServer server : servers) {
            if (!server.isUnseenSetting(ConfigKey.LISTENERS) && !server.isUnseenSetting(ConfigKey.ADVERTISED)) {
                new ServerListeners(server, all).check();
            }
        }
    }

    /** The listeners of one StatefulSet. */
    private static final class ServerListeners {
        private final KafkaServer server;
        private final Inventory all;
        private final List<ListenerAddress> listeners;
        private final List<ListenerAddress> advertised;
        private final List<String> controllers;

        ServerListeners(KafkaServer server, Inventory all) {
            this.all = all;
            this.server = server;
            this.listeners = server.listeners();
            this.advertised = server.advertised();
            this.controllers = upper(server.items(ConfigKey.CONTROLLER_LISTENERS));
        }

        void check() {
            roles();
            // Only the start scripts of the other images refuse it in every version.
            if (!server.isBitnami()) {
                controllerAdvertised();
            }
            emptyOfImage();
            unmapped();
            Set<String> ports = new HashSet<>();
            for (ListenerAddress listener : listeners) {
                if (!ports.add(listener.port())) {
                    add(
                            TWICE,
                            ConfigKey.LISTENERS,
                            listener + " has the same port as an earlier listener",
                            "give each listener its own port");
                }
            }
            Set<String> addresses = new HashSet<>();
            for (ListenerAddress listener : advertised) {
                if (!addresses.add(listener.host() + ":" + listener.port())) {
                    add(
                            TWICE,
                            ConfigKey.ADVERTISED,
                            listener + " has the same address as an earlier listener",
                            "give each listener its own port");
                }
                if (!controllers.contains(listener.name())) {
                    address(listener);
                }
            }
        }

        private void roles() {
            for (String controller : controllers) {
                boolean listens = named(listeners, controller) != null;
                if (listens != server.isController()) {
                    add(
                            ROLE,
                            ConfigKey.LISTENERS,
                            controller + (listens ? " is in" : " is not in") + " listeners, and the node's role is "
                                    + server.setting(ConfigKey.ROLES),
                            listens
                                    ? "remove " + controller + " from the brokers' listeners"
                                    : "add " + controller + "://:<port> to the listeners");
                }
            }
            String inner = server.setting(ConfigKey.INTER_BROKER_LISTENER).toUpperCase(Locale.ROOT);
            if (server.isBroker() && !inner.isEmpty() && named(advertised, inner) == null) {
                add(
                        ROLE,
                        ConfigKey.ADVERTISED,
                        inner + " is the inter-broker listener, but is not advertised",
                        "add it to advertised.listeners");
            }
        }

        private void controllerAdvertised() {
            KafkaDistribution image = server.image();
            Version version = image == null ? null : image.kafka();
            boolean old = version == null || !version.isAtLeast(ADVERTISES_CONTROLLER);
            for (ListenerAddress listener : advertised) {
                if (!server.isBroker() || (old && controllers.contains(listener.name()))) {
                    add(
                            CONTROLLER,
                            ConfigKey.ADVERTISED,
                            listener + " is advertised by " + server.setting(ConfigKey.ROLES) + " of Kafka "
                                    + (version == null ? "of an unknown version" : version),
                            "remove it: nodes find the controllers through controller.quorum.voters");
                }
            }
        }

        /** Skips a custom command that does not run the image's start script, because its effect is unknown. */
        private void emptyOfImage() {
            KafkaDistribution image = server.image();
            Version version = image == null ? null : image.kafka();
            if (image == null
                    || version == null
                    || server.isBroker()
                    || !advertised.isEmpty()
                    || !image.leavesEmptyListeners(version)) {
                return;
            }
            String variable = ConfigKey.ADVERTISED.variable();
            String command = server.command("command") + server.command("args");
            String run = image.contract().run();
            if (command.isEmpty() || (command.contains(run) && !command.contains(variable))) {
                server.report(
                        EMPTY,
                        "command",
                        "a dedicated controller inherits an empty " + variable + " from the image of Kafka " + version,
                        "start it with: bash -ec 'unset " + variable + "; exec " + run + "'");
            }
        }

        private void unmapped() {
            Set<String> names = new LinkedHashSet<>(controllers);
            for (ListenerAddress listener : listeners) {
                names.add(listener.name());
            }
            for (ListenerAddress listener : advertised) {
                names.add(listener.name());
            }
            for (String entry : upper(server.items(ConfigKey.PROTOCOLS))) {
                names.remove(entry.substring(0, Math.max(0, entry.indexOf(':'))));
            }
            if (server.setting(ConfigKey.PROTOCOLS).isEmpty()) {
                names.removeAll(DEFAULT_PROTOCOLS);
                if (!usesSecurity()) {
                    names.removeAll(controllers);
                }
            }
            if (!names.isEmpty() && !server.isUnseenSetting(ConfigKey.PROTOCOLS)) {
                add(
                        UNMAPPED,
                        ConfigKey.PROTOCOLS,
                        "the protocol map has no entry for " + String.join(", ", names),
                        "add an entry such as CLIENT:PLAINTEXT");
            }
        }

        /** Whether a listener uses TLS or SASL. If none does, Kafka maps the controller listeners to PLAINTEXT by default. */
        private boolean usesSecurity() {
            for (ListenerAddress listener : listeners) {
                if (DEFAULT_PROTOCOLS.contains(listener.name())
                        && !listener.name().equals("PLAINTEXT")) {
                    return true;
                }
            }
            return false;
        }

        private void address(ListenerAddress listener) {
            ListenerAddress own = named(listeners, listener.name());
            if (own == null) {
                add(
                        ROLE,
                        ConfigKey.ADVERTISED,
                        listener.name() + " is advertised and is not in listeners",
                        "add it to listeners");
            } else if (isOwn(listener)) {
                checkPodPort(listener, own);
            } else if (listener.isLoopbackOrWildcard()) {
                add(
                        isForPortForward(listener) ? NOT_OWN.as(Severity.INFO) : NOT_OWN,
                        ConfigKey.ADVERTISED,
                        listener + " is not an address that clients can reach",
                        fix(own));
            } else if (listener.isInCluster()) {
                checkService(listener, own);
            } else if (!listener.hasReference() && server.replicas() > 1) {
                add(
                        NOT_OWN,
                        ConfigKey.ADVERTISED,
                        listener + " is the same for all " + server.replicas() + " brokers",
                        "give each broker its own address, such as $(POD_NAME).example.com:9094");
            }
        }

        private void checkPodPort(ListenerAddress listener, ListenerAddress own) {
            if (!listener.port().equals(own.port())) {
                add(
                        PORT,
                        ConfigKey.ADVERTISED,
                        listener + " is advertised, and the pod listens on " + own.port(),
                        fix(own));
            }
        }

        /** Checks an in-cluster host that is not the pod's name. It works if it is a Service that selects only this pod. */
        private void checkService(ListenerAddress listener, ListenerAddress own) {
            String namespace = server.set().namespace();
            String name = server.replicas() > 1 ? null : listener.serviceIn(namespace);
            ServiceDocument service = name == null ? null : all.service(namespace, name);
            if (service == null || !selectsOnlyThisPod(service)) {
                // Without any Service in the input, the advertised one is probably in another file.
                boolean isUnknown = name != null && all.services().isEmpty();
                add(
                        isUnknown ? NOT_OWN.as(Severity.INFO) : NOT_OWN,
                        ConfigKey.ADVERTISED,
                        listener + " is not the name of the pod that advertises it",
                        fix(own));
            } else if (service.isHeadless()) {
                checkPodPort(listener, own);
            } else if (!forwards(service, listener.port(), own.port())) {
                add(
                        NOT_OWN,
                        ConfigKey.ADVERTISED,
                        listener + " is advertised, and the Service " + name + " does not forward that port to "
                                + own.port(),
                        "give the Service port: " + listener.port() + " with targetPort: " + own.port());
            }
        }

        private boolean selectsOnlyThisPod(ServiceDocument service) {
            List<Workload> selected = all.servedBy(service);
            return selected.size() == 1
                    && selected.getFirst().name().equals(server.set().name());
        }

        /** Whether the Service forwards the port to the target; true if a variable hides either. */
        private boolean forwards(ServiceDocument service, String port, String target) {
            return (port + target).contains("$")
                    || service.ports().stream()
                            .anyMatch(each -> Nodes.text(each, "port").equals(port)
                                    && ServiceDocument.target(each, server.set().containers())
                                            .equals(target));
        }

        /** Whether it is an additional loopback listener of a single third-party broker, as {@code kubectl port-forward} needs. */
        private boolean isForPortForward(ListenerAddress listener) {
            return listener.isLoopback()
                    && !server.set().document().isGenerated()
                    && KafkaServer.brokersIn(all.servers(KafkaServer.READER)) == 1
                    && advertised.stream()
                            .anyMatch(other -> !other.isLoopback() && !controllers.contains(other.name()));
        }

        /** Whether the host is the pod's own in-cluster DNS name. */
        private boolean isOwn(ListenerAddress listener) {
            String host = listener.host();
            if (host.isEmpty()) {
                // Kafka then advertises its canonical host name, which has a domain only with a serviceName.
                // Source: apache/kafka ListenerInfo.withWildcardHostnamesResolved.
                return !server.set().serviceName().isEmpty();
            }
            String own = server.knownHostPrefix();
            String only = server.replicas() > 1
                    ? own
                    : own.replace("$(POD_NAME)", server.set().firstPod());
            return listener.isInCluster()
                    && ((host + ".").startsWith(own + ".") || (host + ".").startsWith(only + "."));
        }

        private String fix(ListenerAddress own) {
            return "write " + own.name() + "://" + server.ownHost() + ".<cluster domain>:" + own.port();
        }

        private void add(Rule rule, ConfigKey key, String what, String fix) {
            server.reportSetting(rule, key, what, fix);
        }

        private static @Nullable ListenerAddress named(List<ListenerAddress> listeners, String name) {
            for (ListenerAddress listener : listeners) {
                if (listener.name().equals(name)) {
                    return listener;
                }
            }
            return null;
        }

        private static List<String> upper(List<String> names) {
            List<String> upper = new ArrayList<>();
            for (String name : names) {
                upper.add(name.toUpperCase(Locale.ROOT));
            }
            return upper;
        }
    }
}
