package dev.statefulstack.internal.systems.kafka.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.systems.kafka.BitnamiImage;
import dev.statefulstack.internal.systems.kafka.ConfigKey;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import java.util.List;

/** Runs the checks that hold for Bitnami's image, and says which do not run: silence would look like a pass. */
final class BitnamiCheck implements ManifestCheck {
    private static final String SOURCE = "bitnami/containers libkafka.sh";

    private static final Rule OVERRIDDEN = Rule.warning(
            "kafka-variable-overridden",
            "Bitnami's image copies the variable without CFG_ over the one with it",
            SOURCE);

    private static final Rule UNCHECKED = Rule.info(
            "kafka-settings-unchecked",
            "most rules for Kafka depend on the start scripts of Apache's and Confluent's images",
            SOURCE);

    /** These read only {@code server.properties} keys and the heap size, which mean the same in every image. */
    private static final List<ManifestCheck> PORTABLE =
            List.of(new ListenerCheck(), new ReplicationCheck(), new HeapCheck());

    @Override
    public void check(Inventory all) {
        List<KafkaServer> servers = all.servers(KafkaServer.READER);
        // The checks count brokers, so they need the roles of every node.
        boolean isReadable = servers.stream()
                .allMatch(
                        server -> (server.isBroker() || server.isController()) && !BitnamiImage.mountsSettings(server));
        if (isReadable) {
            PORTABLE.forEach(check -> check.check(all));
            servers.forEach(BitnamiCheck::checkAliases);
        }
        for (KafkaServer server : servers) {
            server.report(
                    UNCHECKED,
                    "image",
                    isReadable
                            ? "for Bitnami's image, only listeners, replication factors and the heap are checked"
                            : "the variables of Bitnami's image do not show Kafka's settings, so none is checked",
                    "review the voters, log directories and probes yourself");
        }
    }

    private static void checkAliases(KafkaServer server) {
        for (ConfigKey key : BitnamiImage.ALIASED) {
            String wins = server.env(key.variable());
            String loses = server.env(key.bitnamiVariable());
            if (!wins.isEmpty() && !loses.isEmpty() && !wins.equals(loses)) {
                server.reportEnv(
                        OVERRIDDEN,
                        key.bitnamiVariable(),
                        key.bitnamiVariable() + " is '" + loses + "', but " + key.variable() + " sets " + key + " to '"
                                + wins + "'",
                        "remove one of the two variables");
            }
        }
    }
}
