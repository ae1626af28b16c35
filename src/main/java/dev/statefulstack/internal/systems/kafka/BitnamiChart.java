package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.plan.Env;
import java.util.Collections;
import java.util.List;

/**
 * The defaults of Bitnami's chart that differ from ours, and that a stack keeps when it takes over a release.
 * Source: the templates of bitnami/charts, kafka 26 to 32; the migration was tested with real servers.
 */
public final class BitnamiChart {
    /** The data directory within the volume. */
    static final String DATA_FOLDER = "data";

    /** Clients may use either mechanism: the chart creates SCRAM credentials for both. */
    static final List<String> SCRAM_MECHANISMS = List.of("SCRAM-SHA-256", "SCRAM-SHA-512");

    private static final int INTERNAL_PORT = 9094;
    private static final int EXTERNAL_PORT = 9095;

    private BitnamiChart() {}

    /** Applies the chart's defaults to the options that the user did not set. */
    public static Options defaults(Options options) {
        String passwords = options.stack() + "-user-passwords";
        return options.withDefault(KafkaOptions.INTERNAL_PORT, INTERNAL_PORT)
                .withDefault(KafkaOptions.EXTERNAL_PORT, EXTERNAL_PORT)
                .withDefault(
                        KafkaOptions.CLUSTER_ID,
                        new Env.SecretKey(options.stack() + "-kraft", "cluster-id", ClusterId.DESCRIPTION))
                .withDefault(KafkaOptions.MEMBER_PASSWORDS, new KafkaOptions.MemberPasswords(passwords))
                .withDefault(
                        KafkaOptions.PLAIN,
                        new KafkaOptions.Plain(passwords, Collections.singletonMap("user1", "client-passwords")));
    }

    /** Broker-only nodes have node ids from 100, but pod ordinals from 0. */
    static Identity identity(String stack, boolean controllers, int count) {
        String group = stack + "-" + (controllers ? KafkaModeler.CONTROLLER : KafkaModeler.BROKER);
        PodRole role = PodRole.component(controllers ? "controller-eligible" : KafkaModeler.BROKER)
                .with(Labels.PART_OF, "kafka");
        return new Identity(
                group, role, Identity.headless(group), count, 0, controllers ? 0 : KafkaModeler.FIRST_BROKER);
    }
}
