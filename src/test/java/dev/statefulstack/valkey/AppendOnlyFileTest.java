package dev.statefulstack.valkey;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.script.Processes;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a start does to an append-only file, with Debian's {@code redis-check-aof}. */
class AppendOnlyFileTest {
    /** Zero bytes in a value are data. */
    private static final String COMMAND = "*3\r\n$3\r\nset\r\n$1\r\nk\r\n$8\r\n\r\n\0\0\0*1\r\r\n";

    /** C is a command, 0 a run of zero bytes, ? other damage, and / half a command. */
    @ParameterizedTest
    @CsvSource({"CC, CC", "C0C, CC", "0C, C", "C0CC0C, CCCC", "C0, C", "C0?C, C0?C", "C?0C, C?0C", "C0C/, CC/"})
    void onlyTheHolesOfAFullDiskAreRemoved(String before, String after, @TempDir Path data) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/redis-check-aof")), "redis-tools is not installed");
        Path file = Files.createDirectory(data.resolve("appendonlydir")).resolve("appendonly.aof.1.incr.aof");
        Files.writeString(file, bytes(before), ISO_8859_1);
        String script = Template.load("valkey/aof.sh")
                .fill("program", "redis", "tls", "")
                .replace("/data", data.toString())
                .replace("rewrite_after_errors &", "");

        Processes.output(new ProcessBuilder("sh", "-c", script, "aof.sh", "true"));

        assertThat(Files.readString(file, ISO_8859_1)).isEqualTo(bytes(after));
    }

    private static String bytes(String shape) {
        return shape.replace("0", "\0".repeat(100_000)).replace("C", COMMAND).replace("/", COMMAND.substring(0, 12));
    }
}
