package dev.statefulstack.internal.stored;

import dev.statefulstack.internal.text.values.Names;

/**
 * One backup, as {@code backup.sh list} prints it. Each format has added words at the end, which the earlier ones lack.
 *
 * @param test {@code none}, or {@code passed} or {@code failed} with an at sign and the time
 * @param heldUntil the time before which it does not expire; empty for none
 * @param version that of the servers; empty if it is unknown
 * @param origin the history and the time that its cluster was restored from, with an at sign; empty for none
 * @param sample how many of its parts have passed, such as {@code 3/12}; empty if it is tested as a whole
 */
public record BackupLine(
        String time,
        String history,
        String ref,
        long bytes,
        String test,
        boolean isKept,
        String heldUntil,
        String version,
        String origin,
        boolean hasChecksumErrors,
        String sample) {
    /** Whether the words of a line describe a backup. */
    public static boolean is(String[] words) {
        return words.length >= 7 && words[0].equals("backup") && Names.isDecimal(words[4], 18);
    }

    public static BackupLine of(String[] words) {
        return new BackupLine(
                words[1],
                words[2],
                words[3],
                Long.parseLong(words[4]),
                words[5],
                words[6].equals("yes"),
                optional(words, 9),
                optional(words, 10),
                optional(words, 11),
                !optional(words, 12).isEmpty(),
                optional(words, 13));
    }

    /** Returns a word of any line of the list; empty if the line's format lacks it, or it has no value. */
    public static String optional(String[] words, int index) {
        return index >= words.length || words[index].matches("-|unknown") ? "" : words[index];
    }

    /** Whether the ref is a label of pgBackRest. Its history then has a WAL archive, which the first format does not list. */
    public boolean hasArchive() {
        return ref.endsWith("F");
    }

    public String retention() {
        return isKept ? "; never expires" : heldUntil.isEmpty() ? "" : "; kept until " + heldUntil;
    }

    public boolean hasFailed() {
        return test.startsWith("failed");
    }
}
