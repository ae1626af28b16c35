package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.text.yaml.YamlReader;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * From where to where an {@code apply} takes one stack. The steps are a function of it, so a later run derives them again, and no command
 * is ever stored. It is the Secret of the operation record, because workloads may contain passwords.
 *
 * @param baseline the stack's objects before the first step
 * @param accepted the names of the manifests that the API server accepted in a dry run
 * @param isWhole whether the steps delete the objects that the manifests lack
 * @param hasFormerSteps whether commit 9945a91a has planned it, which treated stacks like third-party manifests
 */
record StoredTarget(
        List<Document> baseline,
        List<Document> manifests,
        Set<String> accepted,
        boolean isWhole,
        boolean hasFormerSteps) {
    /** The API server allows 1 MiB, which is a third more in Base64. */
    private static final int MOST_CHARACTERS = 1_330_000;

    /** Returns the data of the Secret. */
    Map<String, String> toData(StackName stack) {
        Map<String, String> data = new TreeMap<>();
        data.put("baseline", packed(yaml(baseline)));
        data.put("manifests", packed(yaml(manifests)));
        data.put("accepted", packed(String.join("\n", new TreeSet<>(accepted))));
        data.put("flags", packed((isWhole ? "whole\n" : "") + (hasFormerSteps ? "former-steps\n" : "")));
        if (data.values().stream().mapToInt(String::length).sum() > MOST_CHARACTERS) {
            throw StoppedException.failed(
                    "the objects of " + stack + " do not fit into one Secret, so an interrupted run could not"
                            + " continue\n  fix: first apply its largest ConfigMaps with kubectl, and leave them out of the manifests");
        }
        return data;
    }

    static StoredTarget of(StackName stack, Document secret) throws IOException {
        List<String> flags = unpacked(secret, "flags").lines().toList();
        return new StoredTarget(
                Snapshot.ofText("kubectl", unpacked(secret, "baseline")).documents(),
                Snapshot.ofText(OperationRecord.name(stack) + ".yaml", unpacked(secret, "manifests"))
                        .documents(),
                unpacked(secret, "accepted").lines().collect(Collectors.toSet()),
                flags.contains("whole"),
                flags.contains("former-steps"));
    }

    StoredTarget with(List<Document> others) {
        return new StoredTarget(baseline, others, accepted, isWhole, hasFormerSteps);
    }

    /** Returns a copy that remembers which of its manifests a dry run has accepted. */
    StoredTarget withAnswers(Map<Document, String> answers) {
        return new StoredTarget(
                baseline,
                manifests,
                NumberedStepGroup.names(manifests.stream()
                        .filter(each -> "".equals(answers.get(each)))
                        .toList()),
                isWhole,
                hasFormerSteps);
    }

    /** Whether these are its manifests, in any order. */
    boolean has(List<Document> others) {
        return manifests.equals(others) || texts(manifests).equals(texts(others));
    }

    private static Set<String> texts(List<Document> documents) {
        return documents.stream().map(each -> yaml(List.of(each))).collect(Collectors.toSet());
    }

    private static String yaml(List<Document> documents) {
        return YamlWriter.write(documents.stream().map(Document::root).toList());
    }

    private static String packed(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    /** Returns the compressed text in a key of a Secret. */
    static String unpacked(Document secret, String key) throws IOException {
        byte[] bytes = Base64.getDecoder().decode(Nodes.text(secret.root(), "data", key));
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return new String(in.readNBytes(YamlReader.maxBytes()), StandardCharsets.UTF_8);
        }
    }
}
