package dev.statefulstack.internal.cli.script;

import dev.statefulstack.internal.generate.ScriptLines;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Loads a script's compiled classes. Its parent is this library's class loader.
 *
 * <p>The parent of jshell's loader is the system class loader, which lacks this library under Maven. A class path given
 * to jshell would load a second copy of the library, whose {@code emit} has no receiver.
 */
final class ScriptClasses extends ClassLoader implements ScriptLines {
    private final Script script;
    private final Map<String, Integer> offsets = new ConcurrentHashMap<>();
    private final Map<String, byte[]> bytecode = new ConcurrentHashMap<>();

    ScriptClasses(Script script) {
        super("script", ScriptClasses.class.getClassLoader());
        this.script = script;
    }

    void add(Recording.Line line) {
        offsets.putIfAbsent(line.className() + ":" + line.line(), line.offset());
    }

    @Override
    public String locate(String className, int line) {
        // A nested class has the lines of the class around it.
        for (int end = className.length(); end > 0; end = className.lastIndexOf('$', end - 1)) {
            Integer offset = offsets.get(className.substring(0, end) + ":" + line);
            if (offset != null) {
                return script.line(offset);
            }
        }
        return "";
    }

    /** Adds a class, which is defined on first use. */
    void add(String name, byte[] bytes) {
        bytecode.put(name, bytes);
    }

    /**
     * Calls a static method without parameters.
     *
     * @throws Throwable whatever it throws, or why it cannot be called
     */
    void call(String className, String method) throws Throwable {
        Method called = loadClass(className).getDeclaredMethod(method);
        called.setAccessible(true);
        try {
            called.invoke(null);
        } catch (InvocationTargetException e) {
            throw e.getCause() == null ? e : e.getCause();
        }
    }

    /** Child-first, because searching the parent's jars takes as long as defining all the script's classes. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            return bytecode.containsKey(name) && findLoadedClass(name) == null
                    ? findClass(name)
                    : super.loadClass(name, resolve);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] bytes = bytecode.get(name);
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }
}
