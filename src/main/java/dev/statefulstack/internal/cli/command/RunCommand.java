package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.script.ScriptCache;
import dev.statefulstack.internal.cli.script.ScriptRunner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "run",
        description = "Runs a jshell script, and prints the manifests of the stacks that it emits.",
        exitCodeList = {
            "0:the manifests were printed",
            "1:the script or its stacks have errors, or it emits no stack",
            "2:the command line is invalid, or the script cannot be read"
        })
@SuppressWarnings("NullAway.Init") // picocli sets what is required
final class RunCommand extends CommandBase {
    @Parameters(paramLabel = "SCRIPT", description = "The script, such as examples/kafka.jsh.")
    private String script;

    @Option(names = "--no-cache", description = "Compiles the script even if it has not changed.")
    private boolean noCache;

    @Option(names = "--infos", description = "Accepted as in the other commands. run always lists info findings.")
    @SuppressWarnings("UnusedVariable") // picocli needs a field
    private boolean infos;

    @Override
    public Integer call() {
        return new ScriptRunner(main.out, main.err, noCache ? ScriptCache.none() : ScriptCache.ofUser()).run(script);
    }
}
