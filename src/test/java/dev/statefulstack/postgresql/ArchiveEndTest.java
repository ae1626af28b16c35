package dev.statefulstack.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.statefulstack.internal.text.files.Subprocess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchiveEndTest {
    /** A WAL file is written as its timeline and segment. The backup starts at 1:FE, and the nth file was uploaded in second n. */
    @ParameterizedTest
    @CsvSource({
        "1:FE 1:FF 1:100, 1970-01-01T00:00:03Z 18 -",
        "1:F0 1:FE 1:FF, 1970-01-01T00:00:03Z 18 -",
        "1:F0, - 18 -",
        "1:FE 1:100, 1970-01-01T00:00:01Z 18 0000000100000000000000FE",
        "1:FE 2.history 2:FF 2:100, 1970-01-01T00:00:04Z 18 -",
        "1:FE 1:FF 2.history 2:101, 1970-01-01T00:00:02Z 18 0000000100000000000000FF",
        "1:FE 3.history 3:FF, 1970-01-01T00:00:01Z 18 0000000100000000000000FE",
        "1:FE 1:FF 3.history 3:100, 1970-01-01T00:00:02Z 18 0000000100000000000000FF"
    })
    void itEndsBeforeAMissingSegmentOrTimeline(String files, String end) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "python3 is not installed");
        StringBuilder listing = new StringBuilder();
        int second = 0;
        for (String file : files.split(" ", -1)) {
            int timeline = Integer.parseInt(file.substring(0, 1));
            int segment = file.endsWith(".history") ? -1 : Integer.parseInt(file.substring(2), 16);
            listing.append(",\"")
                    .append(
                            segment < 0
                                    ? "18-1/%08X.history".formatted(timeline)
                                    : "18-1/%08X%08X/%1$08X%2$08X%08X-%s.zst"
                                            .formatted(timeline, segment >> 8, segment & 255, "a".repeat(40)));
            listing.append("\":{\"type\":\"file\",\"size\":9,\"time\":" + ++second + "\n");
        }
        Subprocess python = Subprocess.run(
                List.of("python3", "templates/postgresql/archive_end.py", "0000000100000000000000FE"),
                600,
                listing.toString());

        assertThat(new String(python.out(), StandardCharsets.UTF_8).strip() + python.err())
                .isEqualTo(end);
    }
}
