package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Relocation;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import java.util.List;

/** A StatefulSet with a new name or namespace, and how its data can follow. */
public final class RenamedStatefulSet {
    private static final Rule RENAMED = Rule.error(
            "sts-renamed",
            "Kubernetes treats it as a new StatefulSet: it gets new pods with new names and empty volumes, while the old"
                    + " one keeps running",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go getPersistentVolumeClaimName");

    private final Versions versions;
    private final List<SystemComparison> systems;
    private final Verdicts verdicts;

    RenamedStatefulSet(Versions versions, List<SystemComparison> systems, Verdicts verdicts) {
        this.versions = versions;
        this.systems = systems;
        this.verdicts = verdicts;
    }

    void check(Pair pair, Workload set, Workload heir) {
        Pair both = versions.pairOf(heir.document());
        verdicts.add(
                Effect.AT_RISK,
                RENAMED,
                new Spot(
                        both,
                        "metadata",
                        pair.spot("metadata").before(),
                        both.spot("metadata").after()),
                set.document() + " seems to be renamed to " + heir.document()
                        + (AddedAndRemoved.claims(set).isEmpty()
                                ? ""
                                : ", whose PVCs " + AddedAndRemoved.claims(heir) + " start empty; the data is in "
                                        + AddedAndRemoved.claims(set)),
                fix(set));
    }

    private String fix(Workload set) {
        Relocation relocation = systems.stream()
                .filter(system -> system.owns(set))
                .map(system -> system.relocation(set))
                .filter(known -> !known.equals(Relocation.UNKNOWN))
                .findFirst()
                .orElse(Relocation.UNKNOWN);
        return "keep the name and namespace. Otherwise, add the new cluster beside the old one, " + relocation.copy()
                + (set.claimTemplates().isEmpty() ? "" : ". " + relocation.volumes());
    }
}
