package dev.statefulstack.boot;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Every pod of manifests, and nothing runs: all pods count as ready. */
public final class StillCluster implements Pod.Cluster {
    private final Manifests manifests;
    private final Map<String, Pod> pods = new LinkedHashMap<>();
    private int addresses;

    public StillCluster(Manifests manifests) {
        this.manifests = manifests;
        for (Field set : manifests.all("StatefulSet")) {
            int first = set.get("spec", "ordinals", "start").number(0);
            for (int i = first; i < first + set.get("spec", "replicas").number(1); i++) {
                String name = Manifests.name(set) + "-" + i;
                Map<String, String> own =
                        Map.of("apps.kubernetes.io/pod-index", "" + i, "statefulset.kubernetes.io/pod-name", name);
                add(name, set, own);
            }
        }
        for (Field deployment : manifests.all("Deployment")) {
            for (int i = 0; i < deployment.get("spec", "replicas").number(1); i++) {
                add(Manifests.name(deployment) + "-5d9c7b8f4-" + "bcdfg".charAt(i % 5) + "x" + i, deployment, Map.of());
            }
        }
    }

    private void add(String name, Field workload, Map<String, String> own) {
        Field template = workload.get("spec", "template");
        Map<String, String> labels = template.get("metadata", "labels").textEntries();
        labels.putAll(own);
        pods.put(
                name,
                new Pod(
                        this,
                        Manifests.namespace(workload),
                        name,
                        labels,
                        template,
                        workload.get("spec", "serviceName").text(),
                        List.of(),
                        Path.of("target")));
    }

    public List<Pod> pods() {
        return new ArrayList<>(pods.values());
    }

    Pod pod(String name) {
        return Optional.ofNullable(pods.get(name)).orElseThrow(() -> new IllegalArgumentException(name));
    }

    public List<Field> services() {
        return manifests.all("Service");
    }

    public List<Pod> endpoints(Field service) {
        return pods.values().stream().filter(pod -> pod.isSelectedBy(service)).toList();
    }

    @Override
    public String podAddress() {
        addresses++;
        return "10.244." + addresses / 200 + "." + (addresses % 200 + 1);
    }

    @Override
    public Map<String, String> serviceVariables(String namespace, boolean all) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Map<String, String>> data(String kind, String namespace, String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Path claim(String namespace, String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Path logs() {
        throw new UnsupportedOperationException();
    }
}
