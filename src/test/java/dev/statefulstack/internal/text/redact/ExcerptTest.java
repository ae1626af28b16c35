package dev.statefulstack.internal.text.redact;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ExcerptTest {
    @Test
    void itRedactsBeforeItJoinsLines() {
        assertThat(Excerpt.of(" bad line:\npassword: two words\nignored "))
                .isEqualTo("bad line: password: *** ignored");
    }

    @Test
    void itRedactsBeforeItCuts() {
        assertThat(Excerpt.of("postgres://app:q739155739155@db/app", 21)).isEqualTo("postgres://app:***@db...");
    }
}
