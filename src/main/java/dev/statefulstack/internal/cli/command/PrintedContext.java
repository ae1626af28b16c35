package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.plan.action.KubectlText;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Adds the kubectl context that a command works in to every command line that it prints, whichever class has written the message. */
final class PrintedContext {
    private volatile String context = "";

    /** Sets the context for all later output; empty for none. */
    void set(String name) {
        context = name;
    }

    /** Returns a UTF-8 stream that adds the context to each printed string. */
    PrintStream addedTo(PrintStream target) {
        return new PrintStream(target, false, StandardCharsets.UTF_8) {
            @Override
            public void print(@Nullable String text) {
                super.print(context.isEmpty() || text == null ? text : KubectlText.inContext(context, text));
            }

            @Override
            public void print(@Nullable Object value) {
                print(String.valueOf(value));
            }
        };
    }
}
