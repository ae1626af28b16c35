package dev.statefulstack.internal.model.resources;

import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.SyncWave;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategy;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateDeployment;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetOrdinals;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The StatefulSet or Deployment of each group. Defaults that matter are written out, so that a reader sees them. */
final class Workloads {
    private final ResourceFactory factory;
    private final StackModel model;
    private final Pods pods;

    Workloads(ResourceFactory factory, StackModel model) {
        this.factory = factory;
        this.model = model;
        this.pods = new Pods(factory, model);
    }

    HasMetadata build(Group group) {
        return group.kind() == Group.Kind.STATEFUL ? statefulSet(group) : deployment(group);
    }

    private StatefulSet statefulSet(Group group) {
        Identity identity = group.identity();
        Lifecycle lifecycle = group.lifecycle();
        StatefulSetSpec spec = new StatefulSetSpec();
        spec.setReplicas(identity.replicas());
        spec.setSelector(factory.selector(identity.role()));
        spec.setServiceName(identity.headless());
        if (identity.firstOrdinal() > 0) {
            spec.setOrdinals(new StatefulSetOrdinals(identity.firstOrdinal()));
        }
        spec.setPodManagementPolicy(lifecycle.start() == Lifecycle.Start.PARALLEL ? "Parallel" : "OrderedReady");
        spec.setMinReadySeconds(lifecycle.minReady());
        spec.setUpdateStrategy(rollingUpdate());
        spec.setPersistentVolumeClaimRetentionPolicy(
                new StatefulSetPersistentVolumeClaimRetentionPolicy("Retain", "Retain"));
        spec.setTemplate(template(group));
        List<PersistentVolumeClaim> claims = new ArrayList<>();
        for (Storage.Claim claim : group.storage().claims()) {
            claims.add(claim(claim));
        }
        spec.setVolumeClaimTemplates(claims);

        StatefulSet set = new StatefulSet();
        set.setMetadata(factory.metadata(identity.group(), identity.role()));
        set.getMetadata().setLabels(new LinkedHashMap<>(labels(group).ofWorkload(identity.role())));
        if (model.labels().release() != null) {
            set.getMetadata()
                    .getAnnotations()
                    .put(Labels.TAKES_OVER, model.labels().release());
        }
        if (group.wave() > 0) {
            Map<String, String> annotations = set.getMetadata().getAnnotations();
            annotations.put(SyncWave.ANNOTATION, Integer.toString(SyncWave.of(annotations) + group.wave()));
        }
        set.setSpec(spec);
        return set;
    }

    private Deployment deployment(Group group) {
        Identity identity = group.identity();
        DeploymentSpec spec = new DeploymentSpec();
        spec.setReplicas(identity.replicas());
        spec.setSelector(factory.selector(identity.role()));
        spec.setMinReadySeconds(group.lifecycle().minReady());
        // With maxUnavailable 0, DNS always has at least as many addresses as replicas.
        spec.setStrategy(new DeploymentStrategy(
                new RollingUpdateDeployment(new IntOrString("25%"), new IntOrString(0)), "RollingUpdate"));
        spec.setTemplate(template(group));

        Deployment deployment = new Deployment();
        deployment.setMetadata(factory.metadata(identity.group(), identity.role()));
        deployment.getMetadata().setLabels(new LinkedHashMap<>(labels(group).ofWorkload(identity.role())));
        deployment.setSpec(spec);
        return deployment;
    }

    private Labels labels(Group group) {
        return group.labels() == null ? model.labels() : group.labels();
    }

    private PodTemplateSpec template(Group group) {
        ObjectMeta metadata = new ObjectMeta();
        metadata.setLabels(
                new LinkedHashMap<>(model.labels().all(group.identity().role())));
        metadata.setAnnotations(new LinkedHashMap<>(labels(group).podAnnotations()));
        PodTemplateSpec template = new PodTemplateSpec();
        template.setMetadata(metadata);
        template.setSpec(pods.spec(group));
        return template;
    }

    private static StatefulSetUpdateStrategy rollingUpdate() {
        RollingUpdateStatefulSetStrategy all = new RollingUpdateStatefulSetStrategy();
        all.setPartition(0);
        return new StatefulSetUpdateStrategy(all, "RollingUpdate");
    }

    /** Omits the stack's labels: they can change, but a volumeClaimTemplate is immutable. */
    private static PersistentVolumeClaim claim(Storage.Claim claim) {
        ObjectMeta metadata = new ObjectMeta();
        metadata.setName(claim.name());
        PersistentVolumeClaim template = new PersistentVolumeClaim();
        template.setMetadata(metadata);
        template.setSpec(Volumes.claimSpec(claim));
        return template;
    }
}
