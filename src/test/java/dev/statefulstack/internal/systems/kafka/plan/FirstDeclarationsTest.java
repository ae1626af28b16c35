package dev.statefulstack.internal.systems.kafka.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class FirstDeclarationsTest {
    /** The output of Kafka 4.4.0. */
    @Test
    void itReadsTheSettingsOfExistingTopics() {
        assertThat(FirstDeclarations.settings("""
                Topic: a\tTopicId: 1OUmnDO7SuGzyxsLUIcsHQ\tPartitionCount: 1\tReplicationFactor: 1\tConfigs:\s
                Topic: b.c\tTopicId: dyzpZ8emQwmwoqtohVpM2Q\tPartitionCount: 2\tReplicationFactor: 1\tConfigs: cleanup.policy=compact,delete,retention.ms=-1
                described
                """))
                .isEqualTo(
                        Map.of("a", Map.of(), "b.c", Map.of("cleanup.policy", "compact,delete", "retention.ms", "-1")));
    }
}
