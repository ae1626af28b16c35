package dev.statefulstack.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.connect.ConnectGoldenTest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Captures and mirrors find the state that commit 913f752e and the last release have stored in Kafka and PostgreSQL. Under another name, they would start
 * without their offsets. A capture's tables are created only once, so a new column needs an {@code ALTER TABLE}.
 */
class OldConnectStateTest {
    private static String released = "";
    private static String current = "";

    @BeforeAll
    static void readManifests() throws IOException {
        Map<String, String> archive = LastRelease.manifests();
        var stacks = new ConnectGoldenTest().cases();
        for (String name : List.of("every-option", "captured-database")) {
            released += StoredData.read("913f752", "connect/" + name + ".yaml.gz") + archive.get("connect/" + name);
            current += stacks.get(name).yaml();
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            the workers' group and topics     ; ^ +(group.id|\\w+.storage.topic)=.*
            the format of records             ; ^ +"?((key|value|header).converter|decimal.handling.mode).*[^,\\n]
            the connectors' names             ; "name": "(archive|capture-|mirror-)[^"]*"
            the mark of declared connectors   ; "statefulstack.kind"(: "\\w+")?
            a sink's consumer group           ; "consumer.override.group.id": ".*"
            a capture's slot and publication  ; "(slot|publication|plugin).name": ".*"
            a capture's topics and offset key ; "topic(.heartbeat)?.prefix": ".*"
            a capture's signals and heartbeat ; "(signal.data.collection|heartbeat.action.query)": ".*"
            a capture's tables                ; CREATE TABLE :"name".*
            a capture's functions             ; FUNCTION %1\\$I.* RETURNS .*
            the mark of a capture's schema    ; mark='a capture[^']*'
            the list of captures              ; ^ +capture_connect_orders .*
            a mirror's topics and offset keys ; "(\\w+.cluster.alias|offset-syncs.topic.location|replication.policy.class)": ".*"
            """)
    void namesAndFormatsStay(String what, String pattern) {
        assertThat(matches(pattern, released)).as(what).isNotEmpty().isSubsetOf(matches(pattern, current));
    }

    private static List<String> matches(String pattern, String yaml) {
        return Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(yaml)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
