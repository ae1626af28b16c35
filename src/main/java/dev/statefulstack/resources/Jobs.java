package dev.statefulstack.resources;

import dev.statefulstack.plan.Plan;
import dev.statefulstack.plan.Role;
import dev.statefulstack.plan.Task;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.JobTemplateSpec;
import java.util.LinkedHashMap;

/**
 * The Job or CronJob of each task. A Job stays when it has ended: removed, it would run again each time the manifests are
 * applied.
 */
final class Jobs {
    /** Pauses double up to five minutes, so this waits for more than an hour: longer than members take to start. */
    private static final int RETRIES = 20;

    private final ResourceFactory factory;
    private final Plan plan;
    private final Pods pods;

    Jobs(ResourceFactory factory, Plan plan) {
        this.factory = factory;
        this.plan = plan;
        this.pods = new Pods(factory, plan);
    }

    HasMetadata build(Task task) {
        PodTemplateSpec template = pods.template(task);
        template.getSpec().setRestartPolicy("OnFailure");
        JobSpec spec = new JobSpec();
        spec.setBackoffLimit(RETRIES);
        spec.setTemplate(template);
        ObjectMeta metadata = factory.metadata(Task.name(plan.labels().stack(), task.purpose()), Role.ALL);
        if (task.schedule() != null) {
            return cronJob(metadata, task.schedule(), template(spec));
        }
        Job job = new Job();
        job.setMetadata(metadata);
        job.setSpec(spec);
        return job;
    }

    /** The Jobs that a CronJob makes are objects as well, and have the user's labels. */
    private JobTemplateSpec template(JobSpec spec) {
        JobTemplateSpec template = new JobTemplateSpec();
        if (!plan.labels().extra().isEmpty()) {
            ObjectMeta metadata = new ObjectMeta();
            metadata.setLabels(new LinkedHashMap<>(plan.labels().extra()));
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
