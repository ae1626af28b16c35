package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A container that runs a server, with its StatefulSet. Subclasses add system-specific accessors. */
public abstract class ServerContainer {
    private final Workload set;
    private final MapNode container;

    /** By name. Of duplicates, the first is kept. */
    private final Map<String, MapNode> variables = new HashMap<>();

    protected ServerContainer(Workload set, MapNode container) {
        this.set = set;
        this.container = container;
        for (MapNode variable : Nodes.maps(container, "env")) {
            variables.putIfAbsent(Nodes.text(variable, "name"), variable);
        }
    }

    public final Workload set() {
        return set;
    }

    public final MapNode container() {
        return container;
    }

    /** The variable, or null where there is none. */
    public final @Nullable MapNode variable(String name) {
        return variables.get(name);
    }

    /** Returns the finding path of the first matching variable, or an empty string. */
    public final String placeOfAny(Predicate<String> names) {
        for (MapNode variable : Nodes.maps(container, "env")) {
            String name = Nodes.text(variable, "name");
            if (names.test(name)) {
                return "env " + name;
            }
        }
        return "";
    }

    /** Returns the variable, or else the env list; null if the container has no variables. */
    public final @Nullable Node placeOf(String name) {
        MapNode variable = variable(name);
        return variable == null ? container.get("env") : variable;
    }

    /** Returns the variable's literal value, or an empty string if it is absent or has valueFrom. */
    public final String env(String name) {
        MapNode variable = variable(name);
        return variable == null ? "" : Nodes.text(variable, "value");
    }

    /** Whether the variable's value is unknown here: it may come from another object, or a shell sets it. */
    public final boolean mayBeSetElsewhere(String name) {
        MapNode variable = variable(name);
        return isAssigned(name)
                || (variable == null
                        ? !Nodes.items(container, "envFrom").isEmpty()
                        : Nodes.find(variable, "valueFrom") != null);
    }

    /** Whether a shell sets or removes the variable before the server starts. */
    public final boolean isAssigned(String name) {
        for (String text : Nodes.commandLine(container)) {
            if (text.contains(name + "=") || text.contains("unset " + name)) {
                return true;
            }
        }
        return false;
    }

    /** The value of a flag such as {@code --name} among command and arguments; empty where there is none. */
    public final String argument(String flag) {
        Nodes.Argument found = Nodes.argument(container, flag);
        return found == null ? "" : found.value();
    }

    /** Whether the variable or flag contains the pod's IP address, which changes when the pod is recreated. */
    public final boolean usesPodIp(String setting) {
        if (isAddress(setting)) {
            return true;
        }
        String value = setting.startsWith("-") ? argument(setting) : env(setting);
        for (String name : variables.keySet()) {
            if (isAddress(name) && (value.contains("$(" + name + ")") || value.contains("${" + name + "}"))) {
                return true;
            }
        }
        return false;
    }

    private boolean isAddress(String variable) {
        return Nodes.text(variable(variable), "valueFrom", "fieldRef", "fieldPath")
                .equals("status.podIP");
    }

    /** The words of a command of the container, joined. */
    public final String command(String... path) {
        StringJoiner words = new StringJoiner(" ");
        for (Node word : Nodes.items(container, path)) {
            if (word instanceof ScalarNode scalar) {
                words.add(scalar.text());
            }
        }
        return words.toString();
    }

    /** Whether a PVC of the StatefulSet is mounted at the directory or at a parent. */
    public final boolean isOnPersistentVolume(String directory) {
        for (MapNode mount : Nodes.maps(container, "volumeMounts")) {
            if ((directory + "/").startsWith(Nodes.text(mount, "mountPath") + "/")
                    && set.hasClaimTemplate(Nodes.text(mount, "name"))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the volumes belong to root while the server runs as another user: there is no fsGroup, and no init container
     * changes the owner. An fsGroupChangePolicy without a user means that the cluster assigns user and group, as OpenShift
     * does.
     */
    public final boolean lacksFsGroup() {
        String own = text("securityContext", "runAsUser");
        String user = own.isEmpty() ? podText("securityContext", "runAsUser") : own;
        boolean isGiven = user.isEmpty()
                && !podText("securityContext", "fsGroupChangePolicy").isEmpty();
        if (set.claimTemplates().isEmpty()
                || isGiven
                || !podText("securityContext", "fsGroup").isEmpty()) {
            return false;
        }
        for (MapNode init : set.initContainers()) {
            if (Nodes.contains(init, "chown") || Nodes.contains(init, "chmod")) {
                return false;
            }
        }
        return !user.equals("0");
    }

    public final int replicas() {
        return set.replicas();
    }

    /** Returns the memory limit in bytes; 0 for none. */
    public final long memoryLimit() {
        return Objects.requireNonNullElse(Quantities.parseBytes(text("resources", "limits", "memory")), 0L);
    }

    /** Returns the ordinal of the named pod, or null if the StatefulSet has no such pod. */
    public final @Nullable Integer ordinal(String pod) {
        String prefix = set.name() + "-";
        String number = pod.startsWith(prefix) ? pod.substring(prefix.length()) : "";
        return Names.isDecimal(number, 9) && set.hasOrdinal(Integer.parseInt(number)) ? Integer.valueOf(number) : null;
    }

    public final String text(String... path) {
        return Nodes.text(container, path);
    }

    /** A value of the pods' spec. */
    public final String podText(String... path) {
        return Nodes.text(set.template(), pod(path));
    }

    public final int podInteger(int absent, String... path) {
        return Nodes.integer(set.template(), absent, pod(path));
    }

    private static String[] pod(String... path) {
        String[] full = new String[path.length + 1];
        full[0] = "spec";
        System.arraycopy(path, 0, full, 1, path.length);
        return full;
    }

    /** Adds a finding about a variable. */
    public final void reportEnv(Rule rule, String variable, String what, String fix) {
        report(rule, "env " + variable, what, fix);
    }

    /** Adds the violation at a variable, if there is one. */
    public final void reportEnv(String variable, @Nullable Violation violation) {
        set.document().report(Workload.containerName(container) + " env " + variable, violation);
    }

    /** Adds a finding about a part of the container. */
    public final void report(Rule rule, String part, String what, String fix) {
        set.document().report(rule, Workload.containerName(container) + " " + part, what, fix);
    }

    /** Adds a finding about a part of the StatefulSet. */
    public final void reportSet(Rule rule, String path, String what, String fix) {
        set.document().report(rule, path, what, fix);
    }
}
