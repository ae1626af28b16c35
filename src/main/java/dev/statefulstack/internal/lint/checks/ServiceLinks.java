package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServerFacts;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import java.util.Locale;

/** Checks for service link variables that a server would read as settings. */
final class ServiceLinks implements ManifestCheck {
    private static final Rule COLLISION = Rule.warning(
            "service-link-collision",
            "the image reads every variable with this prefix as a setting, including those that Kubernetes injects for"
                    + " Services, and some servers then do not start",
            "kubernetes/kubernetes pkg/kubelet/envvars/envvars.go; confluentinc/cp-docker-images issue 388");

    @Override
    public void check(Inventory all) {
        for (ServiceDocument service : all.services()) {
            if (service.hasClusterIp() && !service.selector().isEmpty()) {
                String prefix = service.name().toUpperCase(Locale.ROOT).replace('-', '_') + "_";
                for (Workload workload : all.pods().servedBy(service.document().namespace(), service.selector())) {
                    if (!Nodes.text(workload.pod("enableServiceLinks")).equals("false")) {
                        check(service, prefix, workload, all);
                    }
                }
            }
        }
    }

    /** Bitnami's images read another prefix. */
    private static boolean readsAll(MapNode container, Inventory all) {
        ImageReference image = Workload.image(container);
        if (image == null || image.isBitnami()) {
            return false;
        }
        for (ServerFacts system : all.facts()) {
            if (system.variables().allRead().matcher(image.lastSegment()).matches()) {
                return true;
            }
        }
        return false;
    }

    /** Whether the container's own command removes such a variable before the server starts. */
    private static boolean unsets(MapNode container, String prefix) {
        return Nodes.contains(container, "unset " + prefix);
    }

    /** Checks only the Service's own pods: clients read single variables, not a whole prefix. */
    private static void check(ServiceDocument service, String prefix, Workload workload, Inventory all) {
        for (MapNode container : workload.containers()) {
            if (!readsAll(container, all) || unsets(container, prefix)) {
                continue;
            }
            for (MapNode variable : Nodes.maps(container, "env")) {
                String name = Nodes.text(variable, "name");
                if (name.startsWith(prefix)) {
                    workload.report(
                            COLLISION,
                            variable,
                            Workload.containerName(container) + " env " + name,
                            "the Service " + service.name() + " adds " + prefix + "PORT=tcp://..., " + prefix
                                    + "SERVICE_HOST and more to a container that reads " + name,
                            "set enableServiceLinks: false in the pod's spec");
                    return;
                }
            }
        }
    }
}
