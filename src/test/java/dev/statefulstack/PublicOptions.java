package dev.statefulstack;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the types of the API, and their options: the methods that return a modified copy. */
public final class PublicOptions {

    /** Generated manifests, the JUnit extension, and the types of the commands {@code plan} and {@code lint}. They describe no stack. */
    private static final String RESULTS = ".*\\.(change|check|junit|lint|tree)\\..*|.*\\.Manifests";

    private PublicOptions() {}

    /** Returns the top-level types of the API, sorted by their simple names. */
    public static List<Class<?>> types() {
        try {
            List<Class<?>> types = new ArrayList<>();
            for (String name : PublicApiTest.api()) {
                types.add(Class.forName("dev.statefulstack." + name).getNestHost());
            }
            return types.stream()
                    .distinct()
                    .sorted(Comparator.comparing(Class::getSimpleName))
                    .toList();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the options that each type declares, for the types that have some. */
    public static Map<Class<?>, List<Method>> byType() {
        Map<Class<?>, List<Method>> all = new LinkedHashMap<>();
        for (Class<?> type : types()) {
            List<Method> options = Stream.of(type.getDeclaredMethods())
                    .filter(PublicOptions::isOption)
                    .sorted(Comparator.comparing(Method::getName).thenComparing(Method::toString))
                    .toList();
            if (!options.isEmpty() && !type.getName().matches(RESULTS)) {
                all.put(type, options);
            }
        }
        return all;
    }

    private static boolean isOption(Method method) {
        return Modifier.isPublic(method.getModifiers())
                && !Modifier.isStatic(method.getModifiers())
                && !method.isSynthetic()
                && (method.getReturnType() == method.getDeclaringClass()
                        || method.getGenericReturnType().getTypeName().equals("S"));
    }
}
