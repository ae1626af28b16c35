package dev.statefulstack;

import java.io.File;

/**
 * The main class of the CLI's jar. It is compiled for Java 8, so that an old Java prints the required version instead of an
 * {@code UnsupportedClassVersionError}.
 */
public final class Launcher {
    private static final int REQUIRED = 25;

    private Launcher() {}

    public static void main(String[] arguments) {
        String version = System.getProperty("java.specification.version");
        if (version.startsWith("1.") || Integer.parseInt(version) < REQUIRED) {
            System.err.println("statefulstack: " + System.getProperty("java.home") + " has Java "
                    + System.getProperty("java.version") + ", but Java " + REQUIRED
                    + " or newer is needed. Install it, and set JAVA_HOME and PATH to use it.");
            System.exit(2);
        }
        deleteRejectedArchive();
        Main.main(arguments);
    }

    /**
     * Deletes the start script's class archive if the JVM could not use it, so that the script builds a new one. The script
     * cannot detect a corrupt archive, or another JVM behind a shim such as macOS's {@code /usr/bin/java}.
     */
    private static void deleteRejectedArchive() {
        String archive = System.getProperty("statefulstack.archive");
        if (archive != null && !System.getProperty("java.vm.info", "").contains("sharing")) {
            new File(archive).delete();
        }
    }
}
