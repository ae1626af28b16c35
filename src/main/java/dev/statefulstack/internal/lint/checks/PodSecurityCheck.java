package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the Pod Security Standard "restricted": a warning if the namespace enforces it, otherwise an info. */
final class PodSecurityCheck implements ManifestCheck {
    private static final Rule VIOLATION = Rule.info(
            "restricted-violation",
            "a namespace that enforces the Pod Security Standard 'restricted' accepts the workload and rejects its pods",
            "kubernetes/pod-security-admission policy/check_*.go");

    private static final List<String> VOLUMES = List.of(
            "configMap",
            "csi",
            "downwardAPI",
            "emptyDir",
            "ephemeral",
            "image",
            "persistentVolumeClaim",
            "projected",
            "secret",
            "name");

    private static final List<String> HOST = List.of("hostNetwork", "hostPID", "hostIPC");

    @Override
    public void check(Inventory all) {
        Set<String> enforcing = new HashSet<>();
        for (Document document : all.documents()) {
            if (document.kind().equals("Namespace")
                    && Nodes.text(document.root(), "metadata", "labels", "pod-security.kubernetes.io/enforce")
                            .equals("restricted")) {
                enforcing.add(document.name());
            }
        }
        for (Workload workload : all.workloads()) {
            List<String> violations = violations(workload);
            if (!violations.isEmpty()) {
                boolean refused = enforcing.contains(workload.namespace());
                workload.report(
                        refused ? VIOLATION.as(Severity.WARNING) : VIOLATION,
                        "spec.template.spec",
                        String.join("; ", violations),
                        "change these fields, or silence the rule for this workload");
            }
        }
    }

    private static List<String> violations(Workload workload) {
        List<String> found = new ArrayList<>();
        for (String field : HOST) {
            if (Nodes.text(workload.pod(field)).equals("true")) {
                found.add(field + " is true");
            }
        }
        for (MapNode volume : workload.volumes()) {
            for (MapNode.Entry entry : volume.entries()) {
                if (!VOLUMES.contains(entry.key().text())) {
                    found.add("volume " + Nodes.text(volume, "name") + " is a "
                            + entry.key().text());
                }
            }
        }
        Node pod = workload.pod("securityContext");
        for (MapNode container : workload.allContainers()) {
            StringBuilder of = new StringBuilder();
            violations(container, pod, of);
            if (of.length() > 0) {
                found.add(Workload.containerName(container) + ": " + of);
            }
        }
        return found;
    }

    private static void violations(MapNode container, @Nullable Node pod, StringBuilder found) {
        Node own = container.get("securityContext");
        if (text(own, "privileged").equals("true")) {
            add("privileged is true", found);
        }
        if (!text(own, "allowPrivilegeEscalation").equals("false")) {
            add("allowPrivilegeEscalation is not false", found);
        }
        boolean dropped = false;
        if (own != null) {
            for (Node capability : Nodes.items(own, "capabilities", "drop")) {
                dropped |= Nodes.text(capability).equals("ALL");
            }
            for (Node capability : Nodes.items(own, "capabilities", "add")) {
                if (!Nodes.text(capability).equals("NET_BIND_SERVICE")) {
                    add("capabilities.add has " + Nodes.text(capability), found);
                }
            }
        }
        if (!dropped) {
            add("capabilities.drop does not have ALL", found);
        }
        if (!either(own, pod, "runAsNonRoot").equals("true")) {
            add("runAsNonRoot is not true", found);
        }
        if (text(own, "runAsUser").equals("0") || text(pod, "runAsUser").equals("0")) {
            add("runAsUser is 0", found);
        }
        String seccomp = own == null ? "" : Nodes.text(own, "seccompProfile", "type");
        seccomp = seccomp.isEmpty() && pod != null ? Nodes.text(pod, "seccompProfile", "type") : seccomp;
        if (!seccomp.equals("RuntimeDefault") && !seccomp.equals("Localhost")) {
            add("seccompProfile.type is not RuntimeDefault", found);
        }
        for (MapNode port : Nodes.maps(container, "ports")) {
            if (Nodes.integer(port, 0, "hostPort") > 0) {
                add("hostPort is " + Nodes.text(port, "hostPort"), found);
            }
        }
    }

    private static void add(String violation, StringBuilder found) {
        found.append(found.length() == 0 ? "" : ", ").append(violation);
    }

    private static String text(@Nullable Node from, String field) {
        return from == null ? "" : Nodes.text(from, field);
    }

    private static String either(@Nullable Node own, @Nullable Node pod, String field) {
        String text = text(own, field);
        return text.isEmpty() ? text(pod, field) : text;
    }
}
