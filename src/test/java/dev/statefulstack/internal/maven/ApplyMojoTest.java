package dev.statefulstack.internal.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApplyMojoTest {
    @Test
    void progressArrivesLineByLine() {
        List<String> lines = new ArrayList<>();
        byte[] text = "größer\r\nunfinished".getBytes(StandardCharsets.UTF_8);
        new LineStream(lines::add).write(text, 0, text.length);
        assertThat(lines).containsExactly("größer");
    }
}
