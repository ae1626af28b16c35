package dev.statefulstack.internal.ops.health;

import dev.statefulstack.internal.text.values.Lists;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A system's own client. No program may have a password in its arguments, or write one to a file.
 *
 * @param interactive the program with a prompt; empty if the image has none, so that each typed line becomes a command
 * @param command turns a typed command into the program that runs it with the address, TLS and credentials
 * @param example a read-only command that works as typed. Its first word is the system's client
 */
public record ClientShell(List<String> interactive, UnaryOperator<List<String>> command, List<String> example) {
    public ClientShell {
        interactive = List.copyOf(interactive);
        example = List.copyOf(example);
    }

    /** For a container in which the clients need no options. */
    public static ClientShell configured(List<String> interactive, String... example) {
        return new ClientShell(interactive, UnaryOperator.identity(), List.of(example));
    }

    /** For a client that needs options, which are added to commands that start with it. */
    public static ClientShell withOptions(String client, List<String> options, String... exampleArguments) {
        List<String> connected = Lists.concat(List.of(client), options);
        return new ClientShell(
                connected,
                typed -> typed.getFirst().equals(client)
                        ? Lists.concat(connected, typed.subList(1, typed.size()))
                        : typed,
                Lists.concat(List.of(client), List.of(exampleArguments)));
    }

    /** For tools without a prompt: bash, after a script that exports functions and variables. */
    public static ClientShell bash(String script, String... example) {
        List<String> run = List.of("bash", "-c", script + "\n\"$@\"", "bash");
        return new ClientShell(
                Lists.concat(run, List.of("exec", "env", "HISTFILE=/dev/null", "PS1=\\h$ ", "bash", "--norc")),
                typed -> Lists.concat(run, typed),
                List.of(example));
    }

    /** Returns this client behind a program that runs its arguments, such as {@code env}. */
    public ClientShell startedBy(String... program) {
        List<String> first = List.of(program);
        return new ClientShell(
                Lists.concat(first, interactive), typed -> Lists.concat(first, command.apply(typed)), example);
    }
}
