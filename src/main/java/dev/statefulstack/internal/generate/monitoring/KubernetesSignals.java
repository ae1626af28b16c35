package dev.statefulstack.internal.generate.monitoring;

import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Safeguards;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The alerts and panels that every stack gets from kube-state-metrics and the kubelets. */
final class KubernetesSignals {
    /** Longer than a member may take to stop. */
    private static final int MINUTES_BETWEEN_NEW_PODS = 15;

    private final String namespace;
    private final List<String> sets = new ArrayList<>();
    private final List<String> deployments = new ArrayList<>();
    private final List<String> pods = new ArrayList<>();
    private final List<String> claims = new ArrayList<>();
    private final List<String> budgets = new ArrayList<>();

    KubernetesSignals(StackModel model) {
        namespace = model.target().namespace();
        for (Group group : model.groups()) {
            if (Port.withRole(group.ports(), Port.Role.METRICS).equals(group.ports())
                    && model.groups().size() > 1) {
                // Skip exporters: clients do not depend on them.
                continue;
            }
            String name = group.identity().group();
            if (group.kind() == Group.Kind.STATEFUL) {
                sets.add(name);
                pods.add(name + "-[0-9]+");
            } else {
                deployments.add(name);
                pods.add(name + "-[^-]+-[^-]{5}");
            }
            for (Storage.Claim claim : group.storage().claims()) {
                claims.add(claim.name() + "-" + name + "-[0-9]+");
            }
        }
        for (Safeguards guard : model.parts().safeguards()) {
            if (model.hasDisruptionBudget(guard)) {
                budgets.add(guard.name());
            }
        }
    }

    /** Returns label matchers for these names in the stack's namespace. The names are DNS labels, so they need no escaping. */
    String select(String label, List<String> names) {
        return "namespace=\"" + namespace + "\"," + label + "=~\"" + String.join("|", names) + "\"";
    }

    /** Wraps the query so that it returns nothing during a rolling update. */
    String exceptInUpdates(String query) {
        return "(" + query + ")\nunless on () (time() - kube_pod_created{" + select("pod", pods) + "} < "
                + MINUTES_BETWEEN_NEW_PODS + " * 60)";
    }

    /**
     * Returns the alerts that apply to the stack.
     *
     * @param services the Services that Prometheus scrapes
     * @param isProbed whether the stack has a certificate probe
     */
    List<Alert> alerts(Set<String> services, boolean isProbed) {
        StringBuilder missing = new StringBuilder(isProbed ? "probe_success{$own} == 0\nor " : "");
        for (String service : services) {
            // A pod without an IP address is not a scrape target.
            missing.append("absent(up{namespace=\"" + namespace + "\",service=\"" + service + "\"})\nor ");
        }
        missing.append(services.isEmpty() ? "" : "up{$own} == 0\nor ");
        String set = "{{ $labels.statefulset }}{{ $labels.deployment }}";
        String wanted = ofWorkloads("kube_statefulset_replicas", "kube_deployment_spec_replicas");
        List<Alert> alerts = new ArrayList<>();
        alerts.add(Alert.critical(
                "Down",
                5,
                ready() + " == 0\nand " + wanted + " > 0",
                "No pod of " + set + " is ready.",
                "The service is unavailable to its clients."));
        alerts.add(Alert.warning(
                        "MembersMissing",
                        5,
                        "(" + ready() + " > 0)\n< " + wanted,
                        "Some pods of " + set + " are not ready.",
                        "One more failure can stop writes or lose data.")
                .exceptInUpdates());
        alerts.add(
                Alert.warning(
                        "MetricsMissing",
                        15,
                        missing + "absent(" + wanted + ")",
                        "Prometheus cannot scrape a pod or kube-state-metrics.",
                        "Other alerts cannot fire. Check the Prometheus targets, and that .scrapedFrom(...) names the Prometheus namespace."));
        if (!claims.isEmpty()) {
            alerts.add(
                    Alert.warning(
                            "DiskFullSoon",
                            30,
                            free() + " < 0.1\nor " + free() + " < 0.4\nand predict_linear(" + volume("available")
                                    + "[6h], 86400) < 0",
                            "The PVC {{ $labels.persistentvolumeclaim }} has less than 10% free space, or will be full within a day.",
                            "Writes fail when the disk is full. Delete data, or increase .storage(...): statefulstack plan prints the steps."));
        }
        if (!budgets.isEmpty()) {
            String labels = "{" + select("poddisruptionbudget", budgets) + "}";
            alerts.add(Alert.warning(
                            "DrainsBlocked",
                            60,
                            "kube_poddisruptionbudget_status_pod_disruptions_allowed" + labels
                                    + " == 0\nand kube_poddisruptionbudget_status_expected_pods" + labels + " > 0",
                            "The PodDisruptionBudget {{ $labels.poddisruptionbudget }} blocks all evictions.",
                            "Node drains and node upgrades are blocked until all pods are ready.")
                    .exceptInUpdates());
        }
        return alerts;
    }

    List<Panel> panels() {
        List<Panel> panels = new ArrayList<>();
        panels.add(new Panel("Pods ready", Panel.Unit.NUMBER, "{{statefulset}}{{deployment}}", ready()));
        if (!claims.isEmpty()) {
            panels.add(new Panel("Disk used", Panel.Unit.RATIO, "{{persistentvolumeclaim}}", "1 - " + free()));
        }
        return panels;
    }

    private String ready() {
        return ofWorkloads("kube_statefulset_status_replicas_ready", "kube_deployment_status_replicas_ready");
    }

    private String ofWorkloads(String ofSet, String ofDeployment) {
        String stateful = ofSet + "{" + select("statefulset", sets) + "}";
        String stateless = ofDeployment + "{" + select("deployment", deployments) + "}";
        return deployments.isEmpty()
                ? stateful
                : sets.isEmpty() ? stateless : "(" + stateful + " or " + stateless + ")";
    }

    private String free() {
        return volume("available") + "\n/ " + volume("capacity");
    }

    private String volume(String what) {
        return "kubelet_volume_stats_" + what + "_bytes{" + select("persistentvolumeclaim", claims) + "}";
    }
}
