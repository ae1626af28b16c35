package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.model.Advisory;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.systems.spec.StackSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;

/** The system description of RabbitMQ, for the Docker official image. */
public final class RabbitMq implements StackSpec {
    public static final String NODE_NAME = "RABBITMQ_NODENAME";
    public static final String LONG_NAMES = "RABBITMQ_USE_LONGNAME";
    public static final String HOME = "/var/lib/rabbitmq";
    public static final String COOKIE = HOME + "/.erlang.cookie";

    /** Source of the upgrade paths: rabbitmq/rabbitmq-website docs/upgrade.md; release notes of 4.3. */
    private static final Releases RELEASES = Releases.of("rabbitmq:%s-management", "rabbitmq", "3.10")
            .series("3.13.7", "2024-09-17")
            .series("4.0.9", "2025-04-15")
            .series("4.1.8", "2026-01-30")
            .series("4.2.9", "2026-07-31")
            // 4.4 has run in no test, and the scripts call internal functions of the server.
            .series("4.3.8", "2027-01-31")
            .upgradePath("3.9", "3.10")
            .upgradePath("3.10", "3.11")
            .upgradePath("3.11.18", "3.12")
            .upgradePath("3.12", "3.13")
            .upgradePath("3.13", "4.0")
            .upgradePath("4.2", "4.3")
            // CVEProject/cvelistV5 3ba26c14. Third parties report that earlier series are not affected.
            .advisory(Advisory.of("CVE-2026-67419", "a login can stall routing with a topic binding")
                    .since("4.3")
                    .fixedIn("4.3.5"));

    public static final RabbitMq SPEC = new RabbitMq();

    private RabbitMq() {}

    @Override
    public String name() {
        return "rabbitmq";
    }

    @Override
    public List<String> titles() {
        return List.of("RabbitMQ");
    }

    @Override
    public List<Releases> releases() {
        return List.of(RELEASES);
    }

    @Override
    public Data data() {
        return new Data(HOME, List.of("MNESIA", "mnesia"));
    }

    // The data directory is named after the node.
    @Override
    public List<String> identities() {
        return List.of(NODE_NAME);
    }

    // The management and Prometheus plugins.
    @Override
    public List<Integer> ports() {
        return List.of(15672, 15692);
    }

    @Override
    public List<Credential> credentials(MapNode container) {
        return RabbitMqCredentials.ALL;
    }

    @Override
    public boolean isMember(Workload set) {
        return Server.of(set).variable(NODE_NAME) != null;
    }

    /** The pod's RabbitMQ node name; empty if the manifest does not show it. */
    public static String node(Workload set, String pod) {
        for (Server server : SPEC.servers(set)) {
            String node = server.env(NODE_NAME).replace("$(POD_NAME)", pod);
            if (node.matches("[^$@]+@[^$]+")) {
                return node;
            }
        }
        return "";
    }
}
