package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.ops.cluster.Interruption;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.CommandUser;
import dev.statefulstack.internal.plan.action.KubectlText;
import java.io.Console;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** The person at the command line, for the commands that change a cluster. */
record Terminal(Commands commands, String context, boolean yes) implements CommandUser {
    /** The exit code of a command that waits for an approval, a flag or a manual step. */
    static final int PAUSED = 3;

    @Override
    @SuppressWarnings("SystemConsoleNull") // since Java 25, it is null again without a terminal
    public boolean approves() {
        Console console = System.console();
        if (yes || console == null || !console.isTerminal()) {
            return yes;
        }
        String answer = console.readLine("Apply this to %s? Type yes: ", Printable.line(context));
        return answer != null && answer.strip().equals("yes");
    }

    @Override
    public void diagnose(String namespace) {
        diagnose(namespace, List.of());
    }

    @Override
    public void diagnose(String namespace, List<String> stacks) {
        List<String> doctor = new ArrayList<>(List.of("doctor", "--ask-servers"));
        if (!context.isEmpty()) {
            doctor.add("--context=" + context);
        }
        if (!namespace.isEmpty()) {
            doctor.add("--namespace=" + namespace);
        }
        stacks.forEach(stack -> doctor.add("--stack=" + stack));
        commands.out.println("$ statefulstack " + KubectlText.line(doctor));
        Commands.run(commands.out, commands.out, commands.out, doctor.toArray(String[]::new));
    }

    /** Runs a command's work, and turns its failures into a message and an exit code. */
    static int exitCode(Commands commands, String command, Work work) {
        String message;
        int exitCode = 2;
        try {
            return work.run();
        } catch (StoppedException e) {
            message = command + ": " + e.getMessage();
            exitCode = e.isPause() ? PAUSED : 1;
        } catch (UnusableInputException e) {
            message = command + ": " + e.getMessage();
        } catch (UserError e) {
            message = String.valueOf(e.getMessage());
            exitCode = e.exitCode();
        } catch (UncheckedIOException e) {
            message = command + ": a file cannot be read: " + e.getCause();
        }
        commands.out.flush();
        if (!Interruption.hasBegun()) {
            commands.failure.println(Printable.text(message));
        }
        return exitCode;
    }

    /** Returns an exit code. */
    interface Work {
        int run() throws UserError;
    }
}
