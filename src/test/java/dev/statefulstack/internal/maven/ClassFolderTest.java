package dev.statefulstack.internal.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.attribute.SourceFileAttribute;
import java.lang.constant.ClassDesc;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassFolderTest {
    private static final FileTime EDITED = FileTime.fromMillis(10_000);
    private static final FileTime COMPILED = FileTime.fromMillis(20_000);
    private static final FileTime LATER = FileTime.fromMillis(30_000);

    @TempDir
    private Path folder;

    @BeforeEach
    void compile() throws IOException {
        source("a/Platform.java", "a", EDITED);
        source("a/package-info.java", "a", LATER);
        source("Teams.kt", "b.`in`", EDITED);
        compiled("a.Platform", "Platform.java", "dev.statefulstack.stack.StackProvider", COMPILED);
        compiled("b.in.Orders", "Teams.kt", "java.io.Serializable", COMPILED);
    }

    private void write(String name, byte[] bytes, FileTime time) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(Files.write(file, bytes), time);
    }

    private void source(String name, String packageName, FileTime time) throws IOException {
        write("src/" + name, ("package " + packageName + ";").getBytes(StandardCharsets.UTF_8), time);
    }

    private void compiled(String name, String source, String implemented, FileTime time) throws IOException {
        byte[] bytes = ClassFile.of()
                .build(
                        ClassDesc.of(name),
                        type -> type.withInterfaceSymbols(ClassDesc.of(implemented))
                                .with(SourceFileAttribute.of(source)));
        write("classes/" + name.replace('.', '/') + ".class", bytes, time);
    }

    private ClassFolder read() throws IOException {
        return new ClassFolder(folder.resolve("classes"), List.of(folder.resolve("src")));
    }

    @Test
    void currentClassesPass() throws IOException {
        assertThat(read().outdated()).isEmpty();
        assertThat(read().leftBehind(LATER)).isEmpty();
    }

    @Test
    void anEditIsNoticedAlthoughAnotherFileWasCompiledSince() throws IOException {
        source("Teams.kt", "b.`in`", LATER);
        compiled("a.Platform", "Platform.java", "java.io.Serializable", FileTime.fromMillis(40_000));

        assertThat(read().outdated().orElseThrow()).endsWith("Teams.kt is newer than its classes");
    }

    @Test
    void aNewSourceIsNoticedWhateverItsTime() throws IOException {
        source("a/more/Platform.java", "a.more", EDITED);

        assertThat(read().outdated().orElseThrow()).contains("more").endsWith("Platform.java is not compiled");
    }

    @Test
    void aDeletedSourceIsNoticedAlsoAfterCompile() throws IOException {
        Files.delete(folder.resolve("src/a/Platform.java"));

        assertThat(read().outdated().orElseThrow()).endsWith("Platform.class has no source Platform.java");
        assertThat(read().leftBehind(LATER)).isEqualTo(read().outdated());
    }

    @Test
    void aClassOfThisBuildOrWithoutStacksIsNotLeftBehind() throws IOException {
        Files.delete(folder.resolve("src/Teams.kt"));
        compiled("c.Generated", "Generated.java", "dev.statefulstack.stack.StackProvider", LATER);

        assertThat(read().leftBehind(LATER)).isEmpty();
    }
}
