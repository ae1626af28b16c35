package dev.statefulstack.sweep;

import dev.statefulstack.internal.ops.cluster.Kube;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What the preflight check learns from a simulated cluster: the user's permissions, and the fate of a probe pod. */
final class Admission {
    /** What the user may not do, such as {@code delete persistentvolumeclaims}. Only reviews and lists honor it. */
    final Set<String> denied = new TreeSet<>();

    /** Those of the {@link #denied} permissions that the user has for some names. */
    final Set<String> byName = new TreeSet<>();

    /** A pattern for the images that no registry has. */
    String missingImages = "";

    /** Why the scheduler places no probe pod; empty if it does. */
    String unschedulable = "";

    /** Whether the network plugin enforces NetworkPolicies. */
    boolean enforcesPolicies = true;

    /** Returns null unless the call is one of the preflight check. */
    Kube.Result answer(Store store, Arguments call, String input) {
        if (call.verb.equals("auth")) {
            String asked = (call.words.get(1) + " " + call.words.get(2) + "/" + call.option("--subresource"))
                    .replaceFirst("/$", "");
            return denied.contains(asked) ? new Kube.Result(1, "no", "") : SimulatedCluster.ok("yes");
        }
        if (call.verb.equals("create") && input.contains("SelfSubject")) {
            return SimulatedCluster.ok(Store.parse(input).stream()
                    .map(review -> "---\n" + answered(review) + "\n")
                    .collect(Collectors.joining()));
        }
        if (call.verb.equals("get") && call.words.size() == 1 && denied.contains("list " + call.words.get(0))) {
            return SimulatedCluster.error("Error from server (Forbidden): cannot list resource");
        }
        if (call.words.equals(List.of("pvc")) && call.option("-o").equals("name") && !unschedulable.isEmpty()) {
            return SimulatedCluster.ok(store.all("job").stream()
                    .map(each -> "persistentvolumeclaim/" + Store.name(each) + "-x-volume-0\n")
                    .collect(Collectors.joining()));
        }
        if (call.options.containsKey("--all-namespaces") && call.option("-o").startsWith("jsonpath={range")) {
            // No pod has a stack's address.
            return SimulatedCluster.ok("");
        }
        if (!enforcesPolicies
                && !call.words.isEmpty()
                && call.words.getFirst().matches("job/statefulstack-probe-.*-client")) {
            ObjectNode client = store.objects.get(call.words.getFirst());
            if (client != null && call.verb.equals("logs")) {
                return SimulatedCluster.ok(Store.text(client, "/spec/template/spec/containers/0/command/2")
                        .replaceFirst("(?s).*verdict='([^']*)'.*", "$1"));
            } else if (client != null) {
                client.putObject("status")
                        .putArray("conditions")
                        .addObject()
                        .put("type", "Failed")
                        .put("status", "True");
            }
        }
        String selector = call.option("--selector");
        ObjectNode job = selector.startsWith("job-name=statefulstack-probe")
                ? store.objects.get(selector.replace("job-name=", "job/"))
                : null;
        return job == null ? null : SimulatedCluster.ok("---\n" + pod(job));
    }

    private ObjectNode answered(ObjectNode review) {
        JsonNode asked = review.at("/spec/resourceAttributes");
        String resource =
                (Store.text(asked, "/resource") + "/" + Store.text(asked, "/subresource")).replaceFirst("/$", "");
        review.withObject("/status").put("allowed", !denied.contains(Store.text(asked, "/verb") + " " + resource));
        for (String permission : byName) {
            ObjectNode rule = review.withArray("/status/resourceRules").addObject();
            rule.putArray("verbs").add(permission.split(" ", 2)[0]);
            rule.putArray("resources").add(permission.split(" ", 2)[1]);
            rule.putArray("resourceNames").add("some");
        }
        return review;
    }

    private ObjectNode pod(ObjectNode job) {
        ObjectNode pod = ((ObjectNode) job.at("/spec/template"))
                .deepCopy()
                .put("apiVersion", "v1")
                .put("kind", "Pod");
        pod.withObject("/metadata").put("name", Store.name(job) + "-x");
        if (!unschedulable.isEmpty()) {
            pod.withArray("/status/conditions").addObject().put("message", unschedulable);
            return pod;
        }
        pod.withObject("/spec").put("nodeName", "node-0");
        for (JsonNode container : pod.at("/spec/containers")) {
            ObjectNode status =
                    pod.withArray("/status/containerStatuses").addObject().put("name", Store.text(container, "/name"));
            if (Store.text(container, "/image").matches(missingImages)) {
                status.withObject("/state/waiting")
                        .put("reason", "ErrImagePull")
                        .put("message", "not found");
            } else {
                status.put("imageID", "sha256:1");
                pod.withObject("/status").put("phase", "Running").put("podIP", "10.0.0.1");
            }
        }
        return pod;
    }
}
