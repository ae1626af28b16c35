package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.stack.StackBase;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Implements {@link StackBase#stopped()} on the finished objects, so that member lists and pod templates stay as they are. */
public final class Stop extends ChecksBase {
    private static final Rule DELETES_VOLUMES = Rule.fatal(
            "stopped-deletes-volumes",
            "with whenScaled: Delete, Kubernetes deletes every PVC of a StatefulSet that is scaled to zero",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go updateClaimOwnerRefForSetAndPod");

    private Stop(Settings settings, Report report) {
        super(settings, report);
    }

    /** Runs after the user's edits, which may set the replicas or the retention policy. */
    public static void applyTo(List<HasMetadata> objects, Settings settings, Report report) {
        if (settings.isStopped()) {
            objects.forEach(new Stop(settings, report)::stop);
        }
    }

    private void stop(HasMetadata object) {
        switch (object) {
            case StatefulSet set
            when set.getSpec() != null -> {
                checkRetention(set);
                remember(set, set.getSpec().getReplicas());
                set.getSpec().setReplicas(0);
            }
            case Deployment deployment
            when deployment.getSpec() != null -> {
                remember(deployment, deployment.getSpec().getReplicas());
                deployment.getSpec().setReplicas(0);
            }
            case CronJob cronJob
            when cronJob.getSpec() != null -> cronJob.getSpec().setSuspend(true);
            // A Job that is created during the stop would use up its retries. One that has completed is not affected.
            case Job job when job.getSpec() != null -> job.getSpec().setSuspend(true);
            default -> {}
        }
    }

    private static void remember(HasMetadata workload, @Nullable Integer replicas) {
        if (workload.getMetadata() == null) {
            return;
        }
        Map<String, String> annotations = new LinkedHashMap<>(
                Objects.requireNonNullElse(workload.getMetadata().getAnnotations(), Collections.emptyMap()));
        annotations.put(Labels.STOPPED_REPLICAS, String.valueOf(Objects.requireNonNullElse(replicas, 1)));
        if (replicas == null && workload instanceof Deployment) {
            annotations.put(Labels.AUTOSCALED, "true");
        }
        workload.getMetadata().setAnnotations(annotations);
    }

    private void checkRetention(StatefulSet set) {
        StatefulSetPersistentVolumeClaimRetentionPolicy policy =
                set.getSpec().getPersistentVolumeClaimRetentionPolicy();
        List<?> claims = set.getSpec().getVolumeClaimTemplates();
        if (policy != null && "Delete".equals(policy.getWhenScaled()) && claims != null && !claims.isEmpty()) {
            add(
                    DELETES_VOLUMES,
                    settings.options().setting(CommonOptions.STOPPED),
                    "an edit sets whenScaled: Delete, so the stop would delete all data",
                    "remove that edit, apply the stack without .stopped(), and then stop it");
        }
    }
}
