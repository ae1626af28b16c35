package dev.statefulstack.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A port that a stack's pods listen on. Probes and placeholders refer to it by name.
 *
 * @param name the port name, which also appears in SRV records; at most {@value dev.statefulstack.internal.text.values.Names#PORT} characters
 * @param appProtocol the Service port's {@code appProtocol}, for service meshes
 */
public record Port(String name, int number, Role role, Protocol protocol, String appProtocol) {
    /** The transport protocol. A TCP port and a UDP port can have the same number. */
    public enum Protocol {
        TCP,
        UDP
    }

    /** Who connects to a port. The role determines which Services list the port, and what the NetworkPolicy allows. */
    public enum Role {
        /** Clients. The client Service lists the port. */
        CLIENT,
        /** Only the pods of the same stack. */
        PEER,
        /** Prometheus, which scrapes each pod. Only the headless Service lists the port. */
        METRICS,
        /** Only the kubelet. No Service lists the port. */
        PROBE
    }

    /** Highest port number of TCP and UDP. */
    public static final int HIGHEST = 65535;

    /** HTTP/2 without TLS, which is what gRPC runs on. */
    private static final String GRPC = "kubernetes.io/h2c";

    /** Creates a TCP port. */
    public Port(String name, int number, Role role, String appProtocol) {
        this(name, number, role, Protocol.TCP, appProtocol);
    }

    /** Creates a port, and infers its {@code appProtocol} from its name. */
    public static Port named(String name, int number, Role role, Protocol protocol) {
        String appProtocol = protocol == Protocol.TCP
                ? appProtocol(name)
                : protocol.toString().toLowerCase(Locale.ROOT);
        return new Port(name, number, role, protocol, appProtocol);
    }

    /** Source: Kubernetes, "Application protocol" of Services. */
    private static String appProtocol(String name) {
        int dash = name.indexOf('-');
        return switch (dash < 0 ? name : name.substring(0, dash)) {
            case "grpc" -> GRPC;
            case "http" -> "http";
            case "https" -> "https";
            default -> "tcp";
        };
    }

    /** Returns whether the port serves gRPC without TLS. */
    public boolean isGrpc() {
        return appProtocol.equals(GRPC);
    }

    /** Returns the TCP client ports. */
    public static List<Port> tcpClientPorts(List<Port> ports) {
        List<Port> found = new ArrayList<>();
        for (Port port : withRole(ports, Role.CLIENT)) {
            if (port.protocol() == Protocol.TCP) {
                found.add(port);
            }
        }
        return found;
    }

    /** Returns the ports with this role. */
    public static List<Port> withRole(List<Port> ports, Role role) {
        List<Port> found = new ArrayList<>();
        for (Port port : ports) {
            if (port.role() == role) {
                found.add(port);
            }
        }
        return found;
    }

    public static boolean isLegal(int number) {
        return number >= 1 && number <= HIGHEST;
    }
}
