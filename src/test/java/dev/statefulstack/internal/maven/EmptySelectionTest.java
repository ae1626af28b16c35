package dev.statefulstack.internal.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Properties;
import org.junit.jupiter.api.Test;

class EmptySelectionTest {
    @Test
    void anEmptyPropertyDoesNotSelectAll() {
        Properties properties = new Properties();
        assertThat(FolderMojoBase.selectsEmptyName(properties)).isFalse();
        properties.setProperty("statefulstack.environments", "staging");
        assertThat(FolderMojoBase.selectsEmptyName(properties)).isFalse();
        properties.setProperty("statefulstack.environments", "");
        assertThat(FolderMojoBase.selectsEmptyName(properties)).isTrue();
    }
}
