package dev.statefulstack.boot;

import java.nio.file.Path;
import org.opentest4j.TestAbortedException;

/** What this machine can run. */
final class Machines {
    private static Namespaces namespaces;

    private Machines() {}

    /** Those of this run, made once. Where the machine allows none, it ends the test. */
    static synchronized Namespaces here() {
        String refused = System.getenv("BOOT_REFUSED");
        if (refused == null) {
            throw new IllegalStateException("boot tests run in a JVM that src/boot/bin/java starts: mvn verify -Pboot");
        }
        if (!refused.isEmpty()) {
            leaveOut("this test", WayToNamespaces.text(refused, Path.of("/")));
        }
        if (namespaces == null) {
            namespaces = new Namespaces();
        }
        return namespaces;
    }

    /** Ends a test that this machine cannot run, and says so. In CI that is a failure. */
    static void leaveOut(String test, String reason) {
        String said = test + " is left out: " + reason;
        System.out.println("boot tests: " + said);
        if ("true".equals(System.getenv("CI"))) {
            throw new AssertionError("in CI nothing is left out. " + said);
        }
        throw new TestAbortedException(reason);
    }
}
