package dev.statefulstack.internal.importer;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Imports a container's environment variables, files and directories. Never reads the values of Secrets. */
final class Contents {
    private final ImportedMember member;
    private final Calls calls;
    private final MemberTexts texts;

    Contents(ImportedMember member, Calls calls, MemberTexts texts) {
        this.member = member;
        this.calls = calls;
        this.texts = texts;
    }

    void variable(MapNode variable) {
        String name = Nodes.text(variable, "name");
        String field = Nodes.text(variable, "valueFrom", "fieldRef", "fieldPath");
        String self = switch (field) {
            case "metadata.name" -> "NAME";
            case "status.podIP" -> "ADDRESS";
            case "metadata.labels['apps.kubernetes.io/pod-index']" -> "ORDINAL";
            default -> "";
        };
        if (variable.get("valueFrom") == null) {
            texts.env(name, Nodes.text(variable, "value"));
        } else if (field.equals("metadata.namespace")) {
            // A stack without a namespace is assumed to be in "default".
            calls.add(
                    "env",
                    name,
                    member.set().namespace().isEmpty()
                            ? "default"
                            : member.set().namespace());
        } else if (Nodes.find(variable, "valueFrom", "secretKeyRef") instanceof MapNode key) {
            calls.add("envFromSecret", name, Nodes.text(key, "name"), Nodes.text(key, "key"));
        } else if (Nodes.find(variable, "valueFrom", "configMapKeyRef") instanceof MapNode key) {
            calls.add("envFromConfigMap", name, Nodes.text(key, "name"), Nodes.text(key, "key"));
        } else if (self.isEmpty()) {
            calls.noteUnsupported("the environment variable " + name);
        } else if (!name.equals(Env.POD_NAME)) {
            calls.add("env", name, new Calls.Code("Env.Self." + self));
        }
        if (Nodes.contains(variable, "optional")) {
            calls.note("optional: true on the environment variable " + name + ": its key must now exist");
        }
    }

    void mounts(Input input) {
        for (MapNode mount : Nodes.maps(member.container(), "volumeMounts")) {
            String name = Nodes.text(mount, "name");
            String path = Nodes.text(mount, "mountPath");
            MapNode volume = Nodes.named(member.set().volumes(), name);
            if (name.equals(Nodes.text(member.claim(), "metadata", "name"))) {
                calls.add("data", path.replaceFirst("(?<=.)/+$", ""));
                if (mount.get("subPath") != null) {
                    calls.noteUnsupported("the subPath " + Nodes.text(mount, "subPath") + " of the volume " + name);
                }
            } else if (volume == null || (!files(volume, mount, input) && volume.get("emptyDir") == null)) {
                calls.noteUnsupported("the volume " + name + " at " + path);
            } else if (volume.get("emptyDir") != null && !isCopy(volume)) {
                String size = Nodes.text(volume, "emptyDir", "sizeLimit");
                calls.add("scratch", size.isEmpty() ? new Object[] {path} : new Object[] {path, size});
                if (size.isEmpty()) {
                    calls.note("emptyDir without sizeLimit: the stack uses 1Gi; change it with .scratch(path, size)");
                }
            }
        }
    }

    /** A stack's pods copy Secret keys to an in-memory volume, under the same names. */
    private boolean isCopy(MapNode volume) {
        return member.isGenerated() && Nodes.text(volume, "emptyDir", "medium").equals("Memory");
    }

    /** Imports the volume's ConfigMap and Secret files, and returns whether it has any. */
    private boolean files(MapNode volume, MapNode mount, Input input) {
        List<MapNode> sources = new ArrayList<>(List.of(volume));
        for (MapNode each : isCopy(volume) ? member.set().volumes() : List.of(volume)) {
            sources.addAll(Nodes.maps(each, "projected", "sources"));
        }
        boolean found = false;
        for (MapNode source : sources) {
            for (String kind : new String[] {"ConfigMap", "Secret"}) {
                if (source.get(kind.equals("Secret") ? "secret" : "configMap") instanceof MapNode object) {
                    String name = Nodes.text(object, "name") + Nodes.text(object, "secretName");
                    found |= files(kind, name, Nodes.maps(object, "items"), volume, mount, input);
                    if (Nodes.integer(object, 0, "defaultMode") % 2 == 1) {
                        calls.note("the execute permission on the files of " + name + ": run them with sh");
                    }
                }
            }
        }
        return found;
    }

    private boolean files(String kind, String name, List<MapNode> items, MapNode volume, MapNode mount, Input input) {
        boolean secret = kind.equals("Secret");
        Document object = input.inNamespaceOf(member.set(), kind, name);
        MapNode data =
                object != null && object.root().get("data") instanceof MapNode map ? map : new MapNode(List.of());
        Map<String, String> keys = new TreeMap<>();
        items.forEach(item -> keys.put(Nodes.text(item, "path"), Nodes.text(item, "key")));
        if (items.isEmpty()) {
            data.entries()
                    .forEach(entry -> keys.put(entry.key().text(), entry.key().text()));
        }
        String part = Nodes.text(mount, "subPath");
        keys.entrySet()
                .removeIf(file -> (!part.isEmpty() && !part.equals(file.getKey()))
                        || (!secret && data.get(file.getValue()) == null));
        keys.forEach((file, key) -> {
            String path = Nodes.text(mount, "mountPath") + (part.isEmpty() ? "/" + file : "");
            if (secret) {
                // A single file is mounted directly, unless an in-memory volume has a copy.
                boolean isMounted = !items.isEmpty() && !part.isEmpty() && !isCopy(volume);
                calls.add(
                        "secretFile",
                        isMounted
                                ? new Object[] {
                                    path,
                                    new Calls.Code("Env.SecretKey.of(" + JavaText.literal(name) + ", "
                                            + JavaText.literal(key) + ")")
                                }
                                : new Object[] {path, name, key});
            } else {
                texts.file(path, Nodes.text(data, key));
                input.replace(object);
            }
        });
        return !keys.isEmpty();
    }
}
