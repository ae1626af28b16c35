package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Member;
import dev.statefulstack.internal.model.PeerExpression;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The external addresses: advertised listeners, Service ports and the bootstrap address. All are computed here, because
 * the usual failure is an advertised host or port that no Service serves.
 */
public final class ExternalAddresses {
    /** The name of the listener's port. */
    static final String PORT = "external";

    public static final String LISTENER = "EXTERNAL";

    /** Replaces the node id in the names of the bootstrap Service and host. */
    static final String BOOTSTRAP = "bootstrap";

    /** The variable reference that Kubernetes expands to the broker's node id. */
    public static final String NODE_ID_REFERENCE = "$(KAFKA_NODE_ID)";

    private final Settings settings;
    private final ExternalSettings access;
    private final int port;

    private ExternalAddresses(Settings settings, ExternalSettings access) {
        this.settings = settings;
        this.access = access;
        this.port = settings.options().get(KafkaOptions.EXTERNAL_PORT);
    }

    /** Null if the stack has no external access. */
    public static @Nullable ExternalAddresses of(Settings settings) {
        ExternalSettings access = settings.options().find(KafkaOptions.EXTERNAL);
        return access == null ? null : new ExternalAddresses(settings, access);
    }

    /** The advertised listener. Kubernetes expands the node id and pod name, so one string serves all brokers. */
    String advertised(Identity brokers) {
        Member self = new Member(NODE_ID_REFERENCE, "$(" + Env.POD_NAME + ")", "");
        Integer first = firstPort(brokers);
        // Kubernetes cannot add numbers, so the port is a prefix followed by the node id.
        String ownPort = first == null
                ? Integer.toString(publicPort())
                : prefix(first, brokers.firstOrdinal()) + NODE_ID_REFERENCE;
        return LISTENER + "://" + host(access, self) + ":" + ownPort;
    }

    /** Returns the first node port of a StatefulSet; null without node ports. */
    private @Nullable Integer firstPort(Identity brokers) {
        Integer first = access.firstPort();
        if (first == null
                || settings.options().find(KafkaOptions.CONTROLLERS) != null
                || brokers.firstOrdinal() == settings.firstOrdinal()
                || settings.options().find(KafkaOptions.MORE_BROKERS) == null) {
            return first;
        }
        return firstPortOfMoreBrokers(settings, first);
    }

    /** Returns the start of the second range. It does not depend on the number of those brokers, so scaling moves no port. */
    static int firstPortOfMoreBrokers(Settings settings, int first) {
        int near = first / 1000 * 1000 + KafkaModeler.FIRST_BROKER;
        boolean isFree = first + settings.replicas() <= near || first > near + 100;
        int next = near + 1000 <= ExternalValidator.HIGHEST_NODE_PORT ? near + 1000 : near - 1000;
        return Objects.requireNonNullElse(settings.options().find(KafkaOptions.MORE_NODE_PORT), isFree ? near : next);
    }

    private int publicPort() {
        ServiceModel.Gateway gateway = access.parent();
        return gateway == null ? port : gateway.port();
    }

    /** The bootstrap address for external clients. */
    public String bootstrap() {
        Integer first = access.firstPort();
        return host(access, bootstrapMember(settings.name())) + ":" + (first == null ? publicPort() : first - 1);
    }

    /** Reads the {@link #bootstrap} address from manifests, with what serves it; empty unless this is the bootstrap Service. */
    public static String bootstrapIn(Document service, Supplier<List<Document>> manifests) {
        if (!service.name().equals(service(service.stack(), BOOTSTRAP))) {
            return "";
        }
        String type = Nodes.text(service.root(), "spec", "type");
        String nodePort = Nodes.text(Nodes.named(Nodes.maps(service.root(), "spec", "ports"), PORT), "nodePort");
        return manifests.get().stream()
                .filter(each ->
                        each.kind().equals("StatefulSet") && each.stackId().equals(service.stackId()))
                .flatMap(each -> new Workload(each).containers().stream())
                .map(container ->
                        Nodes.text(Nodes.named(Nodes.maps(container, "env"), "KAFKA_ADVERTISED_LISTENERS"), "value"))
                .flatMap(listeners -> Stream.of(listeners.split(",", -1)))
                .filter(listener -> listener.startsWith(LISTENER + "://"))
                .map(listener -> listener.substring(LISTENER.length() + "://".length())
                        .replace(NODE_ID_REFERENCE, BOOTSTRAP)
                        .replace(
                                "$(" + Env.POD_NAME + ")",
                                bootstrapMember(service.stack()).name()))
                .map(address -> switch (type) {
                    case "NodePort" -> address.substring(0, address.lastIndexOf(':') + 1) + nodePort;
                    case "LoadBalancer" -> address;
                    default -> address + " (Gateway)";
                })
                .findFirst()
                .orElse("");
    }

    /** The DNS names for the certificate: a wildcard if only the first label differs, otherwise every name. */
    List<String> certificateNames(List<Identity> brokers) {
        String host = access.host();
        int dot = host.indexOf('.');
        if (dot > 0 && host.lastIndexOf('{') < dot && host.indexOf('{') >= 0) {
            return List.of("*" + host.substring(dot));
        }
        Set<String> names = new LinkedHashSet<>();
        names.add(host(access, bootstrapMember(settings.name())));
        for (Identity identity : brokers) {
            identity.members(settings.dns()).forEach(member -> names.add(host(access, member)));
        }
        return List.copyOf(names);
    }

    /** The bootstrap Service, and one Service per broker. */
    List<ServiceModel> services(List<Identity> brokers) {
        List<ServiceModel> accesses = new ArrayList<>();
        Integer first = access.firstPort();
        accesses.add(
                access(brokers.getFirst(), bootstrapMember(settings.name()), null, first == null ? null : first - 1));
        for (Identity identity : brokers) {
            Integer next = firstPort(identity);
            for (Member member : identity.members(settings.dns())) {
                accesses.add(access(identity, member, member.name(), next));
                next = next == null ? null : next + 1;
            }
        }
        return accesses;
    }

    private ServiceModel access(Identity brokers, Member member, @Nullable String pod, @Nullable Integer nodePort) {
        Member outside = new Member(member.id(), member.name(), host(access, member));
        Map<String, String> annotations = new TreeMap<>();
        access.annotations()
                .forEach((key, text) ->
                        annotations.put(key, PeerExpression.of(text).forOne(outside, List.of())));
        ServiceModel.Gateway gateway = access.parent();
        return ServiceModel.external(
                service(settings.name(), member.id()),
                brokers.role(),
                port(port),
                new ServiceModel.ExternalExposure(
                        pod,
                        nodePort,
                        access.keepsClientAddress(),
                        annotations,
                        access.className(),
                        List.of(),
                        gateway == null ? null : new ServiceModel.Route(gateway, host(access, member))));
    }

    /** A client port, so the NetworkPolicy treats it like the internal one. */
    static Port port(int number) {
        return new Port(PORT, number, Port.Role.CLIENT, "tcp");
    }

    /** The name of a per-broker Service, or of the bootstrap Service. */
    static String service(String stack, String id) {
        return stack + "-" + PORT + "-" + id;
    }

    /** A pseudo member that fills {@code {id}} and {@code {name}} for the bootstrap address. */
    static Member bootstrapMember(String stack) {
        return new Member(BOOTSTRAP, stack + "-" + BOOTSTRAP, "");
    }

    /** A broker's external host name. */
    static String host(ExternalSettings access, Member member) {
        return access.firstPort() == null ? PeerExpression.of(access.host()).forOne(member, List.of()) : access.host();
    }

    /** The port's digits without the trailing node id. */
    private static String prefix(int port, int id) {
        String text = Integer.toString(port);
        return text.substring(0, text.length() - Integer.toString(id).length());
    }
}
