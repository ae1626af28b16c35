package dev.statefulstack.internal.cli.script;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** The class path that user code is compiled against: this library and its dependencies. */
public final class ClassPath {
    /** Folders with more files are not fingerprinted. */
    private static final int MAX_FILES = 10_000;

    private ClassPath() {}

    /** In the form of the option {@code --class-path}. */
    static String ofThisLibrary() {
        // Under exec:java, the system class path contains only Maven.
        if (!(ClassPath.class.getClassLoader() instanceof URLClassLoader loader)) {
            return System.getProperty("java.class.path");
        }
        StringJoiner path = new StringJoiner(File.pathSeparator);
        for (URL url : loader.getURLs()) {
            path.add(path(url).toString());
        }
        return path.toString();
    }

    /** Loads this library's classes, and those in folders that are not on the class path. */
    public static ClassLoader loader(List<Path> folders) {
        ClassLoader library = Objects.requireNonNull(ClassPath.class.getClassLoader());
        URL[] urls = new URL[folders.size()];
        for (int i = 0; i < urls.length; i++) {
            try {
                urls[i] = folders.get(i).toUri().toURL();
            } catch (MalformedURLException e) {
                throw new IllegalStateException("not a folder of classes: " + folders.get(i), e);
            }
        }
        return urls.length == 0 ? library : new URLClassLoader(urls, library);
    }

    /**
     * Compiles a class that is known to be correct.
     *
     * @param folder receives the class file
     * @throws UserError if this Java has no compiler
     */
    public static void compile(String name, String source, Path folder) throws UserError, IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw UserError.unreadable(
                    "there is no compiler in " + System.getProperty("java.home") + "\n  fix: run this with a JDK");
        }
        Path file = Files.writeString(folder.resolve(name + ".java"), source);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int exitCode = compiler.run(
                null,
                output,
                output,
                "-proc:none",
                "-encoding",
                "UTF-8",
                "-cp",
                ofThisLibrary(),
                "-d",
                folder.toString(),
                file.toString());
        if (exitCode != 0) {
            throw new IllegalStateException(name + " does not compile: " + output.toString(StandardCharsets.UTF_8));
        }
    }

    /**
     * Returns a fingerprint of the class path: one line with the path, size and modification time of each jar and class
     * file.
     *
     * @return null if it would be incomplete: a jar's manifest lists the other jars, or a folder is too large, such as a home
     *     directory that an empty entry refers to
     */
    static @Nullable String fingerprint() {
        CodeSource source = ClassPath.class.getProtectionDomain().getCodeSource();
        if (source == null || source.getLocation() == null) {
            return null;
        }
        StringBuilder text = new StringBuilder();
        boolean hasLibrary = false;
        try {
            Path library = path(source.getLocation());
            for (String entry : ofThisLibrary().split(File.pathSeparator, -1)) {
                Path path = Path.of(entry).toAbsolutePath();
                hasLibrary |= path.normalize().equals(library.toAbsolutePath().normalize());
                for (String file : files(path)) {
                    text.append(file).append('\n');
                }
            }
        } catch (IOException | InvalidPathException e) {
            return null;
        }
        return hasLibrary ? text.toString() : null;
    }

    private static List<String> files(Path entry) throws IOException {
        List<String> files = new ArrayList<>();
        Files.walkFileTree(entry, new SimpleFileVisitor<>() {
            private int visited;

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (++visited > MAX_FILES) {
                    throw new IOException("too many files in " + entry);
                }
                // Other files do not affect the compiler, and may change while a script runs.
                if (file.equals(entry) || file.toString().endsWith(".class")) {
                    files.add(file + " " + attributes.size() + " "
                            + attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                files.add(file + " cannot be read");
                return FileVisitResult.CONTINUE;
            }
        });
        // Directory order is unspecified.
        files.sort(null);
        return files;
    }

    private static Path path(URL url) {
        try {
            return Path.of(url.toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the class loader has an invalid URL: " + url, e);
        }
    }
}
