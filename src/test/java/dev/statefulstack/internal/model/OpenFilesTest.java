package dev.statefulstack.internal.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenFilesTest {
    @Test
    void theProgramGetsAHardLimitThatIsLowerThanWanted() throws IOException {
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", "ulimit -Sn 1024; ulimit -Hn 3000; exec \"$@\"", "sh"));
        command.addAll(List.of(OpenFiles.raisedFor("sh", "-c", "ulimit -Sn")));

        assertThat(Processes.output(new ProcessBuilder(command))).isEqualTo("3000\n");
    }
}
