package dev.statefulstack.script;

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
final class ScriptClasses extends ClassLoader {
    private final Map<String, byte[]> bytecode = new ConcurrentHashMap<>();

    ScriptClasses() {
        super("script", ScriptClasses.class.getClassLoader());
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
