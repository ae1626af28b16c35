package dev.statefulstack.internal.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.manifest.kustomize.NotBuilt;
import org.junit.jupiter.api.Test;

class KustomizeParametersTest {
    @Test
    void parametersBecomeOptions() {
        assertThat(LibraryMojoBase.kustomizeOptions(null, false)).isEmpty();
        assertThat(LibraryMojoBase.kustomizeOptions("/opt/my tools/kubectl", true))
                .containsExactly("--kustomize=/opt/my tools/kubectl", "--remote-bases");
    }

    @Test
    void adviceNamesPropertiesInsteadOfFlags() {
        assertThat(Flags.asProperties("plan", NotBuilt.Cause.NO_PROGRAM.fix()))
                .endsWith("name one with -Dstatefulstack.kustomize");
        assertThat(Flags.asProperties("lint", NotBuilt.Cause.REMOTE.fix()))
                .startsWith("pass -Dstatefulstack.remoteBases ");
    }
}
