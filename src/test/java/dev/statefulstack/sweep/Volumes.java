package dev.statefulstack.sweep;

import dev.statefulstack.internal.model.Labels;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The PVCs and PersistentVolumes of a simulated cluster: provisioning, finalizers and reclaim policies. */
record Volumes(Store store) {
    static final String CLASSES = """
            {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}}
            ---
            {apiVersion: storage.k8s.io/v1, kind: StorageClass,
             metadata: {name: standard, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}}
            """;

    /** The name of the volume is the same in every run. */
    void provision(ObjectNode claim) {
        String name = "pv-" + Store.name(claim);
        while (store.objects.containsKey("persistentvolume/" + name)) {
            name += "-new";
        }
        claim.withObject("/spec")
                .put("volumeName", name)
                .put("storageClassName", claim.at("/spec/storageClassName").asString("standard"));
        ObjectNode volume =
                Store.JSON.createObjectNode().put("apiVersion", "v1").put("kind", "PersistentVolume");
        volume.withObject("/metadata").put("name", name);
        volume.withObject("/spec")
                .put("persistentVolumeReclaimPolicy", "Delete")
                .putObject("claimRef")
                .put("name", Store.name(claim))
                .put("namespace", store.namespace);
        store.create(volume);
        store.create(claim);
    }

    static String pod(String claim) {
        return claim.substring(claim.indexOf('-') + 1);
    }

    boolean isRetained(JsonNode claim) {
        return policy(store.objects.get("persistentvolume/" + Store.text(claim, "/spec/volumeName")))
                .equals("Retain");
    }

    /** Whether a PVC that is not terminating has the volume, so that no reclaim policy deletes it. */
    boolean isInUse(JsonNode volume) {
        JsonNode claim = store.objects.get("persistentvolumeclaim/" + Store.text(volume, "/spec/claimRef/name"));
        return claim != null
                && !claim.path("metadata").has("deletionTimestamp")
                && Store.text(claim, "/spec/volumeName").equals(Store.name(volume));
    }

    static String policy(JsonNode volume) {
        return Store.text(volume, "/spec/persistentVolumeReclaimPolicy");
    }

    /** Whether the pod's PVC is terminating, so that no new pod is created. */
    boolean blocks(String pod) {
        ObjectNode claim = store.objects.get("persistentvolumeclaim/data-" + pod);
        return claim != null && claim.path("metadata").has("deletionTimestamp");
    }

    /** Removes what nothing protects any longer. */
    void collect() {
        Set<String> bound = new HashSet<>();
        for (ObjectNode claim : store.all("persistentvolumeclaim")) {
            if (claim.withObject("/metadata").remove("$deleteFromPrimitiveList/finalizers") != null) {
                claim.withObject("/metadata").remove("finalizers");
            }
            if (claim.path("metadata").has("deletionTimestamp")
                    && !claim.at("/metadata/finalizers").toString().contains(Labels.HOLD)
                    && !store.objects.containsKey("pod/" + pod(Store.name(claim)))) {
                store.objects.remove(Store.key(claim));
            } else {
                bound.add(Store.text(claim, "/spec/volumeName"));
            }
        }
        store.all("persistentvolume").stream()
                .filter(volume ->
                        !bound.contains(Store.name(volume)) && policy(volume).equals("Delete"))
                .forEach(volume -> store.objects.remove(Store.key(volume)));
    }
}
