package dev.statefulstack.kube;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.HostAliasBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import java.util.function.Consumer;

/** Changes of generated objects that users make through {@code .edit}, and that break nothing. */
enum HarmlessEdit implements Consumer<HasMetadata> {
    ANNOTATION(
            HasMetadata.class, object -> object.getMetadata().getAnnotations().put("Example.com/edited", "yes")),
    FINALIZER(HasMetadata.class, object -> object.getMetadata().setFinalizers(List.of("example.com/keep"))),

    SIDECAR(PodTemplateSpec.class, pods -> addOnce(pods.getSpec().getContainers(), container("sidecar"))),
    INIT_CONTAINER(PodTemplateSpec.class, pods -> addOnce(pods.getSpec().getInitContainers(), container("prepare"))),
    HOST_ALIAS(
            PodTemplateSpec.class,
            pods -> pods.getSpec()
                    .setHostAliases(List.of(new HostAliasBuilder()
                            .withIp("10.0.0.1")
                            .withHostnames("db.example.com")
                            .build()))),
    VOLUME(PodTemplateSpec.class, pods -> {
        addOnce(
                pods.getSpec().getVolumes(),
                new VolumeBuilder()
                        .withName("edited")
                        .withNewEmptyDir()
                        .withSizeLimit(new Quantity("10Mi"))
                        .endEmptyDir()
                        .build());
        addOnce(
                pods.getSpec().getContainers().getFirst().getVolumeMounts(),
                new VolumeMountBuilder()
                        .withName("edited")
                        .withMountPath("/edited")
                        .build());
    }),

    SLOWER_ROLLOUT(StatefulSet.class, set -> set.getSpec().setMinReadySeconds(90)),
    SHORT_HISTORY(Deployment.class, deployment -> deployment.getSpec().setRevisionHistoryLimit(2)),
    TIME_TO_LIVE(Job.class, job -> job.getSpec().setTtlSecondsAfterFinished(3600)),
    FAMILIES(Service.class, service -> service.getSpec().setIpFamilyPolicy("SingleStack")),
    SAME_NODE(Service.class, service -> service.getSpec().setInternalTrafficPolicy("Cluster")),
    FILE(ConfigMap.class, config -> config.getData().put("edited.txt", "on\n")),
    EVICT_UNHEALTHY(PodDisruptionBudget.class, budget -> budget.getSpec().setUnhealthyPodEvictionPolicy("AlwaysAllow")),
    LET_IN(
            NetworkPolicy.class,
            policy -> addOnce(
                    policy.getSpec().getIngress(),
                    new NetworkPolicyIngressRuleBuilder()
                            .addNewFrom()
                            .withNewNamespaceSelector()
                            .addToMatchLabels("kubernetes.io/metadata.name", "monitoring")
                            .endNamespaceSelector()
                            .endFrom()
                            .build()));

    private final Class<?> type;

    @SuppressWarnings("ImmutableEnumChecker") // Each is a lambda that keeps nothing.
    private final Consumer<Object> change;

    <T> HarmlessEdit(Class<T> type, Consumer<T> change) {
        this.type = type;
        this.change = object -> change.accept(type.cast(object));
    }

    boolean fits(HasMetadata object) {
        return type.isInstance(type == PodTemplateSpec.class ? pods(object) : object);
    }

    @Override
    public void accept(HasMetadata object) {
        change.accept(type == PodTemplateSpec.class ? pods(object) : object);
    }

    /** Null where the object has none. */
    private static PodTemplateSpec pods(HasMetadata object) {
        if (object instanceof StatefulSet set) {
            return set.getSpec().getTemplate();
        }
        if (object instanceof Deployment deployment) {
            return deployment.getSpec().getTemplate();
        }
        return object instanceof Job job ? job.getSpec().getTemplate() : null;
    }

    /** Two volumes or containers of one name are refused, so a second run changes nothing. */
    private static <T> void addOnce(List<T> list, T item) {
        if (!list.contains(item)) {
            list.add(item);
        }
    }

    /** As the Pod Security Standard "restricted" wants it; user and seccomp profile are set for the whole pod. */
    private static Container container(String name) {
        return new ContainerBuilder()
                .withName(name)
                .withImage("registry.example.com/" + name + ":1.0")
                .withNewResources()
                .addToRequests("cpu", new Quantity("10m"))
                .addToRequests("memory", new Quantity("16Mi"))
                .addToLimits("memory", new Quantity("16Mi"))
                .endResources()
                .withNewSecurityContext()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .addToDrop("ALL")
                .endCapabilities()
                .endSecurityContext()
                .build();
    }
}
