package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.project.Layout;
import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.plan.action.KubectlText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The options that describe a project's output directory. */
@SuppressWarnings("NullAway.Init") // picocli sets what is required
final class TargetOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--output",
            paramLabel = "FOLDER",
            required = true,
            description = "The directory of the generated manifests.")
    private Path output;

    @Option(
            names = "--layout",
            paramLabel = "LAYOUT",
            description = "One file per stack, one per resource, the programs apart, or a Helm chart:"
                    + " ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}")
    private Layout layout = Layout.STACK;

    @Option(names = "--kustomization", description = "Adds a kustomization.yaml to each environment.")
    private boolean kustomization;

    @Option(
            names = "--owner",
            paramLabel = "NAME",
            description =
                    "The name of the project that owns the directory. Prevents projects from overwriting each other.")
    private String owner = "";

    @Option(
            names = "--keep",
            paramLabel = "PATTERN",
            description =
                    "A glob pattern for hand-written manifests that belong in the directory, such as base/**. Repeatable.")
    private final List<String> kept = new ArrayList<>();

    @Mixin
    private final EnvironmentOption environments = new EnvironmentOption();

    /** @param isGoal whether Maven has composed the options, so that they mean nothing to the user */
    Project.Target target(boolean isGoal) {
        if (output.toString().isEmpty()) {
            throw new ParameterException(command.commandLine(), "--output: the name is empty; is a variable not set?");
        }
        return new Project.Target(
                output,
                layout,
                kustomization,
                owner,
                kept,
                environments.selection(),
                isGoal ? Project.GENERATE : generate());
    }

    /** Returns the command {@code generate} with the arguments of this one, but without a selection. */
    private String generate() {
        ParseResult parsed = command.commandLine().getParseResult();
        List<String> words = new ArrayList<>();
        parsed.matchedPositionalsSet().forEach(script -> words.addAll(script.originalStringValues()));
        for (OptionSpec option : parsed.matchedOptionsSet()) {
            String name = option.longestName();
            if (option.arity().max() == 0) {
                words.add(Boolean.TRUE.equals(option.getValue()) ? name : name + "=false");
            } else if (!name.equals("--environment") && !name.equals("--fix-hint")) {
                option.originalStringValues().forEach(value -> words.addAll(List.of(name, value)));
            }
        }
        return Project.GENERATE + " " + KubectlText.line(words);
    }
}
