package dev.statefulstack.internal.cli.script;

import java.lang.module.ModuleDescriptor.Requires;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An import declaration.
 *
 * @param from a package, a type or a module
 * @param name a simple name or {@code *}; empty for a module
 */
record Import(boolean isStatic, String from, String name) {
    private static final String NAME = "\\p{javaJavaIdentifierPart}++";

    /** jshell needs no semicolon. */
    private static final Pattern DECLARATION = Pattern.compile("\\bimport\\s+(?:module\\s+(?<module>" + NAME
            + "(?:\\s*\\.\\s*" + NAME + ")*+)|(?<static>static\\s+)?(?<from>(?:" + NAME + "\\s*\\.\\s*)++)(?<name>"
            + NAME
            + "|\\*))");

    /** Returns the imports in code without comments and strings. */
    static List<Import> in(String code) {
        return DECLARATION.matcher(code).results().map(Import::of).toList();
    }

    private static Import of(MatchResult found) {
        return found.group("module") != null
                ? new Import(false, found.group("module").replaceAll("\\s", ""), "")
                : new Import(
                        found.group("static") != null,
                        found.group("from").replaceAll("\\s|\\.\\s*$", ""),
                        found.group("name"));
    }

    boolean isWildcard() {
        return name.equals("*");
    }

    boolean isModule() {
        return name.isEmpty();
    }

    /** Returns the public types that this import provides under a simple name. Only a module can have several. */
    List<Class<?>> types(String simpleName) {
        if (isModule()) {
            return exported(from, simpleName).distinct().toList();
        }
        return isWildcard() || name.equals(simpleName)
                ? find(from, simpleName).stream().toList()
                : List.of();
    }

    /** A module import includes the modules that it requires transitively (JLS 7.5.5). */
    private static Stream<Class<?>> exported(String moduleName, String simpleName) {
        return ModuleFinder.ofSystem().find(moduleName).stream()
                .map(ModuleReference::descriptor)
                .flatMap(module -> Stream.concat(
                        module.exports().stream()
                                .filter(exports -> !exports.isQualified())
                                .flatMap(exports -> find(exports.source(), simpleName).stream()),
                        module.requires().stream()
                                .filter(requires -> requires.modifiers().contains(Requires.Modifier.TRANSITIVE))
                                .flatMap(requires -> exported(requires.name(), simpleName))));
    }

    private static Optional<Class<?>> find(String outer, String simpleName) {
        try {
            return Optional.<Class<?>>of(Class.forName(outer + "." + simpleName, false, Import.class.getClassLoader()))
                    .filter(type -> Modifier.isPublic(type.getModifiers()));
        } catch (ClassNotFoundException | LinkageError e) {
            // The outer name may be a type, unless it looks like a package.
            int dot = outer.lastIndexOf('.');
            return dot < 0 || Character.isLowerCase(outer.charAt(dot + 1))
                    ? Optional.empty()
                    : find(outer.substring(0, dot), outer.substring(dot + 1)).stream()
                            .<Class<?>>flatMap(type -> Stream.of(type.getClasses()))
                            .filter(member -> member.getSimpleName().equals(simpleName))
                            .findFirst();
        }
    }

    @Override
    public String toString() {
        return isModule()
                ? "import module " + from + ";"
                : "import " + (isStatic ? "static " : "") + from + "." + name + ";";
    }
}
