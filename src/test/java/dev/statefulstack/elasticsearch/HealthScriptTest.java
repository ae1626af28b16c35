package dev.statefulstack.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchBackup;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class HealthScriptTest {
    /** Like curl, it answers the first URL, and then each further one. */
    private static final String CURL = """
            health() { printf '{"cluster_name":"c","status":"%s","relocating_shards":0,"initializing_shards":0,"x":0}' "$1"; }
            health "$0"
            case $2 in
              *'/*,-statefulstack-restore-test*'*) if [ "$1" = error ]; then echo '{"error":{"type":"timeout"}}'; else health "$1"; fi ;;
              *h=version) printf '9.5.7\\n9.4.0\\n' ;;
              *h=name*) printf 'a 9.5.7 d\\nstatefulstack-restore-test 0 p UNASSIGNED\\norders 0 r UNASSIGNED\\n' ;;
            esac
            """;

    @ParameterizedTest
    @CsvSource({
        "green, red, '.*green.*}'",
        "yellow, green, '.*green.*}'",
        "red, green, '.*green.*}'",
        "red, error, '.*\"red.*}'",
        "red, yellow, '[^}]*yellow[^}]*}a 9.5.7 d\\norders 0 r UNASSIGNED'"
    })
    void theScratchIndexDoesNotCount(String ofAll, String ofOthers, String answer) throws IOException {
        String script =
                Template.load("elasticsearch/health.sh").fill("url", "", "scratch", ElasticsearchBackup.SCRATCH_INDEX);

        ProcessBuilder shell = new ProcessBuilder("sh", "-c", script, "sh", "sh", "-c", CURL, ofAll, ofOthers);

        assertThat(Processes.run(shell).out().strip()).matches(answer);
    }
}
