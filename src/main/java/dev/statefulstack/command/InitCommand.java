package dev.statefulstack.command;

import dev.statefulstack.catalog.Systems;
import dev.statefulstack.check.Printable;
import dev.statefulstack.plan.Names;
import dev.statefulstack.project.NewProject;
import dev.statefulstack.script.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

@Command(
        name = "init",
        description = "Writes a new project for Maven: a cluster for two environments, with its manifests."
                + " Overwrites nothing.",
        mixinStandardHelpOptions = true,
        versionProvider = Commands.Version.class,
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:the project was written",
            "2:the command line is wrong, the folder has such files already, or a file cannot be written"
        })
@SuppressWarnings("NullAway.Init") // picocli sets what is required
final class InitCommand implements Callable<Integer> {
    @ParentCommand
    private Commands main;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "FOLDER",
            arity = "0..1",
            defaultValue = ".",
            description = "The folder of the project, which may be new. Default: the current one.")
    private Path folder;

    @Option(
            names = "--system",
            paramLabel = "SYSTEM",
            defaultValue = "kafka",
            completionCandidates = SystemNames.class,
            converter = ByName.class,
            description = "${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
    private Systems.Known system;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The name of the cluster, which cannot change later. Default: the name of the system.")
    private @Nullable String name;

    @Override
    public Integer call() {
        if (folder.toString().isEmpty()) {
            throw new ParameterException(spec.commandLine(), "FOLDER: the name is empty; is a variable not set?");
        }
        if (name != null && !Names.isServiceName(name)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--name: Kubernetes refuses '" + name
                            + "'; use lower-case letters, digits and dashes, with a letter"
                            + " first and no dash at the end");
        }
        try {
            new NewProject(
                            system.name(),
                            system.inStaging(),
                            system.inProduction(),
                            name == null ? system.name() : name,
                            system.defaultImage())
                    .write(folder);
        } catch (Problem e) {
            main.failure.println(Printable.text(String.valueOf(e.getMessage())));
            return CommandLine.ExitCode.USAGE;
        } catch (IOException e) {
            main.failure.println(Printable.text("a file cannot be written: " + e));
            return CommandLine.ExitCode.USAGE;
        }
        main.out.println(next());
        return CommandLine.ExitCode.OK;
    }

    /** What the option can be. */
    static final class SystemNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Systems.WITH_STACKS.stream().map(Systems.Known::name).iterator();
        }
    }

    /** Reads the option. */
    static final class ByName implements ITypeConverter<Systems.Known> {
        @Override
        public Systems.Known convert(String name) {
            for (Systems.Known system : Systems.WITH_STACKS) {
                if (system.name().equals(name)) {
                    return system;
                }
            }
            throw new TypeConversionException(
                    "there is no '" + name + "'; write one of " + String.join(", ", new SystemNames()));
        }
    }

    private String next() {
        String enter = folder.normalize().toString().isEmpty() ? "" : "  cd \"" + folder + "\"\n";
        return """
                The project is ready. %s says which clusters there are.

                Check that the manifests match it, as your CI will do:
                %s  mvn verify

                After a change, write the manifests again:
                  mvn compile statefulstack:generate

                Start the cluster in the namespace staging:
                  kubectl create namespace staging
                  kubectl apply -f manifests/staging/""".formatted(NewProject.SOURCE, enter);
    }
}
