package dev.statefulstack.internal.model.resources;

import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.Exporter;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.Resources;
import dev.statefulstack.internal.model.Sidecar;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import io.fabric8.kubernetes.api.model.Capabilities;
import io.fabric8.kubernetes.api.model.ConfigMapKeySelector;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.ExecAction;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectFieldSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.SeccompProfile;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SleepAction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds the pods of groups and tasks. They meet the {@code restricted} Pod Security Standard. */
final class Pods {

    /** Where an init container mounts the volume that it fills. */
    private static final String SEED = "/copy";

    private final PodPlacement placement;
    private final StackModel model;

    Pods(ResourceFactory factory, StackModel model) {
        this.placement = new PodPlacement(factory, model);
        this.model = model;
    }

    PodSpec spec(Group group) {
        PodSpec pod = spec(group.container(), group.storage());
        pod.setTerminationGracePeriodSeconds((long) group.lifecycle().stop().grace());
        placement.placeMember(pod, group);
        // The permissions are for the members, and not for a pooler in front of them.
        pod.setAutomountServiceAccountToken(group.kind() == Group.Kind.STATEFUL
                && !model.placement().rbac().grants().isEmpty());
        List<io.fabric8.kubernetes.api.model.Container> before = copies(group.container(), group.storage());
        for (Container.OneShotCommand step : group.lifecycle().initContainers()) {
            before.add(container(group.container().running(step), group.storage()));
        }
        pod.setInitContainers(before);
        pod.setContainers(new ArrayList<>(List.of(container(group))));
        for (Sidecar sidecar : group.lifecycle().sidecars()) {
            io.fabric8.kubernetes.api.model.Container beside = container(
                    group.container().running(sidecar.step()), group.storage().afterInit());
            beside.setResources(resources(sidecar.resources(), 0));
            pod.getContainers().add(beside);
        }
        return pod;
    }

    /** The pod of a task, on the same nodes as the members. */
    PodTemplateSpec template(Task task) {
        ObjectMeta metadata = new ObjectMeta();
        metadata.setLabels(new LinkedHashMap<>(model.labels().all(task)));
        metadata.setAnnotations(new LinkedHashMap<>(model.labels().taskAnnotations()));
        PodSpec pod = spec(task.container(), task.storage());
        placement.placeTask(pod);
        task.storage().claims().forEach(claim -> pod.getVolumes().add(Volumes.ephemeral(claim)));
        pod.setInitContainers(copies(task.container(), task.storage()));
        pod.setContainers(new ArrayList<>(List.of(container(task.container(), task.storage()))));
        return new PodTemplateSpec(metadata, pod);
    }

    /** The exporter stays ready when members do not respond, because that is a metric too. */
    PodTemplateSpec template(Exporter exporter) {
        PodTemplateSpec template = template(exporter.pod());
        List<Port> ports = List.of(exporter.port());
        io.fabric8.kubernetes.api.model.Container container =
                template.getSpec().getContainers().getFirst();
        container.setPorts(ports(ports));
        container.setReadinessProbe(Probes.of(Probe.tcp(exporter.port().name()), ports));
        return template;
    }

    private PodSpec spec(Container container, Storage storage) {
        PodSpec pod = new PodSpec();
        pod.setAutomountServiceAccountToken(false);
        // Service links inject variables such as KAFKA_PORT=tcp://..., which images mistake for configuration.
        pod.setEnableServiceLinks(false);
        pod.setSecurityContext(
                security(container.security().user(), model.target().assignsUserIds()));
        pod.setServiceAccountName(model.placement().serviceAccount());
        for (String secret : model.placement().pullSecrets()) {
            pod.getImagePullSecrets().add(new LocalObjectReference(secret));
        }
        pod.setVolumes(Volumes.of(storage));
        return pod;
    }

    /** @param given whether the cluster assigns the user and group IDs, and rejects others */
    private static PodSecurityContext security(@Nullable Long user, boolean given) {
        PodSecurityContext security = new PodSecurityContext();
        security.setRunAsNonRoot(true);
        if (user != null && !given) {
            security.setRunAsUser(user);
            security.setRunAsGroup(user);
            security.setFsGroup(user);
        }
        if (user != null || given) {
            // The default walks every file of the volume at each start.
            security.setFsGroupChangePolicy("OnRootMismatch");
        }
        SeccompProfile seccomp = new SeccompProfile();
        seccomp.setType("RuntimeDefault");
        security.setSeccompProfile(seccomp);
        return security;
    }

    private io.fabric8.kubernetes.api.model.Container container(Group group) {
        io.fabric8.kubernetes.api.model.Container container =
                container(group.container(), group.storage().afterInit());
        container.setPorts(ports(group.ports()));
        Lifecycle.Probes probes = group.lifecycle().probes();
        container.setStartupProbe(withProbeGrace(Probes.of(probes.startup(), group.ports()), group));
        container.setReadinessProbe(Probes.of(probes.readiness(), group.ports()));
        container.setLivenessProbe(withProbeGrace(Probes.of(probes.liveness(), group.ports()), group));
        container.setLifecycle(lifecycle(group.lifecycle().stop().hook()));
        return container;
    }

    /** Sets the probe-level grace period of a startup or liveness probe, if it differs from the pod's. */
    private static io.fabric8.kubernetes.api.model.@Nullable Probe withProbeGrace(
            io.fabric8.kubernetes.api.model.@Nullable Probe probe, Group group) {
        Lifecycle.Stop stop = group.lifecycle().stop();
        if (probe != null && stop.probeFailureGrace() != stop.grace()) {
            probe.setTerminationGracePeriodSeconds((long) stop.probeFailureGrace());
        }
        return probe;
    }

    private io.fabric8.kubernetes.api.model.Container container(Container wanted, Storage storage) {
        io.fabric8.kubernetes.api.model.Container container = container(wanted.name(), wanted.image());
        container.setCommand(new ArrayList<>(wanted.command().program()));
        container.setArgs(new ArrayList<>(wanted.command().arguments()));
        container.setEnv(env(wanted.env()));
        container.setResources(resources(wanted.resources(), scratch(storage)));
        container.setVolumeMounts(Volumes.mounts(storage));
        container.setSecurityContext(restricted(wanted.security().readOnly()));
        return container;
    }

    /** Creates the base of every container, including init containers. */
    private static io.fabric8.kubernetes.api.model.Container container(String name, String image) {
        io.fabric8.kubernetes.api.model.Container container = new io.fabric8.kubernetes.api.model.Container();
        container.setName(name);
        container.setImage(image);
        // Servers write no termination message file, so let the pod status keep the end of a failed container's log.
        container.setTerminationMessagePolicy("FallbackToLogsOnError");
        return container;
    }

    /** Returns the init containers that fill volumes from images and Secrets. */
    private List<io.fabric8.kubernetes.api.model.Container> copies(Container main, Storage storage) {
        List<io.fabric8.kubernetes.api.model.Container> copies = new ArrayList<>();
        for (Storage.Scratch scratch : storage.scratch()) {
            if (scratch.seeded()) {
                copies.add(copy(main, scratch));
            }
        }
        for (Storage.Copy copy : storage.copies()) {

            copies.add(copy(main, copy.name(), copy.image(), copy.command()));
        }
        List<Storage.Files> secrets = storage.files(Storage.Files.Source.PRIVATE_SECRET);
        if (!secrets.isEmpty()) {
            copies.add(copy(main, secrets));
        }
        if (storage.keystore() != null) {
            copies.add(keystore(main, storage, storage.keystore()));
        }
        return copies;
    }

    private io.fabric8.kubernetes.api.model.Container copy(Container main, Storage.Scratch scratch) {
        // Not -a: root owns the volume's top directory, so other users cannot set its mode and times.
        io.fabric8.kubernetes.api.model.Container copy =
                copy(main, scratch.name(), main.image(), "cp", "-Rf", scratch.mountPath() + "/.");
        if (!scratch.additions().isEmpty()) {
            // One script, so that a rerun starts from the image's files again.
            StringBuilder script = new StringBuilder(String.join(" ", copy.getCommand())).append('\n');
            scratch.additions()
                    .forEach((file, text) -> script.append("cat >>" + SEED + "/" + file + " <<'END'\n")
                            .append(text)
                            .append("END\n"));
            copy.setCommand(new ArrayList<>(List.of("sh", "-ec", script.toString())));
        }
        return copy;
    }

    /** The container's user owns the copies. On a rerun, install replaces them even though they are read-only. */
    private io.fabric8.kubernetes.api.model.Container copy(Container main, List<Storage.Files> secrets) {
        List<String> command = new ArrayList<>(List.of("install", "-m", "0400"));
        for (Storage.Files secret : secrets) {
            command.add(Storage.SECRETS + "/" + Storage.Files.flat(secret.mountPath()));
        }
        io.fabric8.kubernetes.api.model.Container copy =
                copy(main, secrets.getFirst().name(), main.image(), command.toArray(String[]::new));
        copy.getVolumeMounts().add(Volumes.secretsMount());
        return copy;
    }

    /** Runs after the copies, because it writes next to them. It does not get the server's environment variables. */
    private io.fabric8.kubernetes.api.model.Container keystore(
            Container member, Storage storage, Storage.Keystore keystore) {
        Container.OneShotCommand step = new Container.OneShotCommand("make-keystore", null, keystore.command());
        io.fabric8.kubernetes.api.model.Container made =
                container(member.withEnv(List.of()).running(step), new Storage(List.of(), storage.scratch()));
        if (!keystore.secrets().isEmpty()) {
            made.getVolumeMounts().add(Volumes.secretsMount());
        }
        return made;
    }

    /** Callers pass -f to cp, because a rerun finds the previous files, which may be read-only. */
    private io.fabric8.kubernetes.api.model.Container copy(
            Container main, String volume, String image, String... command) {
        io.fabric8.kubernetes.api.model.Container copy = container("copy-" + volume, image);
        List<String> words = new ArrayList<>(List.of(command));
        words.add(SEED);
        copy.setCommand(words);
        copy.setResources(resources(main.resources(), 0));
        copy.setVolumeMounts(new ArrayList<>(List.of(Volumes.mount(volume, SEED))));
        copy.setSecurityContext(restricted(true));
        return copy;
    }

    private static io.fabric8.kubernetes.api.model.@Nullable Lifecycle lifecycle(Lifecycle.@Nullable Hook hook) {
        if (hook == null) {
            return null;
        }
        LifecycleHandler handler = new LifecycleHandler();
        if (hook instanceof Lifecycle.Run run) {
            handler.setExec(new ExecAction(new ArrayList<>(run.command())));
        } else if (hook instanceof Lifecycle.Wait wait) {
            SleepAction sleep = new SleepAction();
            sleep.setSeconds((long) wait.seconds());
            handler.setSleep(sleep);
        }
        io.fabric8.kubernetes.api.model.Lifecycle lifecycle = new io.fabric8.kubernetes.api.model.Lifecycle();
        lifecycle.setPreStop(handler);
        return lifecycle;
    }

    private static List<ContainerPort> ports(List<Port> ports) {
        List<ContainerPort> containerPorts = new ArrayList<>();
        for (Port port : ports) {
            ContainerPort containerPort = new ContainerPort();
            containerPort.setName(port.name());
            containerPort.setContainerPort(port.number());
            containerPort.setProtocol(port.protocol().toString());
            containerPorts.add(containerPort);
        }
        return containerPorts;
    }

    static List<EnvVar> env(List<Env> env) {
        List<EnvVar> vars = new ArrayList<>(env.size());
        for (Env wanted : env) {
            EnvVar var = new EnvVar();
            var.setName(wanted.name());
            if (wanted.source() instanceof Env.Text text) {
                var.setValue(text.text());
            } else {
                var.setValueFrom(source(wanted.source()));
            }
            vars.add(var);
        }
        return vars;
    }

    @SuppressWarnings("IfChainToSwitch") // linking a pattern switch would slow down every start
    private static EnvVarSource source(Env.Source wanted) {
        EnvVarSource source = new EnvVarSource();
        if (wanted instanceof Env.Self self) {
            source.setFieldRef(new ObjectFieldSelector(null, field(self)));
        } else if (wanted instanceof Env.SecretKey secret) {
            source.setSecretKeyRef(new SecretKeySelector(secret.key(), secret.secret(), null));
        } else if (wanted instanceof Env.ConfigKey config) {
            source.setConfigMapKeyRef(
                    new ConfigMapKeySelector(config.key(), config.configMap(), config.optional() ? true : null));
        } else {
            throw new IllegalStateException(wanted + " was not resolved to a string");
        }
        return source;
    }

    private static String field(Env.Self self) {
        return switch (self) {
            case NAME -> "metadata.name";
            case ORDINAL -> "metadata.labels['apps.kubernetes.io/pod-index']";
            case ADDRESS -> "status.podIP";
            case ZONE -> "metadata.labels['" + PodPlacement.ZONE + "']";
        };
    }

    /** Returns the ephemeral storage that the volumes can use. A pod that exceeds its request is evicted first. */
    private static long scratch(Storage storage) {
        long bytes = 0;
        for (Storage.Scratch scratch : storage.scratch()) {
            bytes += scratch.inMemory() ? 0 : Objects.requireNonNull(Quantities.parseBytes(scratch.sizeLimit()));
        }
        for (Storage.Copy copy : storage.copies()) {
            bytes += Objects.requireNonNull(Quantities.parseBytes(copy.sizeLimit()));
        }
        return bytes;
    }

    private ResourceRequirements resources(Resources wanted, long scratch) {
        Map<String, Quantity> requests = new LinkedHashMap<>();
        requests.put("cpu", new Quantity(wanted.cpu()));
        requests.put("memory", new Quantity(wanted.memoryRequest()));
        if (scratch > 0) {
            boolean whole = scratch % (1 << 20) == 0;
            requests.put("ephemeral-storage", new Quantity(whole ? (scratch >> 20) + "Mi" : Long.toString(scratch)));
        }
        Map<String, Quantity> limits = new LinkedHashMap<>();
        String cpuLimit = wanted.cpuLimitOr(model.placement().defaultCpuLimit());
        if (cpuLimit != null) {
            limits.put("cpu", new Quantity(cpuLimit));
        }
        limits.put("memory", new Quantity(wanted.memory()));
        ResourceRequirements resources = new ResourceRequirements();
        resources.setRequests(requests);
        resources.setLimits(limits);
        return resources;
    }

    private static SecurityContext restricted(boolean readOnly) {
        SecurityContext security = new SecurityContext();
        security.setAllowPrivilegeEscalation(false);
        if (readOnly) {
            security.setReadOnlyRootFilesystem(true);
        }
        Capabilities capabilities = new Capabilities();
        capabilities.setDrop(new ArrayList<>(List.of("ALL")));
        security.setCapabilities(capabilities);
        return security;
    }
}
