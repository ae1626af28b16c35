package dev.statefulstack.internal.ops.shell;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Foreground;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.plan.action.KubectlText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** {@code shell}: runs the system's client against a member, as the administrator or as a login. */
public final class Shell {
    /** A word is made of bare and quoted parts, as in a POSIX shell, but without escapes and variables. */
    private static final Pattern WORD = Pattern.compile("\\G\\s*+((?:[^\\s'\"]++|'[^']*+'|\"[^\"]*+\")++)");

    private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"");

    private final ClientLauncher launcher;
    private final PrintStream err;
    private final LiveStack.Member member;
    private final ClientShell client;
    private final boolean isTerminal;

    /** @param account null for the administrator, whose credentials the pod already has */
    public Shell(
            Cluster cluster,
            Foreground kubectl,
            LiveStack stack,
            LiveStack.Member member,
            @Nullable Account account,
            boolean isTerminal,
            PrintStream err) {
        StackOps system = Destination.system(stack);
        LoginShell shell = account == null
                ? LoginShell.inPod(system.shell(member.set(), member.name()))
                : system.shellAs(member.set(), member.name(), account);
        this.launcher = shell.isLocal()
                ? new LocalLauncher(
                        kubectl, shell, new PortForward(cluster, kubectl, stack, account, err).inBackground(member))
                : new PodLauncher(cluster.kube(), kubectl, member, shell, isTerminal, err);
        this.err = err;
        this.member = member;
        this.client = shell.client();
        this.isTerminal = isTerminal;
    }

    /** Runs one command, and returns its exit code. */
    public int run(List<String> command) {
        return launcher.run(client.command().apply(command), true);
    }

    /**
     * Opens the client's prompt, and returns its exit code.
     *
     * @param in is read only for a client without a prompt
     */
    public int open(BufferedReader in) {
        if (isTerminal) {
            err.println(Printable.line("Connected to " + member.name() + ". Press Ctrl-D to leave."));
            if (!client.interactive().contains(client.example().getFirst())) {
                err.println("Try: " + KubectlText.line(client.example()));
            }
        }
        try {
            return client.interactive().isEmpty() ? prompt(in) : launcher.run(client.interactive(), true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs each line as a command of the client. Without a terminal, it stops at the first failure. */
    private int prompt(BufferedReader in) throws IOException {
        String program = client.example().getFirst();
        int exitCode = 0;
        while (isTerminal || exitCode == 0) {
            err.print(isTerminal ? program + "> " : "");
            err.flush();
            String line = in.readLine();
            if (line == null || line.strip().matches("exit|quit")) {
                err.print(isTerminal && line == null ? "\n" : "");
                break;
            }
            List<String> words = words(line);
            if (words == null) {
                err.println("a quote is not closed");
                exitCode = 2;
            } else if (!words.isEmpty()) {
                if (!words.getFirst().equals(program)) {
                    words.addFirst(program);
                }
                exitCode = launcher.run(client.command().apply(words), isTerminal);
            }
        }
        return exitCode;
    }

    /** Returns null if a quote is not closed. */
    private static @Nullable List<String> words(String line) {
        List<String> words = new ArrayList<>();
        int end = 0;
        for (MatchResult word : WORD.matcher(line).results().toList()) {
            words.add(QUOTED.matcher(word.group(1)).replaceAll("$1$2"));
            end = word.end();
        }
        return line.substring(end).isBlank() ? words : null;
    }
}
