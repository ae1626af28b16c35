package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test of real servers finds the generated settings, and notices a wrong one. */
class SettingsCaseTest {

    @ParameterizedTest
    @CsvSource({
        "KAFKA, min.insync.replicas, 1",
        "POSTGRESQL, max_connections, 50",
        "POSTGRESQL, patroni.ttl, 30",
        "RABBITMQ, quorum_queue.wal_max_size_bytes, 268435456",
        "VALKEY, appendonly, yes",
        "CASSANDRA, client_encryption_options.enabled, true",
        "CASSANDRA, commitlog_sync, batch",
        "ELASTICSEARCH, discovery.type, single-node",
        "ZOOKEEPER, initLimit, 30",
        "ETCD, name, db-0"
    })
    void itFindsTheGeneratedSettings(TestedSystem system, String key, String value) {
        assertThat(SettingsCase.of(system, "shop").expected()).containsEntry(key, value);
    }

    @Test
    void itFindsThoseOfConnect() {
        assertThat(SettingsCase.connect().expected()).containsEntry("group.id", "connect");
    }

    @Test
    void itCollectsAllMismatches() {
        var settings = new SettingsCase(
                "",
                Map.of("size", "1024MB", "host", "$(POD_IP)", "other", "a$$b", "absent", "1", "unshown", "1"),
                "unshown",
                (server, expected) -> expected);

        assertThat(settings.mismatches(Map.of("size", "1GB", "host", "10.0.0.1", "other", "a$b")))
                .containsExactlyInAnyOrder(
                        "other: expected <a$$b>, but the server has <a$b>",
                        "absent: expected <1>, but the server has none");
    }
}
