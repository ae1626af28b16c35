package dev.statefulstack;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/** Lists the tests with the tag {@code release}, for {@code src/release/tests.sh}. */
final class ReleaseTests {
    private static final Path SOURCES = Path.of("src/test/java");

    private ReleaseTests() {}

    /** Returns each as {@code Class#method}. */
    static Set<String> all() throws IOException, ClassNotFoundException {
        Set<String> tests = new TreeSet<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith("Test.java")).toList()) {
                String name = SOURCES.relativize(file)
                        .toString()
                        .replaceAll("[/\\\\]", ".")
                        .replaceFirst("\\.java$", "");
                Class<?> type = Class.forName(name, false, ReleaseTests.class.getClassLoader());
                for (Method method : type.getDeclaredMethods()) {
                    if (AnnotationSupport.isAnnotated(method, Testable.class) && (isTagged(type) || isTagged(method))) {
                        tests.add(type.getSimpleName() + "#" + method.getName());
                    }
                }
            }
        }
        return tests;
    }

    private static boolean isTagged(AnnotatedElement element) {
        return AnnotationSupport.findRepeatableAnnotations(element, Tag.class).stream()
                .anyMatch(tag -> tag.value().equals("release"));
    }
}
