package dev.statefulstack.internal.model.resources;

import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.SyncWave;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.plan.KubernetesVersion;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.JobTemplateSpec;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds the Job or CronJob of each task. A finished Job is kept, because every apply would recreate and rerun a deleted one. */
final class Jobs {
    /** The back-off doubles up to five minutes, so these retries last over an hour: longer than members take to start. */
    private static final int RETRIES = 20;

    private static final int FAILED_TEST_SECONDS = 3 * 24 * 3600;

    /** The limit applies to failed runs too, which somebody should still find in the morning. */
    private static final int ANY_TEST_SECONDS = 6 * 3600;

    private final ResourceFactory factory;
    private final StackModel model;
    private final Pods pods;

    Jobs(ResourceFactory factory, StackModel model) {
        this.factory = factory;
        this.model = model;
        this.pods = new Pods(factory, model);
    }

    HasMetadata build(Task task) {
        PodTemplateSpec template = pods.template(task);
        template.getSpec().setRestartPolicy("OnFailure");
        JobSpec spec = new JobSpec();
        spec.setBackoffLimit(RETRIES);
        spec.setTemplate(template);
        if (task.deadline() != null) {
            spec.setActiveDeadlineSeconds(task.deadline().longValue());
        }
        ObjectMeta metadata = factory.metadata(Task.name(model.labels().stack(), task.purpose()), PodRole.ALL);
        // Argo CD waits for a Job before the next wave, and the Job waits for the servers.
        // A failed CronJob would stop the sync before the servers, and so their repair.
        int wave = model.groups().stream().mapToInt(Group::wave).max().orElse(0);
        if (wave > 0) {
            Map<String, String> annotations = metadata.getAnnotations();
            annotations.put(SyncWave.ANNOTATION, Integer.toString(SyncWave.of(annotations) + wave));
        }
        if (task.schedule() != null) {
            CronJob job = cronJob(metadata, task.schedule(), template(spec));
            if (task.isBackup()) {
                asBackup(job.getSpec(), !task.storage().claims().isEmpty());
            }
            return job;
        }
        Job job = new Job();
        job.setMetadata(metadata);
        job.setSpec(spec);
        return job;
    }

    /** A failed pod stays, because doctor reads its last message. */
    private void asBackup(CronJobSpec cron, boolean hasVolume) {
        JobSpec job = cron.getJobTemplate().getSpec();
        cron.setTimeZone("Etc/UTC");
        cron.setFailedJobsHistoryLimit(1);
        job.getTemplate().getSpec().setRestartPolicy("Never");
        job.setBackoffLimit(hasVolume ? 0 : 2);
        if (hasVolume) {
            // A finished pod keeps its PVC.
            boolean alertNeedsJob = !model.parts().monitors().isEmpty()
                    && !model.target().kubernetes().isAtLeast(KubernetesVersion.SUCCESS_WITHOUT_HISTORY);
            cron.setSuccessfulJobsHistoryLimit(alertNeedsJob ? 1 : 0);
            job.setTtlSecondsAfterFinished(alertNeedsJob ? ANY_TEST_SECONDS : FAILED_TEST_SECONDS);
        }
    }

    /** Adds the user's labels to the Jobs that a CronJob creates. */
    private JobTemplateSpec template(JobSpec spec) {
        JobTemplateSpec template = new JobTemplateSpec();
        if (!model.labels().extra().isEmpty()) {
            ObjectMeta metadata = new ObjectMeta();
            metadata.setLabels(new LinkedHashMap<>(model.labels().extra()));
            template.setMetadata(metadata);
        }
        template.setSpec(spec);
        return template;
    }

    private static CronJob cronJob(ObjectMeta metadata, String schedule, JobTemplateSpec template) {
        CronJobSpec cron = new CronJobSpec();
        cron.setSchedule(schedule);
        cron.setConcurrencyPolicy("Forbid");
        cron.setJobTemplate(template);
        CronJob job = new CronJob();
        job.setMetadata(metadata);
        job.setSpec(cron);
        return job;
    }
}
