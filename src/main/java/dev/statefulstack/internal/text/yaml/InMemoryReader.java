package dev.statefulstack.internal.text.yaml;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.Constant;

/**
 * A text for the library's scanner. The library's own reader takes a kilobyte at a time and copies a token anew for each,
 * so that one word of ten megabytes takes hours.
 */
final class InMemoryReader extends StreamReader {
    /** What the scanner knows as the end. */
    private static final int END = 0;

    private final String text;
    private final int[] codePoints;
    private int at;
    private int line;
    private int column;
    private int documentStart;
    private @Nullable Mark mark;

    /** @throws ReaderException for a character that YAML forbids, with its index in the text */
    InMemoryReader(String text) {
        super("");
        this.text = text;
        char[] chars = text.toCharArray();
        int[] all = new int[chars.length];
        int count = 0;
        int index = 0;
        while (index < chars.length) {
            int c = chars[index];
            if ((c < ' ' || c > '~') && c != '\n') {
                c = Character.codePointAt(chars, index);
                if (!isPrintable(c)) {
                    throw new ReaderException("", index, c, "special characters are not allowed");
                }
                index += Character.charCount(c) - 1;
            }
            all[count++] = c;
            index++;
        }
        codePoints = count == all.length ? all : Arrays.copyOf(all, count);
    }

    @Override
    public Mark getMark() {
        // The scanner asks several times at each place, and a mark is immutable.
        if (mark == null || mark.getPointer() != at) {
            mark = new Mark("", at, line, column, codePoints, at);
        }
        return mark;
    }

    @Override
    public void forward() {
        forward(1);
    }

    @Override
    public void forward(int length) {
        for (int i = 0; i < length && at < codePoints.length; i++) {
            int c = codePoints[at++];
            if (Constant.LINEBR.has(c) || (c == '\r' && peek() != '\n')) {
                line++;
                column = 0;
            } else if (c != 0xFEFF) {
                column++;
            }
        }
    }

    @Override
    public int peek() {
        return at < codePoints.length ? codePoints[at] : END;
    }

    @Override
    public int peek(int index) {
        return at + index < codePoints.length ? codePoints[at + index] : END;
    }

    @Override
    public String prefix(int length) {
        int count = Math.min(length, codePoints.length - at);
        // Without surrogate pairs, both have the same indexes.
        return codePoints.length == text.length() ? text.substring(at, at + count) : new String(codePoints, at, count);
    }

    @Override
    public String prefixForward(int length) {
        String prefix = prefix(length);
        at += length;
        column += length;
        return prefix;
    }

    @Override
    public int getColumn() {
        return column;
    }

    @Override
    public int getDocumentIndex() {
        return at - documentStart;
    }

    @Override
    public void resetDocumentIndex() {
        documentStart = at;
    }

    @Override
    public int getIndex() {
        return at;
    }

    @Override
    public int getLine() {
        return line;
    }
}
