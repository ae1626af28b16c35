package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.change.UnusableInputException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A command ends before its last step. The message says why, and what to do. */
public final class StoppedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isPause;

    @SuppressWarnings("serial") // List.copyOf is serializable
    private final List<String> namespaces;

    private StoppedException(String message, boolean isPause, List<String> namespaces) {
        super(message);
        this.isPause = isPause;
        this.namespaces = List.copyOf(namespaces);
    }

    /** Nothing is wrong, but a person has to act or decide. */
    public static StoppedException paused(String message) {
        return new StoppedException(message, true, List.of());
    }

    public static StoppedException failed(String message) {
        return new StoppedException(message, false, List.of());
    }

    /** Combines the stops of several stacks. It is a pause only if each of them is. */
    public static StoppedException all(List<StoppedException> stops) {
        return stops.size() == 1
                ? stops.getFirst()
                : new StoppedException(
                        stops.stream().map(StoppedException::getMessage).collect(Collectors.joining("\n")),
                        stops.stream().allMatch(StoppedException::isPause),
                        stops.stream()
                                .flatMap(each -> each.namespaces.stream())
                                .distinct()
                                .toList());
    }

    /** A failure that {@code doctor} may explain. */
    public static StoppedException failedIn(List<String> namespaces, String message) {
        return new StoppedException(message, false, namespaces);
    }

    /**
     * Runs a part of a procedure, and puts the message of its failure between two strings. A read that fails now is a failure of
     * the procedure, because the cluster may have changed already.
     */
    public static void within(String first, String last, Runnable work) {
        within(first, () -> last, work);
    }

    /** The same with advice that depends on how far the work has come. */
    public static void within(String first, Supplier<String> last, Runnable work) {
        try {
            work.run();
        } catch (StoppedException e) {
            throw new StoppedException(first + e.getMessage() + last.get(), e.isPause, e.namespaces);
        } catch (UnusableInputException e) {
            throw failed(first + e.getMessage() + last.get());
        }
    }

    /** Runs work before anything has changed, and names the environment in its failure. */
    public static void inEnvironment(String name, Runnable work) {
        try {
            work.run();
        } catch (StoppedException e) {
            throw e.diagnosedIn(name);
        } catch (UnusableInputException e) {
            throw new UnusableInputException("in " + name + ": " + e.getMessage());
        }
    }

    /** Returns a copy that names one of several environments, and has no namespace that another would diagnose in its cluster. */
    public StoppedException diagnosedIn(String environment) {
        return new StoppedException("in " + environment + ": " + getMessage(), isPause, List.of());
    }

    /** Returns a copy whose message has no secret that the log knows. */
    public StoppedException redactedBy(ProgressLog log) {
        return new StoppedException(log.withoutKnownSecrets(String.valueOf(getMessage())), isPause, namespaces);
    }

    public boolean isPause() {
        return isPause;
    }

    /** The namespaces to diagnose; an empty string is that of the context. */
    public List<String> namespaces() {
        return namespaces;
    }
}
