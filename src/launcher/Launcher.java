package dev.statefulstack;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The main class of the CLI's jar. It is compiled for Java 8, so that an old Java prints the required version instead of an
 * {@code UnsupportedClassVersionError}.
 */
public final class Launcher implements Runnable {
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
        Thread preloader = new Thread(new Launcher(), "statefulstack-preloader");
        preloader.setDaemon(true);
        preloader.start();
        deleteRejectedArchive();
        Main.main(arguments);
    }

    /**
     * Initializes the slowest parts of the JDK that the commands need, while the main thread starts. No class archive holds
     * them: BigDecimal's table of powers, the security providers, and the index of the jar. Our own classes stay on the main
     * thread, because two threads can deadlock in static initializers that use each other.
     */
    @Override
    public void run() {
        try {
            Class.forName("java.math.BigDecimal");
            try (InputStream resource = Launcher.class.getResourceAsStream("Launcher.class")) {
                resource.read();
            }
            MessageDigest.getInstance("SHA-256");
        } catch (ClassNotFoundException | IOException | NoSuchAlgorithmException e) {
            // The command fails with its own message if it needs that part.
        }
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
