package dev.statefulstack.script;

import dev.statefulstack.check.Nearest;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Suggests a correction for a call that does not compile. */
final class Suggestions {
    private static final Pattern METHOD = Pattern.compile("symbol: +method (\\w+)\\(");

    private Suggestions() {}

    /** Returns a line to append to the compiler's message, or an empty string. */
    static String by(String message) {
        if (message.startsWith("no suitable method found for emit(java.lang.String)")) {
            return "\n  fix: remove .yaml(): emit takes the stack itself";
        }
        Matcher method = METHOD.matcher(message);
        int location = message.indexOf("location:");
        if (!method.find() || location < 0) {
            return "";
        }
        String nearest = Nearest.to(method.group(1), methods(message.substring(location)));
        return nearest.isEmpty() ? "" : "\n  did you mean " + nearest + "?";
    }

    /** The method names of the stack type that the compiler's location mentions. */
    private static Set<String> methods(String location) {
        Set<String> names = new TreeSet<>();
        for (Class<?> type : types()) {
            if (Pattern.compile("\\b" + type.getSimpleName() + "\\b")
                    .matcher(location)
                    .find()) {
                for (Method method : type.getMethods()) {
                    names.add(method.getName());
                }
            }
        }
        return names;
    }

    /** The factory class and the stack types that it returns. */
    private static List<Class<?>> types() {
        List<Class<?>> types = new ArrayList<>();
        try {
            Class<?> factory = Class.forName("dev.statefulstack.StatefulStack");
            types.add(factory);
            for (Method method : factory.getMethods()) {
                types.add(method.getReturnType());
            }
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
        return types;
    }
}
