package dev.statefulstack.internal.cli.project;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.text.files.OutputFolder;
import dev.statefulstack.stack.Links;
import dev.statefulstack.stack.StackGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * An environment's files, compared with the output folder. It keeps the manifests only of the files that differ.
 *
 * @param files empty if there are errors
 * @param remarks warnings and infos of the stacks without errors
 * @param limits none unless the files are a chart
 */
record EnvironmentFiles(
        List<Finding> errors, List<Links> links, List<Remark> remarks, List<Output.File> files, HelmLimits limits) {
    /** The warnings and infos of one stack, and whether the folder has no manifests of it yet. */
    record Remark(List<Finding> findings, boolean isNew) {}

    /**
     * Builds the environment, and compares its files.
     *
     * @param prefix of all files of the environment
     */
    static EnvironmentFiles of(
            PlannedEnvironment environment,
            EnvironmentBuilder builder,
            Layout layout,
            String prefix,
            OutputFolder folder) {
        List<Planned> stacks = environment.byNamespace();
        Map<Planned, String> names = Layout.names(stacks);
        EnvironmentBuilder.Built built = builder.build(stacks);
        List<StackGroup.Member> members = built.group().members();
        List<Planned> valid = new ArrayList<>();
        List<Remark> remarks = new ArrayList<>();
        for (Planned stack : stacks) {
            if (valid.size() < members.size()
                    && members.get(valid.size()).stack().equals(stack.stack())) {
                boolean isNew =
                        !Files.exists(layout.path(folder.path(), prefix, Objects.requireNonNull(names.get(stack))));
                remarks.add(new Remark(members.get(valid.size()).remarks(), isNew));
                valid.add(stack);
            }
        }
        List<Output.File> files = IntStream.range(0, built.errors().isEmpty() ? members.size() : 0)
                .parallel()
                .mapToObj(i -> compare(
                        layout.files(
                                members.get(i).manifests(),
                                Objects.requireNonNull(names.get(valid.get(i))),
                                valid.get(i).source()),
                        members.get(i).origin(),
                        prefix,
                        folder))
                .flatMap(List::stream)
                .toList();
        if (layout != Layout.HELM || files.isEmpty()) {
            return new EnvironmentFiles(built.errors(), built.links(), remarks, files, HelmLimits.NONE);
        }
        String name = prefix.replaceFirst("/$", "");
        List<Output.File> chart = new ArrayList<>(files);
        chart.addAll(compare(HelmChart.files(name), "", prefix, folder));
        HelmLimits limits = HelmLimits.of(name, members, chart.stream().anyMatch(file -> file.text() != null));
        return new EnvironmentFiles(built.errors(), built.links(), remarks, chart, limits);
    }

    private static List<Output.File> compare(
            Map<String, Supplier<String>> texts, Object origin, String prefix, OutputFolder folder) {
        List<Output.File> files = new ArrayList<>(texts.size());
        try {
            for (Map.Entry<String, Supplier<String>> file : texts.entrySet()) {
                files.add(Output.File.compare(folder, prefix + file.getKey(), file.getValue(), origin));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }
}
