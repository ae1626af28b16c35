package dev.statefulstack.internal.findings;

import java.util.Collection;

/** Suggests a correction for a misspelt name, by edit distance. */
public final class Nearest {
    private Nearest() {}

    /** Returns the known name with the smallest edit distance, or an empty string if none is close. */
    public static String to(String wanted, Collection<String> known) {
        return to(wanted, known, Math.min(3, wanted.length() / 3));
    }

    /** Like {@link #to(String, Collection)}, with a maximum edit distance. */
    public static String to(String wanted, Collection<String> known, int most) {
        String best = "";
        int least = 1 + most;
        for (String name : known) {
            int distance = distance(wanted, name, least);
            if (distance < least || (distance == least && best.isEmpty() && wanted.equalsIgnoreCase(name))) {
                least = distance;
                best = name;
            }
        }
        return best;
    }

    /** Returns the Levenshtein distance, capped at {@code most}. */
    private static int distance(String a, String b, int most) {
        if (a.equalsIgnoreCase(b)) {
            return 0;
        }
        if (Math.abs(a.length() - b.length()) >= most || a.length() > 100) {
            return most;
        }
        int[] row = new int[b.length() + 1];
        for (int k = 0; k <= b.length(); k++) {
            row[k] = k;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int k = 1; k <= b.length(); k++) {
                int replaced = diagonal + (a.charAt(i - 1) == b.charAt(k - 1) ? 0 : 1);
                diagonal = row[k];
                row[k] = Math.min(replaced, 1 + Math.min(row[k], row[k - 1]));
            }
        }
        return Math.min(most, row[b.length()]);
    }
}
