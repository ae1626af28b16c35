package dev.statefulstack;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ClassSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/** Lists the tests with the tag {@code release} or {@code extended}, for {@code src/release/tests.sh}. */
final class ReleaseTests {
    private static final Path SOURCES = Path.of("src/test/java");

    private ReleaseTests() {}

    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        all().forEach((name, test) -> System.out.println(name + "\t" + test.tag() + "\t" + test.selector()));
    }

    record Listed(String tag, String selector) {}

    /** Returns them by {@code Class#method}. */
    static Map<String, Listed> all() throws IOException, ClassNotFoundException {
        Map<String, Listed> tests = new TreeMap<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith("Test.java")).toList()) {
                String name = SOURCES.relativize(file)
                        .toString()
                        .replaceAll("[/\\\\]", ".")
                        .replaceFirst("\\.java$", "");
                Class<?> type = Class.forName(name, false, ReleaseTests.class.getClassLoader());
                if (!Modifier.isAbstract(type.getModifiers())) {
                    addMethods(type, tests);
                }
            }
        }
        return tests;
    }

    private static void addMethods(Class<?> type, Map<String, Listed> tests) {
        for (Method method :
                AnnotationSupport.findAnnotatedMethods(type, Testable.class, HierarchyTraversalMode.TOP_DOWN)) {
            String name = type.getSimpleName() + "#" + method.getName();
            String selector = "%s#%s(%s)"
                    .formatted(
                            type.getName(),
                            method.getName(),
                            ClassSupport.nullSafeToString(method.getParameterTypes()));
            List<String> tags = Stream.of("extended", "release")
                    .filter(each -> hasTag(type, each) || hasTag(method, each))
                    .toList();
            if (tags.size() > 1) {
                throw new IllegalStateException(name + " has the tags of two tiers; remove one");
            }
            if (!tags.isEmpty() && tests.put(name, new Listed(tags.getFirst(), selector)) != null) {
                throw new IllegalStateException("two release tests are named " + name + "; rename one");
            }
        }
    }

    private static boolean hasTag(AnnotatedElement element, String name) {
        return AnnotationSupport.findRepeatableAnnotations(element, Tag.class).stream()
                .anyMatch(tag -> tag.value().equals(name));
    }
}
