package dev.statefulstack.internal.ops.shell;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.cluster.Foreground;
import dev.statefulstack.internal.ops.health.LoginShell;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs a client on this machine, with variables that lead it through a forwarded port. */
final class LocalLauncher implements ClientLauncher {
    private final Foreground foreground;
    private final Map<String, String> variables;

    /** @param placeholders what {@link PortForward#inBackground} has returned */
    LocalLauncher(Foreground foreground, LoginShell shell, Map<String, String> placeholders) {
        this.foreground = foreground;
        variables = new TreeMap<>(shell.variables());
        variables.replaceAll((name, value) -> placeholders.getOrDefault(value, value));
        variables.values().removeIf(String::isEmpty);
    }

    @Override
    public int run(List<String> program, boolean readsInput) {
        try {
            return foreground.runLocally(program, variables, readsInput);
        } catch (IOException e) {
            throw new UnusableInputException(e.getMessage()
                    + "\n  why: with --login, the client runs on this machine, because the one in the pod is always the administrator"
                    + "\n  fix: install " + program.getFirst() + ", and add it to your PATH");
        }
    }
}
