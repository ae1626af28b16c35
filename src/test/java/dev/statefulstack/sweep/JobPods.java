package dev.statefulstack.sweep;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The pods of completed Jobs. Only the comparison with the declarations reads them, so the store does not keep them. */
final class JobPods {
    /** On a Job's pod template: the termination message of its pod. */
    static final String REPORT = "simulated-report";

    private JobPods() {}

    static boolean areSelected(Arguments call) {
        return call.option("--selector").contains("-resync");
    }

    static String printed(Store store) {
        List<ObjectNode> pods = new ArrayList<>();
        for (ObjectNode job : store.all("job")) {
            if (!Controllers.isRunning(job)) {
                ObjectNode pod = ((ObjectNode) job.at("/spec/template"))
                        .deepCopy()
                        .put("apiVersion", "v1")
                        .put("kind", "Pod");
                pod.withObject("/metadata")
                        .put("name", Store.name(job) + "-x")
                        .put("namespace", Store.text(job, "/metadata/namespace"))
                        .put("creationTimestamp", Store.text(job, "/metadata/creationTimestamp"));
                pod.withArray("/status/containerStatuses")
                        .addObject()
                        .put("name", Store.text(pod, "/spec/containers/0/name"))
                        .withObject("/state/terminated")
                        .put("exitCode", 0)
                        .put("message", Store.text(pod, "/" + REPORT));
                pods.add(pod);
            }
        }
        return Wire.list(pods);
    }
}
