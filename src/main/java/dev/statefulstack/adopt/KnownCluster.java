package dev.statefulstack.adopt;

import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.manifest.ServiceDocument;
import dev.statefulstack.plan.ImageReference;
import dev.statefulstack.stack.StackBase;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A cluster of a system that has a stack of its own, in the official image or in that of Bitnami's charts. */
public final class KnownCluster<S extends StackBase<S>> {
    private final ImportBase<S> system;
    private final List<Member> sets;
    private final Member main;
    private final String name;

    KnownCluster(ImportBase<S> system, List<Member> sets) {
        this.system = system;
        this.sets = sets;
        Member data = set("broker") == null ? set("data") : set("broker");
        Member first = sets.stream().filter(system::isFirst).findFirst().orElse(data);
        main = first == null ? sets.get(0) : first;
        boolean inParts = main.isBitnami() || sets.size() > 1;
        name = main.set().name().replaceFirst(inParts ? "-(controller|broker|master|data)$" : "$", "");
    }

    /** The set with this last part of its name; null where there is none, or it has no members. */
    public @Nullable Member set(String part) {
        for (Member member : sets) {
            if (member.set().name().endsWith("-" + part) && member.replicas() > 0) {
                return member;
            }
        }
        return null;
    }

    /** The set that the stack's own options are about. */
    public Member main() {
        return main;
    }

    String name() {
        return name;
    }

    /** Whether the system's stack made the sets, if any did. */
    boolean fits() {
        if (main.isBitnami() ? !system.canTakeOver() : system.refuses(main.text("image"))) {
            // The second for a version that is older than the stack, for instance.
            return false;
        }
        return !main.isGenerated()
                || !system.hasOneCommand()
                || main.command("command").equals(system.usual(this).command("command"));
    }

    Calls calls(Input input) {
        Member usual = system.usual(this);
        Calls calls = new Calls(system.name(), name);
        CommonOptions common = new CommonOptions(main, calls);
        calls.addText("namespace", main.set().namespace());
        if (main.isBitnami()) {
            String release = JavaText.literal(main.label("instance"));
            calls.add("takesOver", new Calls.Code("BitnamiRelease.named(" + release + ")"));
        }
        calls.add("image", image());
        common.size(main.replicas());
        for (Member part : sets) {
            if (part != main && part.replicas() > 0) {
                system.part(this, part, calls);
            }
        }
        new KnownSettings(system, main, usual, input, calls).add(input);
        for (ServiceDocument service : input.servicesOf(main.set())) {
            String type = service.text("type");
            if (!service.document().isGenerated() && !type.matches("|ClusterIP") && !system.saysTypes()) {
                calls.note("the type " + type + " of the Service " + service.name()
                        + ": set it with .edit(Service.class, ...), or clients outside lose the cluster");
            }
        }
        // A cluster gives each object an id.
        boolean fresh = input.beside(main.set(), "Secret").stream()
                .anyMatch(secret -> Nodes.find(secret.root(), "metadata", "uid") == null);
        if (main.isBitnami() && fresh) {
            calls.note(
                    "the Secrets of the release, which stay in the cluster. Do not apply those that helm template prints:"
                            + " it makes new passwords and ids each time");
        }
        if (input.isMonitored(main.set(), main.label("instance"))) {
            calls.note(
                    "monitoring: call .monitoring(Prometheus.operator(label, value)) for metrics, alerts and a dashboard");
        }
        common.place(input);
        input.replaceRelease(main.set(), main.label("instance"));
        return calls;
    }

    /** For a release, the official image with the version that runs now. */
    String image() {
        if (!main.isBitnami()) {
            return main.text("image");
        }
        ImageReference official =
                Objects.requireNonNull(ImportBase.made(system.empty(name, true)).image());
        // With what stands around the version: v3.6.4, 4.3.2-management.
        return official.repository() + ":"
                + String.valueOf(official.tag()).replace(String.valueOf(official.version()), system.version(main));
    }
}
