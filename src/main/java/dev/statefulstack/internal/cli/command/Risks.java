package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.cli.project.EnvironmentDirectories;
import dev.statefulstack.internal.cli.project.Layout;
import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.project.WrittenFiles;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.plan.input.SharedTrees;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The risks of applying the manifests that {@code generate} has just changed. Reads only stacks with a changed file, because
 * the directory may have thousands.
 */
final class Risks {
    private static final KubernetesVersion VERSION =
            Objects.requireNonNull(KubernetesVersion.parse(KubernetesVersion.DEFAULT));

    private final Project.Target target;
    private Set<String> changing = Set.of();
    private Map<String, Map<String, String>> before = Map.of();

    Risks(Project.Target target) {
        this.target = target;
    }

    /** Saves the old content before these files change. */
    void remember(Set<String> changing) {
        this.changing = changing;
        before = texts();
    }

    /** The manifests of the stacks that change, by their environment. */
    private Map<String, Map<String, String>> texts() {
        Map<String, Map<String, String>> environments = new LinkedHashMap<>();
        if (changing.isEmpty()) {
            return environments;
        }
        String folder = target.folder().toString();
        WrittenFiles.byEnvironment(index(), List.of()).forEach((environment, files) -> {
            // With several files per stack, a comparison also needs the unchanged files.
            List<String> read = target.layout() != Layout.STACK && !Collections.disjoint(files, changing)
                    ? files
                    : files.stream().filter(changing::contains).toList();
            if (!read.isEmpty()) {
                environments.put(environment, Snapshot.texts(folder, read));
            }
        });
        return environments;
    }

    private String index() {
        return EnvironmentDirectories.index(target.folder().toString());
    }

    /**
     * Returns, for each environment with risks, one line per risk and the steps to apply the change. Empty without risks.
     *
     * @param origins the source lines that the files come from, by path in the directory
     */
    String text(Map<String, Object> origins) {
        List<String> risks = Attempts.inParallel(
                List.copyOf(texts().entrySet()), each -> text(each.getKey(), each.getValue(), origins));
        return Printable.text(String.join("", risks));
    }

    private String text(String environment, Map<String, String> files, Map<String, Object> origins) {
        Map<String, String> old = before.getOrDefault(environment, Map.of());
        if (old.isEmpty() || old.equals(files)) {
            return "";
        }
        try {
            String folder = target.folder().toString();
            SharedTrees trees = new SharedTrees();
            Snapshot now = Snapshot.ofFiles(folder, files, origins, trees);
            return text(
                    environment, Systems.change(Snapshot.ofFiles(folder, old, Map.of(), trees), now, VERSION, VERSION));
        } catch (UnusableInputException edited) {
            // The old files were edited manually, and cannot be compared.
            return "";
        }
    }

    private String text(String environment, Change change) {
        List<Verdict> dangers = change.of(Effect.FAILING);
        if (dangers.isEmpty()) {
            return "";
        }
        StringBuilder out = new StringBuilder();
        out.append(environment.isEmpty() ? target.folder() : environment)
                .append(": ")
                .append(change.summary())
                .append('\n');
        for (Verdict verdict : dangers) {
            out.append("  ").append(verdict.effect()).append("  ");
            out.append(Printable.line(
                    verdict.spot().object().title() + ": " + verdict.what().replace("\n", "; ")));
            out.append('\n');
        }
        // Environments have objects of the same names, so a command without its context could change the wrong cluster.
        return out.append(change.inContext(WrittenFiles.context(index(), environment))
                        .procedure())
                .toString();
    }
}
