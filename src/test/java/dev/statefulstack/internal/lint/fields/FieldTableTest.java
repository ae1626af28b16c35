package dev.statefulstack.internal.lint.fields;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.text.values.Sha256;
import dev.statefulstack.kube.ApiServer;
import dev.statefulstack.kube.NeedsApiServer;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Holds fields.txt to what the API server says. To write it anew: {@code mvn test -Dtest=FieldTableTest -Dfields=accept}.
 *
 * <p>That takes tens of thousands of questions. So the table has a checksum of itself and of all that decides the answers: while it is
 * right, to ask again would prove nothing new.
 */
@NeedsApiServer
class FieldTableTest {
    private static final Path TABLE = Path.of("src/main/texts/rules/fields.txt");

    private static final List<Path> INPUTS = List.of(
            Path.of("src/test/java/dev/statefulstack/internal/lint/fields/FieldProbes.java"),
            Path.of("src/test/java/dev/statefulstack/kube/EveryField.java"),
            Path.of("src/test/resources/kube/every-field.yaml"));

    private static final String HEAD = """
            # What the API server takes in which field, by its own answers. Made by FieldTableTest; do not edit.
            # FieldTable says how it is read.
            """;

    @Test
    @Tag("exhaustive")
    void theTableIsWhatTheApiServerSays() throws IOException {
        String table = Files.readString(TABLE);
        boolean accept = "accept".equals(System.getProperty("fields"));
        if (!accept && table.equals(signed(table.substring(table.indexOf('\n') + 1)))) {
            return;
        }
        FieldProbes probes = new FieldProbes();
        String asked = signed(HEAD + probes.table());
        if (accept) {
            Files.writeString(TABLE, asked);
            System.out.println("No format explains these, so that nothing is checked:");
            probes.unexplained().forEach(System.out::println);
        }
        assertThat(Files.readString(TABLE)).isEqualTo(asked);
    }

    /** With a first line that is right only for this table and these inputs. */
    private static String signed(String table) throws IOException {
        StringBuilder all = new StringBuilder(table)
                .append(ApiServer.NEWEST.sources())
                .append(Path.of(KubernetesResource.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .getPath())
                        .getFileName());
        for (Path input : INPUTS) {
            all.append(Files.readString(input));
        }
        return "# " + HexFormat.of().formatHex(Sha256.of(all.toString())) + "\n" + table;
    }
}
