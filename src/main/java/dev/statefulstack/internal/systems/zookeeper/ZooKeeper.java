package dev.statefulstack.internal.systems.zookeeper;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.model.Advisory;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.systems.spec.StackSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;

/** The system description of ZooKeeper, for the Docker official image. */
public final class ZooKeeper implements StackSpec {
    public static final String EXTRA = "ZOO_CFG_EXTRA";

    public static final Releases RELEASES = Releases.of("zookeeper:%s", "zookeeper", "3.9")
            .series("3.9.7", "")
            // Earlier images may have Java 8.
            .advisory(Advisory.JVM_BASE64.since("3.7"))
            // Apache's announcements of November 2026.
            .advisory(Advisory.of("CVE-2026-100300", "invalid quota data keeps a server from starting")
                    .fixedIn("3.8.8", "3.9.7"))
            .advisory(Advisory.of("CVE-2026-100302", "a small multi-read can stop a server")
                    .fixedIn("3.8.8", "3.9.7"))
            .advisory(Advisory.of("CVE-2026-115448", "deeply nested znodes keep a server from starting")
                    .fixedIn("3.8.8", "3.9.7"));

    public static final ZooKeeper SPEC = new ZooKeeper();

    private ZooKeeper() {}

    @Override
    public String name() {
        return "zookeeper";
    }

    @Override
    public List<String> titles() {
        return List.of("ZooKeeper");
    }

    @Override
    public List<Credential> credentials(MapNode container) {
        return ZooKeeperTls.credentials(container);
    }

    @Override
    public List<Releases> releases() {
        return List.of(RELEASES);
    }

    @Override
    public Data data() {
        return new Data("/data", List.of("DATA_DIR", "dataDir"));
    }

    // The AdminServer.
    @Override
    public List<Integer> ports() {
        return List.of(8080);
    }

    @Override
    public Voters voters() {
        return new Voters(
                List.of(
                        ListedIn.of("ZOO_SERVERS"),
                        // Confluent's image separates servers with a semicolon, which others put before the client
                        // port. Source: confluentinc/kafka-images zookeeper.properties.template.
                        new ListedIn(
                                "ZOOKEEPER_SERVERS",
                                ";",
                                new ListSyntax(
                                        "cp-zookeeper",
                                        "[^\\s=,:]+(:[^\\s=,:]*){2,16}",
                                        "HOST:2888:3888;HOST:2888:3888;HOST:2888:3888"))),
                List.of("zookeeper", "cp-zookeeper"),
                false);
    }

    @Override
    public Readiness readiness() {
        return new Readiness(List.of("zkServer.sh status"), "");
    }

    @Override
    public String otherImages() {
        return "cp-zookeeper";
    }

    @Override
    public boolean isMember(Workload set) {
        return Server.of(set).variable(EXTRA) != null || runs(Server.of(set).container());
    }

    /**
     * Returns the program that sends a four-letter command.
     *
     * <p>The command has no line end. If that stays unread, closing the socket resets the connection, and {@code nc} can drop the
     * answer (measured on 3.9.7; pravega/zookeeper-operator#475 has the symptom).
     */
    public static List<String> command(Server server, String word) {
        int port = server.env(EXTRA).contains("clientPort=" + ZooKeeperTls.LOCAL_PORT)
                ? ZooKeeperTls.LOCAL_PORT
                : ZooKeeperTls.CLIENT_PORT;
        return List.of("sh", "-c", "printf " + word + " | nc localhost " + port);
    }
}
