package dev.statefulstack;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs one test method without Maven, for {@code src/release/tests.sh}. */
final class ReleaseTestLauncher implements TestExecutionListener {
    /** From best to worst. */
    private static final List<String> OUTCOMES = List.of("passed", "skipped", "known-fault", "failed");

    private final PrintStream log;
    private int worst = -1;

    private ReleaseTestLauncher(PrintStream log) {
        this.log = log;
    }

    /** Takes the method's selector, and the file for the outcome. */
    public static void main(String[] arguments) throws IOException {
        // The test's cluster ends with this JVM, which must not outlive a killed runner.
        var _ = ProcessHandle.current().parent().orElseThrow().onExit().thenRun(() -> System.exit(1));
        Files.writeString(Path.of(arguments[1]), run(arguments[0], System.out));
        System.exit(0);
    }

    /** Returns the worst outcome of the method's invocations. */
    static String run(String selector, PrintStream log) {
        var listener = new ReleaseTestLauncher(log);
        var request = LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectMethod(selector));
        LauncherFactory.create().execute(request.build(), listener);
        return listener.worst < 0 ? "skipped" : OUTCOMES.get(listener.worst);
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        add(test, "skipped");
        log.println(reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            add(
                    test,
                    result.getThrowable().filter(ReleaseTestLauncher::isKnown).isPresent() ? "known-fault" : "failed");
        } else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            add(test, "skipped");
        } else if (test.isTest()) {
            add(test, "passed");
        }
        result.getThrowable().ifPresent(problem -> problem.printStackTrace(log));
    }

    private static boolean isKnown(Throwable problem) {
        return String.valueOf(problem.getMessage()).startsWith("known faults:")
                && List.of(problem.getSuppressed()).stream().allMatch(ReleaseTestLauncher::isKnown);
    }

    private synchronized void add(TestIdentifier test, String outcome) {
        worst = Math.max(worst, OUTCOMES.indexOf(outcome));
        log.println(outcome + ": " + test.getDisplayName());
    }
}
