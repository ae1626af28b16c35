package dev.statefulstack.script;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An import declaration.
 *
 * @param from a package or a type
 * @param name a simple name, or {@code *}
 */
record Import(boolean isStatic, String from, String name) {
    private static final String NAME = "\\p{javaJavaIdentifierPart}++";

    /** jshell needs no semicolon. */
    private static final Pattern DECLARATION =
            Pattern.compile("\\bimport\\s+(static\\s+)?((?:" + NAME + "\\s*\\.\\s*)++)(" + NAME + "|\\*)");

    /** Returns the imports in code without comments and strings. */
    static List<Import> in(String code) {
        return DECLARATION
                .matcher(code)
                .results()
                .map(found -> new Import(
                        found.group(1) != null, found.group(2).replaceAll("\\s|\\.\\s*$", ""), found.group(3)))
                .toList();
    }

    boolean isWildcard() {
        return name.equals("*");
    }

    /** Returns the public type that this import provides under a simple name. */
    Optional<Class<?>> type(String simpleName) {
        return isWildcard() || name.equals(simpleName) ? find(from, simpleName) : Optional.empty();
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
        return "import " + (isStatic ? "static " : "") + from + "." + name + ";";
    }
}
