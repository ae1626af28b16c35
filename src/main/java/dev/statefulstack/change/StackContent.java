package dev.statefulstack.change;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.analysis.diff.EmbeddedJson;
import dev.statefulstack.internal.analysis.report.SummaryItem;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.ExternalPods;
import dev.statefulstack.internal.model.manifest.Groups;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.tree.ListNode;
import dev.statefulstack.tree.MapNode;
import dev.statefulstack.tree.Node;
import dev.statefulstack.tree.ScalarNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What one version of a stack declares, in the user's terms. A system reads its own files into it, and the summary of
 * {@code plan} compares two of them. The files may be edited, or from any release, so a reader must accept any text.
 */
@Internal
public final class StackContent {
    /** @param owner the declaration that a setting is a part of, or the login of a grant; empty for none */
    record Entry(SummaryItem.Kind kind, String owner, String name) {}

    private static final Pattern SETTING = Pattern.compile("([^\\s=]+)\\s*=?\\s*(.*)");

    /** By key. Several ConfigMaps can have the same one. */
    private final Map<String, List<String>> unread = new TreeMap<>();

    private final Map<Entry, String> entries = new LinkedHashMap<>();
    private final Map<String, String> defaults = new HashMap<>();
    private final Map<String, UnaryOperator<String>> ofSecurity = new LinkedHashMap<>();
    private Predicate<String> isSized = name -> false;
    private UnaryOperator<String> settingOf = variable -> "";

    private final List<Workload> workloads;

    StackContent(List<Document> documents) {
        workloads = Workload.in(documents);
        for (Document document : documents) {
            if (ExternalPods.areIn(document)) {
                Nodes.strings(document.root(), "data").forEach((variable, value) -> sets("env", variable, value));
            } else if (holdsFiles(document)) {
                Nodes.strings(document.root(), "data").forEach((key, text) -> Groups.add(unread, key, text));
            }
        }
    }

    static boolean holdsFiles(Document document) {
        return document.isGenerated() && document.kind().equals("ConfigMap");
    }

    /** Returns the lines of the files with this name, without comments. The caller must record what they declare. */
    public List<String> lines(String file) {
        List<String> lines = new ArrayList<>();
        keys(file)
                .forEach(key -> Objects.requireNonNull(unread.remove(key))
                        .forEach(text -> text.lines()
                                .map(String::strip)
                                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                                .forEach(lines::add)));
        return lines;
    }

    /** Returns the JSON object in a file. It is empty if the file is missing, or invalid and so compared as text. */
    public MapNode json(String file) {
        for (String key : keys(file)) {
            MapNode object = EmbeddedJson.object(
                    key, unread.getOrDefault(key, List.of("")).getFirst());
            if (object != null) {
                unread.remove(key);
                return object;
            }
        }
        return new MapNode(List.of());
    }

    /** Returns the containers of all pods and Jobs, for what a stack declares in their commands or variables. */
    public List<MapNode> containers() {
        return workloads.stream()
                .flatMap(workload -> workload.allContainers().stream())
                .toList();
    }

    /** A key may be the file's path, with dots for slashes. */
    private List<String> keys(String file) {
        return unread.keySet().stream()
                .filter(key -> key.equals(file) || key.endsWith("." + file))
                .toList();
    }

    /** Records something that exists in the server, such as {@code topic orders} with {@code 6 partitions}. */
    public void declares(String thing, String detail) {
        entries.put(new Entry(SummaryItem.Kind.DECLARATION, "", thing), detail);
    }

    /** Records a permission, which completes "may now". */
    public void grants(String login, String permission) {
        entries.put(new Entry(SummaryItem.Kind.GRANT, login, permission), "");
    }

    /** Records {@code Grant.read}, or a {@code Grant.write} that includes it. */
    public void grantsData(String login, String name, boolean writes) {
        grants(login, "read " + name);
        if (writes) {
            grants(login, "write " + name);
        }
    }

    /** Records a setting of a thing, or of the server if the owner is empty. */
    public void sets(String owner, String name, String value) {
        append(new Entry(SummaryItem.Kind.SETTING, owner, name), value);
    }

    /** Records the next line of an ordered list of access rules. */
    public void admits(String list, String rule) {
        append(new Entry(SummaryItem.Kind.ACCESS, "", list), rule);
    }

    private void append(Entry entry, String value) {
        entries.merge(entry, value, (one, other) -> one.equals(other) ? one : one + "\n" + other);
    }

    /** Records each value below a JSON node as a setting, named by its path. */
    public void setsAll(String owner, String path, @Nullable Node node) {
        switch (node) {
            case MapNode map ->
                map.entries()
                        .forEach(entry -> setsAll(
                                owner,
                                (path.isEmpty() ? "" : path + ".") + entry.key().text(),
                                entry.value()));
            case ListNode list when !list.items().isEmpty() -> sets(owner, path, EmbeddedJson.line(list));
            case ScalarNode scalar when scalar.kind() != ScalarNode.Kind.NULL -> sets(owner, path, scalar.text());
            case null, default -> {}
        }
    }

    /** Reads a file whose lines are {@code name = value} or {@code name value}. */
    public void readSettings(String owner, String file) {
        for (String line : lines(file)) {
            Matcher setting = SETTING.matcher(line);
            if (setting.matches()) {
                sets(owner, setting.group(1), setting.group(2));
            }
        }
    }

    /** Records the value that the server uses without a setting. */
    public void defaultsTo(String name, String value) {
        defaults.put(name, value);
    }

    /** Names the settings that the stack computes from its sizes, by a regular expression. */
    public void sizes(String settings) {
        isSized = Pattern.compile(settings).asMatchPredicate();
    }

    /** Names the settings that {@code secure} manages, by a regular expression. */
    public void securityManages(String settings) {
        securityChanges(settings, value -> "");
    }

    /** Names a setting with a value that {@code secure} adds or removes. Any other value is the user's. */
    public void securitySets(String setting, String generated) {
        securityChanges(Pattern.quote(setting), value -> value.equals(generated) ? "" : value);
    }

    /** Names settings or access rules by a regular expression. The function strips what {@code secure} decides from a value. */
    public void securityChanges(String settings, UnaryOperator<String> rest) {
        ofSecurity.put(settings, rest);
    }

    /** Returns the memory limit of the first StatefulSet's server in bytes, or 0 if it is unknown. */
    public long memoryLimit() {
        return workloads.stream()
                .filter(Workload::isStatefulSet)
                .findFirst()
                .map(set -> Quantities.parseBytes(Nodes.text(set.mainContainer(), "resources", "limits", "memory")))
                .orElse(0L);
    }

    /** Sets how to find the setting that a variable or flag stands for. The function returns an empty string for none. */
    public void namesSettings(UnaryOperator<String> ofVariable) {
        settingOf = ofVariable;
    }

    Map<Entry, String> entries() {
        return entries;
    }

    Map<String, List<String>> unread() {
        return unread;
    }

    @Nullable
    String valueOf(Entry entry) {
        return entries.getOrDefault(entry, entry.owner().isEmpty() ? defaults.get(entry.name()) : null);
    }

    /** Returns the path at which a key is mounted, or the key if no mount shows it. */
    String pathOf(String key) {
        return containers().stream()
                .flatMap(container -> Nodes.maps(container, "volumeMounts").stream())
                .filter(mount -> Nodes.text(mount, "subPath").equals(key))
                .map(mount -> Nodes.text(mount, "mountPath"))
                .filter(path -> path.replace('/', '.').equals("." + key))
                .findFirst()
                .orElse(key);
    }

    boolean namesSecuritySettings() {
        return !ofSecurity.isEmpty();
    }

    /** Returns a value without what {@code secure} decides, or null if {@code secure} does not affect the setting. */
    @Nullable
    String withoutSecurity(String setting, @Nullable String value) {
        return ofSecurity.entrySet().stream()
                .filter(rule -> setting.matches(rule.getKey()))
                .findFirst()
                .map(rule -> value == null ? "" : rule.getValue().apply(value))
                .orElse(null);
    }

    boolean isSized(String setting) {
        return isSized.test(setting);
    }

    String settingOf(String variable) {
        return settingOf.apply(variable);
    }
}
