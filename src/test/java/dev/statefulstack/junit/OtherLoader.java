package dev.statefulstack.junit;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Runs code with its own copy of all classes, and closes their loader, as Quarkus does. */
final class OtherLoader {
    private OtherLoader() {}

    /** @param hidden a regular expression for the libraries that it lacks */
    static Object call(Class<? extends Supplier<Object>> code, String hidden)
            throws IOException, ReflectiveOperationException {
        List<URL> path = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!Pattern.compile("/(" + hidden + ")/").matcher(entry).find()) {
                path.add(Path.of(entry).toUri().toURL());
            }
        }
        try (var loader = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            return ((Supplier<?>)
                            loader.loadClass(code.getName()).getConstructor().newInstance())
                    .get();
        }
    }
}
