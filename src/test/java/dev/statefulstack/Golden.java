package dev.statefulstack;

import dev.statefulstack.golden.GoldenFiles;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.StackBase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The stacks whose manifests were reviewed, by {@code system/case}. Tests get the complete manifests here. Each JVM generates them once,
 * and each system's {@code GoldenTest} compares them with the {@link GoldenFiles}.
 */
public final class Golden {
    private static final Map<String, String> MANIFESTS = new ConcurrentHashMap<>();

    private Golden() {}

    /** Returns {@code system/case} of every case, sorted. */
    public static List<String> names() {
        return Loaded.TESTS.stream()
                .flatMap(test -> cases(test).keySet().stream().map(name -> test.system() + "/" + name))
                .sorted()
                .toList();
    }

    /** Returns the complete manifests of {@code system/case}. */
    public static String read(String name) {
        return MANIFESTS.computeIfAbsent(
                name,
                _ -> Loaded.TESTS.stream()
                        .filter(test -> name.startsWith(test.system() + "/"))
                        .flatMap(test -> Stream.ofNullable(cases(test).get(name.substring(name.indexOf('/') + 1))))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("no GoldenTest has the case " + name))
                        .yaml());
    }

    /** Returns the complete manifests of a system's case. */
    public static String read(String system, String name) {
        return read(system + "/" + name);
    }

    /** Returns generated manifests without the marks of the generator, as if somebody else had written them. */
    public static String asThirdParty(String yaml, String manager) {
        return yaml.replace("managed-by: statefulstack", "managed-by: " + manager)
                .replace(Labels.DESCRIPTION, "example.com/note");
    }

    /** Returns manifests without their records of calls, to compare what different calls generate. */
    public static String withoutCalls(String yaml) {
        return yaml.replaceAll("(?m)^ {4}" + Labels.CALLS + ": .*\n(?: {6}.*\n)*+", "");
    }

    /** Returns the stacks of {@link #systems()}, by {@code system/case}. */
    public static Map<String, StackBase<?>> all() {
        Map<String, StackBase<?>> all = new LinkedHashMap<>();
        for (Cases system : systems()) {
            cases(system).forEach((name, stack) -> all.put(system.system() + "/" + name, (StackBase<?>) stack));
        }
        return all;
    }

    /** Returns the golden tests whose stacks run without other stacks. */
    public static List<Cases> systems() {
        return Loaded.TESTS.stream().filter(Cases::standsAlone).toList();
    }

    private static Map<String, ? extends AnyStack> cases(Cases test) {
        return Loaded.CASES.computeIfAbsent(test.system(), _ -> test.cases());
    }

    /** Keeps this work from the many tests that only call {@link #withoutCalls}. */
    private static final class Loaded {
        static final List<Cases> TESTS = findTests();
        static final Map<String, Map<String, ? extends AnyStack>> CASES = new ConcurrentHashMap<>();
        static final GoldenFiles FILES = new GoldenFiles(
                Path.of("golden"), Path.of("templates"), Golden::read, "accept".equals(System.getProperty("golden")));

        private Loaded() {}

        private static List<Cases> findTests() {
            Path sources = Path.of("src/test/java");
            List<Cases> tests = new ArrayList<>();
            try (Stream<Path> files = Files.walk(sources)) {
                for (Path file : files.filter(path -> path.toString().endsWith("GoldenTest.java"))
                        .sorted()
                        .toList()) {
                    String name = sources.relativize(file)
                            .toString()
                            .replace(".java", "")
                            .replace(file.getFileSystem().getSeparator(), ".");
                    tests.add(Class.forName(name)
                            .asSubclass(Cases.class)
                            .getConstructor()
                            .newInstance());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("a GoldenTest must be a public class that implements Golden.Cases", e);
            }
            return List.copyOf(tests);
        }
    }

    /** A system's golden test. */
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    public interface Cases {
        /** Returns the name of the folder in {@code golden}. */
        String system();

        /** Returns each stack that has a golden file, by the case's name. */
        Map<String, ? extends AnyStack> cases();

        /** Returns false if the stacks need others of their environment. */
        default boolean standsAlone() {
            return true;
        }

        default Stream<String> names() {
            return Golden.cases(this).keySet().stream();
        }

        /** Also leaves the complete manifests in {@code target/golden}, for people and scripts. */
        @ParameterizedTest
        @MethodSource("names")
        default void theManifestsAreThoseThatWereApproved(String name) throws IOException {
            Path folder = Files.createDirectories(Path.of("target/golden", system()));
            Files.writeString(folder.resolve(name + ".yaml"), read(system(), name));
            Loaded.FILES.verify(system() + "/" + name);
        }

        @Test
        default void everyGoldenBelongsToACase() throws IOException {
            Loaded.FILES.verifyFolder(system(), names().toList());
        }
    }
}
