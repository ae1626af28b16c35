package dev.statefulstack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.compat.LastRelease;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Code that was written or compiled against the last release's API still works. The first run compiles that release. */
@Tag("exhaustive")
class ApiCompatibilityTest {
    @TempDir
    Path folder;

    @Test
    void theApiIsCompatibleWithTheBaseline() throws Exception {
        Path baseline = LastRelease.jar(String.join(File.pathSeparator, ApiComparison.LIBRARIES));

        assertThat(ApiComparison.incompatibilities(baseline, jar(Path.of("target/classes"))))
                .as("these changes break users of %s: keep the old member", LastRelease.COMMIT)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            class Api { public void a() {} }             | class Api {}                                    | METHOD_REMOVED
            class Api { public void a(int i) {} }        | class Api { public void a(long i) {} }          | METHOD_REMOVED
            class Api { public void a() {} }             | class Api { void a() {} }                       | METHOD_LESS_ACCESSIBLE
            class Api { public enum E { A, B } }         | class Api { public enum E { A } }               | FIELD_REMOVED
            class Api {}                                 | class Api { private Api() {} }                  | CONSTRUCTOR_LESS_ACCESSIBLE
            class Api {}                                 | @Internal class Api {}                          | CLASS_REMOVED
            interface Api {}                             | interface Api { void a(); }                     | METHOD_ADDED_TO_INTERFACE
            interface Api { List<String> a(); }          | interface Api { List<Long> a(); }               | METHOD_RETURN_TYPE_GENERICS_CHANGED
            interface Api { void a(List<String> s); }    | interface Api { void a(List<Long> s); }         | METHOD_PARAMETER_GENERICS_CHANGED
            class Api extends Base {} /* void a() {} */  | class Api extends Base {}                       | METHOD_REMOVED
            class Api { public void a() {} }             | class Api extends Base {} /* void a() {} */     |
            class Api {}                                 | class Api { public void a() {} }                |
            @Internal class Api { public void a() {} }   | @Internal class Api {}                          |
            class Api { public void a(List<Base> b) {} } | class Api {}                                    |
            """)
    void onlyIncompatibleChangesOfTheApiAreReported(String before, String after, String change) throws IOException {
        List<String> found = ApiComparison.incompatibilities(compile("old", before), compile("new", after));

        if (change == null) {
            assertThat(found).isEmpty();
        } else {
            assertThat(found).anyMatch(line -> line.contains(": " + change));
        }
    }

    /** Returns a jar with the public type {@code Api} and the internal class {@code Base}, whose method is in the comment. */
    private Path compile(String version, String declaration) throws IOException {
        Path classes = Files.createDirectory(folder.resolve(version));
        String header = "package dev.statefulstack.sample; import java.util.List;"
                + " import dev.statefulstack.internal.Internal; public ";
        String inherited = declaration.contains("/*") ? declaration.replaceAll(".*/\\*(.*)\\*/", "public $1") : "";
        Path api = Files.writeString(classes.resolve("Api.java"), header + declaration);
        Path base =
                Files.writeString(classes.resolve("Base.java"), header + "@Internal class Base {" + inherited + "}");
        run("javac", "-proc:none", "-cp", "target/classes", "-d", classes.toString(), api.toString(), base.toString());
        return jar(classes);
    }

    private Path jar(Path classes) {
        Path jar = folder.resolve(classes.getFileName() + ".jar");
        run("jar", "--create", "--no-compress", "--file", jar.toString(), "-C", classes.toString(), "dev");
        return jar;
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .as("the exit code of %s", tool)
                .isZero();
    }
}
