package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.ServerFacts;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import java.util.List;

/** Checks for data that a member loses on restart: it is not on a volume, or is tied to an address that changes. */
final class DataPlaces implements ManifestCheck {
    private static final Rule ELSEWHERE = Rule.warning(
            "data-beside-volume",
            "data that a container writes outside its volumes is lost when the pod is replaced, for example by an update",
            "Kubernetes documentation: volumes; the images' Dockerfiles");

    private static final Rule OTHER_CONTAINER = Rule.warning(
            "claim-in-other-container",
            "data that a container writes outside its volumes is lost when the pod is replaced, for example by an update",
            "Kubernetes documentation: volumes; threeport/threeport issue 511");

    private static final Rule ADDRESS = Rule.warning(
            "data-named-by-address",
            "a recreated pod gets a new IP address, but its data and the other members still refer to the old one",
            "helm/charts issues 3914 and 7075; apache/pulsar issue 7569");

    @Override
    public void check(Inventory all) {
        all.sets().forEach(DataPlaces::container);
        for (ServerFacts system : all.facts()) {
            ServerFacts.Data data = system.data();
            if (data == null && system.identities().isEmpty()) {
                continue;
            }
            for (Server server : Server.in(all.documents(), system::runs)) {
                if (data != null && isOfficial(server.container())) {
                    place(server, data, all);
                }
                for (String setting : system.identities()) {
                    identity(server, setting);
                }
            }
        }
    }

    /** Detects a PVC that only a container without ports mounts, such as a backup or config-reloader sidecar. */
    private static void container(Workload set) {
        String server = "";
        String other = "";
        for (MapNode container : set.containers()) {
            boolean hasClaim = Nodes.maps(container, "volumeMounts").stream()
                    .anyMatch(mount -> set.hasClaimTemplate(Nodes.text(mount, "name")));
            boolean serves = !Nodes.maps(container, "ports").isEmpty();
            if (hasClaim && serves) {
                return;
            }
            server = serves && server.isEmpty() ? Nodes.text(container, "name") : server;
            other = hasClaim && other.isEmpty() ? Nodes.text(container, "name") : other;
        }
        if (!server.isEmpty() && !other.isEmpty()) {
            set.report(
                    OTHER_CONTAINER,
                    "spec.volumeClaimTemplates",
                    "only " + other + " mounts the PVC, but " + server + " serves the clients",
                    "also mount it in " + server + ", at the server's data directory");
        }
    }

    /** Bitnami's images keep data elsewhere. */
    private static boolean isOfficial(MapNode container) {
        ImageReference image = Workload.image(container);
        return image != null && !image.isBitnami();
    }

    private static void place(Server server, ServerFacts.Data data, Inventory all) {
        ImageReference image = Workload.image(server.container());
        List<String> directories = data.directories(image == null ? null : image.version());
        String claim = "";
        for (MapNode mount : Nodes.maps(server.container(), "volumeMounts")) {
            String path = Nodes.text(mount, "mountPath") + "/";
            // A volume at the directory, at a parent, or at a subdirectory.
            if (directories.stream().anyMatch(each -> (each + "/").startsWith(path) || path.startsWith(each + "/"))) {
                return;
            }
            if (Nodes.text(mount, "readOnly").equals("true")) {
                continue;
            }
            if (server.set().hasClaimTemplate(Nodes.text(mount, "name"))) {
                claim = Nodes.text(mount, "name") + " at " + Nodes.text(mount, "mountPath");
            }
        }
        if (!claim.isEmpty() && !isMoved(server, data, all)) {
            server.report(
                    ELSEWHERE,
                    "volumeMounts",
                    "the server writes to " + String.join(" or ", directories) + ", but the PVC is " + claim,
                    "mount the PVC at " + directories.get(0)
                            + (directories.size() > 1 && data.move() != null
                                    ? " before version " + data.move().since() + ", and at " + directories.get(1)
                                            + " from that version on"
                                    : ""));
        }
    }

    /** Whether a variable, an argument or a file sets another directory. A source that is not in the input may do so. */
    private static boolean isMoved(Server server, ServerFacts.Data data, Inventory all) {
        if (SeparateData.mountsUnknownConfigMap(server.set(), all)
                || !Nodes.items(server.container(), "envFrom").isEmpty()) {
            return true;
        }
        String texts = SeparateData.texts(server.set(), all);
        for (String setting : data.settings()) {
            if (texts.contains(setting)) {
                return true;
            }
        }
        return false;
    }

    private static void identity(Server server, String setting) {
        if (!server.set().claimTemplates().isEmpty() && server.usesPodIp(setting)) {
            server.report(
                    ADDRESS,
                    setting.startsWith("-") ? "args" : "env " + setting,
                    setting + " is derived from the pod's IP address",
                    "use the pod's DNS name: $(POD_NAME)."
                            + (server.set().serviceName().isEmpty()
                                    ? "HEADLESS-SERVICE"
                                    : server.set().serviceName())
                            + ", with POD_NAME from metadata.name");
        }
    }
}
