package dev.statefulstack.internal.model.resources;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.plan.Certificate;
import dev.statefulstack.plan.ConfigData;
import dev.statefulstack.plan.Group;
import dev.statefulstack.plan.Monitor;
import dev.statefulstack.plan.Plan;
import dev.statefulstack.plan.PodRole;
import dev.statefulstack.plan.Safeguards;
import dev.statefulstack.plan.ServicePlan;
import dev.statefulstack.plan.Task;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Converts a plan to Kubernetes objects, in reading order: configuration, Services, workloads, then policies.
 *
 * <p>It uses constructors and setters, because fabric8's nested builders are about a hundred times slower and every run takes this path.
 */
@Internal
public final class ResourceFactory {
    private final Plan plan;

    private ResourceFactory(Plan plan) {
        this.plan = plan;
    }

    /** Returns new objects, which the caller may modify. */
    public static List<HasMetadata> build(Plan plan) {
        return new ResourceFactory(plan).build();
    }

    /** One more ConfigMap with the labels and annotations of the plan. */
    public static ConfigMap configMap(Plan plan, ConfigData config) {
        return new ResourceFactory(plan).configMap(config);
    }

    private List<HasMetadata> build() {
        List<HasMetadata> resources = new ArrayList<>();
        if (!plan.placement().rbac().grants().isEmpty()) {
            new RbacObjects(this, plan).addTo(resources);
        }
        for (ConfigData config : plan.parts().configMaps()) {
            resources.add(configMap(config));
        }
        for (Certificate certificate : plan.parts().certificates()) {
            if (certificate.issuer() != null) {
                resources.add(new Certificates(this, plan).build(certificate, certificate.issuer()));
            }
        }
        Services services = new Services(this, plan);
        for (ServicePlan access : plan.parts().services()) {
            resources.add(services.build(access));
            if (access.external() != null && access.external().route() != null) {
                resources.add(services.route(access, access.external().route()));
            }
        }
        Workloads workloads = new Workloads(this, plan);
        for (Group group : plan.groups()) {
            resources.add(workloads.build(group));
        }
        Jobs jobs = new Jobs(this, plan);
        for (Task task : plan.parts().tasks()) {
            resources.add(jobs.build(task));
        }
        SafeguardObjects guards = new SafeguardObjects(this, plan);
        for (Safeguards guard : plan.parts().safeguards()) {
            guards.addTo(resources, guard);
        }
        guards.closeJobs(resources);
        for (Monitor monitor : plan.parts().monitors()) {
            new Monitors(this, plan).addTo(resources, monitor);
        }
        return resources;
    }

    private ConfigMap configMap(ConfigData config) {
        ConfigMap map = new ConfigMap();
        map.setMetadata(metadata(config.name(), PodRole.ALL));
        map.getMetadata().getLabels().putAll(config.labels());
        map.setData(new LinkedHashMap<>(config.data()));
        return map;
    }

    ObjectMeta metadata(String name, PodRole role) {
        ObjectMeta metadata = new ObjectMeta();
        metadata.setName(name);
        metadata.setNamespace(plan.target().namespace());
        metadata.setLabels(new LinkedHashMap<>(plan.labels().all(role)));
        metadata.setAnnotations(new LinkedHashMap<>(plan.labels().annotations()));
        return metadata;
    }

    LabelSelector selector(PodRole role) {
        return new LabelSelector(
                new ArrayList<>(), new LinkedHashMap<>(plan.labels().selector(role)));
    }

    LabelSelector selector(Task task) {
        return new LabelSelector(
                new ArrayList<>(), new LinkedHashMap<>(plan.labels().selector(task)));
    }
}
