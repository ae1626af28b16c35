package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.values.Names;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds workloads by their pod labels, without comparing each selector with each workload. */
public final class PodIndex {
    /** Labels that controllers add to pods. Selectors may use them, as per-pod Services do. */
    private static final List<String> OF_CONTROLLERS = List.of(
            "statefulset.kubernetes.io/pod-name",
            "apps.kubernetes.io/pod-index",
            "controller-revision-hash",
            "pod-template-hash",
            "batch.kubernetes.io/job-name",
            "job-name");

    private final List<Workload> workloads;
    private final LabelIndex<Workload> byLabel = new LabelIndex<>();

    public PodIndex(List<Workload> workloads) {
        this.workloads = workloads;
        for (Workload workload : workloads) {
            byLabel.add(workload.namespace(), workload.podLabels(), workload);
        }
    }

    /** The workloads in the namespace whose pods have all these labels; none for no labels. */
    public List<Workload> selectedBy(String namespace, Map<String, String> selector) {
        return byLabel.selectedBy(namespace, selector, Integer.MAX_VALUE);
    }

    /** Like {@link #selectedBy}, but includes the labels that controllers add. */
    public List<Workload> servedBy(String namespace, Map<String, String> selector) {
        Map<String, String> written = new LinkedHashMap<>(selector);
        written.keySet().removeAll(OF_CONTROLLERS);
        if (written.size() == selector.size()) {
            return selectedBy(namespace, selector);
        }
        List<Workload> served = new ArrayList<>();
        for (Workload workload : written.isEmpty() ? workloads : selectedBy(namespace, written)) {
            if (workload.namespace().equals(namespace) && hasControllersLabels(workload, selector)) {
                served.add(workload);
            }
        }
        return served;
    }

    /** Whether the selector can match only one pod of a StatefulSet. */
    public static boolean isForOnePod(Map<String, String> selector) {
        return selector.containsKey(OF_CONTROLLERS.get(0)) || selector.containsKey(OF_CONTROLLERS.get(1));
    }

    private static boolean hasControllersLabels(Workload workload, Map<String, String> selector) {
        String pod = selector.getOrDefault(OF_CONTROLLERS.get(0), "");
        String index = selector.getOrDefault(OF_CONTROLLERS.get(1), "");
        if (pod.isEmpty() && index.isEmpty()) {
            return true;
        }
        String number = pod.isEmpty() ? index : pod.substring(pod.lastIndexOf('-') + 1);
        return workload.isStatefulSet()
                && Names.isDecimal(number, 9)
                && workload.hasOrdinal(Integer.parseInt(number))
                && (pod.isEmpty() || pod.equals(workload.name() + "-" + number));
    }
}
