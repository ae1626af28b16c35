package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.project.Layout;
import dev.statefulstack.internal.cli.project.Progress;
import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.project.StackSources;
import dev.statefulstack.internal.cli.script.ScriptCache;
import dev.statefulstack.internal.cli.script.UserCode;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.text.files.FileNames;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Option;

/** How a command runs a script. Every command that reads stacks or manifests takes one as its argument. */
final class ScriptOptions {
    @Option(names = "--no-cache", description = "Compiles scripts even if they have not changed.")
    private boolean noCache;

    @Option(names = "--infos", description = "Also lists info findings. By default, they are only counted.")
    private boolean infos;

    static boolean isScript(String argument) {
        String name = argument.toLowerCase(Locale.ROOT);
        return name.endsWith(".jsh") || name.endsWith(".java");
    }

    boolean listsInfos() {
        return infos;
    }

    ScriptCache cache() {
        return noCache ? ScriptCache.none() : ScriptCache.ofUser();
    }

    /** Runs a script, and returns its manifests. Its findings go to {@code err}. */
    Deployable manifests(String script, PrintStream err) throws UserError {
        return read(
                script,
                err,
                project -> Deployable.of(
                        "",
                        project.files(Layout.STACK, List.of())
                                .values()
                                .iterator()
                                .next()));
    }

    /** The same as one YAML stream. */
    String yaml(String script, PrintStream err) throws UserError {
        return read(script, err, project -> project.print(List.of()));
    }

    private interface Reader<T> {
        T read(Project project) throws UserError, IOException;
    }

    private <T> T read(String script, PrintStream err, Reader<T> reader) throws UserError {
        Path file = FileNames.path(script);
        if (!Files.isRegularFile(file)) {
            throw UserError.unreadable("there is no script " + script);
        }
        Project project =
                new Project(new StackSources(List.of(), List.of(), file, cache(), false), err, infos, Progress.NONE);
        return UserCode.run(err, ProjectCommand.JVM_EXITED, () -> {
            try {
                return reader.read(project);
            } catch (IOException e) {
                throw UserError.unreadable("a file cannot be read: " + e);
            }
        });
    }
}
