package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.PodConfiguration;
import dev.statefulstack.internal.manifest.PodIndex;
import dev.statefulstack.internal.manifest.ServerFacts;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks for replicas with separate PVCs behind one Service, without any replication settings. */
final class SeparateData implements ManifestCheck {
    private static final Rule SEPARATE = Rule.warning(
            "replicas-with-separate-data",
            "Kubernetes does not replicate data: each pod starts with its own empty volume, so clients see inconsistent data",
            "Kubernetes documentation: StatefulSets; bitnami/charts issue 8346, minio/minio issue 18293");

    /** Words that indicate replication or peer discovery in any system's settings. */
    private static final Pattern REPLICATION_WORDS = Pattern.compile(
            "replica|primary|master|slave|standby|cluster|join|peer|seed|members|servers|nodes|quorum|repmgr|patroni|wsrep|sentinel"
                    + "|gossip",
            Pattern.CASE_INSENSITIVE);

    @Override
    public void check(Inventory all) {
        for (Workload set : all.sets()) {
            String claim = set.replicas() > 1 ? claim(set) : "";
            ServiceDocument service = claim.isEmpty() || mayJoin(set, all) ? null : oneAddress(set, all);
            if (service != null) {
                set.report(
                        SEPARATE,
                        "spec.replicas",
                        set.replicas() + " pods each have their own PVC " + claim
                                + ", no replication is configured, and the Service " + service.name()
                                + " routes to any of them",
                        "use one replica, or configure replication as the server's documentation describes");
            }
        }
    }

    /** Returns the first volumeClaimTemplate that a container mounts writable, or an empty string. */
    private static String claim(Workload set) {
        for (MapNode claim : set.claimTemplates()) {
            String name = Nodes.text(claim, "metadata", "name");
            for (MapNode container : set.containers()) {
                MapNode mount = Nodes.named(Nodes.maps(container, "volumeMounts"), name);
                if (mount != null && !Nodes.text(mount, "readOnly").equals("true")) {
                    return name;
                }
            }
        }
        return "";
    }

    private static @Nullable ServiceDocument oneAddress(Workload set, Inventory all) {
        for (ServiceDocument service : all.services()) {
            if (service.hasClusterIp()
                    && service.document().namespace().equals(set.namespace())
                    && !PodIndex.isForOnePod(service.selector())
                    && Workload.selects(service.selector(), set.podLabels())) {
                return service;
            }
        }
        return null;
    }

    /** Whether the pods may discover each other: by an address, a file that is not in the input, or the Kubernetes API. */
    private static boolean mayJoin(Workload set, Inventory all) {
        boolean asksApi = !Nodes.text(set.pod("serviceAccountName")).isEmpty()
                && !Nodes.text(set.pod("automountServiceAccountToken")).equals("false");
        if (asksApi
                || !all.addresses().between(set).isEmpty()
                || mountsUnknownConfigMap(set, all)
                || hasReplicationSettings(set, all)) {
            return true;
        }
        // For a known database, file names and client addresses do not indicate peers.
        return REPLICATION_WORDS.matcher(texts(set, all)).find()
                || (!keepsData(set, all) && !all.addressesIn(set).isEmpty());
    }

    /** Whether the pods have their system's own replication settings. */
    private static boolean hasReplicationSettings(Workload set, Inventory all) {
        for (ServerFacts system : all.facts()) {
            Pattern joined = system.joined();
            if (joined != null
                    && set.containers().stream().anyMatch(system::runs)
                    && PodConfiguration.mayContain(joined, set, all.documents())) {
                return true;
            }
        }
        return false;
    }

    static boolean mountsUnknownConfigMap(Workload set, Inventory all) {
        for (MapNode volume : set.volumes()) {
            String file = Nodes.text(volume, "configMap", "name");
            if (!file.isEmpty() && all.configuration("ConfigMap", set.namespace(), file) == null) {
                return true;
            }
        }
        return false;
    }

    private static boolean keepsData(Workload set, Inventory all) {
        for (ServerFacts system : all.facts()) {
            for (MapNode container : set.containers()) {
                if (system.data() != null && system.runs(container)) {
                    return true;
                }
            }
        }
        return false;
    }

    static String texts(Workload set, Inventory all) {
        StringBuilder texts = new StringBuilder(String.join(" ", all.addressesIn(set)));
        for (MapNode container : set.allContainers()) {
            texts.append(' ').append(Nodes.text(container, "image"));
            for (MapNode variable : Nodes.maps(container, "env")) {
                texts.append(' ')
                        .append(Nodes.text(variable, "name"))
                        .append(' ')
                        .append(Nodes.text(variable, "value"));
            }
            Nodes.commandLine(container).forEach(word -> texts.append(' ').append(word));
        }
        return texts.toString();
    }
}
