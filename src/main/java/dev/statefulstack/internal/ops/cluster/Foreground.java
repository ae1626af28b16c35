package dev.statefulstack.internal.ops.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Runs kubectl or a client for as long as the user wants, without a timeout. For all other calls, see {@link Kube}. */
public interface Foreground {
    /**
     * Runs kubectl with the standard output and error of this process, and returns its exit code.
     *
     * @param readsInput whether it also gets the standard input
     */
    int attach(List<String> arguments, boolean readsInput);

    /** Runs kubectl with the standard error of this process, passes on each line of its output, and returns its exit code. */
    int follow(List<String> arguments, Consumer<String> lines);

    /** Like {@link #attach}, for another program on this machine, with more environment variables. */
    int runLocally(List<String> program, Map<String, String> variables, boolean readsInput) throws IOException;

    /** Returns the kubectl on the user's PATH. The context is empty for the current one. */
    static Foreground in(String context) {
        return new KubectlProcess(context);
    }
}
