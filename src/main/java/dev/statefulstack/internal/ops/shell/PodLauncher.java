package dev.statefulstack.internal.ops.shell;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.ops.cluster.Foreground;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.text.values.ShellWords;
import dev.statefulstack.internal.text.values.Template;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Runs a client in a member's container.
 *
 * <p>{@code kubectl exec} sets no variables, its arguments reach the audit log, and its standard input belongs to the user. So a second
 * {@code kubectl exec} writes a login's secrets into a named pipe, which stores nothing, and the first reads them before it starts the
 * client. Each side gives up after a minute without the other.
 *
 * @param isTerminal whether the program gets a terminal. Without one, its output arrives byte for byte
 */
record PodLauncher(
        Kube kube, Foreground kubectl, LiveStack.Member member, LoginShell shell, boolean isTerminal, PrintStream err)
        implements ClientLauncher {
    /** Every container has this directory, in memory and writable. */
    private static final String PIPES = "/dev/shm/statefulstack-";

    @Override
    public int run(List<String> program, boolean readsInput) {
        List<String> words =
                exec(!readsInput ? List.of() : isTerminal ? List.of("--stdin", "--tty") : List.of("--stdin"));
        if (!shell.variables().isEmpty() || !shell.file().isEmpty()) {
            String pipe = PIPES + UUID.randomUUID();
            Thread sender = new Thread(() -> send(pipe), "login-sender");
            sender.setDaemon(true);
            sender.start();
            words.addAll(List.of(
                    "sh",
                    "-c",
                    Template.load("shell/receive.sh").fill("descriptor", Integer.toString(LoginShell.DESCRIPTOR)),
                    pipe));
        }
        words.addAll(program);
        return kubectl.attach(words, readsInput);
    }

    private void send(String pipe) {
        StringBuilder script = new StringBuilder();
        shell.variables()
                .forEach((name, value) -> script.append("export " + name + "=" + ShellWords.quote(value) + "\n"));
        script.append("login_file=" + ShellWords.quote(shell.file()) + "\nlogin_received=yes\n");
        List<String> words = exec(List.of("--stdin"));
        words.addAll(List.of("sh", "-c", Template.load("shell/send.sh").fill(), pipe));
        Kube.Result result = kube.run(Kube.QUICK, script.toString(), words);
        if (!result.isSuccess()) {
            err.println(Printable.text(
                    "shell: kubectl cannot pass the login to " + member.name() + ": " + result.problem()));
            err.flush();
        }
    }

    private List<String> exec(List<String> options) {
        List<String> words = new ArrayList<>(
                Kube.in(member.set().namespace(), List.of("exec", member.name(), "-c", member.container())));
        words.addAll(options);
        words.add("--");
        return words;
    }
}
