package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.ops.health.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The line that the bootstrap gate logs while it blocks an empty member: {@code bootstrap gate: this volume is empty; waiting for
 * kafka-1; has data: kafka-2}.
 *
 * @param isWaiting whether the container has logged nothing since
 */
record GateLine(String text, boolean isWaiting) {
    private static final Pattern EMPTY = Pattern.compile("bootstrap gate: this volume is empty");
    private static final Pattern JOINED = Pattern.compile("bootstrap gate: this member has joined");
    private static final Pattern HAS_DATA = Pattern.compile("has data: ([^;]*)");

    /** The last one in a log; null if there is none, or the member has joined since. */
    static @Nullable GateLine last(List<String> lines) {
        int found = Evidence.lastIndex(lines, EMPTY);
        if (found < 0 || Evidence.lastIndex(lines, JOINED) > found) {
            return null;
        }
        String line = lines.get(found);
        return new GateLine(
                line.substring(line.indexOf(EMPTY.pattern())), found == lines.size() - 1 && line.contains("waiting"));
    }

    List<Fact> facts() {
        List<Fact> facts = new ArrayList<>(List.of(Fact.empty()));
        Matcher peers = HAS_DATA.matcher(text);
        if (peers.find()) {
            for (String peer : peers.group(1).strip().split("[, ]+", -1)) {
                // A peer may be named by its DNS name.
                String pod = peer.split("\\.", -1)[0];
                if (!pod.isEmpty()) {
                    facts.add(Fact.hasData().about(pod));
                }
            }
        }
        return facts;
    }
}
