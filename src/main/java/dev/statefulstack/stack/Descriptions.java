package dev.statefulstack.stack;

import dev.statefulstack.internal.generate.ImageList;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.BackupLocation;
import dev.statefulstack.internal.manifest.Description;
import dev.statefulstack.internal.model.Clients;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Monitor;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.model.backup.BackupSettings;
import dev.statefulstack.internal.model.resources.Images;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.plan.Port;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Gives each generated object its {@link Description}. It finds the roles before the user's edits, and writes after them. */
final class Descriptions {
    /** The parts of a workload. An edit may rename them, or put others before them. */
    private record Parts(Container main, String image, String volume, boolean usesBackups) {}

    private final StackModel model;
    private final @Nullable BackupLocation backup;
    private final String probeImage;
    private final IdentityHashMap<HasMetadata, Parts> workloads = new IdentityHashMap<>();

    /** Takes unedited objects, in which the server's container and the data volume come first. */
    Descriptions(StackBase<?> stack, Settings settings, StackModel model, List<HasMetadata> resources) {
        this.model = model;
        boolean reliesOnPolicy = SecurityValidator.lacksAuthentication(stack, settings)
                && settings.insecureSetting() == null
                && settings.hasNetworkPolicies()
                && settings.anywhereSetting() == null
                // An environment's option leaves the API of workers closed.
                && (stack instanceof WorkerBase || !model.protection().clients().areAnywhere());
        probeImage = reliesOnPolicy ? new ImageList(settings).pulled(Storage.Copy.BUSYBOX) : "";
        BackupSettings backups = settings.backup();
        // An environment's store also reaches the systems that take no backups.
        backup = backups == null || model.parts().tasks().stream().noneMatch(Task::isBackup)
                ? null
                : BackupLocation.of(backups.store(), model.target().namespace(), settings.name());
        for (HasMetadata resource : resources) {
            PodTemplateSpec template = Images.template(resource);
            if (template != null) {
                Container main = template.getSpec().getContainers().getFirst();
                ImageReference image = ImageReference.parse(main.getImage());
                String volume = dataVolume(resource);
                workloads.put(
                        resource,
                        new Parts(
                                main,
                                image == null ? "" : image.lastSegment(),
                                volume,
                                !volume.isEmpty() || main.getCommand().contains(BackupPaths.SCRIPT)));
            }
        }
    }

    private static String dataVolume(HasMetadata resource) {
        return resource instanceof StatefulSet set
                        && !set.getSpec().getVolumeClaimTemplates().isEmpty()
                ? set.getSpec()
                        .getVolumeClaimTemplates()
                        .getFirst()
                        .getMetadata()
                        .getName()
                : "";
    }

    void addTo(HasMetadata resource) {
        ObjectMeta metadata = resource.getMetadata();
        if (metadata == null) {
            return;
        }
        Parts parts = workloads.get(resource);
        boolean isInDns = resource instanceof StatefulSet || resource instanceof Service;
        Description description = new Description(
                model.labels().instance(),
                model.labels().system(),
                Objects.requireNonNullElse(
                        metadata.getNamespace(), model.target().namespace()),
                isInDns ? Objects.requireNonNullElse(metadata.getName(), "") : "",
                parts == null ? Description.PodFacts.NONE : facts(parts),
                parts != null && parts.usesBackups() ? backup : null,
                resource instanceof NetworkPolicy
                        ? policyFacts(Objects.requireNonNullElse(metadata.getName(), ""))
                        : new Description.NetworkFacts(
                                resource instanceof StatefulSet ? probeImage : "", false, List.of()));
        Map<String, String> annotations =
                new LinkedHashMap<>(Objects.requireNonNullElse(metadata.getAnnotations(), Collections.emptyMap()));
        annotations.put(Labels.DESCRIPTION, description.text());
        metadata.setAnnotations(annotations);
    }

    private Description.NetworkFacts policyFacts(String policy) {
        Clients clients = model.protection().clients();
        List<Port> ports = model.parts().safeguards().stream()
                .filter(guard -> guard.name().equals(policy))
                .flatMap(guard -> guard.ports().stream())
                .toList();
        boolean closesMetrics = !clients.opensMetrics()
                && (!clients.isSecure() || !model.parts().monitors().isEmpty());
        List<Port> metrics = new ArrayList<>(model.scrapedPorts(ports));
        for (Monitor monitor : model.parts().monitors()) {
            closesMetrics &= monitor.scrapers().isEmpty();
            monitor.exporters().stream()
                    .filter(each -> each.service(model.labels().stack()).name().equals(policy))
                    .forEach(each -> metrics.add(each.port()));
        }
        return new Description.NetworkFacts(
                "",
                clients.scope() == Clients.Scope.NAMESPACE
                        && !Port.withRole(ports, Port.Role.CLIENT).isEmpty(),
                closesMetrics
                        ? metrics.stream()
                                .map(port -> Integer.toString(port.number()))
                                .toList()
                        : List.of());
    }

    private Description.PodFacts facts(Parts parts) {
        return new Description.PodFacts(
                model.target().clusterDomain(),
                Objects.requireNonNullElse(parts.main().getName(), ""),
                parts.image(),
                parts.volume());
    }
}
