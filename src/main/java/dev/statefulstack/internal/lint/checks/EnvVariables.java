package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the environment variables of every container. */
final class EnvVariables implements ManifestCheck {
    @Override
    public List<Rule> rules() {
        return List.of(
                EnvRules.NAME,
                EnvRules.DUPLICATE,
                EnvRules.BEFORE_DEFINITION,
                EnvRules.UNDEFINED,
                EnvRules.SHELL_SYNTAX,
                EnvRules.PASSWORD);
    }

    @Override
    public void check(Inventory all) {
        for (Workload workload : all.workloads()) {
            for (MapNode container : workload.allContainers()) {
                check(workload, container, all.version());
            }
        }
    }

    private static void check(Workload workload, MapNode container, @Nullable KubernetesVersion version) {
        Document document = workload.document();
        List<MapNode> variables = Nodes.maps(container, "env");
        // envFrom adds names that are not visible here.
        boolean open = !Nodes.items(container, "envFrom").isEmpty();
        Set<String> all = new HashSet<>();
        for (MapNode variable : variables) {
            all.add(Nodes.text(variable, "name"));
        }
        Set<String> defined = new HashSet<>();
        for (MapNode variable : variables) {
            String name = Nodes.text(variable, "name");
            document.report(path(container, name), EnvRules.checkName(name, version));
            String value = Nodes.text(variable, "value");
            // Stacks report this themselves, at the user's call.
            if (document.isFromFile()) {
                document.report(path(container, name), EnvRules.checkPassword(name, value));
            }
            if (!open && value.indexOf('$') >= 0) {
                for (Violation unresolved : EnvRules.checkReferences(name, value, defined, all)) {
                    if (!document.isFromFile() || !isMaybeFromElsewhere(unresolved.rule(), value, workload)) {
                        document.report(
                                Objects.requireNonNullElse(variable.get("value"), variable),
                                path(container, name),
                                unresolved.as(severity(unresolved.rule(), document)));
                    }
                }
            }
            // A variable that extends its earlier value does not shadow it.
            if (!defined.add(name) && !EnvReferences.in(value).contains(name)) {
                document.report(
                        document.isFromFile() ? EnvRules.DUPLICATE.as(Severity.WARNING) : EnvRules.DUPLICATE,
                        variable,
                        path(container, name),
                        name + " appears twice",
                        "keep one of them");
            }
        }
    }

    /** Admission webhooks may inject variables into third-party pods. */
    private static Rule severity(Rule rule, Document document) {
        return rule.id().equals(EnvRules.UNDEFINED.id()) && document.isFromFile() ? rule.as(Severity.WARNING) : rule;
    }

    /** Kubernetes injects variables for Services, and values may contain patterns or commands that are meant literally. */
    private static boolean isMaybeFromElsewhere(Rule rule, String value, Workload workload) {
        if (!rule.id().equals(EnvRules.UNDEFINED.id())) {
            return false;
        }
        for (String reference : EnvReferences.in(value)) {
            if (!Names.isEnvName(reference)) {
                return true;
            }
            boolean service = reference.endsWith("_SERVICE_HOST")
                    || reference.contains("_SERVICE_PORT")
                    || reference.contains("_PORT");
            if (service
                    && (reference.startsWith("KUBERNETES_")
                            || !Nodes.text(workload.pod("enableServiceLinks")).equals("false"))) {
                return true;
            }
        }
        return false;
    }

    private static String path(MapNode container, String variable) {
        return Workload.containerName(container) + " env " + variable;
    }
}
