package dev.statefulstack.internal.manifest.credential;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Traces the variables and files of a container back to the Secrets and ConfigMaps that they come from. */
public final class ContainerValues {
    private static final String FILE = "_FILE";
    private static final Pattern REFERENCE = Pattern.compile("\\$[({]?(\\w+)");
    private static final Pattern PATH = Pattern.compile("/[\\w./-]+");

    private final Workload workload;
    private final MapNode container;
    private final StoredValues stored;

    /** By name, from {@code envFrom} and {@code env}. */
    private final Map<String, ValueSource> variables = new LinkedHashMap<>();

    /** Secrets of {@code envFrom} whose keys are unknown. */
    private final List<ValueSource> opaque = new ArrayList<>();

    // A server has a mount, a volume and credentials for each login, so a search for each would take quadratic time.
    private final Map<String, MapNode> mountsByPath = new HashMap<>();
    private final Set<String> mountedVolumes = new HashSet<>();
    private final Map<String, MapNode> volumes = new HashMap<>();
    private @Nullable List<ContainerValues> initContainers;

    public ContainerValues(Workload workload, MapNode container, StoredValues stored) {
        this.workload = workload;
        this.container = container;
        this.stored = stored;
        for (MapNode from : Nodes.maps(container, "envFrom")) {
            boolean isSecret = from.get("secretRef") != null;
            String kind = isSecret ? ValueSource.SECRET : ValueSource.CONFIG_MAP;
            String name = Nodes.text(from, isSecret ? "secretRef" : "configMapRef", "name");
            Set<String> keys = stored.keys(workload.namespace(), kind, name);
            keys.forEach(key -> variables.put(Nodes.text(from, "prefix") + key, ValueSource.of(kind, name, key)));
            if (keys.isEmpty() && isSecret) {
                opaque.add(ValueSource.of(kind, name, ""));
            }
        }
        for (MapNode variable : Nodes.maps(container, "env")) {
            variables.put(Nodes.text(variable, "name"), source(variable));
        }
        for (MapNode mount : Nodes.maps(container, "volumeMounts")) {
            String path = Nodes.text(mount, "mountPath");
            mountsByPath.putIfAbsent(path.endsWith("/") ? path.substring(0, path.length() - 1) : path, mount);
            mountedVolumes.add(Nodes.text(mount, "name"));
        }
        for (MapNode volume : workload.volumes()) {
            volumes.putIfAbsent(Nodes.text(volume, "name"), volume);
        }
    }

    private static ValueSource source(MapNode variable) {
        Node secret = Nodes.find(variable, "valueFrom", "secretKeyRef");
        Node reference = secret == null ? Nodes.find(variable, "valueFrom", "configMapKeyRef") : secret;
        return reference == null
                ? ValueSource.literal(Nodes.text(variable, "value"))
                : ValueSource.of(
                        secret == null ? ValueSource.CONFIG_MAP : ValueSource.SECRET,
                        Nodes.text(reference, "name"),
                        Nodes.text(reference, "key"));
    }

    /** The sources of a credential, by variable name without {@code _FILE}. Files have the empty string as their key. */
    public Map<String, List<ValueSource>> of(Credential credential) {
        Map<String, List<ValueSource>> found = new LinkedHashMap<>();
        if (credential.hasVariables()) {
            variables.forEach((name, source) -> {
                boolean isPath = name.endsWith(FILE);
                String bare = isPath ? name.substring(0, name.length() - FILE.length()) : name;
                if (credential.isIn(bare)) {
                    add(found, bare, isPath ? file(source.literal()) : expanded(source));
                }
            });
        }
        credential.paths().forEach(path -> add(found, "", file(path)));
        if (found.isEmpty() && credential.hasVariables() && isEssential(credential)) {
            add(found, "", opaque);
        }
        return found;
    }

    /** Servers rarely run without these, so one that is nowhere else is assumed in a Secret whose keys are unknown. */
    private static boolean isEssential(Credential credential) {
        return credential.agreement() == Credential.Agreement.VALUE
                || (credential.read() == Credential.Read.BOOTSTRAP && credential.isOfClients());
    }

    private static void add(Map<String, List<ValueSource>> found, String variable, List<ValueSource> sources) {
        if (!sources.isEmpty()) {
            found.computeIfAbsent(variable, name -> new ArrayList<>()).addAll(sources);
        }
    }

    /** The source, and those of the variables that a literal refers to, as in {@code neo4j/$(PASSWORD)}. */
    private List<ValueSource> expanded(ValueSource source) {
        List<ValueSource> sources = referencedIn(source.literal());
        if (!REFERENCE.matcher(source.literal().replace(")", "")).matches() || sources.isEmpty()) {
            sources.add(source);
        }
        return sources;
    }

    private List<ValueSource> referencedIn(String text) {
        List<ValueSource> sources = new ArrayList<>();
        Matcher references = REFERENCE.matcher(text);
        while (references.find()) {
            ValueSource source = variables.get(references.group(1));
            if (source != null) {
                sources.add(source);
            }
        }
        return sources;
    }

    private List<ValueSource> file(String path) {
        return file(path, true);
    }

    private List<ValueSource> file(String path, boolean followsCopies) {
        // The innermost mount has the file.
        String at = path;
        while (!at.isEmpty() && !mountsByPath.containsKey(at)) {
            at = at.substring(0, Math.max(0, at.lastIndexOf('/')));
        }
        MapNode mount = at.isEmpty() ? null : mountsByPath.get(at);
        if (mount == null) {
            return List.of();
        }
        String volume = Nodes.text(mount, "name");
        String below = Nodes.text(mount, "subPath") + path.substring(at.length());
        String inVolume = below.startsWith("/") ? below.substring(1) : below;
        List<ValueSource> sources = inVolume(volume, inVolume);
        return sources.isEmpty() && followsCopies && !inVolume.isEmpty() ? copied(volume, fileName(inVolume)) : sources;
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** @param path empty for all files */
    private List<ValueSource> inVolume(String name, String path) {
        MapNode volume = volumes.get(name);
        List<ValueSource> listed = new ArrayList<>();
        List<ValueSource> possible = new ArrayList<>();
        List<MapNode> parts = new ArrayList<>(Nodes.maps(volume, "projected", "sources"));
        if (volume != null) {
            parts.add(volume);
        }
        for (MapNode part : parts) {
            boolean isSecret = part.get("secret") != null;
            Node files = part.get(isSecret ? "secret" : "configMap");
            if (files == null) {
                continue;
            }
            String kind = isSecret ? ValueSource.SECRET : ValueSource.CONFIG_MAP;
            String object = Nodes.text(files, "name") + Nodes.text(files, "secretName");
            List<MapNode> items = Nodes.maps(files, "items");
            if (items.isEmpty()) {
                boolean hasKey = stored.keys(workload.namespace(), kind, object).contains(path);
                (hasKey ? listed : possible).add(ValueSource.of(kind, object, path));
            }
            for (MapNode item : items) {
                if (path.isEmpty() || Nodes.text(item, "path").equals(path)) {
                    listed.add(ValueSource.of(kind, object, Nodes.text(item, "key")));
                }
            }
        }
        return listed.isEmpty() ? possible : listed;
    }

    /** Key files and cookies need a mode that a Secret's volume cannot have, so an init container copies them. */
    private List<ValueSource> copied(String volume, String name) {
        List<ValueSource> sameName = new ArrayList<>();
        List<ValueSource> others = new ArrayList<>();
        for (ContainerValues values : initContainers()) {
            if (!values.mountedVolumes.contains(volume)) {
                continue;
            }
            for (String statement : script(values.container).split("[;\n]|&&", -1)) {
                if (!statement.contains("/" + name)) {
                    continue;
                }
                Matcher paths = PATH.matcher(statement);
                while (paths.find()) {
                    (fileName(paths.group()).equals(name) ? sameName : others)
                            .addAll(values.file(paths.group(), false));
                }
                others.addAll(values.referencedIn(statement));
            }
        }
        return sameName.isEmpty() ? others : sameName;
    }

    private List<ContainerValues> initContainers() {
        if (initContainers == null) {
            initContainers = workload.initContainers().stream()
                    .map(init -> new ContainerValues(workload, init, stored))
                    .toList();
        }
        return initContainers;
    }

    private static String script(MapNode container) {
        return String.join(" ", Nodes.commandLine(container));
    }
}
