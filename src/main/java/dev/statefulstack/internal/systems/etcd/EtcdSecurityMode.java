package dev.statefulstack.internal.systems.etcd;

import dev.statefulstack.internal.model.Security;
import java.util.List;

/**
 * What etcd's ports accept in each state of {@code secure}.
 *
 * @param clientSchemes the protocols of the client port, starting with the one that the members advertise
 * @param peerPorts the open peer ports, starting with the one that the members use
 * @param hasUsers whether the Job maintains {@code root} and the logins
 */
public record EtcdSecurityMode(List<String> clientSchemes, List<PeerPort> peerPorts, boolean hasUsers) {
    /** A port has only one protocol for peers, so a running cluster could not migrate to TLS on 2380. */
    public enum PeerPort {
        PLAIN("http", "etcd-server", 2380),
        SECURE("https", "etcd-server-ssl", 2382);

        public final String scheme;
        public final String name;
        public final int number;

        PeerPort(String scheme, String name, int number) {
            this.scheme = scheme;
            this.name = name;
            this.number = number;
        }

        /** Returns the URL as a peer expression. */
        public String url() {
            return scheme + "://{host}:{port:" + name + "}";
        }
    }

    public static EtcdSecurityMode of(Security security) {
        boolean hadTls = security.givenTls() != null;
        List<String> https = List.of("https");
        return switch (security.state()) {
            case NONE ->
                new EtcdSecurityMode(hadTls ? https : List.of("http"), List.of(PeerPort.PLAIN), /* hasUsers= */ false);
            case PREPARE ->
                new EtcdSecurityMode(
                        hadTls ? https : List.of("http", "https"),
                        List.of(PeerPort.PLAIN, PeerPort.SECURE),
                        /* hasUsers= */ true);
            case SWITCH ->
                new EtcdSecurityMode(
                        hadTls ? https : List.of("https", "http"),
                        List.of(PeerPort.SECURE, PeerPort.PLAIN),
                        /* hasUsers= */ true);
            case SECURE -> new EtcdSecurityMode(https, List.of(PeerPort.SECURE), /* hasUsers= */ true);
        };
    }

    public boolean hasClientTls() {
        return clientSchemes.contains("https");
    }

    /** Returns the protocol for Jobs and applications: TLS wherever the port accepts it. */
    public String preferredScheme() {
        return hasClientTls() ? "https" : "http";
    }

    public PeerPort activePeerPort() {
        return peerPorts.getFirst();
    }

    public boolean hasPeerTls() {
        return peerPorts.contains(PeerPort.SECURE);
    }

    /** While both ports are open, the Job moves the members' peer URLs to the active one, and leaves authentication off. */
    boolean hasBothPeerPorts() {
        return peerPorts.size() > 1;
    }
}
