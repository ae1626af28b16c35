package dev.statefulstack.internal.systems.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.statefulstack.internal.model.Advisory;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.systems.valkey.Valkey;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program of src/release/versions.sh. */
@Tag("exhaustive")
class CompareVersionsTest {
    @TempDir
    private Path lists;

    private static String run(int exitCode, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "src/release/Versions.java");
        command.command().addAll(java.util.List.of(arguments));
        Processes.Result result = Processes.merged(command);
        assertThat(result.exitCode()).as(result.out()).isEqualTo(exitCode);
        return result.out();
    }

    private static String series(String cycle, String eol, String latest) {
        return "  - releaseCycle: \"" + cycle + "\"\n    releaseDate: 2026-01-01\n    eol: " + eol + " # estimated\n"
                + "    latest: \"" + latest + "\"\n    latestReleaseDate: " + Releases.COMPARED + "\n\n";
    }

    /** As the tables have them. */
    private void write() throws IOException {
        for (Releases known : Systems.releases()) {
            StringBuilder list = new StringBuilder("---\ntitle: x\nreleases:\n");
            for (Releases.Series each : known.series()) {
                list.append(series(
                        each.toString(),
                        each.until().isEmpty() ? "false" : each.until(),
                        each.newest().toString()));
            }
            Files.writeString(lists.resolve(known.product() + ".md"), list + "---\n\n> text\n");
        }
    }

    @Test
    void whatIsBehindIsNamed() throws Exception {
        write();
        Files.writeString(
                lists.resolve("etcd.md"),
                "---\nreleases:\n" + series("3.99", "false", "3.99.2") + series("3.6", "2099-07-08", "3.6.200")
                        + series("3.1", "2018-10-10", "3.1.20") + "---\n");
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/lists/", exchange -> {
            byte[] list = Files.readAllBytes(
                    lists.resolve(Path.of(exchange.getRequestURI().getPath()).getFileName()));
            exchange.sendResponseHeaders(200, list.length);
            exchange.getResponseBody().write(list);
            exchange.close();
        });
        server.start();
        try {
            assertThat(run(1, "http://localhost:" + server.getAddress().getPort() + "/lists", Releases.COMPARED))
                    .contains("etcd: the series 3.99 is new, with 3.99.2\n", " -> 3.6.200\n")
                    .contains("etcd 3.6: supported until 2099-07-08, not ")
                    .doesNotContain("3.1.20", "kafka");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aNewSeriesIsOnlyANote() throws Exception {
        write();
        Path etcd = lists.resolve("etcd.md");
        Files.writeString(
                etcd, Files.readString(etcd).replace("releases:\n", "releases:\n" + series("3.99", "false", "3.99.2")));
        assertThat(run(0, lists.toString(), Releases.COMPARED))
                .contains("note: etcd: the series 3.99 is new", "All versions match upstream.");
    }

    @Test
    void listsThatProveNothingAreRefused() throws Exception {
        write();
        Files.writeString(lists.resolve("etcd.md"), series("3.6", "false", "3.6.1"));
        Files.writeString(lists.resolve("postgresql.md"), "another format");
        String later = LocalDate.parse(Releases.COMPARED).plusDays(32).toString();
        assertThat(run(1, lists.toString(), later))
                .contains("etcd: the list ends at 3.6.1, before our ")
                .contains("timescaledb-ha 18: not in the list")
                .contains("the lists are stale: their newest release is from " + Releases.COMPARED)
                .contains("Releases.COMPARED is " + Releases.COMPARED + ": set it to " + later);
    }

    @Test
    void unreadAdvisoriesAndAnUnsupportedDefaultAreRefused() throws Exception {
        write();
        assertThat(run(1, lists.toString(), "2099-01-01"))
                .contains("Advisory.READ is " + Advisory.READ + ": read the advisory pages")
                .containsPattern("rabbitmq [\\d.]+ is the newest series, and its support ended on ");
    }

    @Test
    void theImagesToPullIncludeDefaultsOlderSeriesAndExporters() throws Exception {
        String images = run(0, "--images");
        assertThat(images.lines())
                .containsAll(Systems.WITH_STACKS.stream()
                        .map(Systems.Known::defaultImage)
                        .toList());
        assertThat(images)
                .contains(
                        "timescaledb-ha:pg17.",
                        "postgres-exporter:",
                        "strimzi/kafka:",
                        "restic/restic:",
                        "busybox:",
                        Valkey.PROXY_IMAGE)
                .doesNotContain("example.com");
    }
}
