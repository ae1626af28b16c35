package dev.statefulstack.internal.plan.summary;

import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.EmbeddedJson;
import dev.statefulstack.internal.manifest.ExternalPods;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.plan.report.SummaryItem;
import dev.statefulstack.internal.plan.report.SummaryItem.Kind;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the files in a stack's generated ConfigMaps, whichever ConfigMap holds them. A built-in system's files are compared by their
 * lines or JSON fields. Other files are only named: their format is unknown, and so is what is secret in them.
 */
final class FileItems {
    private static final Pattern SETTING = Pattern.compile("([^\\s=]+)\\s*=?\\s*(.*)");

    /** A dashboard is the library's, like a program. */
    private record File(String key, boolean isDashboard) {}

    private final Redactor redactor;
    private final List<SummaryItem> items = new ArrayList<>();

    private FileItems(Redactor redactor) {
        this.redactor = redactor;
    }

    static boolean holdsFiles(Document document) {
        return document.isGenerated() && document.kind().equals("ConfigMap") && !ExternalPods.areIn(document);
    }

    static List<SummaryItem> of(StackVersion old, StackVersion now, Redactor redactor) {
        FileItems files = new FileItems(redactor);
        Map<File, List<String>> before = filesIn(old);
        Map<File, List<String>> after = filesIn(now);
        for (File file : Groups.union(after.keySet(), before.keySet())) {
            Set<String> was = new LinkedHashSet<>(before.getOrDefault(file, List.of()));
            Set<String> is = new LinkedHashSet<>(after.getOrDefault(file, List.of()));
            if (was.equals(is)) {
                continue;
            }
            boolean isProgram = now.isBuiltIn() && (ConfigNames.isProgram(file.key()) || file.isDashboard());
            int found = files.items.size();
            if (now.isBuiltIn() && !isProgram && !file.key().endsWith(".yaml")) {
                files.compare(file.key(), settings(file.key(), was), settings(file.key(), is));
            }
            if (files.items.size() == found) {
                files.items.add(SummaryItem.thing(
                        isProgram ? Kind.PROGRAM : Kind.FIELD,
                        "file " + file.key(),
                        was.isEmpty() ? null : "",
                        is.isEmpty() ? null : ""));
            }
        }
        return files.items;
    }

    private static Map<File, List<String>> filesIn(StackVersion stack) {
        Map<File, List<String>> files = new LinkedHashMap<>();
        for (Document document : stack.documents()) {
            if (holdsFiles(document)) {
                boolean isDashboard = !document.label("grafana_dashboard").isEmpty();
                Nodes.strings(document.root(), "data")
                        .forEach((key, text) -> Groups.add(files, new File(key, isDashboard), text));
            }
        }
        return files;
    }

    /** Returns the values by name. A name has several if lines start with the same word, or if a JSON field is a list. */
    private static Map<String, List<String>> settings(String key, Set<String> texts) {
        Map<String, List<String>> settings = new TreeMap<>();
        for (String text : texts) {
            MapNode json = key.endsWith(".json") ? EmbeddedJson.object(key, text) : null;
            if (json != null) {
                addFields("", json, settings);
                continue;
            }
            text.lines()
                    .map(line -> SETTING.matcher(line.strip()))
                    .filter(Matcher::matches)
                    .filter(line -> !line.group(1).startsWith("#"))
                    .forEach(line -> Groups.add(settings, line.group(1), line.group(2)));
        }
        return settings;
    }

    private static void addFields(String path, Node node, Map<String, List<String>> settings) {
        if (node instanceof MapNode map && !map.entries().isEmpty()) {
            map.entries()
                    .forEach(entry -> addFields(
                            (path.isEmpty() ? "" : path + ".") + entry.key().text(), entry.value(), settings));
        } else {
            (node instanceof ListNode list ? list.items().stream() : Stream.of(node))
                    .forEach(item -> Groups.add(
                            settings,
                            path,
                            item instanceof MapNode || item instanceof ListNode
                                    ? EmbeddedJson.line(item)
                                    : Nodes.text(item)));
        }
    }

    private void compare(String file, Map<String, List<String>> old, Map<String, List<String>> now) {
        for (String name : Groups.union(now.keySet(), old.keySet())) {
            List<String> before = old.getOrDefault(name, List.of());
            List<String> after = now.getOrDefault(name, List.of());
            List<String> removed = onlyIn(before, after);
            List<String> added = onlyIn(after, before);
            if (removed.isEmpty() && added.isEmpty()) {
                if (!before.equals(after)) {
                    String subject = Redactor.text(name);
                    add(file, SummaryItem.of(Kind.SETTING, subject, "reorders " + subject));
                }
            } else if (removed.size() == 1 && added.size() == 1) {
                add(file, item(name, removed.getFirst(), added.getFirst()));
            } else {
                added.forEach(value -> add(file, item(name, null, value)));
                removed.forEach(value -> add(file, item(name, value, null)));
            }
        }
    }

    private static List<String> onlyIn(List<String> values, List<String> others) {
        Set<String> own = new LinkedHashSet<>(values);
        others.forEach(own::remove);
        return List.copyOf(own);
    }

    private void add(String file, SummaryItem item) {
        items.add(item.worded(item.text() + " in " + file));
    }

    private SummaryItem item(String name, @Nullable String before, @Nullable String after) {
        return SummaryItem.thing(Kind.SETTING, Redactor.text(name), masked(name, before), masked(name, after));
    }

    /** Masks a value before it is shortened, because the redactor does not recognize a part of a secret. */
    private @Nullable String masked(String name, @Nullable String value) {
        return value == null
                ? null
                : redactor.message(Redactor.masked(value, Redactor.secrets(name, value)))
                        .replace('\n', ' ');
    }
}
