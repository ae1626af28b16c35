package dev.statefulstack.internal.maven;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.maven.plugin.MojoExecutionException;

/**
 * The library that the project's own classes are compiled against.
 *
 * <p>A goal runs in Maven's class loader, which has a second copy of the library. The project's stacks are not instances of
 * that copy's classes. So commands run in an isolated class loader over the project's class path, and only JDK types cross
 * the boundary.
 */
final class Library implements AutoCloseable {
    private static final String MAIN = "dev.statefulstack.Main";

    private static final String COORDINATES = "META-INF/maven/dev.statefulstack/statefulstack/pom.properties";

    private final URLClassLoader loader;

    /**
     * The result of a command.
     *
     * @param warnings warnings and informational messages
     * @param failure the error message; empty on success
     */
    record Outcome(int exitCode, String out, String warnings, String failure) {}

    private Library(URLClassLoader loader) {
        this.loader = loader;
    }

    /**
     * Loads the library from a class path.
     *
     * @param classPath the project's class path
     * @param own the plugin's class path, used if the project does not depend on the library, which scripts do not require
     * @throws MojoExecutionException if the project depends on another version than the plugin's
     */
    static Library on(List<File> classPath, List<File> own, String pluginVersion) throws MojoExecutionException {
        try (Library projects = new Library(loader(classPath))) {
            if (projects.loader.getResource(MAIN.replace('.', '/') + ".class") != null) {
                projects.requireVersion(pluginVersion);
                return new Library(loader(classPath));
            }
        }
        List<File> both = new ArrayList<>(classPath);
        both.addAll(own);
        return new Library(loader(both));
    }

    static URLClassLoader loader(List<File> classPath) throws MojoExecutionException {
        URL[] urls = new URL[classPath.size()];
        for (int i = 0; i < urls.length; i++) {
            try {
                urls[i] = classPath.get(i).toURI().toURL();
            } catch (MalformedURLException e) {
                throw new MojoExecutionException("an entry of the class path is not a file: " + classPath.get(i), e);
            }
        }
        return new IsolatedLoader(urls);
    }

    /** Returns the value for {@code --class-path}, without missing entries, which jshell rejects. */
    String classPath() {
        List<String> files = new ArrayList<>();
        for (URL url : loader.getURLs()) {
            File file = new File(java.net.URI.create(url.toString()));
            if (file.exists()) {
                files.add(file.getPath());
            }
        }
        return String.join(File.pathSeparator, files);
    }

    /** A resource of the library, such as the startup file of jshell. */
    byte[] resource(String name) throws MojoExecutionException {
        try (InputStream stream = loader.getResourceAsStream(name)) {
            if (stream == null) {
                throw new MojoExecutionException(name + " is not in the library");
            }
            return stream.readAllBytes();
        } catch (IOException e) {
            throw new MojoExecutionException(name + " cannot be read from the library: " + e, e);
        }
    }

    /** Runs a command, and waits until it finishes. */
    Outcome run(List<String> command) throws MojoExecutionException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        return run(command, out, out);
    }

    /** Runs a long command, and streams its output instead of collecting it in the outcome. */
    Outcome run(List<String> command, OutputStream live) throws MojoExecutionException {
        return run(command, live, new ByteArrayOutputStream());
    }

    private Outcome run(List<String> command, OutputStream target, ByteArrayOutputStream out)
            throws MojoExecutionException {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        ByteArrayOutputStream failure = new ByteArrayOutputStream();
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try (PrintStream outStream = new PrintStream(target, false, StandardCharsets.UTF_8);
                PrintStream errStream = new PrintStream(err, false, StandardCharsets.UTF_8);
                PrintStream failureStream = new PrintStream(failure, false, StandardCharsets.UTF_8)) {
            int exitCode =
                    (int) main().invoke(null, outStream, errStream, failureStream, command.toArray(new String[0]));
            outStream.flush();
            errStream.flush();
            failureStream.flush();
            String remarks = text(err);
            String failed = text(failure);
            // Some commands report a failure on standard output, others among their warnings.
            if (exitCode != 0 && failed.isEmpty() && out.size() == 0) {
                failed = remarks;
                remarks = "";
            }
            return new Outcome(exitCode, out.toString(StandardCharsets.UTF_8), remarks, exitCode == 0 ? "" : failed);
        } catch (InvocationTargetException e) {
            throw new MojoExecutionException(
                    "the library failed: " + e.getCause() + "\n  fix: run with -e, and report the stack trace",
                    e.getCause());
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new MojoExecutionException("the project's statefulstack cannot be run: " + e, e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static String text(ByteArrayOutputStream bytes) {
        return bytes.toString(StandardCharsets.UTF_8).stripTrailing();
    }

    private Method main() throws ReflectiveOperationException {
        return Class.forName(MAIN, true, loader)
                .getMethod("run", PrintStream.class, PrintStream.class, PrintStream.class, String[].class);
    }

    /** Goals pass flags that only their own version is sure to have. */
    private void requireVersion(String pluginVersion) throws MojoExecutionException {
        Properties coordinates = new Properties();
        // Classes in a directory have none, as in the build of the library itself.
        if (loader.getResource(COORDINATES) != null) {
            try (InputStream stream = loader.getResourceAsStream(COORDINATES)) {
                coordinates.load(stream);
            } catch (IOException e) {
                throw new MojoExecutionException(COORDINATES + " cannot be read from the library: " + e, e);
            }
        }
        String version = coordinates.getProperty("version", pluginVersion);
        if (!version.equals(pluginVersion)) {
            throw new MojoExecutionException(
                    "the project depends on statefulstack " + version + ", and the plugin is " + pluginVersion
                            + "\n  why: the goals run the project's copy of the library"
                            + "\n  fix: give both the same version, for example with a property statefulstack.version");
        }
    }

    @Override
    public void close() throws MojoExecutionException {
        try {
            loader.close();
        } catch (IOException e) {
            throw new MojoExecutionException("the class path cannot be closed: " + e, e);
        }
    }
}
