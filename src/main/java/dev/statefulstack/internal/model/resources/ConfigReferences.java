package dev.statefulstack.internal.model.resources;

import io.fabric8.kubernetes.api.model.ConfigMapEnvSource;
import io.fabric8.kubernetes.api.model.ConfigMapKeySelector;
import io.fabric8.kubernetes.api.model.ConfigMapProjection;
import io.fabric8.kubernetes.api.model.ConfigMapVolumeSource;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.ProjectedVolumeSource;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rewrites the ConfigMap references in generated objects, including those that edits added. */
public final class ConfigReferences {
    /** In a Quarkus test, Quarkus's BOM selects fabric8 7, which lacks the field. */
    private static final boolean HAS_DEFAULT_USER = Stream.of(ProjectedVolumeSource.class.getDeclaredFields())
            .anyMatch(field -> field.getName().equals("defaultUser"));

    private ConfigReferences() {}

    public static void rename(List<HasMetadata> resources, UnaryOperator<String> rename) {
        for (HasMetadata resource : resources) {
            PodTemplateSpec template = Images.template(resource);
            PodSpec pod = template == null ? null : template.getSpec();
            if (pod != null) {
                present(pod.getVolumes()).forEach(volume -> rename(volume, rename));
                present(pod.getInitContainers()).forEach(container -> rename(container, rename));
                present(pod.getContainers()).forEach(container -> rename(container, rename));
            }
        }
    }

    /**
     * Makes the volumes of a ConfigMap also have the files that have moved out of it. It replaces them, because an edit may have shared
     * them between stacks.
     */
    public static void project(
            List<HasMetadata> resources, Predicate<String> isSource, String target, Set<String> moved) {
        for (HasMetadata resource : resources) {
            PodTemplateSpec template = Images.template(resource);
            PodSpec pod = template == null ? null : template.getSpec();
            if (pod != null && pod.getVolumes() != null) {
                List<Volume> volumes = new ArrayList<>(pod.getVolumes());
                volumes.replaceAll(volume -> volume == null ? volume : projected(volume, isSource, target, moved));
                pod.setVolumes(volumes);
            }
        }
    }

    private static Volume projected(Volume volume, Predicate<String> isSource, String target, Set<String> moved) {
        ConfigMapVolumeSource whole = volume.getConfigMap();
        ProjectedVolumeSource before = whole == null ? volume.getProjected() : asProjected(whole);
        if (before == null) {
            return volume;
        }
        List<VolumeProjection> sources = new ArrayList<>();
        for (VolumeProjection source : present(before.getSources())) {
            ConfigMapProjection part = source.getConfigMap();
            if (part == null || part.getName() == null || !isSource.test(part.getName())) {
                sources.add(source);
                continue;
            }
            List<KeyToPath> items = present(part.getItems());
            for (String name : List.of(part.getName(), target)) {
                List<KeyToPath> own = items.stream()
                        .filter(item -> moved.contains(String.valueOf(item.getKey())) == name.equals(target))
                        .toList();
                if (items.isEmpty() || !own.isEmpty()) {
                    sources.add(source(name, own, part.getOptional()));
                }
            }
        }
        if (sources.equals(present(before.getSources()))) {
            return volume;
        }
        Volume joined = new Volume();
        joined.setName(volume.getName());
        ProjectedVolumeSource after = new ProjectedVolumeSource();
        after.setDefaultMode(before.getDefaultMode());
        if (HAS_DEFAULT_USER) {
            after.setDefaultUser(before.getDefaultUser());
        }
        after.setSources(sources);
        joined.setProjected(after);
        return joined;
    }

    private static ProjectedVolumeSource asProjected(ConfigMapVolumeSource whole) {
        ProjectedVolumeSource projected = new ProjectedVolumeSource();
        projected.setDefaultMode(whole.getDefaultMode());
        if (HAS_DEFAULT_USER) {
            projected.setDefaultUser(whole.getDefaultUser());
        }
        projected.setSources(List.of(source(whole.getName(), present(whole.getItems()), whole.getOptional())));
        return projected;
    }

    private static VolumeProjection source(String name, List<KeyToPath> items, @Nullable Boolean isOptional) {
        VolumeProjection source = new VolumeProjection();
        source.setConfigMap(new ConfigMapProjection(new ArrayList<>(items), name, isOptional));
        return source;
    }

    private static void rename(Volume volume, UnaryOperator<String> rename) {
        ConfigMapVolumeSource whole = volume.getConfigMap();
        if (whole != null && whole.getName() != null) {
            whole.setName(rename.apply(whole.getName()));
        }
        for (VolumeProjection source : present(
                volume.getProjected() == null ? null : volume.getProjected().getSources())) {
            ConfigMapProjection part = source.getConfigMap();
            if (part != null && part.getName() != null) {
                part.setName(rename.apply(part.getName()));
            }
        }
    }

    private static void rename(Container container, UnaryOperator<String> rename) {
        for (EnvVar variable : present(container.getEnv())) {
            ConfigMapKeySelector key = variable.getValueFrom() == null
                    ? null
                    : variable.getValueFrom().getConfigMapKeyRef();
            if (key != null && key.getName() != null) {
                key.setName(rename.apply(key.getName()));
            }
        }
        for (EnvFromSource source : present(container.getEnvFrom())) {
            ConfigMapEnvSource all = source.getConfigMapRef();
            if (all != null && all.getName() != null) {
                all.setName(rename.apply(all.getName()));
            }
        }
    }

    /** An edit may have left nulls anywhere. */
    private static <T> List<T> present(@Nullable List<T> items) {
        return items == null
                ? List.of()
                : items.stream().filter(Objects::nonNull).toList();
    }
}
