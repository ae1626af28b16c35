package dev.statefulstack.internal.junit;

import dev.statefulstack.internal.compose.LocalApplication;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The application's values, or why the start failed. Other class loaders read it from a file. */
public final class StartOutcome {
    private static final String FILE = "outcome.properties";
    private static final String FAILURE = "failure";
    private static final String APPLICATIONS = "applications";
    private static final String VARIABLE = "variable.";
    private static final String PROPERTY = "property.";

    private final Properties values = new Properties();
    private final @Nullable Throwable cause;

    private StartOutcome(@Nullable Throwable cause) {
        this.cause = cause;
    }

    static StartOutcome of(Map<String, LocalApplication> applications) {
        StartOutcome outcome = new StartOutcome(null);
        outcome.values.setProperty(APPLICATIONS, String.join(" ", applications.keySet()));
        if (applications.size() == 1) {
            LocalApplication only = applications.values().iterator().next();
            only.variables().forEach((name, value) -> outcome.values.setProperty(VARIABLE + name, value));
            only.properties().forEach((name, value) -> outcome.values.setProperty(PROPERTY + name, value));
        }
        return outcome;
    }

    static StartOutcome of(StartFailure failure) {
        StartOutcome outcome = new StartOutcome(failure.getCause());
        outcome.values.setProperty(FAILURE, String.valueOf(failure.getMessage()));
        return outcome;
    }

    static StartOutcome read(Path directory) throws IOException {
        StartOutcome outcome = new StartOutcome(null);
        try (InputStream in = Files.newInputStream(directory.resolve(FILE))) {
            outcome.values.load(in);
        }
        return outcome;
    }

    void write(Path directory) throws IOException {
        try (OutputStream out = Files.newOutputStream(directory.resolve(FILE))) {
            values.store(out, null);
        }
    }

    /** Throws a new exception each time, because JUnit adds suppressed ones to it. */
    public void checkStarted() {
        String failure = values.getProperty(FAILURE);
        if (failure != null) {
            throw new IllegalStateException(failure, cause);
        }
    }

    /** Throws unless it is clear whose values the test wants. */
    public static void checkOneApplication(List<String> applications) {
        if (applications.isEmpty()) {
            throw new IllegalStateException(
                    "the environment has no application, so there are no variables"
                            + "\n  fix: declare it with StatefulStack.deployment(name) or externalApplication(name), and .uses(server)");
        }
        if (applications.size() > 1) {
            throw new IllegalStateException("the environment has several applications, each with its own variables"
                    + "\n  fix: call .forApplication(name) with one of " + String.join(", ", applications));
        }
    }

    public Map<String, String> variables() {
        return withPrefix(VARIABLE);
    }

    public Map<String, String> properties() {
        return withPrefix(PROPERTY);
    }

    private Map<String, String> withPrefix(String prefix) {
        String applications = values.getProperty(APPLICATIONS, "");
        checkOneApplication(applications.isEmpty() ? List.of() : List.of(applications.split(" ")));
        Map<String, String> found = new TreeMap<>();
        for (String name : values.stringPropertyNames()) {
            if (name.startsWith(prefix)) {
                found.put(name.substring(prefix.length()), values.getProperty(name));
            }
        }
        return Collections.unmodifiableMap(found);
    }
}
