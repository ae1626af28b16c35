package dev.statefulstack.internal.model.resources;

import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.plan.Env;
import io.fabric8.kubernetes.api.model.ConfigMapEnvSource;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.List;
import java.util.Map;

/** Builds the part of a pod template that connects one container to its servers. */
public final class PodFragment {
    private PodFragment() {}

    /** Returns a template whose container has no name, and gets all variables of the ConfigMap before the others. */
    public static MapNode of(Map<String, String> labels, String configMap, List<Env> env, List<Storage.Files> files) {
        Storage storage = new Storage(List.of(), List.of(), files);
        EnvFromSource constants = new EnvFromSource();
        constants.setConfigMapRef(new ConfigMapEnvSource(configMap, null));
        Container container = new Container();
        container.setEnvFrom(List.of(constants));
        container.setEnv(Pods.env(env));
        container.setVolumeMounts(Volumes.mounts(storage));
        PodSpec pod = new PodSpec();
        pod.setContainers(List.of(container));
        pod.setVolumes(Volumes.of(storage));
        ObjectMeta metadata = new ObjectMeta();
        metadata.setLabels(labels);
        return ModelWalker.walk(new PodTemplateSpec(labels.isEmpty() ? null : metadata, pod));
    }
}
