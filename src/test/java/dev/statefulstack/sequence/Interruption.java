package dev.statefulstack.sequence;

import java.util.List;

/**
 * What goes wrong at one of a command's writes, written as {@code KILLED_AFTER 2 delete pvc}. A write is a kubectl call that changes an
 * object other than a Lease, or a server.
 *
 * @param number counts, from 1, the writes whose description contains the text
 */
public record Interruption(Kind kind, int number, String text) {
    public static final Interruption NONE = new Interruption(Kind.KILLED_BEFORE, 0, "");

    public enum Kind {
        KILLED_BEFORE,
        KILLED_AFTER,
        /** This call and all later ones fail, as with an expired token. */
        DISCONNECTED_AT,
        /** This call and its repetitions fail, so the command can still record that or clean up. */
        REJECTED_AT,
        /** The pods that start from now on are not ready until time passes, as during a long copy. */
        SLOW_FROM
    }

    static Interruption parse(String line) {
        String[] words = line.split(" ", 3);
        return new Interruption(Kind.valueOf(words[0]), Integer.parseInt(words[1]), words.length > 2 ? words[2] : "");
    }

    /** Whether it has struck by the last of these writes. */
    public boolean strikes(List<String> writes) {
        return number > 0
                && writes.stream().filter(write -> write.contains(text)).count() >= number;
    }

    /** Names the write that it has struck, so that it stays there when the writes before it change. */
    public Interruption anchored(List<String> writes) {
        if (!strikes(writes)) {
            return NONE;
        } else if (!text.isEmpty()) {
            return this;
        }
        String struck = writes.get(number - 1);
        return new Interruption(
                kind,
                (int) writes.stream()
                        .limit(number)
                        .filter(write -> write.contains(struck))
                        .count(),
                struck);
    }

    @Override
    public String toString() {
        return (kind + " " + number + " " + text).strip();
    }
}
