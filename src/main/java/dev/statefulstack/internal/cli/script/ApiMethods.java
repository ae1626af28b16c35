package dev.statefulstack.internal.cli.script;

import dev.statefulstack.stack.AnyStack;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The public methods of some of this library's types. */
record ApiMethods(List<Method> methods) {
    private static final Pattern TYPE = Pattern.compile("\\b(dev\\.statefulstack(?:\\.[a-z]\\w*)*)\\.([A-Z]\\w*)");

    static ApiMethods of(Stream<Class<?>> types) {
        return new ApiMethods(types.flatMap(type -> Stream.of(type.getMethods()))
                .filter(method -> method.getDeclaringClass() != Object.class)
                // Users create stacks with the factory class.
                .filter(method -> !Modifier.isStatic(method.getModifiers())
                        || !AnyStack.class.isAssignableFrom(method.getDeclaringClass()))
                .toList());
    }

    /** Returns the methods of the types whose full names follow this regular expression in a compiler message. */
    static ApiMethods namedIn(String message, String before) {
        return of(Pattern.compile(before + TYPE)
                .matcher(message)
                .results()
                .flatMap(name -> new Import(false, name.group(1), "*").types(name.group(2)).stream()));
    }

    /** Returns the methods of the factory class, and of all stacks. */
    static ApiMethods ofAllStacks() {
        // By name, because the factory's package depends on this one.
        Class<?> factory = new Import(false, "dev.statefulstack", "*")
                .types("StatefulStack")
                .getFirst();
        return of(Stream.concat(
                Stream.of(factory),
                Stream.of(factory.getMethods())
                        .<Class<?>>map(Method::getReturnType)
                        .filter(AnyStack.class::isAssignableFrom)));
    }

    boolean areOfStack() {
        return methods.stream().anyMatch(method -> AnyStack.class.isAssignableFrom(method.getDeclaringClass()));
    }

    List<String> names() {
        return methods.stream().map(Method::getName).distinct().sorted().toList();
    }

    /** Returns the overloads of these methods with their parameter names, and then the constants of their enum parameters. */
    List<String> signatures(List<String> names) {
        List<Method> found = methods.stream()
                .filter(method -> names.contains(method.getName()))
                .sorted(Comparator.comparingInt((Method method) -> names.indexOf(method.getName()))
                        .thenComparingInt(Method::getParameterCount)
                        .thenComparing(ApiMethods::signature))
                .toList();
        Stream<String> constants = found.stream()
                .flatMap(method -> Stream.of(method.getParameterTypes()))
                .filter(Class::isEnum)
                .map(type -> name(type) + " is one of "
                        + Stream.of(type.getEnumConstants())
                                .map(constant -> ((Enum<?>) constant).name())
                                .collect(Collectors.joining(", ")));
        return Stream.concat(found.stream().map(ApiMethods::signature), constants)
                .distinct()
                .toList();
    }

    private static String signature(Method method) {
        String owner = Modifier.isStatic(method.getModifiers()) ? name(method.getDeclaringClass()) : "";
        StringJoiner text = new StringJoiner(", ", owner + "." + method.getName() + "(", ")");
        for (Parameter parameter : method.getParameters()) {
            String type = name(parameter.getType());
            text.add((parameter.isVarArgs() ? type.replace("[]", "...") : type) + " " + parameter.getName());
        }
        return text.toString();
    }

    private static String name(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return (outer == null ? "" : name(outer) + ".") + type.getSimpleName();
    }
}
