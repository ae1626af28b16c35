package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.PodReferences;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential.Format;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.text.tree.MapNode;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells a missing credential that is new from one that was lost, by the PVCs and pods of one namespace. A new value in place
 * of a lost one locks clients and members out.
 */
final class ExistingData {
    /** The StatefulSet controller creates a pod right after its PVCs. */
    private static final Duration TOGETHER = Duration.ofSeconds(10);

    /** A pod or Job that has run with a Secret. */
    private record Reader(Document document, Set<String> keys) {}

    /** PVCs and pods by their names without the ordinal. */
    private final Map<String, List<Document>> claims = new HashMap<>();

    private final Map<String, List<Document>> pods = new HashMap<>();
    private final Map<String, List<Reader>> readers = new HashMap<>();

    ExistingData(List<Document> objects) {
        for (Document object : objects) {
            if (object.kind().equals("PersistentVolumeClaim")) {
                Groups.add(claims, withoutOrdinal(object.name()), object);
            } else if (object.kind().equals("Pod")) {
                Groups.add(pods, withoutOrdinal(object.name()), object);
            }
            if (hasStarted(object) && Nodes.find(object.root(), "metadata", "deletionTimestamp") == null) {
                PodReferences.in(new Workload(object).template(), "Secret")
                        .forEach((secret, keys) -> Groups.add(readers, secret, new Reader(object, keys)));
            }
        }
    }

    private static String withoutOrdinal(String name) {
        return name.replaceFirst("-[0-9]+$", "");
    }

    /**
     * Returns why a new value for the key is not safe; empty if it is.
     *
     * @param secretExists whether only the key is missing
     */
    String objection(SecretNeed need, String name, SecretNeed.Key key, boolean secretExists) {
        List<Document> members = new ArrayList<>();
        String data = "";
        for (Workload server : key.servers()) {
            members.addAll(pods.getOrDefault(server.name(), List.of()));
            data = data.isEmpty() ? claimWithData(server) : data;
        }
        // The phases of secure() introduce the administrator's password to a cluster that has data.
        if (key.isBootstrap() && !data.isEmpty() && key.servers().stream().noneMatch(Workload::isInPhase)) {
            return "the PVC " + data + " was initialized with another value, and the server ignores a new one";
        }
        for (Reader reader : readers.getOrDefault(need.name(), List.of())) {
            // A mount of the whole Secret does not show its keys, but members never run without a shared one.
            boolean hadKey = !secretExists
                    || reader.keys().contains(name)
                    || (reader.keys().isEmpty() && key.isShared());
            if (hadKey && (!data.isEmpty() || members.contains(reader.document()))) {
                return "the " + reader.document().kind() + " "
                        + reader.document().name() + " started with the old value, which members and clients still use";
            }
        }
        // A running stack that does not read the key shows that it is new. Data does not depend on a certificate.
        boolean isRunning = members.stream().anyMatch(ExistingData::hasStarted);
        return data.isEmpty() || isRunning || key.format() == Format.CERTIFICATE
                ? ""
                : "the PVC " + data + " may hold data that depends on the old value";
    }

    private String claimWithData(Workload server) {
        for (MapNode template : server.claimTemplates()) {
            String prefix = Nodes.text(template, "metadata", "name") + "-";
            for (Document claim : claims.getOrDefault(prefix + server.name(), List.of())) {
                if (!isUnused(claim, server, claim.name().substring(prefix.length()))) {
                    return claim.name();
                }
            }
        }
        for (String name :
                PodReferences.in(server.template(), "PersistentVolumeClaim").keySet()) {
            if (claims.getOrDefault(withoutOrdinal(name), List.of()).stream()
                    .anyMatch(claim -> claim.name().equals(name))) {
                return name;
            }
        }
        return "";
    }

    /** Manifests that were applied before their Secrets leave PVCs that no server has written to. */
    private boolean isUnused(Document claim, Workload server, String podName) {
        MapNode root = claim.root();
        if (Nodes.find(root, "spec", "dataSource") != null || Nodes.find(root, "spec", "dataSourceRef") != null) {
            return false;
        }
        String volume = Nodes.text(root, "spec", "volumeName");
        if (volume.isEmpty()) {
            return true;
        }
        // A provisioner names a new volume after the claim. Any other volume may have had data before.
        return volume.endsWith("-" + Nodes.text(root, "metadata", "uid"))
                && pods.getOrDefault(server.name(), List.of()).stream()
                        .anyMatch(pod -> pod.name().equals(podName) && !hasStarted(pod) && isFirstPod(pod, claim));
    }

    private static boolean isFirstPod(Document pod, Document claim) {
        try {
            return Duration.between(created(claim), created(pod)).abs().compareTo(TOGETHER) <= 0;
        } catch (DateTimeParseException e) {
            return false;
        }
    }

    private static Instant created(Document object) {
        return Instant.parse(Nodes.text(object.root(), "metadata", "creationTimestamp"));
    }

    private static boolean hasStarted(Document object) {
        if (object.kind().equals("Job")) {
            return Nodes.integer(object.root(), 0, "status", "succeeded") > 0;
        }
        return Nodes.maps(object.root(), "status", "containerStatuses").stream()
                .anyMatch(status -> Nodes.find(status, "state", "running") != null
                        || Nodes.find(status, "state", "terminated") != null
                        || Nodes.find(status, "lastState", "terminated") != null);
    }
}
