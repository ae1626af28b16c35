package dev.statefulstack.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's downtime tables come from the recorded stages. */
@Tag("exhaustive")
class DowntimeTablesTest {
    private static final String RELIABILITY = "src/doc/reference/reliability.md";
    private static final String TEST_DESIGN = "src/doc/contributing/test-design.md";

    private Checkout checkout;

    @BeforeEach
    void createCheckout(@TempDir Path folder) throws Exception {
        checkout = new Checkout(folder);
    }

    @Test
    void thePageIsCurrent() throws Exception {
        checkout.run(0, "cp \"$PROJECT/src/release/stages.tsv\" src/release; tests --page");

        for (String page : List.of(RELIABILITY, TEST_DESIGN)) {
            assertThat(Path.of(page))
                    .as("the tables are out of date; run src/release/tests.sh --page")
                    .usingCharset(StandardCharsets.UTF_8)
                    .hasContent(checkout.read(page));
        }
    }

    @Test
    void aRunReplacesEarlierFiguresAndMarksFailures() throws Exception {
        checkout.write("src/release/empty-servers.tsv", "a stop\t.\tstop.*\t1\t-\t3\t4\t5\t6\t7\t**8**\n");

        checkout.run(
                1,
                "etcd='stage stop passed 9.5; stage stops passed 10.5' valkey='stage drain failed 200.0 1GB; stage stop passed 1' tests");

        assertThat(checkout.read(RELIABILITY) + checkout.read(TEST_DESIGN))
                .contains(
                        "| drain | not run | not run | not run | 200.0, **failed** | not run |",
                        "| Valkey | 1GB | 2.5 to 2.5 |",
                        "| a stop | (1) | - | (3) | (4) | (5) | (6) | (7) | **10.5** |");
    }
}
