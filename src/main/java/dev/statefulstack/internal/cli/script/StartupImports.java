package dev.statefulstack.internal.cli.script;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Selects the imports of the startup file that a script needs.
 *
 * <p>jshell compiles each import separately, and all of them took half the run time of a short script. An import is skipped
 * if none of the names that it provides appears in the script.
 */
final class StartupImports {
    private static final String STARTUP = "/dev/statefulstack/statefulstack.jsh";

    static final List<Import> ALL = ScriptNames.in(startupFile()).imports();

    private static final Import JAVA_LANG = new Import(false, "java.lang", "*");

    private final ScriptNames script;

    /** The types in the script that each automatic import provides. */
    private final Map<Import, List<Class<?>>> provided = new LinkedHashMap<>();

    private StartupImports(ScriptNames script) {
        this.script = script;
        List<String> names = script.used().stream()
                .filter(name -> Character.isUpperCase(name.charAt(0)))
                .toList();
        for (Import line : ALL) {
            provided.put(
                    line,
                    names.stream()
                            .filter(name -> !line.isModule() || !shadowsModules(name))
                            .<Class<?>>flatMap(name -> line.types(name).stream())
                            .toList());
        }
    }

    /** Every other import wins over a module import (JLS 6.4.1). The startup file has its module import last. */
    private boolean shadowsModules(String name) {
        return !JAVA_LANG.types(name).isEmpty()
                || provided.values().stream()
                        .flatMap(List::stream)
                        .anyMatch(type -> type.getSimpleName().equals(name));
    }

    /**
     * Returns the lists of import lines to try, in order. There is only one, unless the script takes a name of ours.
     *
     * <p>The first leaves the script all its names. The others keep scripts working that rely on ours: in spite of a wildcard import, such
     * as of fabric8's {@code Probe}, or before they define the name themselves.
     */
    static List<List<String>> choices(String script) {
        StartupImports imports = new StartupImports(ScriptNames.in(script));
        return Stream.of(
                        imports.without(type -> imports.isDefined(type) || imports.isHiddenByWildcard(type)),
                        imports.without(imports::isDefined),
                        imports.without(type -> false))
                .distinct()
                .toList();
    }

    private boolean isDefined(Class<?> type) {
        String name = type.getSimpleName();
        return script.declared().contains(name)
                || script.imports().stream()
                        .anyMatch(own -> own.name().equals(name) && !own.from().equals(type.getPackageName()));
    }

    private boolean isHiddenByWildcard(Class<?> type) {
        return script.imports().stream()
                .filter(own -> own.isWildcard() || own.isModule())
                .map(own -> own.types(type.getSimpleName()))
                .anyMatch(others -> !others.isEmpty() && !others.contains(type));
    }

    /** Returns the needed lines. A wildcard that has a hidden type becomes one line for each of its other types. */
    private List<String> without(Predicate<Class<?>> isHidden) {
        List<String> lines = new ArrayList<>();
        provided.forEach((line, types) -> {
            if (line.isModule()) {
                // It conflicts with nothing, and single imports of its types could conflict with each other.
                if (!types.stream().allMatch(isHidden)) {
                    lines.add(line.toString());
                }
            } else if (types.stream().anyMatch(isHidden)) {
                types.stream()
                        .filter(type -> !isHidden.test(type) && !hasOwnLine(type.getSimpleName()))
                        .forEach(type -> lines.add("import " + type.getName() + ";"));
            } else if (!types.isEmpty() || script.used().contains(line.name())) {
                lines.add(line.toString());
            }
        });
        return lines;
    }

    private static boolean hasOwnLine(String name) {
        return ALL.stream().anyMatch(line -> line.name().equals(name));
    }

    private static String startupFile() {
        try (InputStream file = Objects.requireNonNull(StartupImports.class.getResourceAsStream(STARTUP), STARTUP)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
