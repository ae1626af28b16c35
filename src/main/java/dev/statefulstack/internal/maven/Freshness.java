package dev.statefulstack.internal.maven;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Resource;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;

/**
 * Refuses classes that are older than their sources, in a project and in the modules that it depends on. With them, a goal would
 * revert changes and delete new stacks.
 *
 * <p>A module that this build has compiled is current, except for classes that its compiler has left behind. Any other module is
 * judged by its files. That check may err on the safe side, because adding {@code compile} always satisfies it. The goals do not fork
 * {@code compile} themselves: a fork leaves out the other modules, and would repeat in every {@code mvn verify}.
 */
final class Freshness {
    /** Their plugins register these folders only while they run. */
    private static final List<String> OTHER_LANGUAGES = List.of("src/main/kotlin", "src/main/groovy", "src/main/scala");

    private final MavenSession session;
    private final MavenProject project;
    private final String goal;

    Freshness(MavenSession session, MavenProject project, String goal) {
        this.session = session;
        this.project = project;
        this.goal = goal;
    }

    void require() throws MojoFailureException, MojoExecutionException {
        try {
            checkClasses(project, "");
            for (MavenProject module : session.getAllProjects()) {
                for (Artifact artifact : project.getArtifacts()) {
                    if (artifact.getGroupId().equals(module.getGroupId())
                            && artifact.getArtifactId().equals(module.getArtifactId())
                            && artifact.getBaseVersion().equals(module.getVersion())) {
                        checkDependency(module, artifact.getFile().toPath());
                    }
                }
            }
        } catch (IOException | UncheckedIOException e) {
            throw new MojoExecutionException("the classes cannot be compared with their sources: " + e, e);
        }
    }

    private void checkClasses(MavenProject module, String options) throws IOException, MojoFailureException {
        ClassFolder classes = new ClassFolder(output(module), sourceRoots(module));
        if (isCompiledNow(module)) {
            refuse(classes.leftBehind(FileTime.from(session.getStartTime().toInstant())), options + "clean ");
        } else {
            refuse(classes.outdated(), options);
            for (Resource resource : module.getResources()) {
                refuse(outdatedCopy(module, resource), options);
            }
        }
    }

    /** @param resolved the module's classes, or its jar, which Maven takes from a repository unless the build has the module */
    private void checkDependency(MavenProject module, Path resolved) throws IOException, MojoFailureException {
        String options = "-pl :" + project.getArtifactId() + " -am ";
        if (!isCompiledNow(project)) {
            // A compiler copies constants into the classes that use them, so no file shows that those are outdated.
            refuse(Optional.of("they depend on the module " + module.getArtifactId()), options);
        }
        if (isCompiledNow(module) || Files.isDirectory(resolved)) {
            checkClasses(module, options);
            return;
        }
        List<Path> roots = new ArrayList<>(sourceRoots(module));
        module.getResources().stream()
                .filter(resource -> resource.getIncludes().isEmpty())
                .forEach(resource -> roots.add(folder(module, resource)));
        for (Path root : roots) {
            refuse(newerThan(resolved, root), options);
        }
    }

    /** Folders count too, because a deleted file changes only their time. */
    private static Optional<String> newerThan(Path jar, Path root) throws IOException {
        if (!Files.isDirectory(root)) {
            return Optional.empty();
        }
        try (Stream<Path> all = Files.walk(root)) {
            for (Path each : all.filter(Files::exists).sorted().toList()) {
                if (ClassFolder.isNewer(each, jar)) {
                    return Optional.of(each + " is newer than " + jar);
                }
            }
        }
        return Optional.empty();
    }

    /** Maven does not rewrite a copy that is equal, so the content decides. A filtered copy also depends on the POM. */
    private static Optional<String> outdatedCopy(MavenProject module, Resource resource) throws IOException {
        Path folder = folder(module, resource);
        Path copies = output(module).resolve(Objects.requireNonNullElse(resource.getTargetPath(), ""));
        boolean copiesAll =
                resource.getIncludes().isEmpty() && resource.getExcludes().isEmpty();
        for (Path file : ClassFolder.files(folder)) {
            Path copy = copies.resolve(folder.relativize(file));
            if (!Files.exists(copy)) {
                // Maven skips files such as .gitignore.
                if (copiesAll && !String.valueOf(file.getFileName()).startsWith(".")) {
                    return Optional.of(file + " is not copied");
                }
            } else if (resource.isFiltering()
                    ? ClassFolder.isNewer(file, copy)
                            || ClassFolder.isNewer(module.getFile().toPath(), copy)
                    : Files.mismatch(file, copy) >= 0) {
                return Optional.of(copy + " is older than " + file);
            }
        }
        return Optional.empty();
    }

    private boolean isCompiledNow(MavenProject module) {
        return module.hasLifecyclePhase("compile")
                && !Boolean.parseBoolean(session.getUserProperties().getProperty("maven.main.skip"));
    }

    private static Path output(MavenProject module) {
        return Path.of(module.getBuild().getOutputDirectory());
    }

    private static Path folder(MavenProject module, Resource resource) {
        return module.getBasedir().toPath().resolve(resource.getDirectory());
    }

    private static Set<Path> sourceRoots(MavenProject module) {
        Set<Path> roots = new LinkedHashSet<>();
        module.getCompileSourceRoots().forEach(root -> roots.add(Path.of(root)));
        OTHER_LANGUAGES.forEach(root -> roots.add(module.getBasedir().toPath().resolve(root)));
        return roots;
    }

    /** @param options what the command needs before {@code compile} */
    private void refuse(Optional<String> reason, String options) throws MojoFailureException {
        if (reason.isPresent()) {
            throw new MojoFailureException("the project's classes may be outdated: " + reason.get()
                    + "\n  why: the goal reads the stacks from the classes, so it would miss or revert changes"
                    + "\n  fix: compile in the same command, as in mvn " + options + "compile statefulstack:" + goal);
        }
    }
}
