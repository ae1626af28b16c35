import java.io.IOException;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;

/** The outcome of a run: its changes, and the differences that stay. */
final class Report {
    /** Exact classes, because newer clients derive passing failures, such as too few brokers, from the first. */
    private static final String REJECTIONS =
            "(InvalidConfiguration|InvalidTopic|InvalidRequest|PolicyViolation|UnacceptableCredential|IllegalArgument|Config)Exception";

    /** The ledger's items whose change Kafka has rejected. */
    final Set<String> rejected = new HashSet<>();

    private final List<String> differences = new ArrayList<>();
    private boolean hasFailed;

    void add(String severity, String difference, String fix) {
        differences.add(severity + ": " + difference + "; fix: " + fix);
    }

    /** Awaits a change of these items. Returns false if Kafka rejects it, which holds up no other change. Any other failure throws. */
    boolean await(String change, Future<?> result, Collection<String> items) throws ExecutionException, InterruptedException {
        try {
            result.get();
            System.out.println(change);
            return true;
        } catch (ExecutionException e) {
            if (!e.getCause().getClass().getSimpleName().matches(REJECTIONS)) {
                throw e;
            }
            add("error", "Kafka rejected this change: " + change + ": " + Clients.reason(e), "correct its declaration");
            rejected.addAll(items);
            hasFailed = true;
            return false;
        }
    }

    /** Prints the differences, and returns the exit code. */
    int finish(Path terminationLog) throws IOException {
        if (differences.isEmpty()) {
            System.out.println("topics, users, ACLs and quotas are as declared");
        } else {
            differences.forEach(System.out::println);
            Files.write(terminationLog, differences);
        }
        return hasFailed ? 1 : 0;
    }
}
