package dev.statefulstack.internal.ops.secrets;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A renewed certificate that its readers may not have loaded yet. The Secret records it in {@link Secret#PROGRESS}, in one write
 * with the certificate, so a killed run cannot forget it.
 *
 * @param time identifies the restarts that belong to it
 * @param oldPods identifies the pods that started with the former certificate; null until they have been listed
 */
public record Renewal(Instant time, @Nullable Set<String> oldPods) {
    private static final String MARK = "renewal";
    private static final String PODS = "pods";

    /** Returns null if the Secret records no renewal. */
    static @Nullable Renewal of(Secret secret) {
        List<String> words = List.of(secret.progress().split(" ", -1));
        if (words.size() < 2 || !words.get(0).equals(MARK)) {
            return null;
        }
        try {
            return new Renewal(
                    Instant.parse(words.get(1)),
                    words.size() > 2 ? new TreeSet<>(words.subList(3, words.size())) : null);
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    /** Returns the value of the annotation. */
    String text() {
        return (MARK + " " + time
                        + (oldPods == null ? "" : " " + PODS + " " + String.join(" ", new TreeSet<>(oldPods))))
                .strip();
    }
}
