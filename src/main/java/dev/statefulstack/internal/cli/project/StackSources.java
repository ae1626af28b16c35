package dev.statefulstack.internal.cli.project;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.cli.script.ClassPath;
import dev.statefulstack.internal.cli.script.ScriptCache;
import dev.statefulstack.internal.cli.script.ScriptRunner;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.generate.Contribution;
import dev.statefulstack.internal.generate.JoinedEnvironment;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackGroup;
import dev.statefulstack.stack.StackProvider;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a project's stacks come from.
 *
 * @param classes folders of compiled classes, searched for providers if {@code providers} is empty
 * @param providers the class names of providers
 * @param scripts a jshell script, a folder of scripts, or null; a subfolder's scripts belong to the environment of that name
 * @param cache the cache of compiled scripts
 * @param stackTraces whether to print the full stack trace when a provider throws
 */
public record StackSources(
        List<Path> classes,
        List<String> providers,
        @Nullable Path scripts,
        ScriptCache cache,
        boolean stackTraces) {
    private static final String SCRIPT = ".jsh";

    public StackSources {
        classes = List.copyOf(classes);
        providers = List.copyOf(providers);
    }

    /**
     * Returns the stacks by environment name, in definition order: providers by class name, then scripts by path.
     *
     * @param err receives the output of providers and scripts
     * @throws UserError with everything that a provider or a script throws
     */
    Map<String, PlannedEnvironment> read(PrintStream err) throws UserError, IOException {
        Map<String, PlannedEnvironment> groups = new LinkedHashMap<>();
        List<UserError> problems = new ArrayList<>();
        List<Contribution> contributions = new ArrayList<>();
        Providers finder = new Providers(ClassPath.loader(classes), err, stackTraces);
        for (Class<? extends StackProvider> provider : providers(finder, problems)) {
            try {
                finder.environments(provider)
                        .forEach(environment -> contributions.add(Contribution.of(environment, provider.getName())));
            } catch (UserError e) {
                problems.add(e);
            }
        }
        Map<ScriptRunner.ScriptPlace, Set<String>> names = new LinkedHashMap<>();
        for (Path script : scriptFiles()) {
            try {
                ScriptRunner.ScriptPlace place = new ScriptRunner.ScriptPlace(
                        environment(script),
                        script.equals(scripts) ? String.valueOf(script.getFileName()) : relativePath(script));
                ScriptRunner.Emitted emitted = new ScriptRunner(err, err, cache).stacks(script.toString(), place);
                contributions.addAll(emitted.contributions());
                names.put(place, emitted.environments());
            } catch (UserError e) {
                problems.add(e);
            }
        }
        plan(contributions, groups, problems);
        names.forEach((place, emitted) ->
                emitted.forEach(name -> group(groups, place.directory()).addName(name, place.source())));
        refuseSameFolder(groups.keySet(), problems);
        refuse(problems, groups);
        return groups;
    }

    private static void plan(
            List<Contribution> contributions, Map<String, PlannedEnvironment> groups, List<UserError> problems) {
        // A provider or script that has failed may be the one that defines a part's environment.
        boolean areAll = problems.isEmpty();
        List<JoinedEnvironment> joined = JoinedEnvironment.of(contributions, problem -> {
            if (areAll) {
                problems.add(UserError.wrong(problem));
            }
        });
        List<List<JoinedEnvironment.Placed>> stacks = joined.parallelStream()
                .map(each -> each.built() == null ? each.stacks() : List.<JoinedEnvironment.Placed>of())
                .toList();
        for (int i = 0; i < joined.size(); i++) {
            PlannedEnvironment group = group(groups, joined.get(i).directory());
            group.addDeclaration(joined.get(i).declared());
            StackGroup built = joined.get(i).built();
            if (built != null) {
                group.addAll(built, joined.get(i).definition().source());
            }
            for (JoinedEnvironment.Placed each : stacks.get(i)) {
                group.add(new Planned(
                        each.stack(), each.from().line(), each.from().source(), null));
            }
        }
    }

    private List<Class<? extends StackProvider>> providers(Providers finder, List<UserError> problems)
            throws IOException {
        if (providers.isEmpty()) {
            return finder.find(classes, problems);
        }
        List<Class<? extends StackProvider>> named = new ArrayList<>();
        for (String name : providers) {
            try {
                named.add(finder.named(name));
            } catch (UserError e) {
                problems.add(e);
            }
        }
        return named;
    }

    private List<Path> scriptFiles() throws IOException {
        if (scripts != null && Files.isRegularFile(scripts)) {
            return List.of(scripts);
        }
        if (scripts == null || !Files.isDirectory(scripts)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(scripts)) {
            return files.filter(file -> file.toString().endsWith(SCRIPT) && Files.isRegularFile(file))
                    .sorted()
                    .toList();
        }
    }

    private String environment(Path script) throws UserError {
        if (script.equals(scripts)) {
            return "";
        }
        String name = relativePath(Objects.requireNonNull(script.getParent()));
        try {
            return name.isEmpty() ? name : Environment.of(name).name();
        } catch (IllegalArgumentException e) {
            throw UserError.wrong(script + ": " + e.getMessage());
        }
    }

    /** The path relative to the scripts folder, the same on every machine. */
    private String relativePath(Path path) {
        return Objects.requireNonNull(scripts).relativize(path).toString().replace('\\', '/');
    }

    private static PlannedEnvironment group(Map<String, PlannedEnvironment> groups, String environment) {
        return groups.computeIfAbsent(environment, name -> new PlannedEnvironment());
    }

    private static void refuseSameFolder(Set<String> environments, List<UserError> problems) {
        Map<String, String> folders = new HashMap<>();
        for (String name : environments) {
            String other = folders.put(name.toLowerCase(Locale.ROOT), name);
            if (other != null) {
                problems.add(UserError.wrong("the environments '" + other + "' and '" + name + "' would share a folder"
                        + "\n  why: file names on Windows and macOS are case-insensitive"
                        + "\n  fix: use the same spelling for both, or rename one"));
            }
        }
    }

    /** Reports all problems at once, with the errors of the stacks that could be read. */
    private static void refuse(List<UserError> problems, Map<String, PlannedEnvironment> groups) throws UserError {
        if (problems.isEmpty()) {
            return;
        }
        List<String> messages = new ArrayList<>();
        boolean wrong = false;
        for (UserError problem : problems) {
            messages.add(problem.getMessage());
            wrong |= problem.exitCode() == ScriptRunner.WRONG;
        }
        ProjectFindings errors = new ProjectFindings(groups.size() > 1);
        EnvironmentBuilder builder = new EnvironmentBuilder(Progress.NONE);
        groups.forEach(
                (name, group) -> errors.add(name, builder.build(group.stacks()).errors()));
        for (Finding error : errors.all()) {
            messages.add(error.toString());
        }
        String all = String.join("\n\n", messages);
        throw wrong ? UserError.wrong(all) : UserError.unreadable(all);
    }
}
