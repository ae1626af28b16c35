package dev.statefulstack.internal.importer;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Imports the settings of a known system that differ from the defaults of its stack or Bitnami chart. */
final class KnownSettings {
    private final ImportBase<?> system;
    private final ImportedMember member;
    private final ImportedMember defaults;
    private final Calls calls;
    private final boolean ofChart;
    private final MemberTexts texts;
    private final Contents contents;

    /** The settings in the system's configuration file. */
    private final Map<String, String> lines = new TreeMap<>();

    /** The settings that the stack manages, with a different value and no option. */
    private final Set<String> others = new TreeSet<>();

    /** @param usual what the stack generates by default */
    KnownSettings(ImportBase<?> system, ImportedMember member, ImportedMember usual, Input input, Calls calls) {
        this.system = system;
        this.member = member;
        this.defaults = usual;
        this.calls = calls;
        this.ofChart = member.isBitnami();
        this.texts = new MemberTexts(member, input, calls);
        this.contents = new Contents(member, calls, texts);
    }

    void add(Input input) {
        Map<String, String> stack = values(defaults);
        Map<String, String> own = values(member);
        if (ofChart) {
            lines.putAll(system.linesOfRelease(member, defaults, input, calls));
        }
        // Keeps the order, because a variable may refer to earlier ones.
        for (MapNode variable : Nodes.maps(member.container(), "env")) {
            String name = Nodes.text(variable, "name");
            if (variable.get("valueFrom") instanceof MapNode source) {
                reference(name, variable, source);
            } else {
                add(name, Nodes.text(variable, "value"), stack.get(name));
            }
        }
        own.forEach((name, value) -> {
            if (name.startsWith("--")) {
                add(name, value, stack.get(name));
            }
        });
        stack.forEach((name, value) -> lines.remove(String.valueOf(system.line(name, false)), value));
        lines.forEach((key, value) -> {
            if (system.isComputed(key)) {
                others.add(key);
            } else if (!value.isEmpty()) {
                calls.add("config", key, value);
            }
        });
        system.addExtraCalls(member, lines, input, calls);
        stack.keySet().removeAll(own.keySet());
        others.addAll(stack.keySet());
        if (!member.command("command").equals(defaults.command("command"))) {
            others.add("command");
        }
        for (MapNode mount : Nodes.maps(member.container(), "volumeMounts")) {
            if (!Nodes.contains(defaults.container(), Nodes.text(mount, "mountPath"))) {
                others.add(Nodes.text(mount, "mountPath"));
            }
        }
        for (MapNode volume : member.set().volumes()) {
            String files = Nodes.text(volume, "configMap", "name");
            if (ofChart && !files.matches("|.*-(scripts|configuration)")) {
                calls.note("the settings in the ConfigMap " + files
                        + ": set those that you need with the stack's options");
            }
        }
        if (!ofChart && !others.isEmpty()) {
            calls.note(String.join(", ", others) + ": managed by the stack. Compare with statefulstack plan OLD NEW");
            system.others(others, calls);
        }
    }

    private void reference(String name, MapNode variable, MapNode source) {
        if ((ofChart && system.isOfChart(name))
                || system.secret(name, source, calls)
                || defaults.variable(name) != null) {
            return;
        }
        if (name.contains(".") || system.managesVariable(member, name, "1")) {
            others.add(name);
        } else {
            contents.variable(variable);
        }
    }

    private void variable(String name, String value) {
        if (system.managesVariable(member, name, value)) {
            others.add(name);
        } else {
            texts.env(name, value);
        }
    }

    /** The literal values of variables and flags, by name. */
    private static Map<String, String> values(ImportedMember member) {
        Map<String, String> values = new LinkedHashMap<>();
        for (MapNode variable : Nodes.maps(member.container(), "env")) {
            if (variable.get("valueFrom") == null) {
                values.put(Nodes.text(variable, "name"), Nodes.text(variable, "value"));
            }
        }
        for (String word : Nodes.commandLine(member.container())) {
            String[] flag = word.split("=", 2);
            if (flag.length == 2 && flag[0].startsWith("--")) {
                values.put(flag[0], flag[1]);
            }
        }
        return values;
    }

    private void add(String name, String value, @Nullable String usually) {
        ImportBase.OptionMapping word = system.mapping(name);
        String line = system.line(name, ofChart);
        if (value.equals(ofChart && word != null ? word.ofChart() : usually)) {
            return;
        }
        if (word != null) {
            word.option().addCall(member, calls, value);
        } else if (line != null) {
            lines.put(line, system.configValue(value));
        } else if (usually != null && !ofChart) {
            others.add(name);
        } else if (name.startsWith("--")) {
            String variable = system.variable(name);
            if (variable.isEmpty()) {
                calls.noteUnsupported("the argument " + name);
            } else {
                variable(variable, value);
            }
        } else if (name.matches("[a-z].*\\..*")) {
            lines.put(name, system.configValue(value));
        } else if (!ofChart || !system.isOfChart(name)) {
            variable(name, value);
        }
    }
}
