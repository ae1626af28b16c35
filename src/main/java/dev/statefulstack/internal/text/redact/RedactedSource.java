package dev.statefulstack.internal.text.redact;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/** The lines of a source file without their secrets, for excerpts and diffs. The file need not parse. */
public final class RedactedSource {
    private final String text;
    private final Redactor redactor;
    private final BitSet secret = new BitSet();
    private final List<Integer> starts = new ArrayList<>();

    /** Where YAML documents begin. Each is scanned when one of its lines is first shown. */
    private final TreeSet<Integer> documents = new TreeSet<>();

    private final BitSet scanned = new BitSet();

    /** The lines that were searched for the values that the redactor knows. */
    private final BitSet searched = new BitSet();

    /** A file by itself. */
    public RedactedSource(String text) {
        this(text, Redactor.ofText(text));
    }

    /** @param redactor of the manifests that were read from it: a YAML alias puts a secret far from its name */
    public RedactedSource(String text, Redactor redactor) {
        this.text = text;
        this.redactor = redactor;
        documents.add(0);
        for (int at = 0; at < text.length(); at = end(at) + (text.startsWith("\r\n", end(at)) ? 2 : 1)) {
            starts.add(at);
            if (text.startsWith("---", at) && !text.startsWith("----", at)) {
                documents.add(at);
            }
        }
    }

    private int end(int start) {
        int end = start;
        while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
            end++;
        }
        return end;
    }

    private void scanDocument(int start) {
        if (!scanned.get(start)) {
            scanned.set(start);
            int end = Objects.requireNonNullElse(documents.higher(start), text.length());
            TextScanner.scan(text.substring(start, end))
                    .forEach(span -> secret.set(start + span.start(), start + span.end()));
        }
    }

    /** The number of lines, as {@link String#lines} counts them. */
    public int size() {
        return starts.size();
    }

    /** A line, counted from 0. */
    public String line(int index) {
        return before(index, Integer.MAX_VALUE);
    }

    /** The part of {@link #line} before a column of the source, which is counted in code points from 0. */
    public String before(int index, int column) {
        int start = starts.get(index);
        String line = text.substring(start, end(start));
        if (!searched.get(index)) {
            scanDocument(Objects.requireNonNull(documents.floor(start)));
            searched.set(index);
            redactor.find(line).forEach(span -> secret.set(start + span.start(), start + span.end()));
        }
        int end = column >= line.codePointCount(0, line.length()) ? line.length() : line.offsetByCodePoints(0, column);
        BitSet hidden = secret.get(start, start + end);
        // Indentation stays, also in a secret of several lines.
        hidden.clear(0, line.length() - line.stripLeading().length());
        StringBuilder out = new StringBuilder();
        int done = 0;
        for (int next = hidden.nextSetBit(0); next >= 0; next = hidden.nextSetBit(done)) {
            out.append(line, done, next).append(Redactor.MASK);
            done = hidden.nextClearBit(next);
        }
        return out.append(line, done, end).toString();
    }
}
