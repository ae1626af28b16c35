package dev.statefulstack.internal.cli.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/** What all subcommands share: {@code --help}, {@code --version} and the output streams. A call returns the exit code. */
@Command(
        mixinStandardHelpOptions = true,
        versionProvider = Commands.Version.class,
        exitCodeListHeading = "Exit codes:%n")
@SuppressWarnings("NullAway.Init") // picocli sets the parent
abstract class CommandBase implements Callable<Integer> {
    @ParentCommand
    Commands main;
}
