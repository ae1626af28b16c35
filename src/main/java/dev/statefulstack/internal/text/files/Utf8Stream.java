package dev.statefulstack.internal.text.files;

import dev.statefulstack.annotation.Internal;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A UTF-8 stream for all console output. The JVM's own streams use the locale's charset, and print a question mark
 * for each character that it lacks.
 */
@Internal
public final class Utf8Stream extends PrintStream {
    private final boolean isStandardStream;

    private final @Nullable UnaryOperator<String> edit;

    private Utf8Stream(PrintStream to, boolean isStandardStream, @Nullable UnaryOperator<String> edit) {
        super(to, false, StandardCharsets.UTF_8);
        this.isStandardStream = isStandardStream;
        this.edit = edit;
    }

    /** Returns a stream that passes each printed string through a function, and then writes it to this one. */
    public Utf8Stream editing(UnaryOperator<String> function) {
        return new Utf8Stream(this, isStandardStream, function);
    }

    @Override
    public void print(@Nullable String text) {
        super.print(edit == null || text == null ? text : edit.apply(text));
    }

    @Override
    public void print(@Nullable Object value) {
        print(String.valueOf(value));
    }

    /** Writes UTF-8 to another stream, regardless of that stream's charset. */
    public static Utf8Stream to(PrintStream stream) {
        return stream instanceof Utf8Stream already
                ? already
                : new Utf8Stream(stream, stream.equals(System.out) || stream.equals(System.err), null);
    }

    /** The JVM's standard output. */
    public static Utf8Stream out() {
        return to(System.out);
    }

    /** The JVM's standard error. */
    public static Utf8Stream err() {
        return to(System.err);
    }

    /** Whether it writes to the JVM's standard output or error, which may be a terminal, and not to a buffer. */
    public boolean isStandardStream() {
        return isStandardStream;
    }
}
