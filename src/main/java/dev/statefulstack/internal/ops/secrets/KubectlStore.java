package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The Secrets of a cluster, through the user's kubectl. No value is ever an argument. */
final class KubectlStore implements SecretStore {
    /** Keeps a command line short enough for every operating system. */
    private static final int NAMES_PER_CALL = 100;

    /** Shorter values are common words, and masking them would garble the message. */
    private static final int SHORTEST_MASKED = 6;

    private static final String STANDARD_INPUT = "/dev/stdin";
    private static final String FIX =
            "\n  fix: remove the cause and run the command again; it keeps what it has written";

    private final Cluster cluster;
    private final Kube kube;

    KubectlStore(Cluster cluster) {
        this.cluster = cluster;
        kube = cluster.kube();
    }

    @Override
    public List<Secret> read(String namespace, Collection<String> names) {
        List<String> all = names.stream().map(name -> "secret/" + name).toList();
        List<Secret> found = new ArrayList<>();
        for (int i = 0; i < all.size(); i += NAMES_PER_CALL) {
            String[] some =
                    all.subList(i, Math.min(all.size(), i + NAMES_PER_CALL)).toArray(String[]::new);
            kube.read(namespace, some)
                    .orThrow("the Secrets")
                    .documents()
                    .forEach(document -> found.add(Secret.stored(namespace, document)));
        }
        return found;
    }

    @Override
    public boolean lacksNamespace(String namespace) {
        return cluster.lacksNamespace(namespace);
    }

    @Override
    public List<Document> claimsAndPods(String namespace) {
        Read read = kube.read(namespace, "persistentvolumeclaims,pods,jobs");
        if (read.isUnknown()) {
            throw new UnusableInputException(
                    "kubectl cannot read the PVCs, pods and Jobs that show whether data depends on a missing Secret: "
                            + read.result().problem()
                            + "\n  fix: get the permission to list them, or skip the check:"
                            + " statefulstack secrets --create --ignore-data SECRET");
        }
        return read.documents();
    }

    @Override
    public String write(Secret secret) {
        MapNode stored = secret.stored();
        if (stored != null) {
            confirm(secret, "update", update(secret, stored));
            return "";
        }
        Kube.Result created = create(secret);
        if (!created.err().contains("namespaces \"" + secret.namespace() + "\" not found")) {
            confirm(secret, "create", created);
            return "";
        }
        try {
            cluster.createNamespace(secret.namespace());
        } catch (StoppedException e) {
            throw new UnusableInputException(e.getMessage() + FIX);
        }
        confirm(secret, "create", create(secret));
        return secret.namespace();
    }

    /** Not {@code apply}, which would overwrite a Secret and copy its values into an annotation. */
    private Kube.Result create(Secret secret) {
        return kube.call("", YamlWriter.write(List.of(secret.manifest())), "create", "-f", "-");
    }

    /**
     * Sends a merge patch, whose resourceVersion makes a concurrent change fail. {@code replace} would add the new keys to the
     * last-applied annotation, so the user's next apply would remove them. {@code replace --raw} ignores the path of the server's
     * URL before kubectl 1.34. Source: kubernetes/kubectl issue 1676.
     */
    private Kube.Result update(Secret secret, MapNode stored) {
        Map<String, @Nullable Object> data = new TreeMap<>();
        Nodes.strings(stored, "data").keySet().forEach(key -> data.put(key, null));
        data.putAll(secret.data());
        Object metadata = Json.object(
                "resourceVersion", Nodes.text(stored, "metadata", "resourceVersion"),
                "annotations", Json.object(Secret.PROGRESS, secret.progress().isEmpty() ? null : secret.progress()));
        String patch = Json.write(Json.object("metadata", metadata, "data", data));
        return Files.exists(Path.of(STANDARD_INPUT))
                ? patch(secret, patch, STANDARD_INPUT)
                : patchFromFile(secret, patch);
    }

    private Kube.Result patch(Secret secret, String input, String file) {
        return kube.call(
                secret.namespace(), input, "patch", "secret/" + secret.name(), "--type=merge", "--patch-file=" + file);
    }

    /** Windows has no path for the standard input. Its temporary directory belongs to the user. */
    private Kube.Result patchFromFile(Secret secret, String patch) {
        try {
            Path file = Files.createTempFile("statefulstack", ".json");
            file.toFile().deleteOnExit();
            try {
                Files.writeString(file, patch);
                return patch(secret, "", file.toString());
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            return Kube.Result.unfinished("no temporary file for the patch: " + e);
        }
    }

    /** Reads the Secret back. An admission webhook may quote the object that it denies, so the message is masked. */
    private void confirm(Secret secret, String verb, Kube.Result result) {
        if (read(secret.namespace(), List.of(secret.name())).stream()
                .anyMatch(live ->
                        live.data().equals(secret.data()) && live.progress().equals(secret.progress()))) {
            return;
        }
        String message = result.err().isBlank() || result.isSuccess() ? Kube.withoutEffect(result) : result.err();
        for (String value : secret.values()) {
            for (String line : value.lines().toList()) {
                message = line.length() < SHORTEST_MASKED ? message : message.replace(line, "***");
            }
        }
        throw new UnusableInputException("kubectl cannot " + verb + " the Secret " + secret + ": " + message + FIX);
    }
}
