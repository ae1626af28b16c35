package dev.statefulstack.internal.manifest.credential;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Secrets;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What one version of the manifests shows of the contents of Secrets and ConfigMaps. It is compared, and never printed. */
public final class StoredValues {
    /** A value, or a stand-in for it: a ciphertext, a reference to an external store, or the issuer of a certificate. */
    public static final class Value {
        private static final String PLAIN = "";

        private final String form;
        private final String text;

        private Value(String form, String text) {
            this.form = form;
            this.text = text;
        }

        /** A ciphertext says nothing about a plain value. */
        public boolean isComparableTo(Value other) {
            return form.equals(other.form);
        }

        public boolean isPlain() {
            return form.equals(PLAIN);
        }

        public String text() {
            return text;
        }
    }

    private final Map<String, Document> providers = new HashMap<>();

    public StoredValues(Documents documents) {
        for (Document document : documents.all()) {
            boolean isConfigMap = document.kind().equals(ValueSource.CONFIG_MAP);
            String name = isConfigMap ? document.name() : Secrets.providedBy(document);
            if (!name.isEmpty()) {
                providers.putIfAbsent(
                        id(document.namespace(), isConfigMap ? ValueSource.CONFIG_MAP : ValueSource.SECRET, name),
                        document);
            }
        }
    }

    private static String id(String namespace, String kind, String name) {
        return namespace + "/" + kind + "/" + name;
    }

    /** The object itself, or the one from which a controller creates it; null where neither is among the manifests. */
    public @Nullable Document provider(String namespace, String kind, String name) {
        return providers.get(id(namespace, kind, name));
    }

    /** Empty where they are unknown. */
    Set<String> keys(String namespace, String kind, String name) {
        Document provider = provider(namespace, kind, name);
        Set<String> keys = new TreeSet<>();
        if (provider != null) {
            MapNode root = provider.root();
            keys.addAll(Nodes.strings(root, "data").keySet());
            keys.addAll(Nodes.strings(root, "stringData").keySet());
            keys.addAll(Nodes.strings(root, "spec", "encryptedData").keySet());
            Nodes.maps(root, "spec", "data").forEach(item -> keys.add(Nodes.text(item, "secretKey")));
        }
        return keys;
    }

    /** Null where it is unknown. */
    public @Nullable Value of(String namespace, ValueSource source) {
        if (source.isLiteral()) {
            return new Value(Value.PLAIN, source.literal());
        }
        Document provider = provider(namespace, source.kind(), source.name());
        if (provider == null) {
            return null;
        }
        MapNode root = provider.root();
        String key = source.key();
        return switch (provider.kind()) {
            case ValueSource.CONFIG_MAP -> value(Value.PLAIN, Nodes.find(root, "data", key));
            case ValueSource.SECRET -> ofSecret(root, key);
            case "SealedSecret" -> value(provider.kind(), Nodes.find(root, "spec", "encryptedData", key));
            case "ExternalSecret" -> ofExternalSecret(root, key);
            default -> key.equals("ca.crt") ? issuer(root) : null;
        };
    }

    private static @Nullable Value value(String form, @Nullable Node node) {
        return node == null ? null : new Value(form, Nodes.text(node));
    }

    private static @Nullable Value ofSecret(MapNode root, String key) {
        Node text = Nodes.find(root, "stringData", key);
        Node encoded = Nodes.find(root, "data", key);
        if (root.get("sops") != null) {
            return value("sops", text == null ? encoded : text);
        }
        if (text != null || encoded == null) {
            return value(Value.PLAIN, text);
        }
        try {
            byte[] bytes = Base64.getDecoder().decode(Nodes.text(encoded).replaceAll("\\R", ""));
            String decoded = new String(bytes, StandardCharsets.UTF_8);
            // Different binary values could be decoded to the same replacement characters.
            return decoded.indexOf('\uFFFD') < 0 ? new Value(Value.PLAIN, decoded) : value("base64", encoded);
        } catch (IllegalArgumentException e) {
            return value("base64", encoded);
        }
    }

    private static @Nullable Value ofExternalSecret(MapNode root, String key) {
        for (MapNode item : Nodes.maps(root, "spec", "data")) {
            if (Nodes.text(item, "secretKey").equals(key)) {
                Node remote = item.get("remoteRef");
                return new Value(
                        "remoteRef",
                        String.join(
                                "\n",
                                Nodes.text(remote, "key"),
                                Nodes.text(remote, "property"),
                                Nodes.text(remote, "version")));
            }
        }
        return null;
    }

    private static Value issuer(MapNode certificate) {
        String kind = Nodes.text(certificate, "spec", "issuerRef", "kind");
        return new Value(
                "issuerRef",
                (kind.isEmpty() ? "Issuer" : kind) + "/" + Nodes.text(certificate, "spec", "issuerRef", "name"));
    }
}
