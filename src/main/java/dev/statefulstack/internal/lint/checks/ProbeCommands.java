package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.List;

/** Checks variable references in probe commands, where Kubernetes expands fewer variables than elsewhere. */
final class ProbeCommands implements ManifestCheck {
    private static final Rule REFERENCE = Rule.error(
            "probe-command-ref",
            "in probes, Kubernetes expands only variables with a literal value: others become empty, so a pattern"
                    + " that is built from them matches too much and the probe passes",
            "kubernetes/kubernetes pkg/kubelet/container/helpers.go ExpandContainerCommandOnlyStatic");

    private static final List<String> PROBES = List.of("startupProbe", "readinessProbe", "livenessProbe");

    @Override
    public void check(Inventory all) {
        for (Workload workload : all.workloads()) {
            for (MapNode container : workload.allContainers()) {
                for (String probe : PROBES) {
                    for (Node word : Nodes.items(container, probe, "exec", "command")) {
                        check(workload.document(), container, probe, word);
                    }
                }
            }
        }
    }

    private static void check(Document document, MapNode container, String probe, Node word) {
        if (word instanceof ScalarNode text && text.text().indexOf('$') >= 0) {
            for (String reference : EnvReferences.in(text.text())) {
                String becomes = becomes(reference, container);
                if (!becomes.isEmpty()) {
                    document.report(
                            REFERENCE,
                            word,
                            Workload.containerName(container) + " " + probe,
                            "$(" + reference + ") becomes " + becomes,
                            "run a shell and write ${" + EnvReferences.leadingName(reference)
                                    + "}, or use a tcpSocket, httpGet or grpc probe");
                }
            }
        }
    }

    /** Describes what the reference expands to; empty if that is intended, as for a shell's command substitution. */
    private static String becomes(String reference, MapNode container) {
        boolean fromElsewhere = !Nodes.items(container, "envFrom").isEmpty()
                && EnvReferences.leadingName(reference).equals(reference);
        String becomes = fromElsewhere ? "itself, unchanged: probes do not expand variables from envFrom" : "";
        for (MapNode variable : Nodes.maps(container, "env")) {
            if (Nodes.text(variable, "name").equals(reference)) {
                becomes = ofVariable(variable);
            }
        }
        return becomes;
    }

    private static String ofVariable(MapNode variable) {
        if (Nodes.find(variable, "valueFrom") != null) {
            return "an empty string: valueFrom is resolved only when the container starts";
        }
        return EnvReferences.in(Nodes.text(variable, "value")).isEmpty()
                ? ""
                : "the variable's value with unexpanded references";
    }
}
