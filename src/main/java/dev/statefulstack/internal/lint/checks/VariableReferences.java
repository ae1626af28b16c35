package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServerFacts;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks how Kubernetes expands variable references in variables, commands, hooks and subPathExpr. */
final class VariableReferences implements ManifestCheck {
    private static final Rule BRACES = Rule.warning(
            "env-brace-ref",
            "Kubernetes expands only $(NAME); without a shell, the process receives the literal string",
            "kubernetes/kubernetes third_party/forked/golang/expansion/expand.go");
    private static final Rule HOOK = Rule.error(
            "hook-command-ref",
            "Kubernetes expands no variables in lifecycle hooks; a shell would run $(NAME) as a command",
            "kubernetes/kubernetes pkg/kubelet/lifecycle/handlers.go Run");
    private static final Rule SUB_PATH = Rule.error(
            "subpath-expr-unresolved",
            "the container cannot be created if a variable in the path has no value",
            "kubernetes/kubernetes pkg/kubelet/container/helpers.go ExpandContainerVolumeMounts");

    private static final List<String> SHELLS = List.of("sh", "bash", "ash", "dash", "ksh", "zsh");

    /** Parts of the names of other images whose process expands such references itself. */
    private static final List<String> EXPANDERS = List.of(
            "kibana",
            "logstash",
            "beat",
            "fluent",
            "otel",
            "opentelemetry",
            "telegraf",
            "envsubst",
            "vector",
            "alloy",
            "promtail",
            "spring");

    @Override
    public List<Rule> rules() {
        return List.of(BRACES, EnvRules.COLLAPSED, HOOK, SUB_PATH);
    }

    @Override
    public void check(Inventory all) {
        for (Workload workload : all.workloads()) {
            for (MapNode container : workload.allContainers()) {
                Map<String, String> values = values(container);
                braces(workload, container, values.keySet(), all);
                collapsed(workload, container);
                hooks(workload, container, values.keySet());
                subPaths(workload, container, values);
            }
        }
    }

    /** Returns the variables with their literal values, or {@code ?} for those with valueFrom. */
    private static Map<String, String> values(MapNode container) {
        Map<String, String> values = new HashMap<>();
        for (MapNode variable : Nodes.maps(container, "env")) {
            values.put(
                    Nodes.text(variable, "name"),
                    variable.get("valueFrom") == null ? Nodes.text(variable, "value") : "?");
        }
        return values;
    }

    private static boolean expandsBraces(String image, Inventory all) {
        for (ServerFacts system : all.facts()) {
            if (system.variables().hasBraces() && isNamed(image, system.images())) {
                return true;
            }
        }
        return isNamed(image, EXPANDERS);
    }

    private static boolean isNamed(String image, List<String> parts) {
        for (String part : parts) {
            if (image.contains(part)) {
                return true;
            }
        }
        return false;
    }

    private static void braces(Workload workload, MapNode container, Set<String> names, Inventory all) {
        if (expandsBraces(Nodes.text(container, "image"), all)) {
            return;
        }
        String path = Workload.containerName(container);
        for (MapNode variable : Nodes.maps(container, "env")) {
            Node value = variable.get("value");
            if (value != null) {
                String name = Nodes.text(variable, "name");
                braces(workload, value, path + " env " + name, names);
            }
        }
        if (!runsShell(container)) {
            for (String field : List.of("command", "args")) {
                for (Node word : Nodes.items(container, field)) {
                    braces(workload, word, path + " " + field, names);
                }
            }
        }
    }

    private static void braces(Workload workload, Node value, String path, Set<String> names) {
        String text = Nodes.text(value);
        for (int at = text.indexOf("${"); at >= 0; at = text.indexOf("${", at + 2)) {
            int end = text.indexOf('}', at);
            String name = end < 0 ? "" : text.substring(at + 2, end);
            if (names.contains(name)) {
                workload.report(BRACES, value, at, path, "${" + name + "} is not expanded", "write $(" + name + ")");
                return;
            }
        }
    }

    /** Whether the command runs a shell, or a script that may run one. */
    private static boolean runsShell(MapNode container) {
        for (String text : Nodes.commandLine(container)) {
            String file = text.substring(text.lastIndexOf('/') + 1);
            boolean script = text.startsWith("-") && text.length() < 6 && text.endsWith("c");
            if (SHELLS.contains(file) || file.endsWith(".sh") || script || text.equals("-ecx")) {
                return true;
            }
        }
        return false;
    }

    private static void collapsed(Workload workload, MapNode container) {
        for (String field : List.of("command", "args")) {
            for (Node word : Nodes.items(container, field)) {
                String text = Nodes.text(word);
                int at = collapse(text);
                if (at >= 0) {
                    workload.report(
                            EnvRules.COLLAPSED,
                            word,
                            at,
                            Workload.containerName(container) + " " + field,
                            "$$ becomes $ in '"
                                    + text.substring(Math.max(0, at - 10), Math.min(text.length(), at + 12))
                                            .strip()
                                    + "'",
                            "write $$$$ for two dollar signs");
                }
            }
        }
    }

    /** Returns the index of a {@code $$} that is meant literally, or -1. Before a name or a bracket, it is an escape. */
    private static int collapse(String text) {
        for (int at = text.indexOf("$$"); at >= 0; at = text.indexOf("$$", at + 2)) {
            char next = at + 2 < text.length() ? text.charAt(at + 2) : ' ';
            if (next != '(' && next != '{' && next != '$' && next != '_' && !Character.isLetterOrDigit(next)) {
                return at;
            }
            while (at + 2 < text.length() && text.charAt(at + 2) == '$') {
                at++;
            }
        }
        return -1;
    }

    private static void hooks(Workload workload, MapNode container, Set<String> names) {
        for (String hook : List.of("postStart", "preStop")) {
            for (Node word : Nodes.items(container, "lifecycle", hook, "exec", "command")) {
                for (String reference : EnvReferences.in(Nodes.text(word))) {
                    if (names.contains(reference)) {
                        workload.report(
                                HOOK,
                                word,
                                Workload.containerName(container) + " lifecycle." + hook,
                                "$(" + reference + ") is not expanded",
                                "run a shell and write $" + reference);
                    }
                }
            }
        }
    }

    private static void subPaths(Workload workload, MapNode container, Map<String, String> values) {
        boolean open = !Nodes.items(container, "envFrom").isEmpty();
        Set<String> told = new HashSet<>();
        for (MapNode mount : Nodes.maps(container, "volumeMounts")) {
            Node expression = mount.get("subPathExpr");
            if (expression == null) {
                continue;
            }
            for (String reference : EnvReferences.in(Nodes.text(expression))) {
                String value = values.get(reference);
                if ((value == null ? !open : value.isEmpty()) && told.add(reference)) {
                    workload.report(
                            SUB_PATH,
                            expression,
                            Workload.containerName(container) + " volumeMounts " + Nodes.text(mount, "name"),
                            "$(" + reference + ") " + (value == null ? "is not defined" : "is empty"),
                            "define the variable " + reference);
                }
            }
        }
    }
}
