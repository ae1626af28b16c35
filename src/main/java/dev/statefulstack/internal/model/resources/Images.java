package dev.statefulstack.internal.model.resources;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.plan.Registries;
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
import org.jspecify.annotations.Nullable;

/** Rewrites the images in generated objects, including those that edits added. */
@Internal
public final class Images {
    private Images() {}

    /** Replaces each image with its name in the registry mirror. */
    public static void applyMirrors(List<HasMetadata> resources, Registries registries) {
        if (registries.isEmpty()) {
            return;
        }
        for (HasMetadata resource : resources) {
            PodTemplateSpec template = template(resource);
            PodSpec pod = template == null ? null : template.getSpec();
            if (pod != null) {
                for (List<Container> containers : Arrays.asList(pod.getInitContainers(), pod.getContainers())) {
                    placeAll(containers, registries);
                }
            }
        }
    }

    private static void placeAll(@Nullable List<Container> containers, Registries registries) {
        if (containers == null) {
            return;
        }
        for (Container container : containers) {
            if (container != null && container.getImage() != null) {
                container.setImage(registries.mirrored(container.getImage()));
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
