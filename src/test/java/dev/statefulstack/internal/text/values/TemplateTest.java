package dev.statefulstack.internal.text.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class TemplateTest {
    @Test
    void aTemplateRequiresExactlyItsPlaceholders() {
        Template template = Template.of("x.sh", "exec @{run} --id=@{id}\n");
        assertThat(template.fill("run", "/bin/x", "id", "7")).isEqualTo("exec /bin/x --id=7\n");
        assertThatThrownBy(() -> template.fill("run", "/bin/x"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("x.sh")
                .hasMessageContaining("id");
        assertThatThrownBy(() -> template.fill("run", "/bin/x", "id", "7", "more", "1"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("more");
        assertThatThrownBy(() -> Template.load("nowhere.sh")).hasMessageContaining("nowhere.sh");
    }
}
