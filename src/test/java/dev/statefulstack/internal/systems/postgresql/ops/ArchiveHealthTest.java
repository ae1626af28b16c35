package dev.statefulstack.internal.systems.postgresql.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchiveHealthTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            archive|0|0;    ''
            archive|3|59;   ''
            archive|54|130; WARNING the WAL archive is 54 files behind, and the oldest has waited for 2 minutes
            archive|1|300;  PROBLEM the WAL archive is 1 file behind, and the oldest has waited for 5 minutes
            gap|t|1970-01-01T00:01:00Z; PROBLEM the WAL archive has a gap from before 1970-01-01T00:01:00Z, so later commits cannot be restored
            gap|f|1970-01-01T00:00:01Z gap|f|1970-01-01T00:00:02Z; WARNING .*:01Z, which a backup has closed.* WARNING .*:02Z, which a backup has closed.*
            """)
    void aBacklogAndEveryGapAreReported(String rows, String expected) {
        assertThat(PostgreSqlSessions.facts("sessions|85|0|12\n" + rows.replace(' ', '\n') + "\n").stream()
                        .map(fact -> fact.kind() + " " + fact.what())
                        .collect(Collectors.joining(" ")))
                .matches(expected);
    }
}
