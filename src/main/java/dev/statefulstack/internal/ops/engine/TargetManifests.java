package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.text.values.Sha256;
import dev.statefulstack.internal.text.yaml.ChecksumText;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The manifests to apply. */
public final class TargetManifests {
    private final Snapshot manifests;
    private final List<String> namespaces;
    private final Set<String> workloadNames = new TreeSet<>();
    private final String digest;
    private final Owners owners;

    public TargetManifests(Snapshot manifests) {
        this.manifests = manifests;
        owners = new Owners(manifests.documents());
        Set<String> named = new TreeSet<>();
        StringBuilder text = new StringBuilder();
        for (Document document : manifests.documents()) {
            if (WorkloadStatus.exists(document)) {
                workloadNames.add(document.toString());
            }
            // Other objects without a namespace may be cluster-scoped.
            if (WorkloadStatus.exists(document) || !document.namespace().isEmpty()) {
                named.add(document.namespace());
            }
            // The digest is public, and would let anybody test guesses of a password.
            text.append(document.kind().equals("Secret") ? document.toString() : ChecksumText.of(document.root()));
        }
        namespaces = named.isEmpty() ? List.of("") : List.copyOf(named);
        digest = Sha256.hex(text.toString(), 8);
    }

    public Snapshot manifests() {
        return manifests;
    }

    public List<Document> documents() {
        return manifests.documents();
    }

    /** Returns the namespaces, sorted. An empty string is the namespace of the context. */
    public List<String> namespaces() {
        return namespaces;
    }

    public Owners owners() {
        return owners;
    }

    public Set<String> workloadNames() {
        return workloadNames;
    }

    public String digest() {
        return digest;
    }
}
