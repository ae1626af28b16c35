package dev.statefulstack.internal.importer;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.stack.StackBase;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A cluster of a system with a built-in stack, running the official image or Bitnami's. */
public final class KnownCluster<S extends StackBase<S>> {
    private final ImportBase<S> system;
    private final List<ImportedMember> sets;
    private final ImportedMember main;
    private final String name;

    KnownCluster(ImportBase<S> system, List<ImportedMember> sets) {
        this.system = system;
        this.sets = sets;
        ImportedMember data = set("broker") == null ? set("data") : set("broker");
        ImportedMember first = sets.stream().filter(system::isFirst).findFirst().orElse(data);
        main = first == null ? sets.getFirst() : first;
        boolean inParts = main.isBitnami() || sets.size() > 1;
        name = main.set().name().replaceFirst(inParts ? "-(controller|broker|master|data)$" : "$", "");
    }

    /** The StatefulSet with this name suffix, or null if there is none or it has 0 replicas. */
    public @Nullable ImportedMember set(String part) {
        for (ImportedMember member : sets) {
            if (member.set().name().endsWith("-" + part) && member.replicas() > 0) {
                return member;
            }
        }
        return null;
    }

    /** The StatefulSet that the stack's top-level options configure. */
    public ImportedMember main() {
        return main;
    }

    String name() {
        return name;
    }

    /** Whether the system's stack supports the cluster. Generated StatefulSets must come from that stack. */
    boolean fits() {
        if (!main.isBitnami() && system.refuses(main.text("image"))) {
            // A stack rejects, for example, a version that is too old.
            return false;
        }
        return !main.isGenerated()
                || !system.hasOneCommand()
                || main.command("command").equals(system.defaults(this).command("command"));
    }

    Calls calls(Input input) {
        ImportedMember usual = system.defaults(this);
        Calls calls = new Calls(system.name(), name);
        SharedCalls common = new SharedCalls(main, calls);
        calls.addText("namespace", main.set().namespace());
        if (main.isBitnami()) {
            String release = JavaText.literal(main.label("instance"));
            calls.add("takesOver", new Calls.Code("BitnamiRelease.named(" + release + ")"));
        }
        calls.add("image", image());
        common.size(main.replicas());
        for (ImportedMember part : sets) {
            if (part != main && part.replicas() > 0) {
                system.part(this, part, calls);
            }
        }
        new KnownSettings(system, main, usual, input, calls).add(input);
        for (ServiceDocument service : input.servicesOf(main.set())) {
            String type = service.text("type");
            if (!service.document().isGenerated() && !type.matches("|ClusterIP") && !system.convertsServiceTypes()) {
                calls.note("the type " + type + " of the Service " + service.name()
                        + ": set it with .edit(Service.class, ...), or external clients lose access");
            }
        }
        // Objects read from a Kubernetes cluster have a uid; those from helm template do not.
        boolean fresh = input.inNamespaceOf(main.set(), "Secret").stream()
                .anyMatch(secret -> Nodes.find(secret.root(), "metadata", "uid") == null);
        if (main.isBitnami() && fresh) {
            calls.note(
                    "the release's Secrets, which stay in the Kubernetes cluster. Do not apply those that helm template prints:"
                            + " it generates new passwords and IDs each time");
        }
        if (input.isMonitored(main.set(), main.label("instance"))) {
            calls.note(
                    "monitoring: call .monitoring(Prometheus.operator(label, value)) for metrics, alerts and a dashboard");
        }
        common.scheduling(input);
        input.replaceRelease(main.set(), main.label("instance"));
        return calls;
    }

    /** For a Bitnami release, returns the official image of the running version. */
    String image() {
        if (!main.isBitnami()) {
            return main.text("image");
        }
        ImageReference official = Objects.requireNonNull(
                ImportBase.generated(system.empty(name, true)).image());
        return system.image(main, official);
    }
}
