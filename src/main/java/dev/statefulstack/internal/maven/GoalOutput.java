package dev.statefulstack.internal.maven;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.maven.plugin.MojoExecutionException;
import org.jspecify.annotations.Nullable;

/** Writes a goal's output to a file or to standard output. */
final class GoalOutput {
    private GoalOutput() {}

    /**
     * Writes the text unchanged.
     *
     * @param file null for standard output, which Maven also writes to unless it runs with -q
     */
    static void write(String yaml, @Nullable File file, String mavenVersion) throws MojoExecutionException {
        // As bytes: print() would replace characters outside the locale's charset with question marks.
        byte[] documents = yaml.getBytes(StandardCharsets.UTF_8);
        try {
            if (file == null) {
                print(documents, mavenVersion);
            } else {
                replace(file.toPath().toAbsolutePath(), documents);
            }
        } catch (IOException e) {
            throw new MojoExecutionException((file == null ? "standard output" : file) + " cannot be written: " + e, e);
        }
    }

    /** Since Maven 4, System.out is Maven's log, which prefixes each line with a level. */
    private static void print(byte[] documents, String mavenVersion) throws IOException {
        if (mavenVersion.startsWith("3.")) {
            // With mvn -T, another module's goal may have redirected System.out. UserCode holds this lock meanwhile.
            synchronized (Runtime.getRuntime()) {
                System.out.write(documents, 0, documents.length);
                System.out.flush();
            }
        } else {
            // Not closed: the whole JVM shares the descriptor.
            new FileOutputStream(FileDescriptor.out).write(documents);
        }
    }

    /** Replaces the file atomically, so that no reader sees a partial file. */
    private static void replace(Path file, byte[] documents) throws IOException {
        Path folder = Objects.requireNonNull(file.getParent());
        Files.createDirectories(folder);
        deleteTemporaryFiles(folder, String.valueOf(file.getFileName()));
        Path draft = folder.resolve("." + file.getFileName() + "." + UUID.randomUUID() + ".tmp");
        try {
            Files.write(draft, documents, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Deletes the temporary copies of this file that a killed build left behind. */
    private static void deleteTemporaryFiles(Path folder, String file) throws IOException {
        Pattern draft = Pattern.compile("\\." + Pattern.quote(file) + "\\.[0-9a-f-]{36}\\.tmp");
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path other : files) {
                if (draft.matcher(String.valueOf(other.getFileName())).matches()) {
                    Files.deleteIfExists(other);
                }
            }
        }
    }
}
