package dev.statefulstack.internal.text.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import org.junit.jupiter.api.Test;

class ChecksumTextTest {
    /** Never edit this text: a change renames users' Jobs, which then run again. */
    private static final String FROZEN = """
            spec:
              args:
              - plain
              - "on"
              - 1
              - |
                if true; then\s
                \techo é

                fi
              - |2-
                \ta
                b
              - |+

                a

              - - "\\u001B\\u00A0\\u2028\\uFEFF\\"\\\\\\r\\t"
                - {}
              - "": []
                "a\\nb": null
              ? %s
              :
                last: "a\\n\\n"
            """.formatted("k".repeat(129));

    @Test
    void theTextNeverChanges() {
        assertThat(ChecksumText.of(
                        YamlReader.read("f", FROZEN).documents().getFirst().root()))
                .isEqualTo(FROZEN);
    }

    @Test
    void aJobWhoseScriptHasTabsKeepsItsName() {
        var job = StatefulStack.job("migrate")
                .namespace("shop")
                .image("example.com/schema:1.0")
                .command("sh", "-c", "if true; then \n\tmigrate\nfi\n");
        assertThat(job.yaml()).contains("name: migrate-ecb22cf0\n");
    }
}
