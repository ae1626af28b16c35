package dev.statefulstack.stack;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.MemoryUse;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Meshes;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Checks that the options about pods achieve their purpose in the finished pod templates. */
final class PodValidator extends ChecksBase {
    private static final Rule MEMORY = Rule.warning(
            "memory-request-too-low",
            "the scheduler reserves only the request, and a node that runs out of memory first evicts the pods that use more",
            "statefulstack");
    private static final Rule MESH = Rule.warning(
            "mesh-opt-out-misses-jobs",
            "an injected proxy that is no native sidecar keeps a Job from completing",
            "statefulstack");
    private static final Rule SIDECAR = Rule.warning(
            "sidecar-blocks-job", "a Job completes only when all its containers have exited", "statefulstack");
    private static final Rule NO_DEADLINE = Rule.info(
            "cronjob-without-deadline",
            "runs do not overlap, so one that hangs blocks all later ones",
            "statefulstack");
    private static final Rule PROXY = Rule.warning(
            "backup-ignores-proxy",
            "backups connect directly to the store, and fail if only the proxy can reach it",
            "statefulstack");

    private final List<Workload> jobs = new ArrayList<>();

    private PodValidator(Settings settings, List<Workload> workloads, Report report) {
        super(settings, report);
        for (Workload workload : workloads) {
            if (workload.isJob()) {
                jobs.add(workload);
            }
        }
    }

    static void check(StackBase<?> stack, Settings settings, List<Workload> workloads, Report report) {
        PodValidator validator = new PodValidator(settings, workloads, report);
        validator.checkMemory(stack);
        validator.checkSpread(stack);
        validator.checkMesh();
        validator.checkSidecars();
        validator.checkDeadline();
        validator.checkProxy();
    }

    private void checkMemory(StackBase<?> stack) {
        for (Setting<String> request : settings.options().given(CommonOptions.MEMORY_REQUEST)) {
            MemoryUse use = stack.sizing(settings).resident();
            if (use.bytes() > Objects.requireNonNull(Quantities.parseBytes(request.get()))) {
                String size = (((use.bytes() - 1) >> 20) + 1) + "Mi";
                add(
                        MEMORY,
                        request,
                        use.what() + " is " + size + ", and the request is " + request.get(),
                        "request more than " + size + ", or lower " + use.what());
            }
        }
    }

    private void checkSpread(StackBase<?> stack) {
        Setting<Boolean> spread = settings.options().setting(CommonOptions.NODE_SPREAD);
        if (spread != null && spread.get() && !spread.isShared() && !stack.hasStatefulSets()) {
            reportNoEffect(
                    spread,
                    "it applies only to StatefulSets",
                    "remove the call; a Deployment's pods are spread if possible");
        }
    }

    private void checkMesh() {
        for (Setting<KeyValue> call : settings.options().given(CommonOptions.POD_ANNOTATION)) {
            String key = call.get().key();
            if (Meshes.isOptOut(key, call.get().value())) {
                long missed = jobs.stream()
                        .filter(job -> !job.podLabels().containsKey(key)
                                && Nodes.find(job.template(), "metadata", "annotations", key) == null)
                        .count();
                if (missed > 0) {
                    add(
                            MESH,
                            call,
                            "the annotation does not reach " + Counts.of(missed, "Job") + " of the stack",
                            "move the call to the environment, or call .editPods(pod -> pod.getMetadata().getAnnotations().put(\""
                                    + key + "\", \"" + call.get().value() + "\"))");
                }
            }
        }
    }

    private void checkSidecars() {
        Setting<?> edit = settings.options().setting(CommonOptions.EDIT_PODS);
        if (edit != null && jobs.stream().anyMatch(job -> job.containers().size() > 1)) {
            add(
                    SIDECAR,
                    edit,
                    "an edit adds a container to the stack's Jobs",
                    "add it as an init container with restartPolicy Always, or only if pod.getSpec().getRestartPolicy() is null");
        }
    }

    private void checkDeadline() {
        for (Workload job : jobs) {
            Node spec = job.document().root().get("spec");
            if (job.name().equals(JobNames.ofCronJob(settings.name()))
                    && Nodes.text(spec, "concurrencyPolicy").equals("Forbid")
                    && Nodes.find(spec, "jobTemplate", "spec", "activeDeadlineSeconds") == null) {
                add(
                        NO_DEADLINE,
                        null,
                        "a run has no time limit",
                        "call .deadline(seconds) with more than the longest run takes");
            }
        }
    }

    private void checkProxy() {
        if (settings.backupOrRestoreSetting() == null) {
            return;
        }
        List<Workload> backups =
                jobs.stream().filter(job -> !BackupJobs.purpose(job).isEmpty()).toList();
        Setting<?> call = settings.envSettings().stream()
                .filter(variable -> isProxy(variable.get().name()))
                .findFirst()
                .orElse(null);
        if (call == null
                && backups.stream()
                        .flatMap(job -> Nodes.all(job.template(), "spec.containers.env.name").stream())
                        .anyMatch(name -> isProxy(Nodes.text(name)))) {
            call = settings.options().setting(CommonOptions.EDIT_PODS);
        }
        if (call != null && (settings.restore() != null || !backups.isEmpty())) {
            add(
                    PROXY,
                    call,
                    "backups and restores do not support an HTTP proxy",
                    "allow direct egress to the store, add its host to NO_PROXY, and .allow(\"" + PROXY.id()
                            + "\", reason)");
        }
    }

    private static boolean isProxy(String variable) {
        return variable.equalsIgnoreCase("HTTPS_PROXY") || variable.equalsIgnoreCase("HTTP_PROXY");
    }
}
