package dev.statefulstack.sweep;

import static dev.statefulstack.sweep.Store.name;
import static dev.statefulstack.sweep.Store.text;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The controllers and kubelets of a simulated cluster. */
record Controllers(Store store, Servers servers, RolloutBehavior rollouts) {
    private static final String REVISION = "controller-revision-hash";

    /** Lets everything make one step. */
    void tick() {
        new Volumes(store).collect();
        servers.brokers.tick();
        store.all("pod").forEach(pod -> setReady(pod, servers.runs(name(pod))));
        store.all("pod").stream().filter(Servers::hasBadTemplate).forEach(Controllers::killForMemory);
        servers.leaders.failOver(store.all("pod").stream()
                .filter(pod -> isReady(pod) && !servers.disks.of(name(pod)).isEmpty())
                .map(Store::name)
                .toList());
        store.all("statefulset").forEach(this::reconcileSet);
        store.all("deployment").forEach(this::reconcileDeployment);
        store.all("job").forEach(this::run);
        // A sync that follows a resumption finds nothing to change.
        store.all("application").stream()
                .filter(application ->
                        text(application, "/operation/initiatedBy/username").equals("statefulstack"))
                .forEach(application -> application.remove("operation"));
        store.all("persistentvolumeclaim")
                .forEach(pvc -> pvc.withObject("/status/capacity")
                        .put("storage", text(pvc, "/spec/resources/requests/storage")));
    }

    static void setReady(ObjectNode pod, boolean isReady) {
        pod.putObject("status")
                .put("phase", "Running")
                .put("podIP", name(pod))
                .putArray("conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", isReady ? "True" : "False");
        ObjectNode server = pod.withArray("/status/containerStatuses").addObject();
        server.put("name", text(pod, "/spec/containers/0/name"))
                .withObject(isReady ? "/state/running" : "/state/waiting");
    }

    private static void killForMemory(ObjectNode pod) {
        pod.withObject("/status/containerStatuses/0/state/waiting").put("reason", "CrashLoopBackOff");
        pod.withObject("/status/containerStatuses/0/lastState/terminated").put("reason", "OOMKilled");
    }

    static boolean isReady(JsonNode pod) {
        return pod != null && text(pod, "/status/conditions/0/status").equals("True");
    }

    static List<String> pods(JsonNode set) {
        return IntStream.range(0, set.at("/spec/replicas").asInt(1))
                .mapToObj(i -> name(set) + "-" + (set.at("/spec/ordinals/start").asInt(0) + i))
                .toList();
    }

    static String revision(JsonNode workload) {
        return name(workload) + "-"
                + Integer.toHexString(workload.at("/spec/template").hashCode());
    }

    static boolean hasRevision(JsonNode pod, String revision) {
        return pod.at("/metadata/labels").path(REVISION).asString("").equals(revision);
    }

    private List<ObjectNode> podsOf(ObjectNode workload) {
        return store.all("pod").stream()
                .filter(pod ->
                        name(pod).substring(0, name(pod).lastIndexOf('-')).equals(name(workload)))
                .toList();
    }

    private void reconcileSet(ObjectNode set) {
        List<String> wanted = pods(set);
        String revision = revision(set);
        podsOf(set).stream()
                .filter(pod -> !wanted.contains(name(pod)))
                .forEach(pod -> store.objects.remove(Store.key(pod)));
        wanted.stream()
                .filter(pod -> !store.objects.containsKey("pod/" + pod) && !new Volumes(store).blocks(pod))
                .forEach(pod -> start(set, pod));
        boolean isOnDelete = text(set, "/spec/updateStrategy/type").equals("OnDelete");
        if (!isOnDelete) {
            roll(set, revision);
        }
        String current = text(set, "/status/currentRevision");
        ObjectNode status = report(set);
        // Before 1.37, OnDelete never advances currentRevision.
        boolean isDone = (!isOnDelete || rollouts == RolloutBehavior.FROM_1_37)
                && status.get("updatedReplicas").asInt() == wanted.size()
                && status.get("readyReplicas").asInt() == wanted.size();
        status.put("updateRevision", revision).put("currentRevision", isDone || current.isEmpty() ? revision : current);
    }

    private void roll(ObjectNode set, String revision) {
        List<RolloutBehavior.Member> members = new ArrayList<>();
        for (String name : pods(set)) {
            ObjectNode pod = store.objects.get("pod/" + name);
            members.addFirst(
                    new RolloutBehavior.Member(name, pod != null && !hasRevision(pod, revision), isReady(pod)));
        }
        rollouts.replaces(members, text(set, "/spec/podManagementPolicy").equals("Parallel"))
                .forEach(pod -> start(set, pod));
    }

    private void reconcileDeployment(ObjectNode deployment) {
        podsOf(deployment).stream()
                .filter(pod -> !pods(deployment).contains(name(pod)))
                .forEach(pod -> store.objects.remove(Store.key(pod)));
        for (String name : pods(deployment)) {
            ObjectNode pod = store.objects.get("pod/" + name);
            if (pod == null || !hasRevision(pod, revision(deployment))) {
                start(deployment, name);
            }
        }
        report(deployment);
    }

    private ObjectNode report(ObjectNode workload) {
        List<ObjectNode> pods = podsOf(workload);
        String revision = revision(workload);
        long ready = pods.stream().filter(Controllers::isReady).count();
        return workload.putObject("status")
                .put("observedGeneration", workload.at("/metadata/generation").asInt())
                .put("replicas", pods.size())
                .put("readyReplicas", ready)
                .put("availableReplicas", ready)
                .put(
                        "updatedReplicas",
                        pods.stream().filter(pod -> hasRevision(pod, revision)).count());
    }

    private ObjectNode start(ObjectNode workload, String name) {
        for (JsonNode template : workload.at("/spec/volumeClaimTemplates")) {
            ObjectNode pvc =
                    ((ObjectNode) template).deepCopy().put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
            pvc.withObject("/metadata").put("name", name(template) + "-" + name);
            if (workload.at("/spec/selector/matchLabels") instanceof ObjectNode selector) {
                pvc.withObject("/metadata/labels").setAll(selector);
            }
            if (!store.objects.containsKey(Store.key(pvc))) {
                new Volumes(store).provision(pvc);
            }
        }
        ObjectNode pod = ((ObjectNode) workload.at("/spec/template"))
                .deepCopy()
                .put("apiVersion", "v1")
                .put("kind", "Pod");
        pod.withObject("/metadata").put("name", name).withObject("/labels").put(REVISION, revision(workload));
        pod.withArray("/metadata/ownerReferences")
                .addObject()
                .put("kind", text(workload, "/kind"))
                .put("name", name(workload));
        setReady(pod, false);
        servers.started(store.create(pod));
        return pod;
    }

    /** A Job runs for two ticks, so that a command can see it running. */
    private void run(ObjectNode job) {
        if (!job.has("status")) {
            job.putObject("status").put("active", 1);
        } else if (isRunning(job)) {
            job.putObject("status")
                    .putArray("conditions")
                    .addObject()
                    .put("type", "Complete")
                    .put("status", "True");
            servers.completed(job);
            ObjectNode owner = store.objects.get("cronjob/" + text(job, "/metadata/ownerReferences/0/name"));
            if (owner != null && text(owner, "/spec/successfulJobsHistoryLimit").equals("0")) {
                store.objects.remove(Store.key(job));
            }
        }
    }

    static boolean isRunning(JsonNode job) {
        return job.at("/status/conditions").isMissingNode();
    }
}
