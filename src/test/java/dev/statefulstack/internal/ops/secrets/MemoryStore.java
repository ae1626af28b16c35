package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** A cluster's Secrets, by {@code namespace/name}. */
final class MemoryStore implements SecretStore {
    private final Map<String, Secret> secrets;
    private final Supplier<String> claimsAndPods;

    /** Runs before each write, and may fail it. */
    Runnable beforeWrite = () -> {};

    MemoryStore(Map<String, Secret> secrets, Supplier<String> claimsAndPods) {
        this.secrets = secrets;
        this.claimsAndPods = claimsAndPods;
    }

    @Override
    public List<Secret> read(String namespace, Collection<String> names) {
        return secrets.values().stream()
                .filter(secret -> secret.namespace().equals(namespace) && names.contains(secret.name()))
                .toList();
    }

    @Override
    public List<Document> claimsAndPods(String namespace) {
        return Snapshot.ofText("test", claimsAndPods.get()).documents();
    }

    @Override
    public String write(Secret secret) {
        beforeWrite.run();
        Document stored = Snapshot.ofText("test", YamlWriter.write(List.of(secret.manifest())))
                .documents()
                .getFirst();
        secrets.put(secret.toString(), Secret.stored(secret.namespace(), stored).withProgress(secret.progress()));
        return "";
    }
}
