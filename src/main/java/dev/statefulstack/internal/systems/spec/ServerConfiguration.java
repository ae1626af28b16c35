package dev.statefulstack.internal.systems.spec;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.TextScan;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The variables, commands and configuration files of a workload's pods, for rules about a setting that is missing.
 *
 * <p>Each image spells a setting in its own way, as a variable, a flag or a key. So a search ignores case, and takes {@code -}
 * and {@code .} for {@code _}: {@code auto_compaction} finds both {@code --auto-compaction-mode} and {@code
 * ETCD_AUTO_COMPACTION_MODE}.
 */
public final class ServerConfiguration {
    private static final TextScan<Searchable> SEARCHABLE = new TextScan<>((_, lines) -> new Searchable(lines));

    private final List<Searchable> texts = new ArrayList<>();
    private final Workload pods;
    private final Inventory all;
    private boolean isComplete = true;

    public ServerConfiguration(Workload pods, Inventory all) {
        this.pods = pods;
        this.all = all;
        for (MapNode container : pods.allContainers()) {
            addContainer(container);
        }
        for (MapNode volume : pods.volumes()) {
            addFiles(volume, volume);
            for (MapNode source : Nodes.maps(volume, "projected", "sources")) {
                addFiles(source, volume);
            }
        }
    }

    /** Whether one of the names, in lower case and with underscores, occurs outside comment lines. */
    public boolean mentions(String... names) {
        for (String name : names) {
            for (Searchable text : texts) {
                if (text.contains(name)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether none of the names occurs, and the manifests show every object that may set them. */
    public boolean lacks(String... names) {
        return isComplete && !mentions(names);
    }

    private void addContainer(MapNode container) {
        for (String field : List.of("command", "args", "lifecycle.postStart.exec.command")) {
            for (Node words : Nodes.all(container, field)) {
                for (Node word : Nodes.items(words)) {
                    add(Nodes.text(word));
                }
            }
        }
        for (MapNode variable : Nodes.maps(container, "env")) {
            add(Nodes.text(variable, "name") + "=" + Nodes.text(variable, "value"));
            addObject("ConfigMap", Nodes.text(variable, "valueFrom", "configMapKeyRef", "name"));
        }
        for (MapNode source : Nodes.maps(container, "envFrom")) {
            addObject("ConfigMap", Nodes.text(source, "configMapRef", "name"));
            addObject("Secret", Nodes.text(source, "secretRef", "name"));
        }
    }

    private void addFiles(MapNode source, MapNode volume) {
        addObject("ConfigMap", Nodes.text(source, "configMap", "name"));
        if (source.get("secret") != null && holdsConfiguration(volume)) {
            addObject("Secret", Nodes.text(source, "secret", "secretName") + Nodes.text(source, "secret", "name"));
        }
    }

    /** Most mounted Secrets hold only passwords and certificates. The others have a telling name, key or path. */
    private boolean holdsConfiguration(MapNode volume) {
        boolean holds = isNamedAsConfiguration(volume);
        for (MapNode container : pods.allContainers()) {
            MapNode mount = Nodes.named(Nodes.maps(container, "volumeMounts"), Nodes.text(volume, "name"));
            holds |= mount != null && isNamedAsConfiguration(mount);
        }
        return holds;
    }

    private static boolean isNamedAsConfiguration(Node node) {
        for (String part : List.of("conf", "cfg", ".yml", ".yaml", ".properties")) {
            if (Nodes.contains(node, part)) {
                return true;
            }
        }
        return false;
    }

    private void addObject(String kind, String name) {
        if (name.isEmpty()) {
            return;
        }
        Document object = all.configuration(kind, pods.namespace(), name);
        if (object == null) {
            isComplete = false;
            return;
        }
        Map<String, String> plain = Nodes.strings(object.root(), kind.equals("Secret") ? "stringData" : "data");
        Map<String, String> encoded = Nodes.strings(object.root(), kind.equals("Secret") ? "data" : "binaryData");
        // A tool decrypts or fills in such an object later.
        isComplete &= object.root().get("sops") == null && !(plain.isEmpty() && encoded.isEmpty());
        for (Map.Entry<String, String> entry : plain.entrySet()) {
            add(entry.getKey());
            add(entry.getValue());
        }
        for (Map.Entry<String, String> entry : encoded.entrySet()) {
            add(entry.getKey());
            addEncoded(entry.getValue());
        }
    }

    private void addEncoded(String value) {
        try {
            isComplete &= !value.isBlank();
            add(new String(Base64.getDecoder().decode(value.replaceAll("\\s", "")), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException placeholder) {
            isComplete = false;
        }
    }

    private void add(String lines) {
        texts.add(SEARCHABLE.of("", lines));
    }

    /** A string in lower case, with underscores and without comment lines. */
    private static final class Searchable {
        private final String text;

        /** The rules ask every stack's programs for the same few names. */
        private final Map<String, Boolean> answers = new ConcurrentHashMap<>();

        Searchable(String lines) {
            char[] kept = new char[lines.length()];
            int length = 0;
            boolean isIndent = true;
            boolean isComment = false;
            for (int i = 0; i < lines.length(); i++) {
                char c = lines.charAt(i);
                isComment = c != '\n' && (isComment || (isIndent && c == '#'));
                isIndent = c == '\n' || (isIndent && c <= ' ');
                if (!isComment) {
                    kept[length++] = c == '-' || c == '.' ? '_' : Character.toLowerCase(c);
                }
            }
            text = new String(kept, 0, length) + '\n';
        }

        boolean contains(String name) {
            return answers.computeIfAbsent(name, text::contains);
        }
    }
}
