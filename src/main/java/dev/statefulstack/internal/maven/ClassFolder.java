package dev.statefulstack.internal.maven;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares compiled classes with their sources, file by file, because an IDE compiles only some. A class names its source file, in
 * every language of the JVM.
 */
final class ClassFolder {
    /** A {@code package-info.java} may compile to no class. */
    private static final Pattern SOURCE = Pattern.compile("(?!(package|module)-info\\.).*\\.(java|kt|groovy|scala)");

    /** @param source the source's file name */
    private record Compiled(Path file, String source, String packageName, boolean usesLibrary) {}

    private final List<Compiled> classes = new ArrayList<>();
    private final List<Path> sources = new ArrayList<>();
    private final Map<String, List<Path>> sourcesByName = new HashMap<>();

    ClassFolder(Path folder, Collection<Path> sourceRoots) throws IOException {
        for (Path root : sourceRoots) {
            for (Path file : files(root)) {
                String name = String.valueOf(file.getFileName());
                if (SOURCE.matcher(name).matches()) {
                    sources.add(file);
                    sourcesByName.computeIfAbsent(name, _ -> new ArrayList<>()).add(file);
                }
            }
        }
        for (Path file : files(folder)) {
            if (file.toString().endsWith(".class")) {
                read(file).ifPresent(classes::add);
            }
        }
    }

    /** Returns the files below a folder, sorted; none if it does not exist. */
    static List<Path> files(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    /** Without debug information, a class is taken to be in the Java file of its name. */
    private static Optional<Compiled> read(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        try {
            ClassModel model = ClassFile.of().parse(bytes);
            String name = model.thisClass().asInternalName();
            int slash = name.lastIndexOf('/');
            String source = model.findAttribute(Attributes.sourceFile())
                    .map(attribute -> attribute.sourceFile().stringValue())
                    .orElse(name.substring(slash + 1).replaceFirst("\\$.*", "") + ".java");
            return Optional.of(new Compiled(
                            file,
                            source,
                            name.substring(0, Math.max(slash, 0)).replace('/', '.'),
                            new String(bytes, StandardCharsets.ISO_8859_1).contains("dev/statefulstack/")))
                    .filter(_ -> SOURCE.matcher(source).matches());
        } catch (IllegalArgumentException e) {
            // The class loader rejects it too, and the command reports that.
            return Optional.empty();
        }
    }

    /** Returns the first difference between the classes and their sources. */
    Optional<String> outdated() throws IOException {
        Set<Path> compiled = new HashSet<>();
        for (Compiled each : classes) {
            List<Path> own = sourcesOf(each);
            if (own.isEmpty()) {
                return Optional.of(withoutSource(each));
            }
            for (Path source : own) {
                if (isNewer(source, each.file())) {
                    return Optional.of(source + " is newer than its classes");
                }
            }
            compiled.addAll(own);
        }
        return sources.stream()
                .filter(source -> !compiled.contains(source))
                .findFirst()
                .map(source -> source + " is not compiled");
    }

    /**
     * Returns a class that a compiler has left behind, and that may still define stacks. Other classes without a source may come from
     * another plugin.
     */
    Optional<String> leftBehind(FileTime buildStart) throws IOException {
        for (Compiled each : classes) {
            if (each.usesLibrary()
                    && Files.getLastModifiedTime(each.file()).compareTo(buildStart) < 0
                    && sourcesOf(each).isEmpty()) {
                return Optional.of(withoutSource(each));
            }
        }
        return Optional.empty();
    }

    private static String withoutSource(Compiled compiled) {
        return compiled.file() + " has no source " + compiled.source();
    }

    /** The package is read from the text, because a Kotlin file need not be in its package's folder. */
    private List<Path> sourcesOf(Compiled compiled) throws IOException {
        Pattern declaration = Pattern.compile("package\\s+" + Pattern.quote(compiled.packageName()) + "(?![\\w.])");
        List<Path> own = new ArrayList<>();
        for (Path source : sourcesByName.getOrDefault(compiled.source(), List.of())) {
            String text = new String(Files.readAllBytes(source), StandardCharsets.UTF_8).replace("`", "");
            if (compiled.packageName().isEmpty() || declaration.matcher(text).find()) {
                own.add(source);
            }
        }
        return own;
    }

    static boolean isNewer(Path file, Path than) throws IOException {
        return Files.getLastModifiedTime(file).compareTo(Files.getLastModifiedTime(than)) > 0;
    }
}
