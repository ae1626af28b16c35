package dev.statefulstack.internal.plan.system;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.plan.Product;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.checks.ImageChangeRules;
import dev.statefulstack.internal.systems.spec.ServerVersion;
import dev.statefulstack.internal.systems.spec.StackSpec;
import dev.statefulstack.internal.systems.spec.SystemLint;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks a new image against the existing volumes and settings, for all systems: a different server gets the volumes, or a new
 * version rejects the old settings. The latter are the lint findings that the new manifests have and the old ones do not.
 */
public final class ImageCompatibility implements SystemComparison {
    private final List<SystemLint> lints;
    private final List<SystemSpec> systems;

    public ImageCompatibility(List<SystemLint> lints) {
        this.lints = List.copyOf(lints);
        this.systems = lints.stream().map(SystemLint::spec).toList();
    }

    @Override
    public boolean owns(Workload set) {
        return false;
    }

    @Override
    public List<ManifestCheck> checks() {
        return List.copyOf(lints);
    }

    @Override
    public @Nullable Product product(Workload workload) {
        return systems.stream()
                // A stack's own system comes first, because Kafka Connect has Kafka's image.
                .sorted(Comparator.comparing(system -> !system.isStackMember(workload)))
                .map(system -> product(system, workload))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Null if the workload is not of this system, or has a vendor's image, whose tag may be another product's version. */
    private static @Nullable Product product(SystemSpec system, Workload workload) {
        List<String> titles = system.titles();
        for (MapNode container : workload.serverCandidates()) {
            ImageReference image = system.imageOf(workload, container);
            if (image == null || titles.isEmpty()) {
                continue;
            }
            Releases known = system.releases(image.lastSegment());
            String title = titles.stream()
                    .filter(image.lastSegment()::equalsIgnoreCase)
                    .findFirst()
                    .orElse(known == null ? "" : titles.getFirst());
            Version version = system.version(workload);
            if (!title.isEmpty() && version != null) {
                Releases.Series series = known == null ? null : known.of(version);
                return new Product(title, series == null ? version.text() : series.toString(), version.text());
            }
        }
        Version declared = system.isStackMember(workload) ? system.version(workload) : null;
        String name = workload.document().system();
        return declared == null
                ? null
                : titles.stream()
                        .filter(name.replace('-', ' ')::equalsIgnoreCase)
                        .findFirst()
                        .map(title -> new Product(title, declared.text(), declared.text()))
                        .orElse(null);
    }

    @Override
    public boolean isBuiltIn(Workload workload) {
        return systems.stream().anyMatch(system -> system.isStackMember(workload));
    }

    @Override
    public @Nullable Version version(Workload set) {
        return systems.stream()
                .map(system -> system.version(set))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    @Override
    public void check(Versions versions, Verdicts verdicts) {
        for (StatefulSetPair set : versions.sets()) {
            List<SystemSpec> gone = running(set.before());
            List<SystemSpec> come = running(set.after());
            List<SystemSpec> both = new ArrayList<>(gone);
            both.retainAll(come);
            gone.removeAll(both);
            come.removeAll(both);
            if (!gone.isEmpty()
                    && !come.isEmpty()
                    && !gone.getFirst().name().equals(come.getFirst().name())) {
                other(set, gone.getFirst(), come.getFirst(), verdicts);
            }
            for (SystemLint lint : lints) {
                SystemSpec system = lint.spec();
                List<Server> old = system.servers(set.before());
                List<Server> now = system.servers(set.after());
                if (old.isEmpty() || now.isEmpty()) {
                    continue;
                }
                ServerVersion was = ServerVersion.of(system, set.before());
                ServerVersion is = ServerVersion.of(system, set.after());
                if (was != null && is != null && !was.number().equals(is.number())) {
                    settings(set, lint, versions, verdicts);
                } else if (system instanceof StackSpec) {
                    checkVersionIsKnown(set, old.getFirst(), now.getFirst(), was, is, verdicts);
                }
            }
        }
    }

    /** Reports another image whose version is unknown, or only declared to be the same. A mirror has the same image. */
    private static void checkVersionIsKnown(
            StatefulSetPair set,
            Server old,
            Server now,
            @Nullable ServerVersion was,
            @Nullable ServerVersion is,
            Verdicts verdicts) {
        if (withoutRegistry(old).equals(withoutRegistry(now)) || (was != null && is != null && !is.isDeclared())) {
            return;
        }
        Spot spot = set.image(now.text("name"), old, now);
        if (was == null || is == null) {
            verdicts.add(
                    Effect.IN_PLACE,
                    ImageChangeRules.UNKNOWN_VERSION,
                    spot,
                    "the image changes, and the version of " + (is == null ? now : old).text("image") + " is unknown",
                    "check the upgrade path yourself, or put the version in both tags. NAME:VERSION@DIGEST still pins an image");
        } else {
            verdicts.add(
                    Effect.IN_PLACE,
                    ImageChangeRules.UNKNOWN_VERSION,
                    spot,
                    "the image changes, and only the stack says that it still has version " + is.number(),
                    "if " + now.text("image") + " has another version, name that in the stack's .image(...)");
        }
    }

    private static String withoutRegistry(Server server) {
        String image = server.text("image");
        return image.substring(Math.max(image.lastIndexOf('/'), image.indexOf('@')) + 1);
    }

    private List<SystemSpec> running(Workload set) {
        List<SystemSpec> found = new ArrayList<>();
        for (SystemSpec system : systems) {
            if (set.serverCandidates().stream().anyMatch(system::runs)) {
                found.add(system);
            }
        }
        return found;
    }

    private static void other(StatefulSetPair set, SystemSpec was, SystemSpec is, Verdicts verdicts) {
        if (!set.before().claimTemplates().isEmpty()
                && !set.after().claimTemplates().isEmpty()) {
            verdicts.add(
                    Effect.AT_RISK,
                    ImageChangeRules.OTHER_SERVER,
                    set.pair().spot("spec", "template"),
                    was.name() + " -> " + is.name() + ", with the same volumes",
                    "create a new StatefulSet for " + is.name()
                            + " and migrate the data; keep this one until that works. Continue only if the "
                            + is.name() + " documentation says that it can read these files");
        }
    }

    private static void settings(StatefulSetPair set, SystemLint lint, Versions versions, Verdicts verdicts) {
        Set<String> known = new TreeSet<>();
        for (Finding finding : findings(lint, set.before(), versions.before())) {
            known.add(finding.id());
        }
        for (Finding finding : findings(lint, set.after(), versions.after())) {
            // The system's own rules report outdated images.
            if (finding.severity() != Severity.INFO
                    && known.add(finding.id())
                    && !finding.id().startsWith("image-")) {
                verdicts.add(
                        Effect.AT_RISK,
                        ImageChangeRules.OLD_SETTINGS,
                        set.pair().spot("spec", "template"),
                        finding.what() + ": " + finding.why() + " [" + finding.id() + "]",
                        finding.fix());
            }
        }
    }

    /** The findings of the system's lint rules for a StatefulSet. */
    private static List<Finding> findings(SystemLint lint, Workload set, Documents all) {
        Report report = new Report();
        List<Document> documents = Document.reportingTo(report, all.in(set.namespace()));
        lint.check(new Inventory(documents, null, List.of(lint)));
        return report.findings().stream()
                .filter(finding -> (finding.path() + " ").startsWith(set.document() + " "))
                .toList();
    }
}
