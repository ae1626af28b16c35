package dev.statefulstack.internal.maven;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import org.jspecify.annotations.Nullable;

/** A class loader that shares no classes with Maven, and no open jars with the goals of other modules. */
final class IsolatedLoader extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    IsolatedLoader(URL[] classPath) {
        super(classPath, getPlatformClassLoader());
    }

    /**
     * The inherited method takes the jar from a cache of the whole JVM, and closes it with this loader, even while another goal
     * reads from it. Source: pmd/pmd issue 4899.
     */
    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        URL resource = getResource(name);
        if (resource == null) {
            return null;
        }
        try {
            URLConnection connection = resource.openConnection();
            connection.setUseCaches(false);
            return connection.getInputStream();
        } catch (IOException e) {
            // As the inherited method does.
            return null;
        }
    }
}
