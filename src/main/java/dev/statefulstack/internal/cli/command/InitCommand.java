package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.project.NewProject;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.values.Names;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

@Command(
        name = "init",
        description = "Creates a Maven project with one stack for staging and production, and its manifests."
                + " Overwrites nothing.",
        exitCodeList = {
            "0:the project was created",
            "2:the command line is invalid, a file already exists, or a file cannot be written"
        })
@SuppressWarnings("NullAway.Init") // picocli sets what is required
final class InitCommand extends CommandBase {
    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "FOLDER",
            arity = "0..1",
            defaultValue = ".",
            description = "The project directory, which is created if necessary. Default: the current one")
    private Path folder;

    @Option(
            names = "--system",
            paramLabel = "SYSTEM",
            defaultValue = "kafka",
            completionCandidates = SystemNames.class,
            converter = ByName.class,
            description = "The system to deploy: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}")
    private Systems.Known system;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description =
                    "The name of the stack, which cannot change after the first apply. Default: the system's name")
    private @Nullable String name;

    @Override
    public Integer call() {
        if (folder.toString().isEmpty()) {
            throw new ParameterException(spec.commandLine(), "FOLDER: the name is empty; is a variable not set?");
        }
        if (name != null && !Names.isServiceName(name)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--name: Kubernetes rejects '" + name
                            + "'; use lower-case letters, digits and dashes, start with a letter,"
                            + " and do not end with a dash");
        }
        try {
            new NewProject(
                            system.name(),
                            system.inStaging(),
                            system.inProduction(),
                            name == null ? system.name() : name,
                            system.newestImage())
                    .write(folder);
        } catch (UserError e) {
            main.failure.println(Printable.text(String.valueOf(e.getMessage())));
            return CommandLine.ExitCode.USAGE;
        } catch (IOException e) {
            main.failure.println(Printable.text("a file cannot be written: " + e));
            return CommandLine.ExitCode.USAGE;
        }
        main.out.println(next());
        return CommandLine.ExitCode.OK;
    }

    /** The values of {@code --system}. */
    static final class SystemNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Systems.WITH_STACKS.stream().map(Systems.Known::name).iterator();
        }
    }

    /** Parses {@code --system}. */
    static final class ByName implements ITypeConverter<Systems.Known> {
        @Override
        public Systems.Known convert(String name) {
            for (Systems.Known system : Systems.WITH_STACKS) {
                if (system.name().equals(name)) {
                    return system;
                }
            }
            throw new TypeConversionException(
                    "unknown system '" + name + "'; use one of " + String.join(", ", new SystemNames()));
        }
    }

    private String next() {
        String enter = folder.normalize().toString().isEmpty() ? "" : "  cd \"" + folder + "\"\n";
        return """
                The project is ready. %s defines the stacks.

                Check that the manifests match it, as your CI will do:
                %s  mvn verify

                After a change, regenerate the manifests:
                  mvn compile statefulstack:generate

                Create the namespace staging and its Secrets, and deploy:
                  mvn compile statefulstack:apply -Dstatefulstack.environment=staging""".formatted(NewProject.SOURCE, enter);
    }
}
