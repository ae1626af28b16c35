package dev.statefulstack;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CheckReturnValue;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.systems.catalog.SystemChecks;
import dev.statefulstack.junit.LocalServers;
import dev.statefulstack.plan.Env;
import dev.statefulstack.script.Scripts;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.StackProvider;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The options of commands, the parameters of goals and the IDs of rules stay as {@code golden/released} lists them. To add new ones:
 * {@code mvn test -Dtest=PublicApiTest -Dapi=accept}. The types that users can reach are exactly those in top-level packages without {@link Internal};
 * {@link ApiCompatibilityTest} checks that they stay compatible.
 */
class PublicApiTest {
    private static final Path RELEASED = Path.of("golden/released");
    private static final String LOST =
            "golden/released has this, and the code does not. Users' code, scripts or manifests name it, so keep it";

    private static final List<Class<?>> BEGINNINGS = List.of(
            StatefulStack.class,
            Changes.class,
            Scripts.class,
            LocalServers.class,
            StackProvider.class,
            Env.Self.class,
            InvalidStackException.class,
            UnusableInputException.class,
            // Maven's goals and builds with Gradle call it.
            Main.class);

    private static final String ROOT = "dev.statefulstack.";
    /** A member with one of these types is public only because another package of ours calls it. */
    private static final Pattern INTERNAL =
            Pattern.compile("dev\\.statefulstack\\.(internal\\.|custom\\.SystemStackBase|stack\\.WorkerBase)");

    private static final Pattern OURS = Pattern.compile("dev\\.statefulstack(?:\\.[\\w$]+)+");

    @Test
    @Tag("exhaustive")
    void everyPublicTypeIsEitherApiOrInternal() throws Exception {
        Set<String> api = new TreeSet<>();
        api().forEach(type -> api.add(ROOT + type.replaceFirst("\\$.*", "")));
        List<String> unmarked = new ClassFileImporter()
                .importPath("target/classes").stream()
                        .filter(type ->
                                type.isTopLevelClass() && type.getModifiers().contains(JavaModifier.PUBLIC))
                        .filter(type -> !type.isAnnotatedWith(Internal.class)
                                && !type.getName().startsWith(ROOT + "internal."))
                        .map(JavaClass::getName)
                        .filter(name -> Files.exists(Path.of("src/main/java", name.replace('.', '/') + ".java")))
                        .toList();
        assertThat(unmarked)
                .as("a public type belongs below internal, unless users can reach it")
                .containsExactlyInAnyOrderElementsOf(api);

        assertThat(Pattern.compile("<include>(dev/statefulstack/[\\w/]+)\\.java</include>")
                        .matcher(Files.readString(Path.of("pom.xml")))
                        .results()
                        .map(file -> file.group(1).replace('/', '.')))
                .as("the Javadoc's sourceFileIncludes in pom.xml")
                .containsExactlyInAnyOrderElementsOf(api);
    }

    @Test
    void idsOfRulesStay() throws Exception {
        SortedMap<String, Set<String>> now = new TreeMap<>();
        rules().forEach(id -> now.put(id, Set.of()));
        assertThat(lost(released("rules.txt", now), now)).as(LOST).isEmpty();
    }

    @Test
    void commandsAndTheirOptionsStay() throws IOException {
        SortedMap<String, Set<String>> now = new TreeMap<>();
        Matcher commands = Pattern.compile("(?m)^  (\\w+) ").matcher(help("--help"));
        while (commands.find()) {
            Set<String> options = now.computeIfAbsent(commands.group(1), command -> new TreeSet<>());
            Matcher names = Pattern.compile("(?m)^ +(?:-\\w, )?(--[\\w-]+)").matcher(help(commands.group(1), "--help"));
            while (names.find()) {
                options.add(names.group(1));
            }
        }
        assertThat(lost(released("commands.txt", now), now)).as(LOST).isEmpty();
    }

    @Test
    void goalsAndTheirParametersStay() throws IOException {
        SortedMap<String, Set<String>> now = new TreeMap<>();
        String[] goals = Files.readString(Path.of("target/classes/META-INF/maven/plugin.xml"))
                .split("<goal>", -1);
        for (int i = 1; i < goals.length; i++) {
            Set<String> parameters =
                    now.computeIfAbsent(goals[i].substring(0, goals[i].indexOf('<')), goal -> new TreeSet<>());
            // Maven fills in the others.
            Matcher names = Pattern.compile(
                            "<parameter>\\s*<name>(\\w+)</name>(?:(?!</parameter>).)*<editable>true", Pattern.DOTALL)
                    .matcher(goals[i]);
            while (names.find()) {
                parameters.add(names.group(1));
            }
        }
        assertThat(lost(released("goals.txt", now), now)).as(LOST).isEmpty();
    }

    private static String help(String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        assertThat(Main.run(stream, stream, words)).isZero();
        return out.toString(StandardCharsets.UTF_8);
    }

    /** What the file lists. Accepting only adds to it, so nobody loses a line by accident. */
    private static SortedMap<String, Set<String>> released(String file, Map<String, Set<String>> now)
            throws IOException {
        Path path = RELEASED.resolve(file);
        SortedMap<String, Set<String>> all = Files.exists(path) ? read(Files.readString(path)) : new TreeMap<>();
        if ("accept".equals(System.getProperty("api"))) {
            now.forEach((name, members) ->
                    all.computeIfAbsent(name, added -> new TreeSet<>()).addAll(members));
            Files.writeString(path, text(all));
        }
        return all;
    }

    @Test
    void aLostOrChangedMemberIsSeen() {
        SortedMap<String, Set<String>> released = read("a.B\n    B x(int)\n    B y()\na.C\n    int z()\n");
        assertThat(lost(released, released)).isEmpty();
        assertThat(lost(released, read("a.B\n    B x(long)\n    B y()\n    B more()\n")))
                .containsExactly("a.B: B x(int)", "a.C", "a.C: int z()");
    }

    /** Otherwise {@code stack.replicas(5);} alone would do nothing, and no tool would say so. */
    @Test
    void toolsFindIgnoredCopies() throws Exception {
        List<String> silent = new ArrayList<>();
        for (String name : api()) {
            Class<?> type = Class.forName(ROOT + name);
            boolean copies = Stream.of(type.getDeclaredMethods())
                    .anyMatch(method -> isPublic(method.getModifiers())
                            && !Modifier.isStatic(method.getModifiers())
                            && method.getReturnType() == type);
            if (copies && !type.isAnnotationPresent(CheckReturnValue.class)) {
                silent.add(name);
            }
        }
        assertThat(silent)
                .as("methods give changed copies, so the type needs @CheckReturnValue")
                .isEmpty();
    }

    private static List<String> lost(Map<String, Set<String>> before, Map<String, Set<String>> now) {
        List<String> lost = new ArrayList<>();
        before.forEach((type, members) -> {
            if (!now.containsKey(type)) {
                lost.add(type);
            }
            for (String member : members) {
                if (!now.getOrDefault(type, Set.of()).contains(member)) {
                    lost.add(type + ": " + member);
                }
            }
        });
        return lost;
    }

    private static String text(Map<String, Set<String>> api) {
        StringBuilder text = new StringBuilder();
        api.forEach((type, members) -> {
            text.append(type).append('\n');
            members.forEach(member -> text.append("    ").append(member).append('\n'));
        });
        return text.toString();
    }

    private static SortedMap<String, Set<String>> read(String text) {
        SortedMap<String, Set<String>> api = new TreeMap<>();
        Set<String> members = new TreeSet<>();
        for (String line : text.lines().toList()) {
            if (line.startsWith(" ")) {
                members.add(line.strip());
            } else {
                members = new TreeSet<>();
                api.put(line, members);
            }
        }
        return api;
    }

    /** Returns the types that users can reach from {@link #BEGINNINGS}, by their names below the root package. */
    static Set<String> api() throws ClassNotFoundException {
        Set<String> api = new TreeSet<>();
        Deque<Class<?>> next = new ArrayDeque<>(BEGINNINGS);
        while (!next.isEmpty()) {
            Class<?> type = next.remove();
            if (api.add(type.getName().substring(ROOT.length()))) {
                for (String member : members(type)) {
                    List<String> ours = OURS.matcher(member)
                            .results()
                            .map(MatchResult::group)
                            .toList();
                    if (ours.stream().noneMatch(name -> INTERNAL.matcher(name).lookingAt())) {
                        for (String name : ours) {
                            next.add(Class.forName(name));
                        }
                    }
                }
            }
        }
        return api;
    }

    /** Without constructors, because users get all objects from methods. */
    private static List<String> members(Class<?> type) {
        List<String> members = new ArrayList<>();
        supertypes(type, members);
        for (Field field : type.getDeclaredFields()) {
            if (isPublic(field.getModifiers())) {
                members.add(signature(field.toGenericString(), type, field.getName()));
            }
        }
        for (Method method : type.getDeclaredMethods()) {
            if (isPublic(method.getModifiers()) && !method.isSynthetic()) {
                members.add(signature(method.toGenericString(), type, method.getName()));
            }
        }
        return members;
    }

    private static void supertypes(Class<?> type, List<String> found) {
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .filter(above -> above.getName().startsWith(ROOT))
                .forEach(above -> {
                    found.add(above.getName());
                    supertypes(above, found);
                });
    }

    private static boolean isPublic(int modifiers) {
        return Modifier.isPublic(modifiers);
    }

    private static String signature(String generic, Class<?> type, String name) {
        return generic.replace(type.getName() + "." + name, name);
    }

    /** Those of all classes, and those that systems make from their descriptions. */
    private static Set<String> rules() throws IOException, URISyntaxException, ClassNotFoundException {
        List<Rule> rules = new ArrayList<>();
        for (ManifestCheck check : SystemChecks.all()) {
            rules.addAll(check.rules());
        }
        Path classes = Path.of(Objects.requireNonNull(
                        Main.class.getProtectionDomain().getCodeSource().getLocation())
                .toURI());
        try (Stream<Path> files = Files.walk(classes.resolve("dev/statefulstack"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                String name = classes.relativize(file)
                        .toString()
                        .replaceAll("\\.class$", "")
                        .replaceAll("[/\\\\]", ".");
                rules.addAll(Rule.in(Class.forName(name, false, Main.class.getClassLoader())));
            }
        }
        Set<String> ids = new TreeSet<>();
        rules.forEach(rule -> ids.add(rule.id()));
        return ids;
    }
}
