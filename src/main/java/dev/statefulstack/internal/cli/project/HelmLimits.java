package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import dev.statefulstack.stack.Environments;
import dev.statefulstack.stack.StackGroup;
import dev.statefulstack.stack.StackValues;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/**
 * What Helm could not install as it is generated.
 *
 * @param hooks the objects of stacks that Helm would run as hooks
 * @param warnings about sizes. They are no errors, because {@code helm template}, and so Argo CD, stores no release
 */
record HelmLimits(List<String> hooks, List<String> warnings) {
    static final HelmLimits NONE = new HelmLimits(List.of(), List.of());

    private static final String HOOK = "helm.sh/hook";

    /** The size of a Secret. Source: Kubernetes documentation, Secrets. */
    private static final int RELEASE_BYTES = 1 << 20;

    /** Source: helm/helm pkg/chart/loader/archive/archive.go, MaxDecompressedFileSize. Version 4.3 no longer enforces it. */
    private static final int FILE_BYTES = 5 << 20;

    /** @param isChanged whether a file changes; the sizes of an unchanged chart are not measured and reported again */
    static HelmLimits of(String environment, List<StackGroup.Member> members, boolean isChanged) {
        List<String> hooks = new ArrayList<>();
        for (StackGroup.Member member : members) {
            StackValues.documents(member.manifests()).stream()
                    .filter(each ->
                            each.isGenerated() && Nodes.find(each.root(), "metadata", "annotations", HOOK) != null)
                    .findFirst()
                    .ifPresent(each -> hooks.add(each + " has the annotation " + HOOK + "  (" + member.origin() + ")"));
        }
        try {
            return new HelmLimits(hooks, isChanged ? sizes(Environments.title(environment), members) : List.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * A release is JSON with the chart's files in Base64 and the objects sorted by kind. Helm compresses it, and stores that
     * in Base64. Source: helm/helm pkg/storage/driver/util.go.
     */
    private static List<String> sizes(String environment, List<StackGroup.Member> members) throws IOException {
        List<String> warnings = new ArrayList<>();
        List<Document> all = new ArrayList<>();
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream release = new GZIPOutputStream(compressed)) {
            for (StackGroup.Member member : members) {
                all.addAll(StackValues.documents(member.manifests()));
                byte[] file = member.manifests().yaml().getBytes(StandardCharsets.UTF_8);
                release.write(Base64.getEncoder().encode(file));
                if (file.length > FILE_BYTES) {
                    warnings.add(environment + ": the file of " + member.stack().name() + " is larger than 5 MiB"
                            + "\n  why: some versions of Helm do not load such a chart"
                            + "\n  fix: use Helm 4.3.3 or later, or move large objects out of the environment");
                }
            }
            all.sort(Comparator.comparing(Document::kind));
            for (Document document : all) {
                String text = YamlWriter.write(List.of(document.root()));
                release.write(text.replace("\"", "\\\"").replace("\n", "\\n").getBytes(StandardCharsets.UTF_8));
            }
        }
        long stored = compressed.size() * 4L / 3;
        // The margin is for the error of the estimate.
        if (stored > RELEASE_BYTES * 9L / 10) {
            warnings.add(environment + ": the Helm release needs about " + stored / 1024 + " of at most "
                    + RELEASE_BYTES / 1024 + " KiB"
                    + "\n  why: helm install and upgrade store a release in one Secret, and fail if it is too large"
                    + "\n  fix: split the environment, set HELM_DRIVER=sql, or let Argo CD render the chart");
        }
        return warnings;
    }

    /**
     * Prints the warnings.
     *
     * @throws UserError if there are hooks
     */
    void report(PrintStream err) throws UserError {
        if (!hooks.isEmpty()) {
            throw UserError.wrong(String.join("\n", hooks)
                    + "\n  why: Helm keeps a hook out of the release, and deletes and recreates it whenever it runs"
                    + "\n  fix: remove the annotation. For a hook of your own, add a Job with .with(...)");
        }
        warnings.forEach(warning -> err.println(Printable.text("warning  " + warning)));
    }
}
