package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.lint.checks.GeneralChecks;
import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.BackupSettingsFile;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceAddress;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.MembersFile;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Refuses a stack that a tool such as Kustomize has broken after its generation. The tool changes a namespace, a name, a label or the
 * replicas, but not the addresses and member lists that were computed from them.
 *
 * <p>A changed value alone is no fault: a single Valkey server runs in any namespace. Each fault needs a value that no longer fits.
 */
public final class Overlays {
    private static final Rule BREAKS = Rule.error(
            "overlay-breaks-stack",
            "an overlay does not update what the stack has computed, so pods wait forever or reach the wrong servers",
            "statefulstack");

    /** Members that are listed but missing block a bootstrap. A running cluster works without them. */
    private static final String MISSING_MEMBERS = "peer-ordinal-out-of-range";

    /** @param overlay what the overlay has set, by which two versions have the same fault */
    private record Fault(Document object, String overlay, String what, String fix) {}

    private final Documents all;
    private final Versions versions;
    private final List<SystemComparison> systems;

    /** The Services that have another name or namespace now, by their generated address. */
    private final Map<ServiceAddress, List<Document>> moved = new HashMap<>();

    /** The namespace for which each stack was generated. */
    private final Map<String, String> namespaces = new HashMap<>();

    private Overlays(Documents all, Versions versions, List<SystemComparison> systems) {
        this.all = all;
        this.versions = versions;
        this.systems = systems;
        for (Document service : all.all()) {
            if (service.kind().equals("Service") && service.isGenerated() && (isRenamed(service) || isMoved(service))) {
                String name = isRenamed(service) ? service.description().name() : service.name();
                Groups.add(moved, new ServiceAddress(name, generatedNamespace(service)), service);
            }
        }
    }

    /** Checks the stacks that change. A fault that the old version has too is only a warning, so that it blocks no other change. */
    public static void check(
            List<Document> applied, Versions versions, List<SystemComparison> systems, Verdicts verdicts) {
        Overlays after = new Overlays(versions.after(), versions, systems);
        Overlays before = new Overlays(versions.before(), versions, systems);
        applied.stream()
                .filter(Document::isGenerated)
                .map(Document::stackId)
                .distinct()
                .forEach(stack -> after.fault(stack).ifPresent(fault -> {
                    boolean isNew = before.fault(stack)
                            .filter(old -> old.overlay().equals(fault.overlay()))
                            .isEmpty();
                    verdicts.add(
                            isNew ? Effect.AT_RISK : Effect.IN_PLACE,
                            isNew ? BREAKS : BREAKS.as(Severity.WARNING),
                            versions.pairOf(fault.object()).spot(),
                            fault.what(),
                            fault.fix());
                }));
    }

    /** Returns the stack's first fault, preferably one of its servers. */
    private Optional<Fault> fault(String stack) {
        return Workload.in(all.ofStack(stack)).stream()
                .filter(each -> each.document().isGenerated())
                .sorted(Comparator.comparing((Workload each) -> !each.isStatefulSet())
                        .thenComparing(Workload::name))
                .flatMap(each ->
                        staleAddress(each)
                                .or(() -> stalePod(each))
                                .or(() -> replicas(each))
                                .or(() -> labels(each))
                                .stream())
                .findFirst();
    }

    private static boolean isRenamed(Document object) {
        String generated = object.description().name();
        return !generated.isEmpty() && !generated.equals(object.name());
    }

    /** Whether it is in another namespace. One that a tool fills in later may be the right one. */
    private boolean isMoved(Document object) {
        return object.namespace().matches("[a-z0-9-]+") && !object.namespace().equals(generatedNamespace(object));
    }

    private String generatedNamespace(Document object) {
        if (object.description().exists()) {
            return object.description().namespace();
        }
        return namespaces.computeIfAbsent(
                object.stackId(),
                stack -> Workload.statefulSetsIn(all.ofStack(stack)).stream()
                        .findFirst()
                        .map(set -> set.generatedNamespace(all.ofStack(stack)))
                        .orElse(object.namespace()));
    }

    /** Returns what the pods read. A member skips itself in the members' file, so that file does not count for a single one. */
    private List<String> texts(Workload workload) {
        List<String> texts = new ArrayList<>(workload.document().runtimeTexts());
        all.configMapsOf(workload).stream()
                .filter(each -> !MembersFile.hasOneMember(Nodes.strings(each.root(), "data")))
                .forEach(each -> texts.addAll(each.runtimeTexts()));
        return texts;
    }

    private Optional<Fault> staleAddress(Workload workload) {
        if (moved.isEmpty()) {
            return Optional.empty();
        }
        for (ServiceAddress address : ServiceAddress.in(texts(workload))) {
            // If the overlay has made a copy, the original's own pods and clients are right.
            boolean hasOriginal = all.named(address.namespace(), address.name()).stream()
                    .anyMatch(each -> each.kind().equals("Service"));
            for (Document service : moved.getOrDefault(address, List.of())) {
                if (!hasOriginal
                        || isRenamed(workload.document())
                        || (isMoved(workload.document()) && service.namespace().equals(workload.namespace()))) {
                    return Optional.of(new Fault(
                            workload.document(),
                            "names",
                            "its pods connect to " + address + ", but an overlay has moved that Service to "
                                    + ServiceAddress.of(service),
                            isMoved(service)
                                    ? "remove namespace from the overlay, and call .namespace(\"" + service.namespace()
                                            + "\") on each of its stacks"
                                    : renameInJava(service)));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Fault> stalePod(Workload set) {
        String pod = set.document().description().name() + "-" + set.firstOrdinal();
        return isRenamed(set.document())
                        && texts(set).stream()
                                .anyMatch(text -> Documents.names(text).contains(pod))
                ? Optional.of(new Fault(
                        set.document(),
                        "names",
                        "its settings name the pod " + pod + ", but an overlay has renamed that to " + set.firstPod(),
                        renameInJava(set.document())))
                : Optional.empty();
    }

    private static String renameInJava(Document object) {
        return "remove namePrefix and nameSuffix from the overlay, and set the name of the stack " + object.stack()
                + " in Java";
    }

    private Optional<Fault> replicas(Workload set) {
        return unfittingSetting(set)
                .or(() -> memberWithoutBackup(set))
                .map(what -> new Fault(
                        set.document(),
                        "replicas " + set.replicas(),
                        "an overlay has set replicas to " + set.replicas() + ": " + what,
                        "remove replicas from the overlay, and scale the stack in Java"));
    }

    /** Finds a member whose agent the backup Job never calls, although it may be the primary or have data of its own. */
    private Optional<String> memberWithoutBackup(Workload set) {
        if (!BackupJobs.hasAgent(set)) {
            return Optional.empty();
        }
        Set<String> listed = all.configMapsOf(set).stream()
                .flatMap(each -> BackupSettingsFile.in(each).members().stream())
                .collect(Collectors.toSet());
        return set.pods().stream()
                .filter(pod -> !listed.isEmpty() && !listed.contains(pod))
                .findFirst()
                .map(pod -> "the backups leave out " + pod);
    }

    /** Finds a lint error that the stack would not have with as many replicas as it lists. */
    private Optional<String> unfittingSetting(Workload set) {
        Document document = set.document();
        int listed = set.isStatefulSet() && set.replicas() > 0
                ? VoterList.named(set, all).size()
                : 0;
        if (listed == 0 || listed == set.replicas()) {
            return Optional.empty();
        }
        List<Document> stack = all.ofStack(document.stackId());
        Document fitting = AppliedManifest.withSpec(document, "replicas", ScalarNode.integer(listed));
        Set<String> unrelated =
                lint(stack.stream()
                                .map(each -> each.equals(document) ? fitting : each)
                                .toList())
                        .stream()
                        .map(Finding::id)
                        .collect(Collectors.toSet());
        boolean runs = versions.before().same(set) != null;
        return lint(stack).stream()
                .filter(error ->
                        !unrelated.contains(error.id()) && !(runs && error.id().equals(MISSING_MEMBERS)))
                .findFirst()
                .map(Finding::what);
    }

    private List<Finding> lint(List<Document> stack) {
        Report report = new Report();
        List<ManifestCheck> checks =
                systems.stream().flatMap(each -> each.checks().stream()).toList();
        Inventory inventory = new Inventory(Document.reportingTo(report, stack), null, checks);
        GeneralChecks.runAll(inventory);
        checks.forEach(check -> GeneralChecks.run(check, inventory));
        return report.findings().stream()
                .filter(each -> each.severity() == Severity.ERROR)
                .toList();
    }

    /** Finds a selector that matches another stack, after an overlay has overwritten a label that tells them apart. */
    private Optional<Fault> labels(Workload workload) {
        Document document = workload.document();
        return all.selected(workload.namespace(), workload.selector()).stream()
                .map(Workload::document)
                .filter(other -> other.description().exists() && !other.stack().equals(document.stack()))
                .findFirst()
                .map(other -> new Fault(
                        document,
                        "labels",
                        "an overlay has changed its selector, so its Services also reach the pods of " + other,
                        "remove " + Labels.INSTANCE + " and " + Labels.NAME + " from the overlay's labels; "
                                + Labels.PART_OF + " can group stacks"));
    }
}
