package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.MapNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The random passwords that the External Secrets Operator generates. Source: its docs/api/generator/password.md. */
public final class PasswordGenerators {
    private static final String KIND = "Password";

    private final Map<String, Document> generators = new HashMap<>();

    public PasswordGenerators(List<Document> documents) {
        for (Document document : documents) {
            if (document.kind().equals(KIND)) {
                generators.put(document.namespace() + "/" + document.name(), document);
            }
        }
    }

    /** Whether the object is an ExternalSecret with a Password generator. */
    public static boolean generates(Document document) {
        return !sources(document).isEmpty();
    }

    /** Whether the operator leaves the data of an existing Secret alone. */
    public static boolean isImmutable(Document externalSecret) {
        return Nodes.text(externalSecret.root(), "spec", "target", "immutable").equals("true");
    }

    private static List<MapNode> sources(Document document) {
        return !document.kind().equals("ExternalSecret")
                ? List.of()
                : Nodes.maps(document.root(), "spec", "dataFrom").stream()
                        .filter(source -> Nodes.text(source, "sourceRef", "generatorRef", "kind")
                                .equals(KIND))
                        .toList();
    }

    /** Returns the generated keys of an ExternalSecret, as far as the manifests show them. */
    public Set<String> keys(Document externalSecret) {
        Set<String> keys = new TreeSet<>();
        for (MapNode source : sources(externalSecret)) {
            Document generator = generators.get(
                    externalSecret.namespace() + "/" + Nodes.text(source, "sourceRef", "generatorRef", "name"));
            if (generator != null && source.get("rewrite") == null) {
                List<String> named = Nodes.items(generator.root(), "spec", "secretKeys").stream()
                        .map(Nodes::text)
                        .toList();
                keys.addAll(named.isEmpty() ? List.of("password") : named);
            }
        }
        return keys;
    }
}
