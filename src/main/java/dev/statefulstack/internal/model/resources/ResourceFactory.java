package dev.statefulstack.internal.model.resources;

import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Monitor;
import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.internal.model.Safeguards;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Task;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Converts a model to Kubernetes objects, in reading order: configuration, Services, workloads, then policies.
 *
 * <p>It uses constructors and setters, because fabric8's nested builders are about a hundred times slower and every run takes this path.
 */
public final class ResourceFactory {
    private final StackModel model;

    private ResourceFactory(StackModel model) {
        this.model = model;
    }

    /** Returns new objects, which the caller may modify. */
    public static List<HasMetadata> build(StackModel model) {
        return new ResourceFactory(model).build();
    }

    /** One more ConfigMap with the labels and annotations of the model. */
    public static ConfigMap configMap(StackModel model, ConfigData config) {
        return new ResourceFactory(model).configMap(config);
    }

    private List<HasMetadata> build() {
        List<HasMetadata> resources = new ArrayList<>();
        if (!model.placement().rbac().grants().isEmpty()) {
            new RbacObjects(this, model).addTo(resources);
        }
        for (ConfigData config : model.parts().configMaps()) {
            resources.add(configMap(config));
        }
        for (Certificate certificate : model.parts().certificates()) {
            if (certificate.issuer() != null) {
                resources.add(new CertificateObjects(this, model).build(certificate, certificate.issuer()));
            }
        }
        Services services = new Services(this, model);
        for (ServiceModel access : model.parts().services()) {
            resources.add(services.build(access));
            if (access.external() != null && access.external().route() != null) {
                resources.add(services.route(access, access.external().route()));
            }
        }
        Workloads workloads = new Workloads(this, model);
        for (Group group : model.groups()) {
            resources.add(workloads.build(group));
        }
        Jobs jobs = new Jobs(this, model);
        for (Task task : model.parts().tasks()) {
            resources.add(jobs.build(task));
        }
        SafeguardObjects guards = new SafeguardObjects(this, model);
        for (Safeguards guard : model.parts().safeguards()) {
            guards.addTo(resources, guard);
        }
        guards.closeJobs(resources);
        for (Monitor monitor : model.parts().monitors()) {
            new Monitors(this, model).addTo(resources, monitor);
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
        metadata.setNamespace(model.target().namespace());
        metadata.setLabels(new LinkedHashMap<>(model.labels().all(role)));
        metadata.setAnnotations(new LinkedHashMap<>(model.labels().annotations()));
        return metadata;
    }

    LabelSelector selector(PodRole role) {
        return new LabelSelector(
                new ArrayList<>(), new LinkedHashMap<>(model.labels().selector(role)));
    }

    LabelSelector selector(Task task) {
        return new LabelSelector(
                new ArrayList<>(), new LinkedHashMap<>(model.labels().selector(task)));
    }
}
