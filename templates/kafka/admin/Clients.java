import java.io.*;
import java.util.*;
import java.util.function.ToIntFunction;

/** What all users of Kafka's clients share. */
final class Clients {
    private Clients() {}

    /** Returns the configuration in the variables CLIENT_CONFIG and BOOTSTRAP_SERVERS. */
    static Properties config() throws IOException {
        Properties config = new Properties();
        config.load(new StringReader(System.getenv("CLIENT_CONFIG")));
        config.put("bootstrap.servers", System.getenv("BOOTSTRAP_SERVERS"));
        config.put("enable.metrics.push", "false");
        return config;
    }

    /** Hides SLF4J's notice that it has no logger. Failures arrive as exceptions. */
    static void silenceLogging() {
        PrintStream err = System.err;
        System.setErr(new PrintStream(OutputStream.nullOutputStream()));
        try {
            org.slf4j.LoggerFactory.getILoggerFactory();
        } finally {
            System.setErr(err);
        }
    }

    /** Returns the root cause in one line. */
    static String reason(Throwable failure) {
        if (failure.getCause() != null) {
            return reason(failure.getCause());
        }
        String text = (failure.getClass().getSimpleName() + ": " + failure.getMessage()).replaceAll("\\s+", " ");
        return text.substring(0, Math.min(400, text.length()));
    }

    /** Splits items into requests of a limited weight. A heavier item gets a request of its own. */
    static <T> List<List<T>> batches(Collection<T> items, int limit, ToIntFunction<T> weight) {
        List<List<T>> batches = new ArrayList<>();
        int sum = 0;
        for (T item : items) {
            sum += weight.applyAsInt(item);
            if (batches.isEmpty() || sum > limit) {
                batches.add(new ArrayList<>());
                sum = weight.applyAsInt(item);
            }
            batches.get(batches.size() - 1).add(item);
        }
        return batches;
    }

    static <T> List<List<T>> batches(Collection<T> items) {
        return batches(items, 500, item -> 1);
    }
}
