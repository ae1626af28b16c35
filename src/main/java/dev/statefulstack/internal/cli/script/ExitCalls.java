package dev.statefulstack.internal.cli.script;

import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds calls that exit the JVM in a compiled class, before it is loaded. Scripts run in the JVM of Maven or of a test,
 * and an exit code 0 from a script would hide that nothing was written.
 *
 * <p>Looks at the constant pool, which names every method that the class calls or refers to (JVMS 4.4).
 */
final class ExitCalls {
    private static final Set<String> EXIT_METHODS =
            Set.of("java/lang/System.exit", "java/lang/Runtime.exit", "java/lang/Runtime.halt");

    private ExitCalls() {}

    /** Returns the name of a call that exits the JVM, such as {@code System.exit}, or null. */
    static @Nullable String in(byte[] classFile) {
        for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
            if (entry instanceof MethodRefEntry method) {
                String name =
                        method.owner().asInternalName() + "." + method.name().stringValue();
                if (EXIT_METHODS.contains(name)) {
                    return name.substring(name.lastIndexOf('/') + 1);
                }
            }
        }
        return null;
    }
}
