package dev.statefulstack.internal.text.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextsTest {
    @Test
    void aCheckoutWithCrlfGivesTheSameText(@TempDir Path checkout) throws Exception {
        String text = Texts.of("gate/catch-up.sh");
        Path gate = Files.createDirectories(checkout.resolve("dev/statefulstack/texts/gate"));
        Files.writeString(gate.resolve("catch-up.sh"), text.replace("\n", "\r\n"));
        URL[] classPath = {
            checkout.toUri().toURL(), Path.of("target/classes").toUri().toURL()
        };

        try (URLClassLoader loader = new URLClassLoader(classPath, null)) {
            assertThat(loader.loadClass(Texts.class.getName())
                            .getMethod("of", String.class)
                            .invoke(null, "gate/catch-up.sh"))
                    .isEqualTo(text);
        }
    }

    @Test
    void aMissingResourceIsNamed() {
        assertThatThrownBy(() -> Texts.of("missing.sh")).hasMessageEndingWith("dev/statefulstack/texts/missing.sh");
    }
}
