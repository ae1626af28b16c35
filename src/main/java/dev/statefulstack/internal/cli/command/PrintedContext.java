package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.model.action.KubectlText;
import java.util.function.UnaryOperator;

/** Adds the kubectl context that a command works in to every command line that it prints, whichever class has written the message. */
final class PrintedContext implements UnaryOperator<String> {
    private volatile String context = "";

    /** Sets the context for all later output; empty for none. */
    void set(String name) {
        context = name;
    }

    @Override
    public String apply(String text) {
        return context.isEmpty() ? text : KubectlText.inContext(context, text);
    }
}
