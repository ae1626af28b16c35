package dev.statefulstack.internal.systems.etcd;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.model.Advisory;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.systems.spec.StackSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import java.util.List;
import java.util.Locale;

/** The system description of etcd, for the official image. */
public final class Etcd implements StackSpec {
    /** Source of the upgrade paths: etcd-io/website upgrades/upgrade_3_5, upgrade_3_6 and upgrade_3_7. */
    private static final Releases RELEASES = Releases.of("quay.io/coreos/etcd:v%s", "etcd", "3.6")
            .series("3.6.17", "")
            .upgradePath("3.4", "3.5")
            .upgradePath("3.5.32", "3.6")
            .upgradePath("3.6.11", "3.7")
            // etcd's changelog.
            .advisory(Advisory.of("GHSA-xg4h-6gfc-h4m8", "a user can watch keys without permission")
                    .since("3.6")
                    .fixedIn("3.6.14"))
            .advisory(Advisory.of("GHSA-6vch-q96h-7gc3", "a client can exhaust a member's resources")
                    .since("3.6")
                    .fixedIn("3.6.14"));

    public static final Etcd SPEC = new Etcd();

    private Etcd() {}

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public List<String> titles() {
        return List.of("etcd");
    }

    @Override
    public List<Credential> credentials(MapNode container) {
        return EtcdSecurity.credentials(container);
    }

    @Override
    public List<Releases> releases() {
        return List.of(RELEASES);
    }

    // The other members keep the initial peer URL, even if the flag changes later.
    @Override
    public List<String> identities() {
        return List.of("--initial-advertise-peer-urls", "ETCD_INITIAL_ADVERTISE_PEER_URLS");
    }

    @Override
    public List<Integer> ports() {
        return List.of(2381);
    }

    @Override
    public Voters voters() {
        return new Voters(
                List.of(ListedIn.of("ETCD_INITIAL_CLUSTER"), ListedIn.of("--initial-cluster")), List.of("etcd"), false);
    }

    @Override
    public Readiness readiness() {
        return new Readiness(List.of("etcdctl endpoint health"), "/health");
    }

    @Override
    public String otherImages() {
        return "etcd-(amd|arm)64";
    }

    /** Bitnami's scripts choose the state at each start. */
    @Override
    public String onceRunning(Workload set) {
        for (Server server : servers(set)) {
            ImageReference image = Workload.image(server.container());
            if (set.replicas() > 1
                    && image != null
                    && !image.isBitnami()
                    && setting(server, EtcdGate.STATE).equals("new")) {
                return (set.document().isGenerated()
                                ? "apply the manifests of this release, which have the bootstrap gate"
                                : "set " + EtcdGate.STATE + "=existing")
                        + ". Until then, members that lose their disks can bootstrap a second, empty cluster";
            }
        }
        return "";
    }

    @Override
    public boolean isMember(Workload set) {
        return !setting(Server.of(set), "--listen-client-urls").isEmpty();
    }

    /** Returns whether the server uses TLS, and etcdctl in its container is not known to be configured for it. */
    public static boolean lacksCertificates(Server server) {
        return setting(server, "--listen-client-urls").contains("https:")
                && !EtcdSecurity.configuresEtcdctl(server.container());
    }

    /** The value of a flag, or of its environment variable. */
    public static String setting(Server server, String flag) {
        String value = server.argument(flag);
        return value.isEmpty() ? server.env(variable(flag)) : value;
    }

    public static String variable(String flag) {
        return "ETCD_" + flag.substring(2).toUpperCase(Locale.ROOT).replace('-', '_');
    }
}
