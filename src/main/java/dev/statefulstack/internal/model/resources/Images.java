package dev.statefulstack.internal.model.resources;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Rewrites the images in generated objects, including those that edits added. */
public final class Images {
    private Images() {}

    /** Replaces the image of each container. */
    public static void rewrite(List<HasMetadata> resources, UnaryOperator<String> rename) {
        for (HasMetadata resource : resources) {
            PodTemplateSpec template = template(resource);
            PodSpec pod = template == null ? null : template.getSpec();
            if (pod != null) {
                for (List<Container> containers : Arrays.asList(pod.getInitContainers(), pod.getContainers())) {
                    placeAll(containers, rename);
                }
            }
        }
    }

    private static void placeAll(@Nullable List<Container> containers, UnaryOperator<String> rename) {
        if (containers == null) {
            return;
        }
        for (Container container : containers) {
            if (container != null && container.getImage() != null) {
                container.setImage(rename.apply(container.getImage()));
            }
        }
    }

    /** Returns the pod template; null for other kinds, and if an edit removed part of the path, which a later check reports. */
    public static @Nullable PodTemplateSpec template(HasMetadata resource) {
        if (resource instanceof StatefulSet set) {
            return set.getSpec() == null ? null : set.getSpec().getTemplate();
        }
        if (resource instanceof Deployment deployment) {
            return deployment.getSpec() == null ? null : deployment.getSpec().getTemplate();
        }
        if (resource instanceof Job job) {
            return job.getSpec() == null ? null : job.getSpec().getTemplate();
        }
        if (resource instanceof CronJob job
                && job.getSpec() != null
                && job.getSpec().getJobTemplate() != null
                && job.getSpec().getJobTemplate().getSpec() != null) {
            return job.getSpec().getJobTemplate().getSpec().getTemplate();
        }
        return null;
    }
}
